import { Fragment } from "preact";
import type { ListedSentence } from "../engine/calls";
import { decisionOn, type Editing, without } from "./work";

interface Props extends Editing {
  title: string;
  sentences: ListedSentence[];
  /** Whether each needs a decision. Otherwise it is shown as kept from the start. */
  needDecision?: boolean;
}

/** Some of today's sentences under their sections, each to keep, to strike or to reword. */
export function Sentences({ title, sentences, needDecision = false, ...editing }: Props) {
  if (sentences.length === 0) return null;
  return (
    <section aria-label={title}>
      <h4>{title}</h4>
      {sentences.map((sentence, at) => {
        const { id, place, leadIn } = sentence;
        const before = sentences[at - 1];
        const opensList = leadIn && leadIn !== before?.leadIn && leadIn !== before?.text;
        return (
          <Fragment key={id}>
            {place && place !== before?.place && <h5>{place}</h5>}
            {opensList && <p class="hint">In the list after “{leadIn}”</p>}
            <Sentence sentence={sentence} needsDecision={needDecision} {...editing} />
          </Fragment>
        );
      })}
    </section>
  );
}

function Sentence({ sentence, needsDecision, work, onChange }: Editing & { sentence: ListedSentence; needsDecision: boolean }) {
  const { id, label, text, hint } = sentence;
  const { strikes, rewordings = {} } = work;
  const decision = decisionOn(sentence, work) ?? (needsDecision ? undefined : "Keep");
  const strike = (isStruck: boolean) => onChange({ strikes: { ...strikes, [id]: isStruck }, rewordings: without(rewordings, id) });
  const reword = (words: string) => onChange({ rewordings: { ...rewordings, [id]: words } });
  return (
    <div class={decision ? "to-decide" : "to-decide undecided"} role="group" aria-label={text}>
      <p>
        {label}
        {decision === "Strike" || decision === "Reword" ? <del>{text}</del> : text} <span class="hint">{hint}</span>
      </p>
      <div class="filters">
        <button aria-pressed={decision === "Keep"} onClick={() => strike(false)}>
          Keep
        </button>
        <button aria-pressed={decision === "Strike"} onClick={() => strike(true)}>
          Strike
        </button>
        <button aria-pressed={decision === "Reword"} onClick={() => reword(rewordings[id] ?? text)}>
          Reword
        </button>
      </div>
      {decision === "Reword" && (
        <label>
          It will read
          <textarea rows={3} value={rewordings[id]} onInput={(event) => reword(event.currentTarget.value)} />
        </label>
      )}
    </div>
  );
}
