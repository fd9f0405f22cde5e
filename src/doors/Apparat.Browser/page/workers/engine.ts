// Runs the engine off the page's thread. A message is a call, or brings the files of a part: first those of the core.
// It posts numbers for progress, a string for the answer, and { lacks } for a library that it was not given.
import type { Exports } from "dotnet";
import { start } from "./start";

type Files = Record<string, Blob>;

let engine: Promise<Exports> | undefined;

// Not onmessage: the loader would take a worker that sets it for one of its own threads.
addEventListener("message", ({ data }: MessageEvent<Files | string>) => {
  if (typeof data === "string") engine!.then((e) => postMessage(e.Answer(data, (done) => postMessage(done)))).catch(reportError);
  else engine = engine?.then((e) => add(e, data)) ?? start(data, (lacks) => postMessage({ lacks }));
});

async function add(running: Exports, files: Files) {
  await Promise.all(Object.entries(files).map(async ([name, file]) => running.Add(name, new Uint8Array(await file.arrayBuffer()))));
  return running;
}
