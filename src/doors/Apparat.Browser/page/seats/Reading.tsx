import type { AppointerGroupView, ListTableView, SeatsForm } from "../engine/calls";
import { ChoiceField } from "../votes/fields";
import { ListTable } from "./ListTable";
import { Field, type FormProps } from "./Settings";

const corrections = new Set(["cell", "column", "same", "apart", "tab"]);

const withAnswer = (reading: SeatsForm["reading"], option: string, value: string) => ({
  reading: [...reading, { option, value, label: "" }],
});

/** How the list was read. Each change is counted at once and kept with the list, and the file stays as it is. */
export function Reading({ table, groups, ...both }: FormProps & { table: ListTableView; groups: AppointerGroupView[] }) {
  const { form, change } = both;
  function answer(option: string, value: string) {
    // What was said of the appointers does not hold for those of another column.
    const hasOtherAppointers = option === "column" && value.includes("appointed_by=");
    return change({ ...withAnswer(form.reading, option, value), ...(hasOtherAppointers && { succeeds: [], by: undefined }) });
  }
  const others = form.reading.filter((said) => !corrections.has(said.option));
  return (
    <section class="list-reading">
      <h2>How the list was read</h2>
      <p class="hint">Check the role above each column. You can change a role or a cell here. Your file stays as it is.</p>
      {table.otherLists.map((name) => (
        <button key={name} onClick={() => answer("tab", name)}>
          Count “{name}” instead
        </button>
      ))}
      <ListTable owner={both.owner} table={table} onAnswer={answer} />
      <p class="hint">
        Rows shown: {table.rows.length} of {table.found}.
      </p>
      <div class="fields">
        <Field {...both} name="find" label="Find a name or a line" />
        <Answer
          {...both}
          option="ended"
          label="Those whose term has ended"
          choices={{ stay: "stay until replaced", left: "have left", renewed: "were appointed again" }}
        />
        {table.hasSections && (
          <Answer
            {...both}
            option="sections"
            label="The headings between the rows"
            choices={{ bodies: "name separate bodies", appointers: "name the appointers", one: "make no difference" }}
          />
        )}
      </div>
      {groups.length > 0 && <Appointers {...both} groups={groups} />}
      {others.length < form.reading.length && <button onClick={() => change({ reading: others })}>Undo my corrections</button>}
    </section>
  );
}

function Answer({ form, change, option, label, choices }: FormProps & { option: string; label: string; choices: Record<string, string> }) {
  const others = form.reading.filter((said) => said.option !== option);
  return (
    <ChoiceField
      label={label}
      value={form.reading.findLast((said) => said.option === option)?.value ?? ""}
      choices={[["", "(as the list shows)"], ...Object.entries(choices)]}
      onChange={(value) => change(value ? withAnswer(others, option, value) : { reading: others })}
    />
  );
}

function Appointers({ groups, form, change }: FormProps & { groups: AppointerGroupView[] }) {
  function separate(cell: string, name: string) {
    const joinsIt = (pair: string) => pair.endsWith(`=${name}`) && cell.includes(pair.split("=")[0]!);
    const others = form.reading.filter((said) => said.option !== "same" || !joinsIt(said.value));
    change(withAnswer(others, "apart", `${cell}=${name}`));
  }
  function join(name: string, other: string) {
    const others = form.reading.filter((said) => said.option !== "apart" || !said.value.startsWith(`${name}=`));
    const succeeds = form.succeeds.filter((one) => one !== name);
    change({ ...withAnswer(others, "same", `${name}=${other}`), succeeds, by: form.by === name ? other : form.by });
  }
  return (
    <>
      <h3>The appointers, as they were grouped</h3>
      <ul class="groups">
        {groups.map(({ name, seats, variants }) => (
          <li key={name}>
            <span>
              <b>{name}</b>: {seats}
            </span>
            {groups.length > 1 && (
              <select aria-label={`${name} is the same as`} value="" onChange={(e) => join(name, e.currentTarget.value)}>
                <option value="">is the same as…</option>
                {groups.map((other) => other.name !== name && <option key={other.name}>{other.name}</option>)}
              </select>
            )}
            {variants.map((cell) => (
              <small key={cell}>
                with “{cell}”{" "}
                <button class="link" aria-label={`Count apart: ${cell}`} onClick={() => separate(cell, name)}>
                  Count apart
                </button>
              </small>
            ))}
          </li>
        ))}
      </ul>
    </>
  );
}
