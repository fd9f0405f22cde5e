import type { CureDraft } from "../engine/calls";
import type { Editing } from "./work";

const longestOption = 90;

/** The sentence whose place the new wording takes, and the way to choose another. */
export function Replaced({ draft: { replaced, rivals, addition, conflicts, others }, onChange }: Editing & { draft: CureDraft }) {
  return (
    <section aria-label="The sentence that it replaces">
      <h3>The sentence that it replaces</h3>
      {replaced && (
        <blockquote>
          <b>{replaced.place}</b> {replaced.leadIn} {replaced.label}
          <del>{replaced.text}</del>
        </blockquote>
      )}
      {replaced && <p class="hint">{replaced.hint}</p>}
      {rivals.map(({ id, place, label, text }) => (
        <button key={id} class="offer" onClick={() => onChange({ replaces: id })}>
          <span>
            <b>{place}</b> {label}“{text}”
          </span>
        </button>
      ))}
      {addition && <p>{replaced ? addition : `It replaces none. ${addition}`}</p>}
      <details>
        <summary>Replace another sentence</summary>
        <label>
          The sentence to replace
          <select value="" onChange={(event) => onChange({ replaces: event.currentTarget.value })}>
            <option value="">Choose a sentence</option>
            {[...conflicts, ...others].map(({ id, place, text }) => (
              <option key={id} value={id}>
                {`${place} ${text}`.slice(0, longestOption)}
              </option>
            ))}
          </select>
        </label>
      </details>
    </section>
  );
}
