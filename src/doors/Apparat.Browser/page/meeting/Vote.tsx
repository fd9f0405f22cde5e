import { useState } from "preact/hooks";
import type { ItemVoteView } from "../engine/calls";
import { ChoiceField } from "../votes/fields";
import { AddRule } from "./AddRule";
import { weights } from "./Attendance";
import { capital } from "./Correction";
import type { Edit } from "./edit";
import { Fields, Input, pairsIn, Result, textOfPairs, type PartProps } from "./fields";
import { Candidates, isAmendment, isElection, Movers, Note, OtherKinds, Places, type ItemProps } from "./Items";
import { Mark } from "./Mark";
import { Objection } from "./Objections";
import { Rule } from "./Rule";
import { whole } from "./useAgenda";
import { GuessedKind, Picks, Questions, Tie, type VoteProps } from "./VoteQuestions";

const usualWords = {
  motion: ["carried", "lost", "agreed", "noted", "withdrawn", "postponed"],
  election: ["unopposed", "no candidate", "tied", "postponed"],
};

const rulesToSettle = ({ unconfirmed, rules }: ItemVoteView) => [...unconfirmed, ...rules.filter((rule) => rule.mayNeedMore)];

/** The vote at hand: what it needs, what the chair declared, its figures, and what the check makes of them. */
export function Vote(given: PartProps & ItemProps) {
  const { agenda, by, at } = given;
  const vote = agenda.voteAt(at)!;
  const props = { ...given, vote };
  const [lacksCandidates] = useState(!agenda.get(at, "candidates"));
  const [isOfCandidates, isOnAmendment] = [isElection(props), isAmendment(props)];
  return (
    <>
      {vote.label && <h3>{vote.label}</h3>}
      {isOnAmendment && <AmendmentWords {...props} />}
      {agenda.get(at, "wording") && (
        <details>
          <summary>Its wording</summary>
          <blockquote>{agenda.get(at, "wording")}</blockquote>
        </details>
      )}
      {!isOfCandidates && !isOnAmendment && <Decision {...props} />}
      <p class="hint">{vote.needs}</p>
      {isOfCandidates && (
        <details open={lacksCandidates || vote.lacksPlaces}>
          <summary>Who stands, and for how many places</summary>
          <Candidates {...props} />
          <Places {...props} />
        </details>
      )}
      <Declaration {...props} />
      <Figures {...props} />
      <Check {...props} />
      <GuessedKind {...props} />
      <Questions {...props} />
      <Tie {...props} />
      {rulesToSettle(vote).map((rule) => (
        <Rule key={rule.id} rule={rule} by={by} />
      ))}
      {!isOfCandidates && <Movers {...props} />}
      <p class={vote.canRecord || agenda.changing ? "to-record ready" : "to-record"}>
        <button
          class="primary"
          disabled={!vote.canRecord && !vote.result && !agenda.isBusy}
          onClick={() => agenda.applyAndClose({ action: "Record", item: at.item, vote: at.vote })}
        >
          Record this result
        </button>
        {agenda.changing && <button onClick={agenda.cancel}>Cancel</button>}
      </p>
      <FurtherVotes {...props} />
      {!vote.label && !vote.result && <OtherKinds {...props} />}
      <More {...props} />
    </>
  );
}

// The file has a dash where nobody took the words down.
const AmendmentWords = ({ agenda, at }: VoteProps) => (
  <Input
    label="Words of the amendment"
    value={agenda.get(at, "amendment").replace(/^-$/, "")}
    onChange={(words) => agenda.set(at, "amendment", words)}
  />
);

const Decision = ({ agenda, at, vote }: VoteProps) => (
  <ChoiceField
    label="Kind of decision"
    value={agenda.get(at, "decision") || vote.decision}
    onChange={(id) => agenda.set(at, "decision", id)}
    choices={agenda.view.meeting.decisions.map(({ rule }) => [rule.id, rule.title])}
  />
);

function Declaration(props: VoteProps) {
  const { agenda, at } = props;
  const [declared, names] = [agenda.get(at, "result"), [...pairsIn(agenda.get(at, "candidates")).keys()]];
  return (
    <>
      <Fields {...props} labels={{ result: "What the chair declared" }} />
      <div class="filters" role="group" aria-label="Usual words">
        {usualWords[isElection(props) ? "election" : "motion"].map((words) => (
          <button aria-pressed={words === declared} onClick={() => agenda.set(at, "result", words === declared ? "" : words)}>
            {capital(words)}
          </button>
        ))}
      </div>
      {isElection(props) && names.length > 0 && (
        <Picks {...props} label="Declared elected:" field="elected" names={names} isOne={props.vote.isForOnePlace} />
      )}
    </>
  );
}

