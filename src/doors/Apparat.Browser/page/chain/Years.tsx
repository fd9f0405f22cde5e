// The years of a ring. The engine has counted them all, so a step only shows another one.
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import type { YearCount, YearTier } from "../engine/calls";
import { MissingFigures } from "./figures";

const millisecondsForAll = 6000;
const longestStep = 1100;

const wantsStillPictures = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

export type Clock = ReturnType<typeof useClock>;

/** The year that is shown. A ring opens on the year that decides, and Play takes it back to the start. */
export function useClock(years?: YearCount) {
  const last = years?.hasPicture ? years.own.length - 1 : 0;
  const [shown, setShown] = useState<number>();
  const [isPlaying, setPlaying] = useState(false);
  const year = Math.min(shown ?? years?.aloneFrom ?? last, last);

  useLayoutEffect(() => {
    setShown(undefined);
    setPlaying(false);
  }, [years]);

  useEffect(() => {
    if (!isPlaying) return;
    if (year === last) return setPlaying(false);
    const timer = setTimeout(() => setShown(year + 1), Math.min(longestStep, millisecondsForAll / last));
    return () => clearTimeout(timer);
  }, [isPlaying, year]);

  return {
    year,
    last,
    isPlaying,
    toggle() {
      if (!isPlaying && (shown === undefined || year === last)) setShown(0);
      setPlaying(!isPlaying);
    },
    goTo(next: number) {
      setPlaying(false);
      setShown(next);
    },
  };
}

const nameOf = (year: number) => (year === 0 ? "Start" : `Year ${year}`);

const outOf = ({ own, seats }: YearTier, year: number) => `${own[year]!.toLocaleString("en")} of ${seats.toLocaleString("en")}`;

/** Play, and a slider that the arrow keys move by one year. */
export function YearControls({ years, clock }: { years: YearCount; clock: Clock }) {
  const { year, last, isPlaying } = clock;
  if (last === 0) return null;
  const isEnough = years.own[year]! >= years.needed;
  const state = `${nameOf(year)}: ${outOf(years.tiers.at(-1)!, year)}`;
  return (
    <div class="year-controls on-screen">
      {!wantsStillPictures() && (
        <button class="primary" onClick={clock.toggle}>
          {isPlaying ? "Pause" : "Play"}
        </button>
      )}
      <input
        type="range"
        aria-label="Year"
        aria-valuetext={state}
        min={0}
        max={last}
        value={year}
        onInput={(event) => clock.goTo(event.currentTarget.valueAsNumber)}
      />
      <output>
        <b>{state}</b>{" "}
        <span class={isEnough ? "badge Error" : "badge"}>{isEnough ? "enough" : `${years.needed - years.own[year]!} more needed`}</span>{" "}
        {years.isExample && <span class="badge Warning">years are an example</span>}
      </output>
    </div>
  );
}

/** The answer and what it rests on, or else the figures that it needs. */
export function Years({
  years,
  hasHeadline,
  onSave,
}: {
  years: YearCount;
  hasHeadline: boolean;
  onSave(answers: string[]): Promise<boolean>;
}) {
  const { headline, notes, hasPicture, request, tiers, key, basis, assumed, caution, isExample } = years;
  const scales = tiers
    .filter(({ seatsPerDot }) => seatsPerDot > 1)
    .map(({ body, seatsPerDot }) => ` ${body}: a dot is ${seatsPerDot.toLocaleString("en")} seats.`);
  return (
    <section class="years" aria-label="Year by year">
      {hasHeadline && <h2>{headline}</h2>}
      {notes.length > 0 && <p>{notes.join(" ")}</p>}
      {request && <MissingFigures key={request} years={years} onSave={onSave} />}
      {hasPicture && (
        <p>
          <span class="dots">●</span> {key}
          {scales} {isExample && <span class="badge Warning">The years are only an example</span>}
        </p>
      )}
      {!request && assumed.length > 0 && (
        <p class="assumed">
          <b>Assumed:</b> {assumed.join(" ")} <span class="on-screen">To change a figure, choose its arrow.</span>
        </p>
      )}
      {(basis || hasPicture) && (
        <p class="hint">
          {basis && `Read: ${basis}`} {hasPicture && caution}
        </p>
      )}
    </section>
  );
}
