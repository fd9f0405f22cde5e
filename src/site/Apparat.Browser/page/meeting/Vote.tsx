import { useState } from "preact/hooks";
import type { OpenItemView } from "../engine/calls";
import { ChoiceField } from "../votes/fields";
import { AddRule } from "./AddRule";
import { weights } from "./Attendance";
import { Fields, Input, linesOf, pairsIn, Result, textOfPairs, type PartProps } from "./fields";
import { Candidates, isElection, Movers, type ItemProps } from "./Items";
import { Rule } from "./Rule";

type Props = PartProps & ItemProps & { open: OpenItemView };

const withoutFigures = {
  motion: { agreed: "Agreed", noted: "Noted", withdrawn: "Withdrawn", postponed: "Postponed" },
  election: { unopposed: "Unopposed", postponed: "Postponed" },
};

/** The vote at hand: what it needs, its figures, its result, and what must be settled before it is recorded. */
export function Vote(given: PartProps & ItemProps) {
  const { agenda, by, item } = given;
  const { open, remark } = agenda.view.items[item - 1]!;
  const props = { ...given, open: open! };
  const { needs, count, obstacle, canRecord, unconfirmed } = open!;
  const [outcomes, result] = [withoutFigures[isElection(props) ? "election" : "motion"], agenda.get(item, "result")];
  const [lacksCandidates] = useState(!agenda.get(item, "candidates"));
  const totals = [agenda.get(item, "for"), agenda.get(item, "against"), ...pairsIn(agenda.get(item, "candidates")).values()];
  return (
    <>
      {agenda.get(item, "wording") && (
        <details>
          <summary>Its wording</summary>
          <blockquote>{agenda.get(item, "wording")}</blockquote>
        </details>
      )}
      {!isElection(props) && <Decision {...props} />}
      <p class="hint">{needs}</p>
      {isElection(props) && (
        <details open={lacksCandidates}>
          <summary>Who stands</summary>
          <Candidates {...props} />
        </details>
      )}
      {!(result in outcomes) && <Figures {...props} />}
      <div class="filters" role="group" aria-label="Without a count">
        {Object.entries(outcomes).map(([word, label]) => (
          <button
            aria-pressed={word === result}
            disabled={word !== result && totals.some(Boolean)}
            onClick={() => (word === result ? agenda.set(item, "result", "") : agenda.apply({ action: "Set", item, text: word }))}
          >
            {label}
          </button>
        ))}
      </div>
      <Result count={count} problem={obstacle} />
      {remark && <p class="hint">{remark} Correct that under “More”.</p>}
      <GuessedKind {...props} />
      <Questions {...props} />
      <Tie {...props} />
      {!isElection(props) && <Movers {...props} />}
      {unconfirmed.map((rule) => (
        <Rule key={rule.id} rule={rule} by={by} />
      ))}
      <p class={canRecord ? "to-record" : undefined}>
        <button class="primary" disabled={!canRecord && !agenda.isBusy} onClick={() => agenda.apply({ action: "Record", item })}>
          Record this result
        </button>
      </p>
      <More {...props} />
    </>
  );
}

const Decision = ({ agenda, item, open }: Props) => (
  <ChoiceField
    label="Kind of decision"
    value={agenda.get(item, "decision") || open.decision}
    onChange={(id) => agenda.set(item, "decision", id)}
    choices={agenda.view.meeting.decisions.map(({ rule }) => [rule.id, rule.title])}
  />
);

function Figures(props: Props) {
  const { agenda, item } = props;
  const totals = pairsIn(agenda.get(item, "candidates"));
  const setTotal = (name: string, votes: string) => agenda.set(item, "candidates", textOfPairs(totals.set(name, votes)));
  const besideCandidates = {
    "none of these": "None of these",
    against: !!agenda.get(item, "against") && "Against all",
    abstain: "Abstaining",
    blank: "Blank or spoilt",
    ballots: Number(agenda.get(item, "places")) > 1 && "Valid ballots",
  };
  const isWeighted = !!agenda.get(0, "all votes");
  return (
    <>
      {totals.size > 0 && (
        <div class="meeting-fields of-number">
          {[...totals].map(([name, votes]) => (
            <Input key={name} label={name} kind="number" value={votes} onChange={(votes) => setTotal(name, votes)} />
          ))}
        </div>
      )}
      <Fields
        {...props}
        kind="number"
        labels={isElection(props) ? besideCandidates : { for: "For", against: "Against", abstain: "Abstaining" }}
      />
      {(isWeighted || Number(agenda.get(0, "proxies")) > 0) && (
        <p class="hint">Include the votes by proxy{isWeighted && ", and add up the weights"}.</p>
      )}
    </>
  );
}

