import type { ListTableView, SeatsForm } from "../engine/calls";
import { Field, roles } from "./Settings";

interface Props {
  table: ListTableView;
  form: SeatsForm;
  change(part: Partial<SeatsForm>): void;
}

/** The list as it was read. A corrected cell is counted at once, and the file stays as it is. */
export function ListTable({ table: { columns, rows, found }, form, change }: Props) {
  const others = form.reading.filter((said) => said.option !== "cell");
  const correct = (address: string, text: string) =>
    change({ reading: [...form.reading, { option: "cell", value: `${address}=${text}`, label: "" }] });
  return (
    <details class="card">
      <summary>See the table, or correct a cell</summary>
      <div class="fields">
        <Field form={form} change={change} name="find" label="Find a name or a line" />
      </div>
      <div class="as-read">
        <table>
          <thead>
            <tr>
              <th>Line</th>
              {columns.map(({ role, heading }) => (
                <th key={heading}>
                  {heading}
                  {roles[role] && <small>read as “{roles[role]}”</small>}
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
                      <input
                        key={text}
                        aria-label={`${columns[at]!.heading}, line ${line}`}
                        defaultValue={text.replaceAll("\n", " ")}
                        spellcheck={false}
                        autocomplete="off"
                        onChange={(e) => correct(address, e.currentTarget.value)}
                      />
                    )}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p class="hint">
        Rows shown: {rows.length} of {found}. A correction does not change your file.
      </p>
      {others.length < form.reading.length && <button onClick={() => change({ reading: others })}>Undo my corrections</button>}
    </details>
  );
}
