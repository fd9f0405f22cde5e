// What could turn a vote. Each is asked only where it would.
import type { ItemVoteView } from "../engine/calls";
import { ChoiceField } from "../votes/fields";
import { placeOf } from "./Correction";
import { linesOf, pairsIn, textOfPairs, type PartProps } from "./fields";
import type { ItemProps } from "./Items";

export type VoteProps = PartProps & ItemProps & { vote: ItemVoteView };

export function GuessedKind({ agenda, at, vote: { rivals, decision } }: VoteProps) {
  const guessed = agenda.view.meeting.decisions.map(({ rule }) => rule).filter(({ id }) => id === decision);
  const isDeclared = !!agenda.get(at, "result");
  return (
    <div aria-live="polite">
      {rivals.length > 0 && (
        <div class="meeting-result Open">
          <b>Which kind of motion is it? That decides {isDeclared ? "what it needed" : "the result"}.</b>
          {[...guessed, ...rivals].map(({ id, title, words }) => (
            <button key={id} class="offer" onClick={() => agenda.set(at, "decision", id)}>
              {title}: {words}
            </button>
          ))}
        </div>
      )}
    </div>
  );
}

/** Another sentence, another reading or an exception that would change the result. */
export function Questions({ agenda, by, at, vote: { count, ambiguous, exceptions } }: VoteProps) {
  const answers = pairsIn(agenda.get(at, "exceptions"));
  const answer = (id: string, word: string) =>
    agenda.set(at, "exceptions", textOfPairs([...answers.set(id, word)].filter(([, given]) => given)));
  const doubt = count?.doubt;
  return (
    <>
      {doubt && (
        <div class="actions">
          <button onClick={() => by.confirm(doubt.rule.id, undefined, placeOf(by.clauses, doubt.sentence.id, doubt.sentence.quote))}>
            It applies
          </button>
          <button onClick={() => by.confirm(doubt.rule.id, doubt.rule.readings.length > 0 ? undefined : "none")}>It does not apply</button>
        </div>
      )}
      {ambiguous?.readings.map((words) => (
        <button class="offer" onClick={() => by.confirm(ambiguous.id, words)}>
          Our rule is {words}
        </button>
      ))}
      {exceptions.map(({ id, question, clauses }) => (
        <div key={id}>
          <ChoiceField
            label={question}
            value={answers.get(id) ?? ""}
            onChange={(word) => answer(id, word)}
            choices={[["", "not answered"], "yes", "no"]}
          />
          {clauses.map(({ citation, quote }) => (
            <blockquote>
              “{quote}” ({citation})
            </blockquote>
          ))}
        </div>
      ))}
    </>
  );
}

export function Tie(props: VoteProps) {
  const { level } = props.vote;
  const isOfCandidates = !level.includes("for");
  return level.length === 0 ? null : (
    <>
      {isOfCandidates && <Picks {...props} label="Won by lot:" field="by lot" names={level} />}
      <Picks {...props} label="Casting vote:" field="casting vote" names={isOfCandidates ? level : [...level, "none"]} isOne />
    </>
  );
}

export function Picks({
  agenda,
  at,
  label,
  field,
  names,
  isOne,
}: ItemProps & { label: string; field: string; names: string[]; isOne?: boolean }) {
  const picked = linesOf(agenda.get(at, field));
  const toggled = (name: string) => (picked.includes(name) ? picked.filter((other) => other !== name) : [...(isOne ? [] : picked), name]);
  return (
    <div class="filters" role="group" aria-label={label}>
      {label}
      {names.map((name) => (
        <button aria-pressed={picked.includes(name)} onClick={() => agenda.set(at, field, toggled(name).join("\n"))}>
          {name}
        </button>
      ))}
    </div>
  );
}
