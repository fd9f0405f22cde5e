// An organisation, with all work that belongs to none, as one ordinary zip file.
import { BlobReader, BlobWriter, ZipReader, ZipWriter } from "@zip.js/zip.js/lib/zip-core-custom.js";
import { mostBytes } from "../engine/calls";
import { download } from "../shell/files";
import { askVisitor } from "../shell/question";
import { fingerprint, textOf, type Content } from "./content";
import { draftsName, parseDrafts } from "./drafts";
import { asJson, format, indexName, indexOf, newId, otherWork, ownOrganisations, type Index } from "./organisation";
import { namesIn, read, readNote, write, writeNote } from "./store";

type Files = Map<string, ArrayBuffer>;

const mostInCopy = { bytes: 4 * mostBytes, files: 2000 };
const limit = `A copy holds up to ${mostInCopy.bytes >> 20} MB in ${mostInCopy.files.toLocaleString("en")} files.`;
const isTooMuch = (sizes: number[]) => sizes.length > mostInCopy.files || sizes.reduce((sum, size) => sum + size, 0) > mostInCopy.bytes;

/** Where a copy has the work that belongs to no organisation. */
const otherFolder = "other-work/";

/** The files that the site writes for itself. */
export const isSettings = (name: string) => /^(other-work\/)?(apparat|seats|votes|drafts)(-\d+)?\.json$/.test(name);

export const isCopy = (file: File) => /\.zip$/i.test(file.name);

/** Without an organisation, it saves only the other work. */
export async function saveCopy(id = "") {
  const filesIn = (folder: string, start: string) => namesIn(folder).map((name) => new File([read(folder, name)!], start + name));
  const files = [...filesIn(id, ""), ...filesIn(otherWork, otherFolder)];
  if (isTooMuch(files.map((file) => file.size))) throw new Error(`${limit} Remove a large list first.`);
  const zip = new ZipWriter(new BlobWriter(), { useWebWorkers: false });
  for (const file of files) await zip.add(file.name, new BlobReader(file));
  const words = (indexOf(id)?.title ?? "My work").slice(0, 60).match(/[\p{L}\p{M}\p{N}]+/gu);
  const packed = await zip.close();
  if (id) await writeNote(id, "copy saved", Date.now());
  download(`${words?.join("-") ?? "organisation"}.zip`, packed);
}

/** In milliseconds; nothing if there is none. */
export const lastCopy = (id: string) => readNote<number>(id, "copy saved");

/** All its files, each checked against its sum. */
export async function unpack(zip: File, signal: AbortSignal): Promise<Files> {
  const refusal = (reason: string) => new Error(`${zip.name} ${reason} Nothing here has changed.`);
  const damaged = () => Promise.reject(refusal("is damaged or incomplete. Copy it again, or save a new copy."));
  if (isTooMuch([zip.size])) throw refusal(`is too large. ${limit}`);
  const reader = new ZipReader(new BlobReader(zip), { useWebWorkers: false, checkSignature: true, signal });
  const entries = (await reader.getEntries().catch(damaged)).filter((entry) => !entry.directory);
  if (isTooMuch(entries.map((entry) => entry.uncompressedSize))) throw refusal(`is too large. ${limit}`);
  if (entries.some((entry) => entry.encrypted)) throw refusal("has a password. Unpack it, and zip it again without one.");
  const files: Files = new Map();
  for (const entry of entries) {
    const name = entry.filename.replaceAll("\\", "/").replace(/^\.?\//, "");
    if (!isHidden(name)) files.set(name, await entry.arrayBuffer().catch(damaged));
  }
  if (files.size === 0) throw refusal("is empty.");
  return withoutOuterFolder(files);
}

// File managers add such files. This also keeps a zip from bringing notes, whose markup the page trusts.
const isHidden = (name: string) => /(^|\/)(\.|~\$|__MACOSX\/|Thumbs\.db$|desktop\.ini$)/.test(name);

function withoutOuterFolder(files: Files): Files {
  const names = [...files.keys()];
  const outer = `${names[0]!.split("/")[0]}/`;
  if (outer === otherFolder || !names.every((name) => name.startsWith(outer))) return files;
  return withoutOuterFolder(new Map([...files].map(([name, bytes]) => [name.slice(outer.length), bytes])));
}

/** Whether "Save a copy" made these files. Any other zip is a bundle of loose ones. */
export const areOfACopy = (files: Files) => files.has(indexName) || [...files.keys()].every((name) => name.startsWith(otherFolder));

/** Gives the id of the organisation with these files, if they hold one. A copy replaces nothing unasked. */
export async function restore(zipName: string, files: Files, signal: AbortSignal) {
  const problem = problemOf(files);
  if (problem) throw new Error(`${zipName} ${problem} Nothing here has changed.`);
  const other = [...files].filter(([name]) => name.startsWith(otherFolder));
  await restoreOtherWork(Object.fromEntries(other.map(([name, bytes]) => [name.slice(otherFolder.length), bytes])), signal);
  if (!files.has(indexName)) return undefined;
  const own = [...files].filter(([name]) => !name.startsWith(otherFolder));
  const isSame = (id: string) => namesIn(id).length === own.length && own.every(([name, bytes]) => isSameFile(read(id, name), bytes));
  const id = ownOrganisations().find(({ id }) => isSame(id))?.id ?? newId();
  write(id, Object.fromEntries(own));
  return id;
}

const isSameFile = (one: Content = "", other: Content) => fingerprint(one) === fingerprint(other);

// There is only one folder for it, so the copy's work joins what is here.
async function restoreOtherWork({ [draftsName]: draftsFile, ...files }: Record<string, ArrayBuffer>, signal: AbortSignal) {
  const [copied, here] = [parseDrafts(draftsFile), parseDrafts(read(otherWork, draftsName))];
  const isDifferent =
    Object.entries(files).some(([name, bytes]) => !isSameFile(read(otherWork, name) ?? bytes, bytes)) ||
    Object.entries(copied).some(([name, draft]) => JSON.stringify(here[name] ?? draft) !== JSON.stringify(draft));
  const question = {
    title: "Which text do you want?",
    text: "The copy also holds an essay or other text that belongs to no organisation. You have typed something else in the same place here.",
    yes: "Keep what is here",
    no: "Take the copy’s",
  };
  const keepsOwn = isDifferent && (await askVisitor(question, signal));
  const drafts = keepsOwn ? { ...copied, ...here } : { ...here, ...copied };
  const taken = Object.entries(files).filter(([name]) => !keepsOwn || read(otherWork, name) === undefined);
  write(otherWork, { ...Object.fromEntries(taken), ...(draftsFile && { [draftsName]: asJson(drafts) }) });
}

function problemOf(files: Files) {
  const damaged = (name: string) => `has a damaged ${name}. Save a new copy, or unpack it and drop its other files here.`;
  const broken = [...files].find(([name, bytes]) => isSettings(name) && !objectIn(bytes));
  if (broken) return damaged(broken[0]);
  if (!files.has(indexName)) return undefined;
  const index = objectIn(files.get(indexName)!) as Index;
  if (index.format > format) return "was saved by a newer Apparat. Open it with that version.";
  if (typeof index.title !== "string" || !Array.isArray(index.documents)) return damaged(indexName);
  const missing = index.documents.filter((name) => !files.has(name));
  return missing.length > 0 ? `lacks ${missing.join(" and ")}, which ${indexName} names as the by-laws.` : undefined;
}

function objectIn(bytes: ArrayBuffer): object | undefined {
  try {
    const value = JSON.parse(textOf(bytes));
    return value instanceof Object ? value : undefined;
  } catch {
    return undefined;
  }
}
