// Which file of an organisation is what. docs/reference/site.md lists them.
import { examples } from "../by-laws/sources";
import type { VisitorImportChoices } from "../engine/calls";
import { allIds, lastChange, readText } from "./store";

export const indexName = "apparat.json";
export const format = 1;

/** The folder for all that belongs to no organisation. Its id is from the time when that was only the essay. */
export const otherWork = "essay";

/** The title of an organisation until it gets its by-laws or a name. */
export const unnamed = "Your organisation";

/** The file apparat.json. */
export interface Index {
  format: number;
  title: string;
  /** The files of the by-laws, the main one first. */
  documents: string[];
  choices?: Omit<VisitorImportChoices, "answers">;
}

export const asJson = (value: object) => `${JSON.stringify(value, null, 2)}\n`;

export const indexFile = (index: Omit<Index, "format">) => ({ [indexName]: asJson({ format, ...index }) });

export const indexOf = (id = ""): Index | undefined => JSON.parse(readText(id, indexName) ?? "null") ?? undefined;

export const hasByLaws = (id?: string) => !!indexOf(id)?.documents.length;

export const isOwn = (id?: string) => !!indexOf(id) && !examples.some((example) => example.id === id);

export const newId = () => crypto.getRandomValues(new BigUint64Array(1))[0]!.toString(36);

/** The last changed comes first. An example is among them once it has been opened. */
export const organisations = () =>
  allIds()
    .filter((id) => indexOf(id))
    .map((id) => ({ id, ...indexOf(id)!, changed: lastChange(id) }))
    .sort((a, b) => b.changed - a.changed);

export const ownOrganisations = () => organisations().filter(({ id }) => isOwn(id));

export const notHere = "This is not in this browser. A link never carries your files, so drop them here, or a saved copy.";
