// The years of a ring. The engine has counted them all, so a step only shows another one.
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import type { YearCount, YearTier } from "../engine/calls";

const millisecondsForAll = 6000;
const longestStep = 1100;
/** In a longer count, the table has only the years in which something changes. */
const mostRows = 16;
const mostDotsInRow = 36;

const wantsStillPictures = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

export type Clock = ReturnType<typeof useClock>;

/** The year that is shown. A ring opens with all its seats filled, and Play takes it back to the start. */
export function useClock(years?: YearCount) {
  const last = Math.max(0, (years?.own.length ?? 0) - 1);
  const [shown, setShown] = useState<number>();
  const [isPlaying, setPlaying] = useState(false);
  const year = Math.min(shown ?? last, last);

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
      if (!isPlaying && year === last) setShown(0);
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
  if (!years.holder || last === 0) return null;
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

/** The answer, all years as one still picture, and what they rest on. */
export function Years({ years, year, hasHeadline }: { years: YearCount; year: number; hasHeadline: boolean }) {
  const { headline, notes, holder, tiers, own, key, basis, assumed, caution, isExample } = years;
  // The column that decides must stay in sight.
  const hasDots = (tier: YearTier) => tier === tiers.at(-1) || tiers.reduce((sum, { dots }) => sum + dots, 0) <= mostDotsInRow;
  const changes = (at: number) => at === 0 || own.length <= mostRows || tiers.some((tier) => tier.own[at] !== tier.own[at - 1]);
  return (
    <section class="years" aria-label="Year by year">
      {hasHeadline && <h2>{headline}</h2>}
      {notes.length > 0 && <p>{notes.join(" ")}</p>}
      {holder && (
        <div class="year-table" role="region" aria-label="The seats in each year" tabIndex={0}>
          <table>
            <thead>
              <tr>
                <td />
                {tiers.map((tier) => (
                  <th scope="col">
                    {tier.body} {tier.seatsPerDot > 1 && <span class="hint">a dot is {tier.seatsPerDot.toLocaleString("en")} seats</span>}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {[...own.keys()].filter(changes).map((at) => (
                <tr aria-current={at === year || undefined}>
                  <th scope="row">{nameOf(at)}</th>
                  {tiers.map((tier) => (
                    <td>
                      {hasDots(tier) && (
                        <span class="dots" aria-hidden="true">
                          {"●".repeat(tier.filledDots[at]!).padEnd(tier.dots, "○")}
                        </span>
                      )}{" "}
                      {outOf(tier, at)}
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {holder && (
        <p>
          <span class="dots">●</span> {key} {isExample && <span class="badge Warning">The years are only an example</span>}
        </p>
      )}
      {assumed.length > 0 && (
        <p class="assumed">
          <b>Assumed:</b> {assumed.join(" ")} <span class="on-screen">To change a figure, choose its arrow.</span>
        </p>
      )}
      {(basis || caution) && (
        <p class="hint">
          {basis && `Read: ${basis}`} {caution}
        </p>
      )}
    </section>
  );
}
