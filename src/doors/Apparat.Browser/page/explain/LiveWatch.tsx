import type { ComponentChildren } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { ChangeChoice, ChangeView, ShownChange } from "../engine/calls";
import { address, amendAddress, linkTo, useAddress } from "../shell/address";
import { countedRuns } from "../watch/ManyRuns";
import { leaderName } from "../watch/seats";
import { usePlayer } from "../watch/usePlayer";
import { Watch } from "../watch/Watch";
import { choiceIn, choose, earlier, firstRun, isChosen, isEarlier, keyOf, monthIn, runIn, runPart, show } from "./choice";
import { explanation, scenario } from "./explanation";
import { pairKey, usePair, warmUp } from "./usePair";

const { view, offers, saved, firstFreeMonth } = explanation.watch;
const { months } = view.stage;

// Browsers limit how often a page may change its address.
const restBeforeAddress = 300;

/** The moving picture with an engine behind it: history can be changed from any month. Its children stand right below it. */
export function LiveWatch({ children }: { children?: ComponentChildren }) {
  const at = useAddress();
  const [choice, run] = [choiceIn(at), runIn(at)];
  const { change, left, right, people, tallies, finding, problem, retry } = usePair(choice, run, isEarlier(at));
  const shownView = useMemo(() => (people ? { ...view, stage: { ...view.stage, people } } : view), [people]);
  const player = usePlayer(
    months.length,
    [left, right].filter((run) => !!run),
    monthIn(at.month) ?? choice.from,
  );
  const [shownSide, onFlip] = useState(isChosen(at) ? 1 : 0);
  const key = pairKey(choice, run, isEarlier(at));
  const seen = useRef({ key, isToPlay: false, month: at.month }).current;

  // A new pair waits in the month of the address, and plays once it has come.
  useEffect(() => {
    const isNewPair = key !== seen.key;
    if (isNewPair || at.month !== seen.month) player.show(monthIn(at.month) ?? choice.from ?? 0);
    if (isNewPair && isChosen(at)) onFlip(1);
    Object.assign(seen, { key, month: at.month, isToPlay: seen.isToPlay || isNewPair });
    if (!seen.isToPlay || !right) return;
    seen.isToPlay = false;
    if (!matchMedia("(prefers-reduced-motion: reduce)").matches) player.play(monthIn(at.month) ?? choice.from ?? 0);
  }, [key, at.month, right]);

  useEffect(() => {
    if (player.month > 0) warmUp();
    if (player.isPlaying || player.month === (monthIn(at.month) ?? 0)) return;
    const timer = setTimeout(() => {
      if (address().page !== at.page || address().part !== at.part) return;
      seen.month = months[player.month]!.id;
      amendAddress({ ...runPart(address()), month: seen.month });
    }, restBeforeAddress);
    return () => clearTimeout(timer);
  }, [player.month, player.isPlaying]);

  const isRefused = !!change && !change.after;
  const shown = change ?? {
    title: choice.question ?? "…",
    says: "",
    instead: [],
    words: "",
    unchangedTitle: "With nothing changed",
    shortTitle: "With the change",
  };
  const waiting = problem ? (
    <div>
      <p role="alert">{problem}</p> <button onClick={retry}>Try again</button>
    </div>
  ) : isRefused ? (
    <Refusal change={change} />
  ) : (
    <div class="working" role="status">
      <p>Your device is simulating this run.</p>
      <progress aria-label="Progress" />
    </div>
  );
  return (
    <Watch
      {...{ player, left, right, tallies, shownSide, onFlip, waiting }}
      view={shownView}
      change={shown}
      from={choice.from}
      origin={run === firstRun && !isEarlier(at) ? view.picked : <OtherRun run={run} from={choice.from} />}
    >
      {children}
      <Offers choice={choice} month={Math.min(months.length - 2, Math.max(firstFreeMonth, player.month))} run={run} onOpen={player.pause} />
      {isChosen(at) && change?.after && <Effect change={change} finding={finding} run={run} />}
    </Watch>
  );
}

/** Says which run this is, and leads back to the first. */
const OtherRun = ({ run, from }: { run: number; from?: number }) => (
  <>
    {isEarlier(address())
      ? "This link is from an earlier version of Apparat, and plays the simulation as it was then."
      : `This is run ${run}, which was not picked.`}
    <button onClick={() => show({ run: String(firstRun), luck: "", month: months[from ?? 0]?.id })}>
      {isEarlier(address()) ? "Show today’s run" : "Back to the picked run"}
    </button>
  </>
);

