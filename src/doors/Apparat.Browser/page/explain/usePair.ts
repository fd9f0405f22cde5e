import { useEffect, useState } from "preact/hooks";
import type { ChangeChoice, RunPair } from "../engine/calls";
import { askShipped, isNative, unwatched } from "../engine/engine";
import { countedRuns, tallyOf } from "../watch/ManyRuns";
import { firstRun, keyOf } from "./choice";
import { explanation, scenario } from "./explanation";

const { view, seed, saved } = explanation.watch;

const runsPerCall = isNative ? 20 : 1;
const mostPairs = 20;

export const pairKey = (choice: ChangeChoice, run: number, isEarlier: boolean) => `${isEarlier} ${run} ${keyOf(choice)}`;

// Both outlast the page, so that a visitor who comes back to a change need not wait again.
const pairs = new Map([[pairKey({}, firstRun, false), view.pair]]);
const fates = new Map<string, string>();

let isWarm = isNative;

/** Lets the engine read the scenario and play one pair, while the visitor watches the first. */
export function warmUp() {
  const call = { scenario, seed, choice: {}, run: firstRun, isEarlier: false, hasLeft: view.pair.change.before };
  if (!isWarm) askShipped("pair", call, unwatched).catch(() => {});
  isWarm = true;
}

const tallyFor = (version: string) => view.fates[version] ?? tallyOf(fates.get(version) ?? "");

/**
 * Asks the engine for a pair, and then for its other runs, a few at a time. What came with the site is there at once.
 * A pair of the earlier simulation has no figures, since those of the page are about today's.
 */
export function usePair(choice: ChangeChoice, run: number, isEarlier: boolean) {
  const key = pairKey(choice, run, isEarlier);
  const [isAsking, setAsking] = useState(false);
  const [failure, setFailure] = useState<{ key: string; message: string }>();
  const known = saved.find((one) => keyOf(one.choice) === keyOf(choice));
  const pair: RunPair | undefined = known && !known.finding ? { change: known.change, sameMonths: 0 } : pairs.get(key);
  const change = pair?.change ?? known?.change;
  const [before, after] = [change?.before ?? view.pair.change.before!, change?.after];
  const isSameLeft = (one: RunPair) => !!one.people === isEarlier && one.left?.run === run && one.left.version === before;
  const withLeft = pair?.left ? pair : [...pairs.values()].find(isSameLeft);
  const left = withLeft?.left;
  const needsRuns = !isEarlier && after !== undefined && !view.fates[after] && tallyFor(after).runs < countedRuns;
  const problem = failure?.key === key ? failure.message : undefined;

  async function playPair() {
    isWarm = true;
    const made: RunPair = await askShipped("pair", { scenario, seed, choice, run, isEarlier, hasLeft: left?.version }, unwatched);
    if (pairs.size >= mostPairs) pairs.delete([...pairs.keys()][1]!);
    pairs.set(key, { ...made, left: made.left ?? left });
  }

  async function count(version: string) {
    const soFar = fates.get(version) ?? "";
    const runs = Math.min(runsPerCall, countedRuns - soFar.length);
    fates.set(version, soFar + (await askShipped("fates", { scenario, seed, choice, isEarlier, from: soFar.length, runs }, unwatched)));
  }

  useEffect(() => {
    if (isAsking || problem || (pair && !needsRuns)) return;
    setAsking(true);
    (pair ? count(after!) : playPair()).catch(({ message }: Error) => setFailure({ key, message })).finally(() => setAsking(false));
  });

  const changed = after !== undefined ? tallyFor(after) : pair || problem ? undefined : tallyOf("");
  return {
    change,
    left,
    right: pair?.right,
    people: withLeft?.people,
    tallies: isEarlier ? [] : [view.fates[before], changed],
    finding: isEarlier ? undefined : (known ?? saved.find((one) => one.change.after === after))?.finding,
    problem,
    retry: () => setFailure(undefined),
  };
}
