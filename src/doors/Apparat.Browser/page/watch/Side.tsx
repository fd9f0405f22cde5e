import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { RunRecord, RunTally, ShownVote, Stage, WatchView } from "../engine/calls";
import type { Layout } from "./layout";
import { ManyRuns } from "./ManyRuns";
import { Party } from "./Party";
import { isFollowed, leaderName } from "./seats";
import { appointmentsInWords, choicesIn, listOf, nameOf, pickedInWords, type Picked } from "./words";

const longSentence = 180;

interface Sentence {
  month: number;
  text: string;
  label: string;
  vote?: ShownVote;
}

/**
 * The sentence of a month, or else that of the last turning point. During play only turning points are told, so that they can be read.
 * A changed run tells its change until its first turning point.
 */
export function sentenceOf(view: WatchView, run: RunRecord, month: number, isPlaying: boolean, change?: Begun): Sentence {
  const told = (at: number): Sentence => {
    const { text, isReal, vote } = run.months[at]!.event!;
    return { month: at, text, label: isReal ? "Real event" : "Simulated", vote: at === month ? vote : undefined };
  };
  const isTurningPoint = month > 0 && run.months[month]!.event?.isTurningPoint;
  if (month === run.months.length - 1)
    return isTurningPoint
      ? { ...told(month), text: `${told(month).text} ${run.ending}`, label: "Simulated" }
      : { month, text: run.ending, label: "Simulated" };
  if (month === change?.month && !isTurningPoint) return { month, text: change.says, label: "The change" };
  if (month > 0 && !isPlaying) {
    if (run.months[month]!.event) return told(month);
    const appointments = appointmentsInWords(view.stage, run, month);
    if (appointments) return { month, text: appointments, label: "Simulated" };
  }
  const last = run.months.findLastIndex((one, at) => at <= month && one.event?.isTurningPoint);
  if (change && change.month <= month && last < Math.max(1, change.month)) return { month, text: change.says, label: "The change" };
  return last > 0 ? told(last) : { month, text: view.opening, label: "How it works" };
}

/** A change, and the month in which it begins. */
export interface Begun {
  says: string;
  month: number;
}

interface Props {
  view: WatchView;
  layout?: Layout;
  runs: RunRecord[];
  /** Missing while it is simulated. */
  run?: RunRecord;
  month: number;
  isPlaying: boolean;
  isShown: boolean;
  title: ComponentChildren;
  change?: Begun;
  tally?: RunTally;
  /** What stands in place of a missing run. */
  children?: ComponentChildren;
  onPick(): void;
}

/** One of the two parties, with its sentence above and its many other runs below. */
export function Side({ view, layout, runs, run, month, isPlaying, isShown, title, change, tally, children, onPick }: Props) {
  const [picked, setPicked] = useState<Picked>();
  const { stage } = view;
  const told = run && sentenceOf(view, run, month, isPlaying, change);
  const fallen = run?.months[month]!.fallen.map((leader) => leaderName(stage, leader)) ?? [];
  const pick = (next?: Picked) => (setPicked(next), next && onPick());
  return (
    <div class={isShown ? "run-side" : "run-side flipped-away"}>
      <h2>{title}</h2>
      <p
        class={
          told && told.text.length > longSentence ? "sentence lengthy" : month === stage.months.length - 1 ? "sentence at-end" : "sentence"
        }
        tabIndex={0}
      >
        {told && (
          <small class={told.label === "Real event" ? "real-event" : ""}>
            {told.label}
            {told.month !== month && `, ${stage.months[told.month]!.name}`}
          </small>
        )}{" "}
        {told?.text}
      </p>
      <div class="party-room">
        {run && layout ? <Party {...{ view, layout, runs, run, month, picked }} vote={told!.vote} onPick={pick} /> : children}
      </div>
      <div class="below-party">
        <span>{layout && fallenInWords(stage, fallen, layout)}</span>
        <button
          class="plain"
          aria-expanded={!!picked}
          disabled={!run}
          onClick={() => pick(picked ? undefined : firstChoice(stage, run!, month))}
        >
          Who is who?{!layout?.isNarrow && " Tap a dot"}
        </button>
      </div>
      {picked && run && <WhoIsIt {...{ stage, run, month, picked }} onPick={setPicked} />}
      {tally && <ManyRuns stage={stage} tally={tally} />}
    </div>
  );
}

/** The leaders who have lost their top seats. They are counted where their names do not fit on one line. */
function fallenInWords(stage: Stage, names: string[], { width, isNarrow }: Layout) {
  if (names.length === 0) return "";
  const [top, list, letters] = [stage.bodies.at(-1)!.name, listOf(names), (width - (isNarrow ? 85 : 150)) / 6.6];
  const wordings = [`Out of the ${top}: ${list}`, `Out: ${list}`, `${names.length} leaders are out of the ${top}`];
  return (
    wordings.slice(0, names.length > 1 ? 3 : 2).find((words) => words.length <= letters) ??
    `Out: ${names.length > 1 ? `${names.length} leaders` : list}`
  );
}

/** The person whose vote is followed back, or else the first at the top. */
function firstChoice(stage: Stage, run: RunRecord, month: number) {
  const choices = stage.bodies.flatMap((_, body) => choicesIn(stage, run, stage.bodies.length - 1 - body, month).map(([one]) => one));
  return choices.findLast(({ person }) => isFollowed(run, person, month)) ?? choices[0];
}

/** Its list lets a keyboard reach every dot. */
function WhoIsIt(props: { stage: Stage; run: RunRecord; month: number; picked: Picked; onPick(picked?: Picked): void }) {
  const { stage, run, month, picked, onPick } = props;
  const bodies = stage.bodies.map(({ name }, body) => ({ name, choices: choicesIn(stage, run, body, month) })).reverse();
  const value = JSON.stringify(picked);
  const isListed = bodies.some(({ choices }) => choices.some(([choice]) => JSON.stringify(choice) === value));
  return (
    <div class="who-is-it" onKeyDown={({ key }) => key === "Escape" && onPick()}>
      <select aria-label="Seat" value={value} onChange={({ currentTarget }) => onPick(JSON.parse(currentTarget.value))}>
        {!isListed && (
          <option value={value}>{picked.person === undefined ? stage.bodies[picked.body]!.name : nameOf(stage, picked.person)}</option>
        )}
        {bodies.map(({ name, choices }) => (
          <optgroup key={name} label={name}>
            {choices.map(([choice, label]) => (
              <option key={JSON.stringify(choice)} value={JSON.stringify(choice)}>
                {label}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
      <button aria-label="Close" onClick={() => onPick()}>
        ×
      </button>
      <p role="status">{pickedInWords(stage, run, month, picked)}</p>
    </div>
  );
}
