// What earlier versions kept in other places: documents in another database, and drafts in the tab or in notes.
import { clear, createStore, del, values } from "idb-keyval";
import { historyOf, saveHistory } from "../by-laws/history";
import { exampleVersion, filesIn, sourceFrom } from "../by-laws/sources";
import type { Source, Version } from "../engine/engine";
import { openFolder, readDraft, writeDraft } from "./drafts";
import { indexOf } from "./organisation";
import { allIds, isOnDisk, notesIn, readNote, saveChanges, withStorage, writeNote } from "./store";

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

const inTab = "apparat-draft:";
const typedNotes = /^(pasted reply|reply|new items|unchecked|.* typed)$/;

/** Moves those drafts into the store. One leaves the tab only once it is on disk. */
export async function takeOverEarlierDrafts() {
  for (const id of allIds())
    for (const note of notesIn(id).filter((name) => typedNotes.test(name))) {
      writeDraft(id, note, readNote(id, note) || undefined);
      void writeNote(id, note, undefined);
    }
  for (const key of withStorage(() => Object.keys(sessionStorage))?.filter((one) => one.startsWith(inTab)) ?? []) {
    const [name, text] = [key.slice(inTab.length), sessionStorage.getItem(key)!];
    const [, worksheetOf] = name.split(/^cure:/);
    const owners = allIds().filter((id) => worksheetOf && sourcesIn(id).includes(worksheetOf));
    const folders = owners.length > 0 ? owners : [openFolder()];
    for (const id of folders) writeDraft(id, name, readDraft(id, name) ?? (worksheetOf ? JSON.parse(text) : text));
    await saveChanges();
    if (folders.every(isOnDisk)) sessionStorage.removeItem(key);
  }
}

function sourcesIn(id: string) {
  const history = historyOf(id);
  return history ? [...history.undo, history.version, ...history.redo].map(({ source }) => source.id) : [];
}

export const eraseEarlierWork = async () => clear(database);
