import type { RuleView } from "../engine/calls";
import { useDraft } from "../shell/draft";
import { TextField } from "../votes/fields";
import type { Corrector } from "./corrector";

/** Asks whether a confirmed quorum or majority needs more than its figure. Each vote then asks about that condition. */
export function WhatElse({ rule, by }: { rule: RuleView; by: Corrector }) {
  const id = `${rule.id}-also`;
  const [condition, setCondition] = useDraft(`rule ${id}`);
  async function answer(words: string) {
    if (await by.confirm(id, words)) setCondition("");
  }
  return (
    <div role="group" aria-label={`What else: ${rule.title}`}>
      <p>
        <b>Does it need anything else?</b> {rule.notCounted.length > 0 && "Its clause has a figure or a person that no rule uses."}
      </p>
      <TextField label="If so, what? Leave this empty if its clause says it" value={condition} onChange={setCondition} />
      <div class="actions">
        <button onClick={() => answer(condition.trim() || "yes")}>Yes, ask at each vote</button>
        <button onClick={() => answer("no")}>No, nothing else</button>
      </div>
    </div>
  );
}
