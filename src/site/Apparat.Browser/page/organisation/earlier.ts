// Earlier versions kept each document, with all its steps, as one record in another database.
import { clear, createStore, del, values } from "idb-keyval";
import { saveHistory } from "../by-laws/history";
import { exampleVersion, filesIn, sourceFrom } from "../by-laws/sources";
import type { Source, Version } from "../engine/engine";
import { indexOf } from "./organisation";
import { isOnDisk } from "./store";

interface Work {
  id: string;
  title: string;
  versions: Version[];
  /** The index of the version shown. */
  at: number;
  changed: number;
}

const database = createStore("apparat-by-laws", "work");

const withOwnName = (file: Source, at: number, all: Source[]) =>
  all.slice(0, at).some(({ name }) => name === file.name) ? { ...file, name: `${at + 1}-${file.name}` } : file;

/** Moves that work into the store. A record goes only once its files and steps are on disk. */
export async function takeOverEarlierWork() {
  for (const { id, title, versions, at, changed } of await values<Work>(database)) {
    // An example that was only looked at opens afresh.
    if (versions.length === 1 && exampleVersion(id)) continue;
    const steps = versions.map(({ source, choices }) => ({ source: sourceFrom(filesIn(source).map(withOwnName)), choices }));
    const history = { undo: steps.slice(0, at), version: steps[at]!, redo: steps.slice(at + 1) };
    // A tab of the earlier version may have saved it again since the move.
    const free = [id, `${id}-${changed}`].find((candidate) => !indexOf(candidate));
    if (free) await saveHistory(free, history, title, changed);
    if (!free || isOnDisk(free)) await del(id, database);
  }
}

export const eraseEarlierWork = async () => clear(database);