function GuessedKind({ agenda, item, open }: Props) {
  const rivals = agenda.rivalsOf(item);
  const guessed = agenda.view.meeting.decisions.map(({ rule }) => rule).filter(({ id }) => id === open.decision);
  return (
    <div aria-live="polite">
      {rivals.length > 0 && (
        <div class="meeting-result Open">
          <b>Which kind of motion is it? That decides the result.</b>
          {[...guessed, ...rivals].map(({ id, title, words }) => (
            <button key={id} class="offer" onClick={() => agenda.set(item, "decision", id)}>
              {title}: {words}
            </button>
          ))}
        </div>
      )}
    </div>
  );
}

/** Another sentence, another reading or an exception that would change the result. */
function Questions({ agenda, by, item, open: { count, ambiguous } }: Props) {
  const answers = pairsIn(agenda.get(item, "exceptions"));
  const answer = (id: string, word: string) =>
    agenda.set(item, "exceptions", textOfPairs([...answers.set(id, word)].filter(([, given]) => given)));
  const doubt = count?.doubt;
  return (
    <>
      {doubt && (
        <div class="actions">
          <button onClick={() => by.confirm(doubt.rule.id, undefined, doubt.sentence.quote)}>It applies</button>
          <button onClick={() => by.confirm(doubt.rule.id, doubt.rule.readings.length > 0 ? undefined : "none")}>It does not apply</button>
        </div>
      )}
      {ambiguous?.readings.map((words) => (
        <button class="offer" onClick={() => by.confirm(ambiguous.id, words)}>
          Our rule is {words}
        </button>
      ))}
      {count?.exceptions.map(({ id, question, clauses }) => (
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

function Tie(props: Props) {
  const { agenda, item, open } = props;
  const isLeft = agenda.get(item, "result") === "tied";
  return open.level.length === 0 ? null : (
    <>
      {isElection(props) && <Picks {...props} label="Won by lot:" field="by lot" names={open.level} />}
      <Picks {...props} label="Casting vote:" field="casting vote" names={open.level} isOne />
      <div class="filters">
        <button
          aria-pressed={isLeft}
          onClick={() => agenda.apply({ action: "Set", item, fields: { result: isLeft ? "" : "tied", "casting vote": "", "by lot": "" } })}
        >
          Nobody broke the tie
        </button>
      </div>
    </>
  );
}

function Picks({
  agenda,
  item,
  label,
  field,
  names,
  isOne,
}: ItemProps & { label: string; field: string; names: string[]; isOne?: boolean }) {
  const picked = linesOf(agenda.get(item, field));
  const toggled = (name: string) => (picked.includes(name) ? picked.filter((other) => other !== name) : [...(isOne ? [] : picked), name]);
  return (
    <div class="filters" role="group" aria-label={label}>
      {label}
      {names.map((name) => (
        <button aria-pressed={picked.includes(name)} onClick={() => agenda.set(item, field, toggled(name).join("\n"))}>
          {name}
        </button>
      ))}
    </div>
  );
}

function More(props: Props) {
  const { agenda, by, item, open } = props;
  const { decisions } = agenda.view.meeting;
  const { rule, quorum } = decisions.find(({ rule }) => rule.id === open.decision) ?? decisions[0]!;
  const room = { members: "Members at this vote", present: "Present for this vote", proxies: "Proxies for this vote" };
  return (
    <details>
      <summary>More: a note, postal votes, counted elsewhere</summary>
      <Fields {...props} kind="lines" labels={{ note: "Note for the minutes" }} />
      {isElection(props) && <Movers {...props} />}
      <Fields {...props} kind="number" labels={{ postal: "Postal votes among the totals" }} />
      <Fields {...props} labels={{ "counted by": "Counted elsewhere by, such as “ranked ballot”" }} />
      {isElection(props) ? (
        <Picks {...props} label="Declared elected:" field="elected" names={[...pairsIn(agenda.get(item, "candidates")).keys()]} />
      ) : (
        <Picks {...props} label="Declared:" field="result" names={["carried", "lost"]} isOne />
      )}
      <Fields {...props} kind="number" labels={{ ...room, ...(!!agenda.get(0, "all votes") && weights) }} />
      {isElection(props) && <Decision {...props} />}
      {[rule, quorum].map((one) => one && !open.unconfirmed.some(({ id }) => id === one.id) && <Rule key={one.id} rule={one} by={by} />)}
      <AddRule label="Another kind of decision" like={rule} by={by} />
    </details>
  );
}
