// One way in for every file: by-laws with their answers, lists, votes, meetings and saved copies.
import { reviewOf, saveReviewed } from "../by-laws/history";
import { noChoices, versionOf } from "../by-laws/sources";
import { askShipped, base64 } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { isMeeting } from "../meeting/files";
import { address, linkTo, type Address } from "../shell/address";
import type { Task } from "../shell/task";
import { isCopy, restore, unpack } from "./copy";
import { hasByLaws, indexName, isOwn, newId } from "./organisation";
import { freeName, write } from "./store";
import { addTable, contentsOf } from "./tables";

/** Whether a file that came to a page for tables belongs elsewhere. */
export const isNoTable = (file: File) => /\.(zip|pdf|docx?|odt|rtf|ya?ml)$/i.test(file.name);

/** Adds files to an organisation, and opens the page that shows them. Further by-laws and a copy start another organisation. */
export function takeFiles(task: Task, files: File[], id = address().document) {
  task.cancel();
  return task.run("Reading the document", async (watch) => {
    const shown = await (files.some(isCopy) ? takeCopy(files, watch) : takeLoose(files, id, watch));
    // Without this, a browser that runs short of room may delete the work.
    navigator.storage?.persist().catch(() => {});
    location.hash = linkTo(shown);
    dispatchEvent(new Event("hashchange"));
  });
}

async function takeCopy([zip, ...others]: File[], watch: Watch): Promise<Address> {
  if (others.length > 0) throw new Error("Choose a saved copy by itself.");
  const files = await unpack(zip!, watch.signal);
  if (files.has(indexName)) return { page: "organisation", document: restore(zip!.name, files) };
  const loose = [...files].map(([path, bytes]) => new File([bytes], path.split("/").at(-1)!));
  return takeLoose(loose, undefined, watch);
}

async function takeLoose(files: File[], id: string | undefined, watch: Watch): Promise<Address> {
  const kinds = await Promise.all(files.map((file) => kindOf(file, watch)));
  const of = (...wanted: typeof kinds) => files.filter((_, i) => wanted.includes(kinds[i]!));
  if (kinds.includes("settings"))
    throw new Error(`Drop the whole zip, or leave out ${of("settings")[0]!.name} and go without its settings.`);
  let shown: Address = { document: id };
  if (kinds.includes("by-laws")) shown = await addByLaws(id, of("by-laws"), watch);
  if (kinds.includes("meeting")) shown = await addMeetings(shown.document, of("meeting"));
  // A list of members that comes with votes says who cast them.
  if (kinds.includes("votes")) shown = { page: "votes", ...(await addTable(shown.document, "votes", of("votes", "seats"))) };
  else for (const list of of("seats")) shown = { page: "seats", ...(await addTable(shown.document, "seats", [list])) };
  return new Set(kinds).size > 1 ? { page: "organisation", document: shown.document } : shown;
}

export async function kindOf(file: File, watch: Watch) {
  if (/^(apparat|seats|votes)(-\d+)?\.json$/.test(file.name)) return "settings";
  if (isMeeting(file.name)) return "meeting";
  const isSheet = /\.(csv|tsv|ods|xls[xm]?)$/i.test(file.name);
  // By-laws must not wait for the part of the engine that reads tables.
  if (!isSheet && !(await isPastedTable(file))) return "by-laws";
  const [name, bytes] = (await contentsOf([file]))[0]!;
  if (await askShipped("isSeatList", { name, bytes: await base64(bytes) }, watch)) return "seats";
  return isSheet ? "votes" : "by-laws";
}

async function isPastedTable(file: File) {
  if (file.name.includes(".")) return false;
  const lines = (await file.slice(0, 5000).text()).trim().split("\n").slice(0, 3);
  return lines.length === 3 && ["\t", ",", ";", "|"].some((sign) => lines.every((line) => line.includes(sign)));
}

async function addByLaws(id: string | undefined, files: File[], watch: Watch): Promise<Address> {
  const document = isOwn(id) && !hasByLaws(id) ? id! : newId();
  const version = await versionOf(files, noChoices, watch);
  saveReviewed(document, { version, undo: [], redo: [] }, await reviewOf(version, watch));
  return { page: address().page === "meeting" ? "meeting" : undefined, document };
}

async function addMeetings(id: string | undefined, files: File[]): Promise<Address> {
  if (!id || !hasByLaws(id)) throw new Error(`Choose ${files[0]!.name} together with its by-laws.`);
  for (const [name, bytes] of await contentsOf(files)) write(id, { [freeName(id, name.replace(/^\.+/, ""))]: bytes });
  return { page: "meeting", document: id };
}