function Figures(props: VoteProps) {
  const { agenda, at } = props;
  const totals = pairsIn(agenda.get(at, "candidates"));
  const setTotal = (name: string, votes: string) => agenda.set(at, "candidates", textOfPairs(totals.set(name, votes)));
  const places = Number(agenda.get(at, "places")) || 1;
  // Where nobody stands against them, the vote is for or against the candidates.
  const isContested = isElection(props) && !agenda.get(at, "for") && (totals.size > places || [...totals.values()].some(Boolean));
  const besideCandidates = {
    "none of these": "None of these",
    against: !!agenda.get(at, "against") && "Against all",
    abstain: "Abstaining",
    blank: "Blank or spoilt",
    ballots: places > 1 && "Valid ballots",
  };
  const isWeighted = !!agenda.get(whole, "all votes");
  return (
    <>
      {isContested && (
        <div class="meeting-fields of-number">
          {[...totals].map(([name, votes]) => (
            <Input key={name} label={name} kind="number" value={votes} onChange={(votes) => setTotal(name, votes)} />
          ))}
        </div>
      )}
      <Fields
        {...props}
        kind="number"
        labels={
          isContested
            ? besideCandidates
            : { for: "For", against: "Against", abstain: "Abstaining", blank: isElection(props) && "Blank or spoilt" }
        }
      />
      {(isWeighted || Number(agenda.get(whole, "proxies")) > 0) && (
        <p class="hint">Include the votes by proxy{isWeighted && ", and add up the weights"}.</p>
      )}
    </>
  );
}

/** With figures alone the result that Apparat proposes, and otherwise any objection. A recorded vote shows its record. */
function Check(props: VoteProps) {
  const { agenda, at, vote } = props;
  const isProposed = !vote.result && !agenda.get(at, "result") && !agenda.get(at, "elected");
  return (
    <>
      {vote.result && <p class="meeting-result">{`Recorded: ${vote.result} ${vote.marks}`.trim()}</p>}
      <Result count={isProposed && !vote.lacksPlaces ? vote.count : undefined} problem={isProposed ? vote.obstacle : undefined} />
      <div aria-live="polite">
        {vote.mark && !isProposed && <Mark mark={vote.mark} />}
        {vote.objection && <Objection {...props} text={vote.objection} />}
      </div>
      {vote.ownRoom && <p class="hint">{vote.ownRoom}</p>}
    </>
  );
}

function FurtherVotes(props: VoteProps) {
  const { agenda, at, vote } = props;
  const { votes } = agenda.view.items[at.item - 1]!;
  const isEmpty = !vote.canRecord && !vote.obstacle;
  const offer = (label: string, action: Edit["action"], number?: number) => (
    <button class="link" onClick={() => agenda.applyAndClose({ action, item: at.item, vote: number })}>
      {label}
    </button>
  );
  return (
    <p class="actions">
      {!at.vote && !isElection(props) && offer("Add an amendment", "AddAmendment")}
      {!at.vote &&
        (!isEmpty || agenda.isBusy) &&
        offer(isElection(props) ? "Keep this, and add another ballot" : "Keep this, and vote again", "AddBallot")}
      {(!!at.vote || !!vote.label) && offer("Take this vote away", "Remove", at.vote || votes.length)}
    </p>
  );
}

function More(props: VoteProps) {
  const { agenda, by, vote } = props;
  const { decisions } = agenda.view.meeting;
  const { rule, quorum } = decisions.find(({ rule }) => rule.id === vote.decision) ?? decisions[0]!;
  const room = { members: "Members at this vote", present: "Present for this vote, with guests", proxies: "Proxies for this vote" };
  return (
    <details>
      <summary>More: a note, postal votes, counted elsewhere</summary>
      <Note {...props} />
      {isElection(props) && <Movers {...props} />}
      <Fields {...props} kind="number" labels={{ postal: "Postal votes among the totals" }} />
      <Fields {...props} labels={{ "counted by": "Counted elsewhere by, such as “ranked ballot”" }} />
      <Fields {...props} kind="number" labels={{ ...room, ...(!!agenda.get(whole, "all votes") && weights) }} />
      {(isElection(props) || isAmendment(props)) && <Decision {...props} />}
      {[rule, quorum].map((one) => one && !rulesToSettle(vote).some(({ id }) => id === one.id) && <Rule key={one.id} rule={one} by={by} />)}
      <AddRule label="Another kind of decision" like={rule} by={by} />
    </details>
  );
}
