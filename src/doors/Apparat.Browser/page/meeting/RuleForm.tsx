import { useState } from "preact/hooks";
import type { RuleView } from "../engine/calls";
import { ChoiceField } from "../votes/fields";
import { Correction } from "./Correction";
import type { Corrector } from "./corrector";

const asGuessed = { figure: 0, whole: 0, meetings: 0, needs: 0 };

/** The short form of a rule that nobody has given. It is filled in, and saves only what it shows. */
export function FilledForm({ rule, by }: { rule: RuleView; by: Corrector }) {
  const [chosen, choose] = useState(asGuessed);
  const [isOther, setOther] = useState(false);
  const figures = by.forms.find(({ id }) => id === rule.id)?.figures ?? [];
  const figure = figures[chosen.figure] ?? figures[0];

  async function save() {
    const { wholes, meetings, needs, clause } = figure!;
    const words = (wholes[chosen.whole] ?? wholes[0]!).words + (needs[chosen.needs]?.words ?? "");
    const kinds = meetings[chosen.meetings]?.words;
    if ((await by.confirm(rule.id, words, clause)) && kinds) await by.confirm(`${rule.id}-at`, kinds);
  }

  const field = (label: string, name: keyof typeof asGuessed, choices: { label: string }[]) => (
    <ChoiceField
      label={label}
      value={`${chosen[name]}`}
      onChange={(at) => choose({ ...(name === "figure" ? asGuessed : chosen), [name]: Number(at) })}
      choices={choices.map((choice, at): [string, string] => [`${at}`, choice.label])}
    />
  );

  return (
    <div class="rule-form" role="group" aria-label={`Confirm: ${rule.title}`}>
      {figure && !isOther && (
        <>
          {field("The figure", "figure", figures)}
          {figure.wholes.length > 1 && field("A share of", "whole", figure.wholes)}
          {figure.meetings.length > 0 && field("At", "meetings", figure.meetings)}
          {figure.needs.length > 0 && field("What else is needed", "needs", figure.needs)}
        </>
      )}
      <div class="actions">
        {figure && !isOther && <button onClick={save}>Confirm</button>}
        <button aria-expanded={isOther} onClick={() => setOther(!isOther)}>
          {figure ? "None of these clauses" : "Give the rule"}
        </button>
      </div>
      {isOther && (
        <div class="check">
          <Correction
            id={rule.id}
            rule={{ ...rule, readings: [] }}
            clauses={by.clauses}
            settle={({ words, clause }) => by.confirm(rule.id, words, clause)}
          />
        </div>
      )}
    </div>
  );
}
