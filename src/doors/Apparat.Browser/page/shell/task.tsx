import { useEffect, useRef, useState } from "preact/hooks";
import { excerpts } from "../by-laws/Quote";
import type { Progress, Watch } from "../engine/transport";

const mostMinutes = 5;

export type Task = ReturnType<typeof useTask>;

/** Runs pieces of work one after another, so that each starts from the result of the one before. */
export function useTask() {
  const [running, setRunning] = useState<Progress & { label: string }>();
  const [problem, setProblem] = useState("");
  const line = useRef({ last: Promise.resolve(), stop: new AbortController() }).current;

  /** Cancels the work that is running and all that waits. */
  function cancel() {
    line.stop.abort();
    line.stop = new AbortController();
    setRunning(undefined);
    setProblem("");
  }

  function giveUp() {
    cancel();
    setProblem(`Apparat stopped after ${mostMinutes} minutes. Try a shorter document.`);
  }

  /** Says in the end whether the work succeeded. */
  async function run(label: string, work: (watch: Watch) => Promise<unknown>) {
    const { signal } = line.stop;
    let isDone = false;
    line.last = line.last.then(async () => {
      if (signal.aborted) return;
      const limit = setTimeout(giveUp, mostMinutes * 60_000);
      setProblem("");
      setRunning({ label, isLoading: false, done: 0 });
      try {
        await work({ signal, progress: (now) => signal.aborted || setRunning({ label, ...now }) });
        isDone = true;
      } catch (failure) {
        if (!signal.aborted && (failure as Error).name !== "AbortError") setProblem((failure as Error).message);
      }
      clearTimeout(limit);
      setRunning(undefined);
    });
    await line.last;
    return isDone;
  }

  useEffect(() => () => line.stop.abort(), []);
  return { running, problem, run, cancel, dismiss: () => setProblem("") };
}

interface StatusProps {
  task: Task;
  onEnd?(): void;
}

/** The status of a whole page, at the foot of the screen. */
export const FloatingStatus = (props: StatusProps) => (
  <div class="floating">
    <TaskStatus {...props} />
  </div>
);

/** The progress of a task with a button that cancels it, or what went wrong. */
export function TaskStatus({ task: { running, problem, cancel, dismiss }, onEnd }: StatusProps) {
  return (
    <>
      <div role="status">
        {!!running?.found?.clauses.length && (
          <section class="notice first-clauses" tabIndex={0} aria-label="Found so far">
            <h2>{running.found.heading}</h2>
            {excerpts(running.found.clauses)}
          </section>
        )}
        {running && (
          <div class="notice working">
            <span>{running.isLoading ? "Loading Apparat" : running.label}…</span>
            {running.done > 0 && running.done < 1 ? (
              <progress key="part" aria-label="Progress" value={running.done} />
            ) : (
              <progress aria-label="Progress" />
            )}
            <button onClick={onEnd ?? cancel}>Cancel</button>
          </div>
        )}
      </div>
      {problem && (
        <div class="notice problem">
          <span role="alert">{problem}</span>
          <button onClick={onEnd ?? dismiss}>OK</button>
        </div>
      )}
    </>
  );
}
