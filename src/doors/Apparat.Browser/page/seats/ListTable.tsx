import type { ListTableView } from "../engine/calls";
import { DraftInput } from "../shell/DraftInput";

const roles: Record<string, string> = {
  name: "Name",
  appointed_by: "Appointed by",
  from: "Took the seat",
  until: "Left",
  term_ends: "Term ends",
  service: "From and until in one",
  body: "Body",
  title: "Position",
  party: "Party",
  eligible: "Has a vote",
  status: "Status",
  senior: "Senior since",
  born: "Born",
  leader: "Joined under",
  reappointed_by: "Reappointed by",
  member_id: "Member id",
};

interface Props {
  owner: string;
  table: ListTableView;
  onAnswer(option: string, value: string): unknown;
}

/** The list with a role above each column. */
export function ListTable({ owner, table: { columns, rows }, onAnswer }: Props) {
  // A role can have several columns, as first and last names do. The others keep it.
  function assign(heading: string, before: string, role: string) {
    const others = columns.filter((column) => column.role === before && column.heading !== heading).map((column) => column.heading);
    const parts = [roles[before] && `${before}=${others.join(" + ")}`, role && `${role}=${heading}`];
    const answer = parts.filter(Boolean).join("; ");
    if (answer) onAnswer("column", answer);
  }
  return (
    <div class="as-read">
      <table>
        <thead>
          <tr>
            <th>Line</th>
            {columns.map(({ role, heading = "" }) => (
              <th key={heading}>
                <select aria-label={`Role of ${heading}`} value={role} onChange={(e) => assign(heading, role, e.currentTarget.value)}>
                  {role && !roles[role] ? <option value={role}>{role.replace("_", " ")}</option> : <option value="">(not used)</option>}
                  {Object.entries(roles).map(([value, words]) => (
                    <option key={value} value={value}>
                      {words}
                    </option>
                  ))}
                </select>
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ line, cells }) => (
            <tr key={cells.map((cell) => cell.address).join()}>
              <th scope="row">{line}</th>
              {cells.map(({ address, text }, at) => (
                <td key={at}>
                  {address && (
                    <DraftInput
                      name={`${owner} cell ${address}`}
                      aria-label={`${columns[at]!.heading}, line ${line}`}
                      value={text.replaceAll("\n", " ")}
                      onEnter={(typed) => onAnswer("cell", `${address}=${typed}`)}
                    />
                  )}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
