import type { SeatCountView, SeatsForm } from "../engine/calls";
import { DraftInput } from "../shell/DraftInput";

export interface FormProps {
  /** The name of the list, with which the names of its drafts begin. */
  owner: string;
  form: SeatsForm;
  /** It ends once the screen has the new count. */
  change(part: Partial<SeatsForm>): Promise<unknown>;
}

interface Setting extends FormProps {
  name: Exclude<keyof SeatsForm, "succeeds" | "reading">;
  label: string;
  type?: "text" | "number" | "date";
  placeholder?: string;
  list?: string;
  /** What counts at present. */
  fact?: string;
}

export function Field({ owner, form, change, name, label, type = "text", fact, ...more }: Setting) {
  const range = { text: {}, number: { min: 0, max: 100_000 }, date: { min: "1000-01-01", max: "2200-12-31" } }[type];
  return (
    <label>
      {label}
      <DraftInput
        name={`${owner} ${name}`}
        type={type}
        value={`${form[name] ?? ""}`}
        onEnter={(text) => change({ [name]: !text ? undefined : type === "number" ? Number(text) : text })}
        {...range}
        {...more}
      />
      {fact && <small>{fact}</small>}
    </label>
  );
}

/** What a forecast rests on: the number of seats, who appoints next and in whose place, and until when. */
export function NextAppointer({ count: { next, appointers }, ...both }: FormProps & { count: SeatCountView }) {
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
        <Field {...both} name="seats" label="Number of seats" type="number" fact={next?.facts.seats} />
        <Field {...both} name="by" label="The appointer in question" list="appointers" fact={next?.facts.appointer} />
        {next && <Field {...both} name="leaves" label="Their last day, past or future" type="date" fact={next.facts.until} />}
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

export const Settings = ({ onLeaders, ...both }: FormProps & { onLeaders(file?: File): void }) => (
  <details class="card">
    <summary>Another share, a term, an age limit, your own remedy</summary>
    <div class="fields">
      <Field {...both} name="share" label="In place of a majority" placeholder="two thirds" />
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
);
