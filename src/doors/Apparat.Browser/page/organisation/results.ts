import { isNative } from "../engine/engine";
import { engineVersion } from "../engine/parts";
import { fingerprint } from "./content";
import { readNote, writeNote } from "./store";

const keyOf = (input: unknown) => fingerprint(JSON.stringify([engineVersion(), isNative, input]));

/** The last result under this name, if the same engine made it from the same input. */
export function keptResult<T>(id: string, name: string, input: unknown) {
  const kept = readNote<{ key: string; result: T }>(id, name);
  return kept?.key === keyOf(input) ? kept.result : undefined;
}

export function keepResult<T>(id: string, name: string, input: unknown, result: T) {
  writeNote(id, name, { key: keyOf(input), result });
  return result;
}
