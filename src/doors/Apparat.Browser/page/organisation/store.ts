// All of the visitor's work: a folder of named files for each organisation. Pages read and write it in memory. Each change goes to
// disk at once, and from there to the other tabs. What cannot be saved stays in memory, and is tried again with the next change.
import { useLayoutEffect, useState } from "preact/hooks";
import { bytesOf, fingerprint, textOf, type Content } from "./content";
import { eraseAll, loadAll, loadSome, save, type Entry } from "./database";

type Message = string[] | "opened" | "also open" | "keep" | "do not keep" | "cleared";

const notKeepingKey = "apparat-keeps-nothing";
const inMemory = new Map<string, Entry>();
const fingerprintsOnDisk = new Map<string, string | undefined>();
const unsaved = new Set<string>();
/** The files that are saved all or not at all, the latest first. One that does not fit holds up no other batch. */
let batches: string[][] = [];
const listeners = new Set<() => void>();
const otherTabs = new BroadcastChannel("apparat");
let lastSaving = Promise.resolve();

export const status = {
  /** Whether the visitor lets this computer keep their work. */
  isKeeping: !withStorage(() => localStorage.getItem(notKeepingKey)),
  failure: undefined as "full" | "refused" | undefined,
  /** Whether the browser has promised not to clear it unasked. */
  isPromised: false,
  isNotErased: false,
  isSecondTab: false,
  /** The names under which another tab's versions of files were kept. */
  setAside: [] as string[],
};

const idIn = (path: string) => path.slice(0, path.indexOf("/"));
const nameIn = (path: string) => path.slice(path.indexOf("/") + 1);
const isFile = (path: string) => !nameIn(path).startsWith(".");
const pathsIn = (id: string) => [...inMemory.keys()].filter((path) => idIn(path) === id);
const tell = (message: Message) => otherTabs.postMessage(message);

export function report(news: Partial<typeof status> = {}) {
  Object.assign(status, news);
  for (const listener of listeners) listener();
}

/** Draws the component again on every change. */
export function useStore() {
  const [, redraw] = useState({});
  useLayoutEffect(() => {
    const listener = () => redraw({});
    listeners.add(listener);
    return () => void listeners.delete(listener);
  }, []);
}

export const allIds = () => [...new Set([...inMemory.keys()].map(idIn))];

export const namesIn = (id: string) => pathsIn(id).filter(isFile).map(nameIn).sort();

export const lastChange = (id: string) => Math.max(...namesIn(id).map((name) => inMemory.get(`${id}/${name}`)!.changed));

export const read = (id: string, name: string) => inMemory.get(`${id}/${name}`)?.value as Content | undefined;

export const readText = (id: string, name: string) => (read(id, name) === undefined ? undefined : textOf(read(id, name)!));

export const readBytes = (id: string, name: string) => (read(id, name) === undefined ? undefined : bytesOf(read(id, name)!));

/** The name itself, or with a number before its ending if it is taken. */
export function freeName(id: string, name: string) {
  let free = name;
  for (let n = 2; inMemory.has(`${id}/${free}`); n++) free = name.replace(/(?=\.|$)/, `-${n}`);
  return free;
}

/** Writes some files together, and deletes those without content. It never fails: see `status`. */
export function write(id: string, files: Record<string, Content | undefined>, changed = Date.now()) {
  for (const [name, value] of Object.entries(files)) {
    const entry = value === undefined ? undefined : { value, changed, fingerprint: fingerprint(value) };
    if (entry?.fingerprint !== inMemory.get(`${id}/${name}`)?.fingerprint) put(`${id}/${name}`, entry);
  }
  addBatch(Object.keys(files).map((name) => `${id}/${name}`));
  return saveChanges();
}

/** A note is state of the page, such as a result or the steps to undo. A saved copy has none, so nothing typed may be only there. */
export const readNote = <T>(id: string, name: string) => inMemory.get(`${id}/.${name}`)?.value as T | undefined;

export const notesIn = (id: string) => pathsIn(id).flatMap((path) => (isFile(path) ? [] : nameIn(path).slice(1)));

export function writeNote(id: string, name: string, value: unknown) {
  if (value === readNote(id, name)) return lastSaving;
  put(`${id}/.${name}`, value === undefined ? undefined : { value, changed: Date.now() });
  return saveChanges();
}

export function remove(id: string) {
  const paths = pathsIn(id);
  for (const path of paths) put(path, undefined);
  addBatch(paths);
  return saveChanges();
}

export const hasUnsavedFiles = () => [...unsaved].some((path) => isFile(path) && inMemory.has(path));

export const isOnDisk = (id: string) => !pathsIn(id).some((path) => unsaved.has(path));

