// One way in for every file: by-laws with their answers, lists, votes, meetings and saved copies.
import { firstReviewOf, historyOf, keptReview, reviewOf, saveReviewed, type Review } from "../by-laws/history";
import { noChoices, versionOf } from "../by-laws/sources";
import { withChoices } from "../by-laws/trial";
import { mostBytes } from "../engine/calls";
import { askShipped, base64, Refusal } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { isMeeting } from "../meeting/files";
import { handToMeeting } from "../meeting/list";
import { address, linkTo, type Address } from "../shell/address";
import { askVisitor } from "../shell/question";
import type { Task } from "../shell/task";
import { textOf } from "./content";
import { areOfACopy, isCopy, isSettings, restore, unpack } from "./copy";
import { hasByLaws, indexOf, isOwn, newId, otherWork, ownOrganisations, unnamed } from "./organisation";
import { rename } from "./Rename";
import { askToPersist, freeName, read, write } from "./store";
import { addTable, contentsOf } from "./tables";

/** Whether a file that came to a page for tables belongs elsewhere. */
export const isNoTable = (file: File) => /\.(zip|pdf|docx?|odt|rtf|ya?ml)$/i.test(file.name);

export const isSheet = (file: File) => /\.(csv|tsv|ods|xls[xm]?)$/i.test(file.name);

/** Adds files to an organisation, and opens the page that shows them. Other by-laws and a copy start another organisation. */
export function takeFiles(task: Task, files: File[], id = address().document) {
  task.cancel();
  return task.run("Reading the document", async (watch) => {
    const shown = await (files.some(isCopy) ? takeCopy(files, watch) : takeLoose(files, id, watch));
    void askToPersist();
    location.hash = linkTo(shown);
    dispatchEvent(new Event("hashchange"));
  });
}

async function takeCopy([zip, ...others]: File[], watch: Watch): Promise<Address> {
  if (others.length > 0) throw new Error("Choose a saved copy by itself.");
  const files = await unpack(zip!, watch.signal);
  if (areOfACopy(files)) {
    const document = await restore(zip!.name, files, watch.signal);
    if (document) return { page: "organisation", document };
    return read(otherWork, "essay.txt") ? { page: "explain", part: "essay" } : {};
  }
  const loose = [...files].map(([path, bytes]) => new File([bytes], path.split("/").at(-1)!));
  return takeLoose(loose, undefined, watch);
}

async function takeLoose(all: File[], id: string | undefined, watch: Watch): Promise<Address> {
  // A Mac puts such a file beside each one on a stick.
  const files = all.filter((file) => all.length === 1 || !file.name.startsWith("._"));
  const kinds = await Promise.all(files.map((file) => kindOf(file, watch)));
  const of = (...wanted: typeof kinds) => files.filter((_, i) => wanted.includes(kinds[i]!));
  if (kinds.includes("settings"))
    throw new Error(`Drop the whole zip, or leave out ${of("settings")[0]!.name} and go without its settings.`);
  let shown: Address = { document: id };
  if (kinds.includes("by-laws")) shown = await addByLaws(id, of("by-laws"), watch);
  if (kinds.includes("meeting")) shown = await addMeetings(shown.document, of("meeting"));
  // A list of members that comes with votes says who cast them.
  if (kinds.includes("votes")) shown = { page: "votes", ...(await addTable(shown.document, "votes", of("votes", "seats", "attendance"))) };
  else for (const list of of("seats")) shown = { page: "seats", ...(await addTable(shown.document, "seats", [list])) };
  if (kinds.includes("attendance") && !kinds.includes("votes")) return addAttendance(shown.document, of("attendance"));
  return new Set(kinds).size > 1 ? { page: "organisation", document: shown.document } : shown;
}

export async function kindOf(file: File, watch: Watch) {
  if (isSettings(file.name)) return "settings";
  if (isMeeting(file.name)) return "meeting";
  // By-laws and their answers must not wait for the part of the engine that tells the other kinds apart.
  if (!isSheet(file) && !(await mayBeListOrMeeting(file))) return "by-laws";
  const [name, bytes] = (await contentsOf([file]))[0]!;
  const kind = await askShipped("fileKind", { name, bytes: await base64(bytes) }, watch);
  return ({ Meeting: "meeting", ListOfMembers: "seats", Attendance: "attendance", Other: isSheet(file) ? "votes" : "by-laws" } as const)[
    kind
  ];
}

