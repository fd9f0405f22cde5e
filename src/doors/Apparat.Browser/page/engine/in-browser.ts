import { downloads, load, type Part, partsAtHand, partsFor, partWith, shareArrived } from "./parts";
import type { Transport } from "./transport";

let running: { worker: Worker; parts: Set<Part> } | undefined;

/** Calls the WebAssembly engine. It cannot be interrupted, so cancelling ends its worker and the next call starts another. */
export const inBrowser: Transport = (request, { signal, progress }) =>
  new Promise((resolve, reject) => {
    const stop = (reason: unknown) => {
      signal.removeEventListener("abort", cancel);
      stopEngine();
      reject(reason);
    };
    const cancel = () => stop(signal.reason);
    signal.addEventListener("abort", cancel);
    const send = (parts: Part[]) => {
      downloads.onProgress = () => progress({ isLoading: true, done: shareArrived(parts) });
      startEngine(parts).then(
        (worker) => signal.aborted || call(worker),
        (failure) => signal.aborted || stop(failure),
      );
    };
    const call = (worker: Worker) => {
      progress({ isLoading: false, done: 0 });
      worker.onerror = () => stop(new Error("Apparat stopped in this browser. The document may be too large, or the browser too old."));
      worker.onmessage = ({ data }: MessageEvent<number | string | { lacks: string }>) => {
        if (typeof data === "number") return progress({ isLoading: false, done: data });
        if (typeof data !== "string") return retryWith(partWith(data.lacks));
        signal.removeEventListener("abort", cancel);
        resolve(data);
      };
      worker.postMessage(JSON.stringify(request));
    };
    // .NET does not look for a library twice, so it has to start again.
    const retryWith = (part?: Part) => {
      if (!part || running?.parts.has(part)) return;
      stopEngine();
      send([part]);
    };
    send(partsFor(request));
  });

/** Loads and starts the engine, with the parts that have arrived and some more. What has been done is not done again. */
export async function startEngine(more: Part[] = []): Promise<Worker> {
  const wanted = [...new Set<Part>(["core", ...partsAtHand(), ...more])];
  const files = await Promise.all(wanted.map(load));
  // A worker made from a blob obeys the page's content policy on every host.
  running ??= { worker: new Worker(URL.createObjectURL(files[0]!["worker.js"]!)), parts: new Set() };
  for (const [i, part] of wanted.entries()) {
    if (!running.parts.has(part)) running.worker.postMessage(files[i]);
    running.parts.add(part);
  }
  return running.worker;
}

function stopEngine() {
  if (running) Object.assign(running.worker, { onmessage: null, onerror: null }).terminate();
  running = undefined;
}
