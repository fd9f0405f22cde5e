import type { RuleView } from "../engine/calls";
import { useDraft } from "../shell/draft";
import { TextField } from "../votes/fields";
import { Correction, type Corrected } from "./Correction";
import type { Corrector } from "./corrector";

/** Offers a rule that Apparat did not list. */
export function AddRule({ label, like: { examples, figures }, by }: { label: string; like: RuleView; by: Corrector }) {
  const [name, setName] = useDraft(label);
  const key = name
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, "-");
  async function add({ words, clause }: Corrected) {
    const isAccepted = await by.confirm(`new ${key}`, words, clause);
    if (isAccepted) setName("");
    return isAccepted;
  }
  return (
    <details>
      <summary>{label}</summary>
      <TextField label="What it is for" value={name} onChange={setName} />
      {key && <Correction id={label} rule={{ readings: [], others: [], examples, figures }} clauses={by.clauses} settle={add} />}
    </details>
  );
}