async function mayBeListOrMeeting(file: File) {
  if (/\.(pdf|docx?|odt|rtf)$/i.test(file.name) || file.size > mostBytes) return false;
  const text = textOf(await file.arrayBuffer());
  const isPageWithTable = /\.html?$/i.test(file.name) && /<table/i.test(text);
  return /\.json$/i.test(file.name) || isPageWithTable || /^agenda:/m.test(text) || isPastedTable(file);
}

async function isPastedTable(file: File) {
  if (file.name.includes(".")) return false;
  const lines = (await file.slice(0, 5000).text()).trim().split("\n").slice(0, 3);
  return lines.length === 3 && ["\t", ",", ";", "|"].some((sign) => lines.every((line) => line.includes(sign)));
}

async function addByLaws(id: string | undefined, files: File[], watch: Watch): Promise<Address> {
  const version = await versionOf(files, noChoices, watch);
  const review = await firstReviewOf(version, watch);
  const page = address().page === "meeting" ? "meeting" : undefined;
  const isAwaited = isOwn(id) && !hasByLaws(id);
  const alike = isAwaited ? undefined : await organisationLike(review, id, watch);
  // A revision may change every sentence, so on an organisation's overview any by-laws may be its new version.
  const like = alike ?? (address().page === "organisation" && isOwn(id) && historyOf(id) ? id : undefined);
  if (like) {
    const present = historyOf(like)!;
    if (present.version.source.id === version.source.id && !version.choices.answers) return { page, document: like };
    if (await askIfNewVersion(like, like === alike, watch)) {
      const next = await versionOf(files, withChoices(present.version.choices, { motions: [] }), watch);
      saveReviewed(like, { undo: [...present.undo, present.version], version: next, redo: [] }, await reviewOf(next, watch));
      return { page, document: like };
    }
  }
  const document = isAwaited ? id! : newId();
  const name = indexOf(document)?.title ?? unnamed;
  saveReviewed(document, { version, undo: [], redo: [] }, review);
  if (name !== unnamed) await rename(document, name, watch);
  return { page, document };
}

const askIfNewVersion = (id: string, isAlike: boolean, { signal }: Watch) =>
  askVisitor(
    {
      title: "Is this a new version?",
      text: `${isAlike ? "Most" : "Few"} of its sentences are those of ${indexOf(id)!.title}. A new version takes their place, and your meetings, lists, answers and worksheet stay.`,
      yes: "Yes, a new version",
      no: "No, another organisation",
    },
    signal,
  );

/** The one whose by-laws have most of their sentences in common with these. Only the open or latest one is worth reading again for that. */
async function organisationLike(review: Review, open: string | undefined, watch: Watch) {
  const ids = ownOrganisations()
    .map(({ id }) => id)
    .filter((id) => historyOf(id))
    .sort((one, other) => Number(other === open) - Number(one === open));
  for (const id of ids) {
    const { version } = historyOf(id)!;
    const refused = (failure: Error) => (failure instanceof Refusal ? undefined : Promise.reject(failure));
    const own =
      keptReview(version) ?? (id === ids[0] ? await reviewOf({ ...version, choices: noChoices }, watch).catch(refused) : undefined);
    if (own && areMostlyTheSame(review, own)) return id;
  }
  return undefined;
}

function areMostlyTheSame(...reviews: Review[]) {
  const [one, other] = reviews.map(({ view }) => new Set(view.clauses.flatMap(({ sentences }) => sentences.map(({ text }) => text))));
  return 2 * [...one!].filter((sentence) => other!.has(sentence)).length > Math.max(one!.size, other!.size);
}

async function addMeetings(id: string | undefined, files: File[]): Promise<Address> {
  if (!id || !hasByLaws(id)) throw new Error(`Choose ${files[0]!.name} together with its by-laws.`);
  for (const [name, bytes] of await contentsOf(files)) {
    const stem = name.replace(/^\.+/, "").replace(/\.meeting|\.(ya?ml|txt)\b/gi, "");
    write(id, { [freeName(id, `${stem}.meeting.yaml`)]: bytes });
  }
  return { page: "meeting", document: id };
}

function addAttendance(id: string | undefined, [list, another]: File[]): Address {
  if (another) throw new Error("Choose one list of attendance at a time.");
  if (!id || !hasByLaws(id)) throw new Error(`${list!.name} says who came to a meeting. Choose it together with your by-laws.`);
  handToMeeting(id, list!);
  return { page: "meeting", document: id, meeting: id === address().document ? address().meeting : undefined };
}
