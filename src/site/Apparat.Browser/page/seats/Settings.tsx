import type { SeatCountView, SeatsForm } from "../engine/calls";
import { ChoiceField } from "../votes/fields";

interface Props {
  count: SeatCountView;
  form: SeatsForm;
  change(part: Partial<SeatsForm>): void;
}

interface Setting extends Pick<Props, "form" | "change"> {
  name: Exclude<keyof SeatsForm, "succeeds" | "reading">;
  label: string;
  type?: "text" | "number" | "date";
  placeholder?: string;
  list?: string;
}

export const roles: Record<string, string> = {
  name: "Name",
  appointed_by: "Appointed by",
  from: "Took the seat",
  until: "Left",
  term_ends: "Term ends",
  service: "From and until in one",
  body: "Body",
  senior: "Senior since",
  born: "Born",
  status: "Status",
  leader: "Joined under",
  reappointed_by: "Reappointed by",
  member_id: "Member id",
};

export function Field({ form, change, name, label, type = "text", ...more }: Setting) {
  function entered(input: HTMLInputElement) {
    const text = input.value.trim();
    // A date is entered at each digit of its year, so it gets no complaint.
    if (type === "date" ? !input.checkValidity() : !input.reportValidity()) return;
    change({ [name]: !text ? undefined : type === "number" ? Number(text) : text });
  }
  const range = { text: {}, number: { min: 0, max: 100_000 }, date: { min: "1000-01-01", max: "2200-12-31" } }[type];
  return (
    <label>
      {label}
      <input
        type={type}
        defaultValue={`${form[name] ?? ""}`}
        spellcheck={false}
        autocomplete="off"
        onChange={(e) => entered(e.currentTarget)}
        {...range}
        {...more}
      />
    </label>
  );
}

/** What no list says: who appoints next, in whose place, and until when. */
export function NextAppointer({ count: { next, appointers }, ...both }: Props) {
  const others = next ? appointers.filter((name) => name !== next.by) : [];
  function toggle(name: string) {
    const succeeds = next!.succeeds.includes(name) ? next!.succeeds.filter((other) => other !== name) : [...next!.succeeds, name];
    both.change({ succeeds: succeeds.length > 0 ? succeeds : ["none"] });
  }
  return (
    <div class="next-appointer">
      {next && <p>{next.assumption}</p>}
      {others.length > 0 && (
        <fieldset>
          <legend>Whose seats does {next!.by} fill next?</legend>
          {others.map((name) => (
            <button key={name} aria-pressed={next!.succeeds.includes(name)} onClick={() => toggle(name)}>
              {name}
            </button>
          ))}
        </fieldset>
      )}
      <div class="fields">
        <Field {...both} name="by" label="Ask about another appointer" list="appointers" />
        {next && <Field {...both} name="leaves" label="The appointer leaves on" type="date" />}
        <Field {...both} name="on" label="Count another day" type="date" />
      </div>
      <datalist id="appointers">
        {appointers.map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
    </div>
  );
}

export function Settings({ count, onLeaders, ...both }: Props & { onLeaders(file?: File): void }) {
  const { form, change } = both;
  const answer = (option: string, value: string) => change({ reading: [...form.reading, { option, value, label: "" }] });
  const ended = form.reading.findLast((said) => said.option === "ended")?.value;
  return (
    <>
      <details class="card">
        <summary>Another share, a term, an age limit, your own remedy</summary>
        <div class="fields">
          <Field {...both} name="share" label="In place of a majority" placeholder="two thirds" />
          <Field {...both} name="seats" label="Number of seats" type="number" />
          <Field {...both} name="term" label="Length of a term" placeholder="6 years" />
          <Field {...both} name="ageLimit" label="Age limit" type="number" />
          <Field {...both} name="cap" label="Cap on one appointer’s seats" type="number" />
          <Field {...both} name="longer" label="Years added to each term" type="number" />
          <Field {...both} name="perYear" label="Seats that change in a year" type="number" />
        </div>
        <label>
          To count who joined under each leader, add a table of leaders (leader, from, until)
          <input type="file" onChange={(e) => onLeaders(e.currentTarget.files?.[0])} />
        </label>
      </details>
      <details class="card">
        <summary>Which column has what</summary>
        <div class="fields">
          {count.columns.map(({ role, heading }) => (
            <ChoiceField
              key={role}
              label={roles[role]!}
              value={heading ?? ""}
              choices={[["", role === "name" ? "(as found)" : "(none)"], ...count.headings]}
              onChange={(chosen) => answer("column", `${role}=${chosen}`)}
            />
          ))}
          <ChoiceField
            label="Those whose term has ended"
            value={ended ?? ""}
            choices={[
              ["", "(as the list shows)"],
              ["stay", "stay until replaced"],
              ["left", "have left"],
              ["renewed", "were appointed again"],
            ]}
            onChange={(value) =>
              value ? answer("ended", value) : change({ reading: form.reading.filter((said) => said.option !== "ended") })
            }
          />
        </div>
      </details>
    </>
  );
}
