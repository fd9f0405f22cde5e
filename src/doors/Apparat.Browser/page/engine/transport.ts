import type { FirstClauses } from "./calls";

/** How far a call has come. `done` runs from 0 to 1. */
export interface Progress {
  isLoading: boolean;
  done: number;
  /** What can be shown meanwhile. */
  found?: FirstClauses;
}

/** Lets a caller follow a call and cancel it. */
export interface Watch {
  signal: AbortSignal;
  progress(now: Progress): void;
}

/** A call, as far as it shows which files it is about. */
export interface Request {
  call: string;
  name?: string;
  document?: { name: string; others?: { name: string }[] };
  list?: { name: string };
  files?: Record<string, string>;
}

/** Carries one call at a time to an engine, as JSON, and brings back its answer. */
export type Transport = (request: Request, watch: Watch) => Promise<string>;