function addBatch(paths: string[]) {
  const open = batches.filter((batch) => batch.some((path) => unsaved.has(path)));
  const joined = open.filter((batch) => batch.some((path) => paths.includes(path)));
  batches = [[...new Set([...paths, ...joined.flat()])], ...open.filter((batch) => !joined.includes(batch))];
}

function put(path: string, entry: Entry | undefined) {
  if (entry) inMemory.set(path, entry);
  else inMemory.delete(path);
  unsaved.add(path);
}

/** Work on the disk is done in turn. */
function inTurn(work: () => Promise<unknown>) {
  document.documentElement.toggleAttribute("data-saving", true);
  const saving = lastSaving.then(work).then(() => {
    document.documentElement.toggleAttribute("data-saving", saving !== lastSaving);
    report();
  });
  report();
  return (lastSaving = saving);
}

export const saveChanges = () =>
  inTurn(async () => {
    let failure;
    for (const batch of batches) failure = (await savePaths(batch.filter((path) => unsaved.has(path)))) ?? failure;
    status.failure = failure;
    // Notes come second, so that they never take the last room from a file.
    await savePaths([...unsaved].filter((path) => !isFile(path)));
  });

async function savePaths(paths: string[]): Promise<typeof status.failure> {
  if (!status.isKeeping || paths.length === 0) return undefined;
  const changes = paths.map((path) => ({ path, entry: inMemory.get(path), replaces: fingerprintsOnDisk.get(path) }));
  try {
    const setAside = await save(changes);
    for (const { path, entry } of changes) {
      fingerprintsOnDisk.set(path, entry?.fingerprint);
      if (inMemory.get(path) === entry) unsaved.delete(path);
    }
    tell([...paths, ...setAside]);
    status.setAside.push(...setAside.map(nameIn));
    await reload(setAside);
    return undefined;
  } catch (failure) {
    return (failure as Error | null)?.name === "QuotaExceededError" ? "full" : "refused";
  }
}

function takeFromDisk(path: string, entry: Entry | undefined) {
  if (unsaved.has(path)) return;
  fingerprintsOnDisk.set(path, entry?.fingerprint);
  if (entry) inMemory.set(path, entry);
  else inMemory.delete(path);
}

async function reload(paths: string[]) {
  for (const [i, entry] of (await loadSome(paths).catch(() => [])).entries()) takeFromDisk(paths[i]!, entry);
}

/** Reads what this browser has kept, and follows the other tabs from then on. */
export function openStore() {
  otherTabs.onmessage = ({ data }: MessageEvent<Message>) => {
    if (Array.isArray(data)) inTurn(() => reload(data));
    else if (data === "opened") tell("also open");
    else if (data === "also open") report({ isSecondTab: true });
    else if (data === "cleared") startAfresh();
    else followKeeping(data === "keep");
  };
  tell("opened");
  void followPromise(navigator.storage?.persisted());
  return inTurn(async () => {
    for (const [path, entry] of (await loadAll().catch(() => void report({ failure: "refused" }))) ?? []) takeFromDisk(path, entry);
  });
}

/** Without that promise, a browser that runs short of room may delete the work, and Safari does so after a week without a visit. */
export const askToPersist = () => followPromise(navigator.storage?.persist());

const followPromise = async (answer?: Promise<boolean>) => report({ isPromised: !!(await answer?.catch(() => false)) });

/** To stop keeping wipes the disk. The open tabs still have everything. */
export function setKeeping(isKeeping: boolean) {
  withStorage(() => (isKeeping ? localStorage.removeItem(notKeepingKey) : localStorage.setItem(notKeepingKey, "yes")));
  tell(isKeeping ? "keep" : "do not keep");
  return followKeeping(isKeeping);
}

function followKeeping(isKeeping: boolean) {
  report({ isKeeping, failure: undefined });
  if (isKeeping) return saveChanges();
  return inTurn(async () => {
    for (const path of inMemory.keys()) unsaved.add(path);
    addBatch([...unsaved].filter(isFile));
    await eraseAll().catch(() => report({ isNotErased: fingerprintsOnDisk.size > 0 }));
  });
}

export async function clearEverything() {
  await followKeeping(false);
  if (status.isNotErased) return;
  tell("cleared");
  startAfresh();
}

// Loading the page again also empties the engine.
function startAfresh() {
  unsaved.clear();
  withStorage(() => Object.keys(sessionStorage).forEach((key) => key.startsWith("apparat-") && sessionStorage.removeItem(key)));
  history.replaceState(null, "", location.pathname);
  location.reload();
}

// A browser that refuses storage throws as soon as it is named.
export function withStorage<T>(use: () => T) {
  try {
    return use();
  } catch {
    return undefined;
  }
}
