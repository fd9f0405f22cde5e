import type { RunTally, Stage } from "../engine/calls";
import { campOf, leaderName } from "./seats";

/** How many runs a device counts for a change that did not come with the site. */
export const countedRuns = 100;

const dots = 100;

/** Of runs that are still coming in: a letter for each, W if the holder wins and O if they are out. */
export function tallyOf(fates: string): RunTally {
  const count = (fate: string) => fates.split(fate).length - 1;
  const [runs, wins, losses] = [fates.length, count("W"), count("O")];
  return { runs, wins, losses, won: `${wins}`, seated: `${runs - wins - losses}`, lost: `${losses}` };
}

export const winsInWords = ({ won, runs }: RunTally) => `wins ${won} of ${runs.toLocaleString("en-GB")} runs`;

/** A dot for each run, or for each hundredth of more runs than that. */
export function ManyRuns({ stage, tally }: { stage: Stage; tally: RunTally }) {
  const scale = Math.min(1, dots / tally.runs);
  const [all, wins, losses] = [tally.runs, tally.wins, tally.losses].map((count) => Math.round(scale * count));
  const fateOf = (dot: number) => (dot >= all! ? undefined : dot < wins! ? "W" : dot < all! - losses! ? "S" : "O");
  return (
    <div class={`many-runs ${campOf(stage, stage.holder)}`}>
      <p>
        {tally.runs > 0 ? (
          <>
            <b>
              {leaderName(stage, stage.holder)} {winsInWords(tally)}
            </b>
            <small>
              <i data-fate="S" /> keeps a seat in {tally.seated}{" "}
              <span class="together">
                <i data-fate="O" /> is out in {tally.lost}
              </span>
            </small>
          </>
        ) : (
          <>
            <b>Counting {countedRuns} runs…</b>
            <small>with other luck each time</small>
          </>
        )}
      </p>
      <span aria-hidden="true">
        {Array.from({ length: dots }, (_, dot) => (
          <i key={dot} data-fate={fateOf(dot)} />
        ))}
      </span>
    </div>
  );
}
