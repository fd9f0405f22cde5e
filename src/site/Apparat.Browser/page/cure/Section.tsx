import type { CureChoices, DraftSection } from "../engine/calls";
import { without } from "./work";

interface Props {
  section: DraftSection;
  work: CureChoices;
  /** Whether its text follows the latest choices. An edit of an older one would undo them. */
  isCurrent: boolean;
  onChange(part: Partial<CureChoices>): void;
}

const lettersPerLine = 70;

/** One whole section: each of today's sentences to strike or to keep, and then its new words to edit. */
export function Section({ section: { key, place, sentences, text }, work: { strikes, texts }, isCurrent, onChange }: Props) {
  const isByHand = key in texts;
  const words = texts[key] ?? text;
  const decide = (id: string, isStruck: boolean) => onChange({ strikes: { ...strikes, [id]: isStruck } });
  return (
    <section class="card draft-section" aria-label={place}>
      <h4>{place}</h4>
      <ul>
        {sentences.map(({ id, text, isProposed, isStruck, matter }) => (
          <li key={id} class={isProposed && !isByHand && !(id in strikes) ? "undecided" : ""}>
            <p>
              {!isByHand && (strikes[id] ?? isStruck) ? <del>{text}</del> : text}{" "}
              <span class="hint">
                {matter} {isProposed && !isByHand ? "Apparat proposes to strike it." : matter && "Check that it fits the new words."}
              </span>
            </p>
            {!isByHand && (
              <div class="filters" role="group" aria-label={text}>
                <button aria-pressed={strikes[id] === true} onClick={() => decide(id, true)}>
                  Strike
                </button>
                <button aria-pressed={!(strikes[id] ?? isProposed)} onClick={() => decide(id, false)}>
                  Keep
                </button>
              </div>
            )}
          </li>
        ))}
      </ul>
      <label>
        It will read
        <textarea
          rows={words.split("\n").reduce((rows, line) => rows + Math.ceil(line.length / lettersPerLine), 1)}
          value={words}
          readOnly={!isByHand && !isCurrent}
          placeholder="Nothing: the section is repealed."
          onInput={(event) => onChange({ texts: { ...texts, [key]: event.currentTarget.value } })}
        />
      </label>
      {isByHand && (
        <p class="hint">
          You have edited this section, so only its blanks still follow the names and figures.{" "}
          <button class="link" onClick={() => onChange({ texts: without(texts, key) })}>
            Discard my edits
          </button>
        </p>
      )}
    </section>
  );
}