function Offers({ choice, month, run, onOpen }: { choice: ChangeChoice; month: number; run: number; onOpen(): void }) {
  const [main, rules] = [offers.filter(({ id, label }) => id !== label), offers.filter(({ id, label }) => id === label)];
  const dated = saved.filter((one) => one.choice.offer);
  const isShown = (other: ChangeChoice) => keyOf(other) === keyOf(choice);
  const listed = explanation.menu.flatMap(({ questions }) => questions).find((question) => question === choice.question);
  const firstChange = view.pair.change.title;
  return (
    <>
      <div class="offers" role="group" aria-label="Change history">
        <b>Change history from {months[month]!.name}:</b>
        {main.map(({ id, label }) => (
          <button key={id} aria-pressed={isShown({ offer: id, from: month })} onClick={() => choose({ offer: id, from: month })}>
            {label}
          </button>
        ))}
        <select
          aria-label="A rule is struck"
          value={rules.find(({ id }) => isShown({ offer: id, from: month }))?.id ?? ""}
          onFocus={onOpen}
          onChange={({ currentTarget }) => choose({ offer: currentTarget.value, from: month })}
        >
          <option value="" disabled>
            A rule is struck
          </option>
          {rules.map(({ id }) => (
            <option key={id}>{id}</option>
          ))}
        </select>
        <button onClick={() => show({ ...runPart(address(), run + 1), month: months[choice.from ?? 0]?.id })}>Other luck</button>
      </div>
      {dated.length > 1 && (
        <div class="offers" role="group" aria-label="When the rivals unite">
          <b>When could the rivals have stopped {leaderName(view.stage, view.stage.holder)}? Unite them in</b>
          {dated.map((one) => (
            <button key={one.choice.from} aria-pressed={isShown(one.choice)} onClick={() => choose(one.choice)}>
              {months[one.choice.from!]!.name}
              {!isEarlier(address()) && (
                <small>
                  {leaderName(view.stage, view.stage.holder)} wins {view.fates[one.change.after!]!.won}
                </small>
              )}
            </button>
          ))}
        </div>
      )}
      <div class="offers">
        <b>Or change it from the beginning:</b>
        <select
          aria-label="From the beginning"
          value={isChosen(address()) ? (listed ?? "") : firstChange}
          onFocus={onOpen}
          onChange={({ currentTarget: { value } }) => choose(value === firstChange ? {} : { question: value })}
        >
          <option value="" disabled>
            Choose a what-if
          </option>
          <option>{firstChange}</option>
          {explanation.menu.map(({ heading, questions }) => (
            <optgroup key={heading} label={heading}>
              {questions.map((question) => (
                <option key={question}>{question}</option>
              ))}
            </optgroup>
          ))}
        </select>
      </div>
    </>
  );
}

/** What the saved runs say of a change, beyond the dots. */
const Effect = ({ change, finding, run }: { change: ShownChange; finding?: ChangeView; run: number }) => (
  <div class="effect">
    {finding && <h2>{finding.headline}</h2>}
    <p>{change.says}</p>
    {finding && <p>{finding.story.join(" ")}</p>}
    <details>
      <summary>How sure is this?{finding && ` (${finding.runs} runs)`}</summary>
      {finding ? (
        <p class="exactly">
          {finding.exactly} {finding.basis} To repeat it: <code>{finding.command}</code>
        </p>
      ) : (
        !isEarlier(address()) && (
          <p>Your own device counts {countedRuns} runs. With so few, a small difference between the sides may be chance.</p>
        )
      )}
      <p>
        To read the changed run:{" "}
        <code class="telling">{`apparat tell ${isEarlier(address()) ? earlier.scenario : scenario} --run ${run} --with "${change.words}"`}</code>
      </p>
    </details>
  </div>
);

const commonWords = (text: string) => text.match(/\b[a-z]{5,}/g) ?? ([] as string[]);

// A look-up may be a myth, so the link must not state it.
const asQuestion = (line: string) => (line.endsWith("?") ? line : line.includes(" ") ? `Is it true that ${line}?` : `What about ${line}?`);

// What the simulation lacks, the record may have: a look-up on the subject that both the question and the refusal name.
function Refusal({ change: { title, says, instead } }: { change: ShownChange }) {
  const find = explanation.timeLine.lookUps.find((line) =>
    commonWords(line).some((word) => [title, says].every((text) => commonWords(text).includes(word))),
  );
  return (
    <div class="effect refusal" role="status">
      <p>{says}</p>
      {find && (
        <p>
          Ask the record: <a href={linkTo({ page: "explain", part: "record", find })}>{asQuestion(find)}</a>
        </p>
      )}
      <Questions of={instead} />
    </div>
  );
}

export const Questions = ({ of, chosen }: { of: string[]; chosen?: string }) =>
  of.map((question) => (
    <button key={question} class="offer" aria-pressed={question === chosen} onClick={() => choose({ question })}>
      {question}
    </button>
  ));
