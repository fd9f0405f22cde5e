// Lists of members and of votes. Each has a folder, such as "seats-2", and what the visitor said about it is in "seats-2.json".
import { mostBytes } from "../engine/calls";
import { base64 } from "../engine/engine";
import { fingerprint } from "./content";
import { forgetDraftsOf } from "./drafts";
import { asJson, indexFile, isOwn, newId, unnamed } from "./organisation";
import { keepResult, keptResult } from "./results";
import { freeName, namesIn, readBytes, readText, write, writeNote } from "./store";

/** Also the id of the page that counts it. */
export type Kind = "seats" | "votes";

/** Where a table is kept, in the words of an address. */
export interface Table {
  document: string;
  list: string;
}

/** The newest comes last. */
export const tablesOf = (document: string, kind: Kind): Table[] =>
  namesIn(document)
    .flatMap((name) => new RegExp(`^(${kind}(-\\d+)?)\\.json$`).exec(name)?.[1] ?? [])
    .sort((a, b) => a.localeCompare(b, "en", { numeric: true }))
    .map((list) => ({ document, list }))
    .filter((table) => namesOf(table).length > 0);

/** The one that an address names, or else the newest. */
export const tableAt = ({ document = "", list }: Partial<Table>, kind: Kind) =>
  tablesOf(document, kind).findLast((table) => !list || table.list === list);

export const namesOf = ({ document, list }: Table) =>
  namesIn(document).flatMap((name) => (name.startsWith(`${list}/`) ? [name.slice(list.length + 1)] : []));

const bytesIn = ({ document, list }: Table, name: string) => readBytes(document, `${list}/${name}`)!;

/** Its files by name, in Base64. */
export const filesOf = async (table: Table): Promise<Record<string, string>> =>
  Object.fromEntries(await Promise.all(namesOf(table).map(async (name) => [name, await base64(bytesIn(table, name))])));

export const fingerprintsOf = (table: Table) => namesOf(table).map((name) => `${name} ${fingerprint(bytesIn(table, name))}`);

export const settingsOf = <T>({ document, list }: Table): Partial<T> => JSON.parse(readText(document, `${list}.json`) ?? "{}");

/** Writes its settings, and adds or deletes some files. */
export function change({ document, list }: Table, settings: object | undefined, files: [string, ArrayBuffer?][] = []) {
  const inFolder = Object.fromEntries(files.map(([name, bytes]) => [`${list}/${name}`, bytes]));
  write(document, { ...inFolder, [`${list}.json`]: settings && asJson(settings) });
}

export function contentsOf(files: File[]) {
  if (files.reduce((sum, file) => sum + file.size, 0) > mostBytes)
    throw new Error(`That is too large. Choose up to ${mostBytes >> 20} MB.`);
  return Promise.all(files.map(async (file): Promise<[string, ArrayBuffer]> => [file.name, await file.arrayBuffer()]));
}

/** Adds a table to the visitor's organisation, or starts one with it. */
export async function addTable(id: string | undefined, kind: Kind, files: File[]): Promise<Table> {
  const contents = await contentsOf(files);
  const document = isOwn(id) ? id! : newId();
  if (document !== id) write(document, indexFile({ title: unnamed, documents: [] }));
  const table = { document, list: freeName(document, `${kind}.json`).replace(".json", "") };
  change(table, {}, contents);
  return table;
}

export function removeTable(table: Table) {
  change(
    table,
    undefined,
    namesOf(table).map((name) => [name]),
  );
  forgetDraftsOf(table.document, table.list);
  for (const note of [table.list, `${table.list} counted`]) writeNote(table.document, note, undefined);
}

const inputOf = (table: Table, otherInput: unknown) => [fingerprintsOf(table), settingsOf(table), otherInput];

/** Its last count, if that had the same files, settings and other input. */
export const keptCount = <T>(table: Table, otherInput?: unknown) => keptResult<T>(table.document, table.list, inputOf(table, otherInput));

export async function countAndKeep<T>(table: Table, count: () => Promise<T>, otherInput?: unknown) {
  // The table may change during the count.
  const input = inputOf(table, otherInput);
  return keepResult(table.document, table.list, input, await count());
}
