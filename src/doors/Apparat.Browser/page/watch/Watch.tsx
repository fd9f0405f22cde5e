import type { ComponentChildren } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { RealEvent, RunRecord, RunTally, ShownChange, WatchView } from "../engine/calls";
import { layOut } from "./layout";
import { winsInWords } from "./ManyRuns";
import { campOf, leaderName } from "./seats";
import { sentenceOf, Side } from "./Side";
import type { Player } from "./usePlayer";
import { countsInWords, nameOf } from "./words";

interface Props {
  view: WatchView;
  player: Player;
  change: ShownChange;
  /** The month in which the change begins, if it has a date. */
  from?: number;
  left?: RunRecord;
  right?: RunRecord;
  /** How the many runs of each side end. */
  tallies: (RunTally | undefined)[];
  /** Why it is this pair, if it is no ordinary one. */
  origin?: ComponentChildren;
  /** A narrow screen shows one side at a time. */
  shownSide: number;
  onFlip(side: number): void;
  /** What stands in place of a run that is missing. */
  waiting?: ComponentChildren;
  /** Ways to change history. */
  children?: ComponentChildren;
}

/** Two parties side by side, with the same luck. It only draws their records. */
export function Watch({ view, player, change, from, left, right, tallies, origin, shownSide, onFlip, waiting, children }: Props) {
  const { stage } = view;
  const { month, isPlaying } = player;
  const [frame, room] = useRoom();
  const runs = useMemo(() => [left, right].filter((run) => !!run), [left, right]);
  const layout = useMemo(() => room && layOut(view, runs, room.width, room.height), [view, runs, room?.width, room?.height]);
  const sides = [
    { run: left, name: change.unchangedTitle },
    { run: right, name: change.title, begun: { says: change.says, month: from ?? 0 } },
  ];
  // Some changes are compared with another start, of which the first pair says nothing.
  const hasFirstStart = !left || left.version === view.pair.change.before;
  const corrections = left?.fingerprint === view.pair.left!.fingerprint ? view.corrections : [];
  const spoken = sides.map(({ run, name, begun }) => {
    const told = run && sentenceOf(view, run, month, isPlaying, begun);
    return told && `${name}. ${told.label}, ${stage.months[told.month]!.name}: ${told.text} ${countsInWords(stage, run, month)}`;
  });

  function step(event: KeyboardEvent) {
    const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (!by || event.altKey || (event.target as Element).matches("input, select")) return;
    event.preventDefault();
    player.show(month + by);
  }

  return (
    <div
      class="watch"
      ref={frame}
      role="group"
      aria-label="The simulation, month by month"
      data-bodies={stage.bodies.length}
      onKeyDown={step}
    >
      <Controls {...{ view, player, from, corrections }} unchanged={change.unchangedTitle} />
      <div class="flip" role="group" aria-label="Side">
        {[change.unchangedTitle, change.shortTitle].map((name, side) => (
          <button key={side} aria-pressed={side === shownSide} onClick={() => onFlip(side)}>
            {name}
            {!!tallies[side]?.runs && <small>{winsInWords(tallies[side])}</small>}
          </button>
        ))}
      </div>
      <div class="run-sides">
        {sides.map(({ run, name, begun }, side) => (
          <Side
            key={side}
            {...{ view, layout, runs, run, month, isPlaying }}
            isShown={side === shownSide}
            title={
              <>
                {side > 0 && <span>Same luck, one change: </span>}
                {name}
              </>
            }
            change={begun}
            tally={tallies[side]}
            onPick={player.pause}
          >
            {waiting}
          </Side>
        ))}
      </div>
      <Key view={view} hasFaces={!!layout?.bands.at(-1)!.hasFaces} followed={left?.followed?.person} />
      {hasFirstStart && origin && <p class="origin">{origin}</p>}
      {corrections.length > 0 && (
        <details class="departures">
          <summary>The real facts that we checked and this run lacks</summary>
          <p>{view.lacks}</p>
        </details>
      )}
      {children}
      <p class="small-print">
        Both sides get the same rolls of the dice. One run proves nothing
        {tallies.some(Boolean) ? ", so each side also counts many. " : ". "}
        {hasFirstStart && view.basis}
      </p>
      <p class="spoken" role="status">
        {(!isPlaying || player.isTurning) && `${stage.months[month]!.name}. ${spoken.filter(Boolean).join(" ")}`}
      </p>
    </div>
  );
}

