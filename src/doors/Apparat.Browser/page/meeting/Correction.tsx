import { useState } from "preact/hooks";
import type { Settle } from "../by-laws/settle";
import type { ClauseView, GivenRule, RuleView } from "../engine/calls";
import { useDraft } from "../shell/draft";
import { TextField } from "../votes/fields";

const mostFound = 6;

/** With neither, a rule is confirmed as it stands. */
export type Corrected = Pick<GivenRule, "words" | "clause">;

interface Props {
  /** Tells what is typed here from what is typed for other rules. */
  id: string;
  rule: Pick<RuleView, "readings" | "others" | "examples" | "figures">;
  clauses: ClauseView[];
  settle: Settle<Corrected>;
}

export const capital = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** How to name a sentence to the engine: by its words, unless those stand in another place too. */
export function placeOf(clauses: ClauseView[], id: string, words: string) {
  const sentences = clauses.flatMap((clause) => clause.sentences);
  const own = sentences.find((sentence) => sentence.id === id)?.text ?? words;
  return sentences.some((other) => other.id !== id && other.text.includes(own)) ? id : words;
}

/** The ways to give a rule of a meeting: a reading, a sentence, a usual figure, or one's own words. */
export function Correction({ id, rule, clauses, settle }: Props) {
  const [words, setWords] = useDraft(`rule ${id}`);
  const [search, setSearch] = useDraft(`search for rule ${id}`);
  const [clause, setClause] = useState<string>();
  async function save(typed: string) {
    if (await settle({ words: typed.trim() || undefined, clause })) for (const set of [setWords, setSearch]) set("");
  }
  const wanted = search.toLowerCase().split(" ").filter(Boolean);
  const found = clauses
    .flatMap(({ number, headings, sentences }) => sentences.map(({ id, text }) => ({ id, number, heading: headings.at(-1), text })))
    .filter(
      ({ number, text }) => wanted.length > 0 && (number === search.trim() || wanted.every((word) => text.toLowerCase().includes(word))),
    );
  const offered = found.slice(0, mostFound).map((one) => ({ ...one, place: placeOf(clauses, one.id, one.text) }));
  return (
    <>
      {rule.readings.length > 1 &&
        rule.readings.map((reading) => (
          <button class="offer" onClick={() => save(reading)}>
            {capital(reading)}
          </button>
        ))}
      {rule.others.map(({ id, place, quote }) => (
        <button class="offer" onClick={() => settle({ clause: placeOf(clauses, id, quote) })}>
          <span>
            Take it from <b>{place}</b> “{quote}”
          </span>
        </button>
      ))}
      <TextField label="Another clause: type its number or a word" value={search} onChange={setSearch} />
      {offered.map(({ number, heading, text, place }) => (
        <button class="offer" aria-pressed={clause === place} onClick={() => setClause(clause === place ? undefined : place)}>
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
    </>
  );
}
