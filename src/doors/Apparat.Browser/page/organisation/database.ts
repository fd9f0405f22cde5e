// The part of the store that is on disk, in this browser's IndexedDB.
import { clear, createStore, entries, getMany, promisifyRequest } from "idb-keyval";

/** A file or a note, under its path: the id of its organisation, a slash and its name. */
export interface Entry {
  value: unknown;
  /** In milliseconds. */
  changed: number;
  /** Only a file has one. */
  fingerprint?: string;
}

export interface Change {
  path: string;
  /** None deletes it. */
  entry?: Entry;
  /** The fingerprint of the file that this tab means to replace. */
  replaces?: string;
}

const database = createStore("apparat", "files");

export const loadAll = async () => entries<string, Entry>(database);

export const loadSome = async (paths: string[]) => getMany<Entry | undefined>(paths, database);

export const eraseAll = async () => clear(database);

/** Saves all or nothing. A file that another tab has changed meanwhile is set aside, and its new path is among those returned. */
export const save = async (changes: Change[]) =>
  database("readwrite", async (files) => {
    const stored = await Promise.all(changes.map(({ path }) => promisifyRequest<Entry | undefined>(files.get(path))));
    const setAside: string[] = [];
    for (const [i, { path, entry, replaces }] of changes.entries()) {
      const found = stored[i]?.fingerprint;
      if (found && found !== replaces && found !== entry?.fingerprint) {
        setAside.push(path.replace("/", `/other-tab-${found.slice(-4)}-`));
        files.put(stored[i], setAside.at(-1));
      }
      if (entry) files.put(entry, path);
      else files.delete(path);
    }
    await promisifyRequest(files.transaction);
    return setAside;
  });
