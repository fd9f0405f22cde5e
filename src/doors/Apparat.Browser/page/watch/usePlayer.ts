import { useEffect, useState } from "preact/hooks";
import type { RunRecord } from "../engine/calls";

// Milliseconds for all ordinary months together, and for all turning points.
const [ordinaryTime, turningTime] = [22_000, 40_000];

const within = (low: number, value: number, high: number) => Math.min(high, Math.max(low, value));

export type Player = ReturnType<typeof usePlayer>;

/** Runs through the months in about a minute, and lingers where either run has a turning point. */
export function usePlayer(months: number, runs: RunRecord[], first = 0) {
  const [month, setMonth] = useState(within(0, first, months - 1));
  const [isPlaying, setPlaying] = useState(false);
  const [startedAt, setStartedAt] = useState(-1);
  const isTurning = (at: number) => runs.some((run) => run.months[at]!.event?.isTurningPoint);

  useEffect(() => {
    if (!isPlaying) return;
    if (month === months - 1) return setPlaying(false);
    const turns = Array.from({ length: months }, (_, at) => at).filter(isTurning).length;
    const wait = isTurning(month) && month !== startedAt ? within(1200, turningTime / turns, 4500) : within(40, ordinaryTime / months, 500);
    const timer = setTimeout(() => setMonth(month + 1), wait);
    return () => clearTimeout(timer);
  }, [isPlaying, month, runs[0], runs[1]]);

  function play(from = month === months - 1 ? 0 : month) {
    setMonth(from);
    setStartedAt(from);
    setPlaying(true);
  }

  function show(at: number) {
    setPlaying(false);
    setMonth(within(0, at, months - 1));
  }

  return { month, isPlaying, isTurning: isTurning(month), play, show, pause: () => setPlaying(false) };
}
