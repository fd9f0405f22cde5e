import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { ClauseView, RuleView } from "../engine/calls";
import { Dialog } from "../shell/Dialog";
import { TaskStatus, type Task } from "../shell/task";
import { TextField } from "../votes/fields";

const mostFound = 6;
const othersShown = 2;

/** What a rule needs to be confirmed or corrected. */
export interface Corrector {
  clauses: ClauseView[];
  task: Task;
  confirm(id: string, words?: string, clause?: string): Promise<boolean>;
}

const capital = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** A rule with its quotation, and below it what follows from it. */
export function Rule({ rule, by, children }: { rule: RuleView; by: Corrector; children?: ComponentChildren }) {
  const [isCorrecting, setCorrecting] = useState(false);
  const [isChoosing, setChoosing] = useState(false);
  return (
    <section class="card meeting-rule" data-rule={rule.id}>
      <h3>
        {rule.title} <span class={rule.isConfirmed ? "badge confirmed" : "badge Question"}>{rule.status}</span>
      </h3>
      <p>{capital(rule.words)}.</p>
      {rule.clauses.map(({ place, quote }) => (
        <blockquote>
          <b>{place}</b> “{quote}”
        </blockquote>
      ))}
      {rule.caution && <p class="hint">{rule.caution}</p>}
      {children}
      {!rule.isConfirmed &&
        !isChoosing &&
        rule.others.slice(0, othersShown).map(({ place, quote }) => (
          <p class="hint">
            Or does this give the rule? <b>{place}</b> “{quote}”
          </p>
        ))}
      <div class="actions">
        {!rule.isConfirmed && rule.readings.length > 0 && <span>Is that right?</span>}
        {!rule.isConfirmed && rule.readings.length > 0 && <button onClick={() => by.confirm(rule.id)}>Yes</button>}
        {rule.others.length > 0 && (
          <button aria-expanded={isChoosing} onClick={() => setChoosing(!isChoosing)}>
            Another sentence
          </button>
        )}
        <button onClick={() => setCorrecting(true)}>{rule.readings.length > 1 ? "Choose or change" : "Change"}</button>
      </div>
      {isChoosing &&
        rule.others.map(({ place, quote }) => (
          <button class="offer" onClick={async () => (await by.confirm(rule.id, undefined, quote)) && setChoosing(false)}>
            <span>
              <b>{place}</b> “{quote}”
            </span>
          </button>
        ))}
      {isCorrecting && <Correction rule={rule} by={by} onClose={() => setCorrecting(false)} />}
    </section>
  );
}

export function Correction({
  rule,
  by,
  onClose,
}: {
  rule: Pick<RuleView, "id" | "title" | "readings" | "examples" | "figures">;
  by: Corrector;
  onClose(): void;
}) {
  const [words, setWords] = useState("");
  const [search, setSearch] = useState("");
  const [clause, setClause] = useState<string>();
  const save = async (typed: string) => (await by.confirm(rule.id, typed.trim() || undefined, clause)) && onClose();
  const wanted = search.toLowerCase().split(" ").filter(Boolean);
  const found = by.clauses
    .flatMap(({ number, headings, sentences }) => sentences.map(({ text }) => ({ number, heading: headings.at(-1), text })))
    .filter(
      ({ number, text }) => wanted.length > 0 && (number === search.trim() || wanted.every((word) => text.toLowerCase().includes(word))),
    );
  return (
    <Dialog title={rule.title} onClose={onClose}>
      {rule.readings.length > 1 &&
        rule.readings.map((reading) => (
          <button class="offer" onClick={() => save(reading)}>
            {capital(reading)}
          </button>
        ))}
      <TextField label="Another clause: type its number or a word" value={search} onChange={setSearch} />
      {found.slice(0, mostFound).map(({ number, heading, text }) => (
        <button class="offer" aria-pressed={clause === text} onClick={() => setClause(clause === text ? undefined : text)}>
          <span>
            <b>
              {number} {heading}
            </b>{" "}
            {text}
          </span>
        </button>
      ))}
      {found.length > mostFound && <p class="hint">Add a word to see others.</p>}
      <div class="actions" role="group" aria-label="Usual figures">
        {rule.figures.map((figure) => (
          <button onClick={() => save(figure)}>{capital(figure)}</button>
        ))}
      </div>
      <p>
        <TextField
          label={clause ? "The rule (leave it empty to take it from that clause)" : "The rule"}
          value={words}
          onChange={setWords}
        />
        <span class="hint">Such as {rule.examples}. Type "none" if there is no such rule.</span>
      </p>
      <button class="primary" disabled={!words.trim() && !clause} onClick={() => save(words)}>
        Save
      </button>
      <TaskStatus task={by.task} />
    </Dialog>
  );
}
