import { useEffect, useState } from "preact/hooks";
import type { ExperimentCall, ExperimentView } from "../engine/calls";
import { askShipped, isNative, unwatched } from "../engine/engine";
import { scenario } from "./explanation";

export type Asked = Pick<ExperimentCall, "question" | "cardsOn">;

const runsPerCall = isNative ? 20 : 2;
const runsPerPress = isNative ? 100 : 40;

interface Runs {
  wanted: number;
  result?: ExperimentView;
  problem?: string;
}

/** Asks the engine for a few runs at a time, unless they are shipped. Runs made earlier are kept when the visitor comes back to them. */
export function useRuns(asked: Asked, shipped?: ExperimentView) {
  const key = JSON.stringify(asked);
  const [kept, setKept] = useState<Record<string, Partial<Runs>>>({});
  const [isWaiting, setWaiting] = useState(false);
  const update = (part: Partial<Runs>) => setKept((all) => ({ ...all, [key]: { ...all[key], ...part } }));

  const { wanted = runsPerPress, result = shipped, problem } = kept[key] ?? {};
  const done = result?.change?.runs ?? 0;
  const hasMore = !result || !!result.soFar;
  const isRunning = hasMore && done < wanted && !problem;

  useEffect(() => {
    if (!isRunning || isWaiting) return;
    setWaiting(true);
    // The first call only reads the question, so the visitor soon sees how it was understood.
    askShipped("experiment", { scenario, ...asked, soFar: result?.soFar, runs: result ? runsPerCall : 0 }, unwatched)
      .then(
        (next) => update({ result: next }),
        (failure: Error) => update({ problem: failure.message }),
      )
      .finally(() => setWaiting(false));
  });

  const toggle = () => update({ wanted: isRunning ? 0 : done + runsPerPress, problem: undefined });
  return { result, problem, done, wanted, hasMore, isRunning, toggle };
}