/** The size of a party, in pixels of ordinary type. */
function useRoom() {
  const frame = useRef<HTMLDivElement>(null);
  const [room, setRoom] = useState<{ width: number; height: number }>();
  useLayoutEffect(() => {
    const rooms = [...frame.current!.querySelectorAll(".party-room")];
    function measure() {
      const shown = rooms.find((one) => one.clientWidth > 0);
      const scale = 16 / parseFloat(getComputedStyle(document.documentElement).fontSize);
      if (shown) setRoom({ width: Math.max(250, scale * shown.clientWidth), height: scale * shown.clientHeight });
    }
    const observer = new ResizeObserver(measure);
    for (const one of rooms) observer.observe(one);
    measure();
    return () => observer.disconnect();
  }, []);
  return [frame, room] as const;
}

interface ControlsProps extends Pick<Props, "view" | "player" | "from"> {
  /** Where the run on the left departs from the record. */
  corrections: RealEvent[];
  /** The title of that run. */
  unchanged: string;
}

function Controls({ view: { stage, real, scope }, player, from, corrections, unchanged }: ControlsProps) {
  const { month, isPlaying } = player;
  const last = stage.months.length - 1;
  const at = (place: number) => ({ left: `${(100 * place) / Math.max(1, last)}%` });
  const years = [...stage.months.entries()].filter(([, { id }]) => id.endsWith("-01"));
  const every = Math.ceil(years.length / 8);
  const happened = real.findLast((event) => event.month <= month);
  // The first month has the line that explains the picture.
  const correction = month > 0 ? corrections.findLast((event) => event.month <= month) : undefined;
  const lastNews = Math.max(happened?.month ?? -1, correction?.month ?? -1);
  return (
    <div class="controls">
      <button class="play-button" onClick={() => (isPlaying ? player.pause() : player.play())}>
        <svg viewBox="0 0 12 12" aria-hidden="true">
          <path d={isPlaying ? "M1 0h4v12H1zM7 0h4v12H7z" : "M1 0l11 6l-11 6z"} />
        </svg>
        {isPlaying ? "Pause" : month === last ? "Replay" : "Play"}
      </button>
      <b class="month-name">{stage.months[month]!.name}</b>
      <div class="slider">
        <input
          type="range"
          aria-label="Month"
          aria-valuetext={stage.months[month]!.name}
          max={last}
          value={month}
          onInput={({ currentTarget }) => player.show(currentTarget.valueAsNumber)}
        />
        <div aria-hidden="true">
          {years.map(
            ([place, { id }], year) =>
              year % every === 0 && (
                <span key={id} style={at(place)}>
                  {id.slice(0, 4)}
                </span>
              ),
          )}
          {from !== undefined && <b style={at(from)} />}
          {real.map((event) => (
            <i key={event.month} class={event === happened ? "reached" : ""} style={at(event.month)} />
          ))}
        </div>
      </div>
      <div class="real-lines">
        {scope && <p class="scope-line">{scope}</p>}
        {real.length > 0 && (happened?.month ?? -1) === lastNews && (
          <p class={happened?.month === month ? "real-line just-now" : "real-line"}>
            <b>What really happened{happened ? `, ${stage.months[happened.month]!.name}:` : ""}</b>{" "}
            {happened
              ? `${happened.text}${happened.tally ? `, by ${happened.tally}` : ""}.`
              : "is marked on the slider. Below is a simulation."}
          </p>
        )}
        {correction?.month === lastNews && (
          <p class={correction.month === month ? "real-line correction just-now" : "real-line correction"}>
            <b>
              {stage.months[correction.month]!.name}, unlike the run “{unchanged}”:
            </b>{" "}
            {correction.text}
          </p>
        )}
      </div>
    </div>
  );
}

/** Where the top body has no portraits, the key names the colours. */
function Key({ view: { stage }, hasFaces, followed }: { view: WatchView; hasFaces: boolean; followed?: number }) {
  const [own, other] = [campOf(stage, stage.holder), campOf(stage, stage.holder === 0 ? 1 : 0)];
  return (
    <p class="dot-key">
      <span>
        <i class={own} /> follows {leaderName(stage, stage.holder)}
      </span>
      {stage.bodies.some(({ officeDoes }) => officeDoes) && (
        <span>
          <i class={`${own} by-office`} /> put there by the office
        </span>
      )}
      {hasFaces ? (
        <span>
          <i class={other} /> follows the leader of that colour
        </span>
      ) : (
        stage.leaders.map(
          ({ person }, leader) =>
            leader !== stage.holder && (
              <span key={person}>
                <i class={campOf(stage, leader)} /> {stage.people[person]}
              </span>
            ),
        )
      )}
      <span>
        <i class="free" /> follows nobody
      </span>
      {followed !== undefined && (
        <span>
          <i class="followed" /> {nameOf(stage, followed)}, whose vote is followed back
        </span>
      )}
      {stage.regions.length > 1 && stage.regions.some(({ isSizeAssumed }) => isSizeAssumed) && <span>The regions’ sizes are assumed.</span>}
    </p>
  );
}
