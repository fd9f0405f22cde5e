import type { CureDraft, CureSlot } from "../engine/calls";
import { type Editing, transitionKey, without, wordingKey } from "./work";

interface Props extends Editing {
  draft: CureDraft;
  /** Whether the draft follows the latest choices. An edit of an older one would undo them. */
  isCurrent: boolean;
}

/** The new wording and its transition, with a field for each blank. */
export function Wording({ draft: { wording, transition, slots }, isCurrent, ...editing }: Props) {
  return (
    <>
      <h3>The new wording</h3>
      <blockquote class="wording">{withBlanksMarked(wording)}</blockquote>
      {transition && (
        <p>
          <b>Transition:</b> {withBlanksMarked(transition)}
        </p>
      )}
      <Slots slots={slots.filter((slot) => slot.isBlank)} {...editing} />
      <details>
        <summary>Change a name, a figure or the wording</summary>
        <Slots slots={slots.filter((slot) => !slot.isBlank)} {...editing} />
        <OwnText label="The wording" name={wordingKey} text={wording} rows={9} isCurrent={isCurrent} {...editing} />
        <OwnText label="The transition" name={transitionKey} text={transition} rows={3} isCurrent={isCurrent} {...editing} />
      </details>
    </>
  );
}

// Every second part is a blank.
export const withBlanksMarked = (text: string) =>
  text.split(/(\[fill in: [^[\]]*\])/).map((part, at) => (at % 2 === 1 ? <mark>{part}</mark> : part));

const Slots = ({ slots, work, onChange }: Editing & { slots: CureSlot[] }) => (
  <div class="slots">
    {slots.map(({ name, label, value }) => (
      <label key={name}>
        {label[0]!.toUpperCase() + label.slice(1)}
        <input
          value={work.slots[name] ?? value}
          onInput={(event) => onChange({ slots: { ...work.slots, [name]: event.currentTarget.value } })}
        />
      </label>
    ))}
  </div>
);

interface OwnTextProps extends Editing {
  label: string;
  /** Its key among the texts of the work. */
  name: string;
  text: string;
  rows: number;
  isCurrent: boolean;
}

function OwnText({ label, name, text, rows, isCurrent, work: { texts }, onChange }: OwnTextProps) {
  const isEdited = name in texts;
  return (
    <>
      <label>
        {label}
        <textarea
          rows={rows}
          value={texts[name] ?? text}
          readOnly={!isEdited && !isCurrent}
          onInput={(event) => onChange({ texts: { ...texts, [name]: event.currentTarget.value } })}
        />
      </label>
      {isEdited && (
        <p class="hint">
          You have edited this text, so only its blanks still follow your other choices.{" "}
          <button class="link" onClick={() => onChange({ texts: without(texts, name) })}>
            Discard my edits
          </button>
        </p>
      )}
    </>
  );
}
