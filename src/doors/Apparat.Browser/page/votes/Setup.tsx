import type { RecountOptions, RecountView } from "../engine/calls";
import { ChoiceField, TextField } from "./fields";

interface Props {
  view: RecountView;
  options: RecountOptions;
  change(part: Partial<RecountOptions>): void;
}

const roles: Record<string, string> = {
  vote: "Name or number of the vote",
  date: "Date",
  name: "Member",
  side: "Member's side",
  result: "Result",
  group: "Party or group",
  appointed_by: "Appointer",
  weight: "Number of votes held",
  majority: "Majority needed",
  note: "Neither a member nor a vote",
  body: "Body or committee",
  holder: "Office-holder",
  holder_side: "Office-holder's side",
};

const sides: (string | [string, string])[] = ["for", "against", "abstain", "absent", "unknown", ["none", "no ballot"]];

/** How the file was read, with a control for each thing that could be read otherwise. */
export function Reading({ view, options, change }: Props) {
  const headings = view.headings.map((heading): [string, string] => [`=${heading}`, heading]);
  // A value is "=" and a heading, or empty for what Apparat chose.
  function choose(role: string, value: string) {
    const others = Object.entries(options.columns).filter(([key]) => key !== role);
    change({ columns: Object.fromEntries(value ? [...others, [role, value.slice(1)]] : others) });
  }
  return (
    <details class="card" open>
      <summary>How Apparat read it</summary>
      <ul>
        {view.reading.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      <details open={!!view.question}>
        <summary>Read it differently</summary>
        <div class="fields">
          {view.sides.map(({ word, side }) => (
            <ChoiceField
              key={word}
              label={`“${word}” means`}
              value={new Map(Object.entries(options.sides)).get(word) ?? side}
              choices={side ? sides : [["", "Please choose"], ...sides]}
              onChange={(value) => value && change({ sides: { ...options.sides, [word]: value } })}
            />
          ))}
        </div>
        <div class="fields">
          {view.sheets.length > 1 && (
            <ChoiceField
              label="Sheet"
              value={options.sheet}
              choices={[["", "the first with ballots"], ...view.sheets]}
              onChange={(sheet) => change({ sheet, columns: {} })}
            />
          )}
          {headings.length > 0 &&
            view.columns
              .filter(({ role }) => role in roles)
              .map(({ role, heading }) => (
                <ChoiceField
                  key={role}
                  label={roles[role]!}
                  value={role in options.columns ? `=${options.columns[role]}` : ""}
                  choices={[
                    [
                      "",
                      role in options.columns ? "let Apparat choose" : heading === undefined ? "not found" : heading || "from the layout",
                    ],
                    ["=", "no column"],
                    ...headings,
                  ]}
                  onChange={(value) => choose(role, value)}
                />
              ))}
          <ChoiceField
            label="03/04/2025 is"
            value={options.dates}
            choices={[
              ["", "as the other dates show"],
              ["day-first", "3 April"],
              ["month-first", "4 March"],
            ]}
            onChange={(dates) => change({ dates })}
          />
        </div>
      </details>
    </details>
  );
}

/** Who appointed each member, and whose people the question is about. */
export function Appointers({ view, options, change, isOpen }: Props & { isOpen: boolean }) {
  const typed = new Map(Object.entries(options.appointers));
  const members = view.members.map(({ name, appointedBy }) => ({ name, by: typed.get(name) ?? appointedBy }));
  const appointers = [...new Set(members.map((m) => m.by.trim()))].filter(Boolean);
  const toggled = (name: string) => (options.by.includes(name) ? options.by.filter((other) => other !== name) : [...options.by, name]);
  // A name that is edited away can no longer be asked about.
  const appoint = (name: string, by: string) =>
    change({
      appointers: { ...options.appointers, [name]: by },
      by: options.by.filter((asked) => view.groups.includes(asked) || members.some((m) => (m.name === name ? by : m.by).trim() === asked)),
    });
  return (
    <>
      <details class="card" open={isOpen}>
        <summary>Who appointed whom?</summary>
        <p class="hint">Leave it empty for those who were elected. If the appointer is a member too, spell their name as it stands here.</p>
        <div class="fields">
          {members.map(({ name, by }) => (
            <TextField
              key={name}
              label={name}
              value={by}
              list="appointers"
              placeholder="appointed by"
              onChange={(value) => appoint(name, value)}
            />
          ))}
        </div>
        <datalist id="appointers">
          {[...new Set([...appointers, ...members.map((m) => m.name)])].map((name) => (
            <option key={name} value={name} />
          ))}
        </datalist>
      </details>
      {appointers.length + view.groups.length > 0 && (
        <div class="filters" role="group" aria-label="Ask about the people of">
          <span>Ask about the people of</span>
          {[...new Set([...appointers, ...view.groups])].map((name) => (
            <button
              key={name}
              type="submit"
              aria-pressed={options.by.includes(name)}
              onClick={() => change({ by: toggled(name), since: "" })}
            >
              {name}
            </button>
          ))}
        </div>
      )}
    </>
  );
}

/** What the answer may ask for. */
export const Rules = ({ options, change }: Omit<Props, "view">) => (
  <details class="card">
    <summary>Rules and dates</summary>
    <div class="fields">
      <TextField label="New members came after" value={options.since} placeholder="2019" onChange={(since) => change({ since, by: [] })} />
      <TextField
        label="A decision needs"
        value={options.majority}
        placeholder="half; budget=two thirds"
        onChange={(majority) => change({ majority })}
      />
      <TextField
        label="Breaks a tie"
        value={options.castingVote}
        placeholder="a member, or outsider"
        onChange={(castingVote) => change({ castingVote })}
      />
      <TextField
        label="Office-holder"
        value={options.holder}
        placeholder="a member; a successor"
        onChange={(holder) => change({ holder })}
      />
      <ChoiceField
        label="Without a ballot"
        value={options.presume}
        choices={[["", "as Apparat read it"], ...sides.slice(0, -1)]}
        onChange={(presume) => change({ presume })}
      />
    </div>
  </details>
);

/** What the answer and its files say that they are about. Without these, they name the file. */
export const Caption = ({ options, change }: Omit<Props, "view">) => (
  <details class="card">
    <summary>Title and source</summary>
    <div class="fields">
      <TextField label="Name of the court or body" value={options.title ?? ""} onChange={(title) => change({ title })} />
      <TextField label="Source of the votes" value={options.source ?? ""} onChange={(source) => change({ source })} />
    </div>
  </details>
);
