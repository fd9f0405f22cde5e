import { useMemo } from "preact/hooks";
import { openFolder, readDraft, writeDraft } from "../organisation/drafts";
import { useStore } from "../organisation/store";

/**
 * In place of useState, for whatever a person types. It stays in the store until it is forgotten, or is as it began.
 * Given a value, `forget` spares what has been typed since.
 */
export function useDraft<T = string>(name: string, initial: T = "" as T) {
  useStore();
  const folder = openFolder();
  const isSame = (one: T, other: T) => JSON.stringify(one) === JSON.stringify(other);

  function now() {
    const kept = readDraft<T>(folder, name);
    // A saved copy may have been edited by hand.
    return kept?.constructor === initial?.constructor ? kept! : initial;
  }

  function set(next: T | ((before: T) => T)) {
    const value = next instanceof Function ? next(now()) : next;
    writeDraft(folder, name, isSame(value, initial) ? undefined : value);
  }

  function forget(used?: T) {
    if (used === undefined || isSame(used, now())) writeDraft(folder, name, undefined);
  }

  return [useMemo(now, [JSON.stringify(now())]), set, forget] as const;
}
