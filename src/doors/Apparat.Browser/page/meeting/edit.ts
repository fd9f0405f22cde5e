// The engine makes every change to the file of a meeting. The page only carries that file between it and the store.
import { nameAfter } from "../by-laws/sources";
import type { MeetingEdit, MeetingPaper } from "../engine/calls";
import { ask, base64, type Version } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { freeName, namesIn, read, readBytes, readText, write } from "../organisation/store";
import { isMeeting } from "./files";

/** Without a vote, an edit of an item is meant for its last. */
export type Edit = Omit<MeetingEdit, "vote"> & { vote?: number };

export interface MeetingPlace {
  id: string;
  version: Version;
  name: string;
  /** What it begins with while it has no file. */
  start?: Edit[];
}

export const recordAll: Edit = { action: "RecordAll", item: 0 };

/** The newest last. */
export const meetingsIn = (id: string) =>
  namesIn(id)
    .filter(isMeeting)
    .sort((one, other) => one.length - other.length);

export const newName = (id: string, { source }: Version) => freeName(id, nameAfter(source, ".meeting.yaml"));

/** Shows a meeting, and saves nothing. */
export async function look({ id, version, name, start = [] }: MeetingPlace, watch: Watch, edits: Edit[] = [], paper?: MeetingPaper) {
  const bytes = readBytes(id, name);
  const rules = [version.source, ...(version.source.others ?? [])].map((file) => file.name).join("\n");
  const all: Edit[] = [{ action: "Set", item: 0, fields: { rules } }, ...(bytes ? [] : start), ...edits];
  const needsOthers = !bytes || edits.some(({ fields = {} }) => "kind" in fields || "body" in fields);
  const otherNames = needsOthers ? meetingsIn(id).filter((other) => other !== name) : [];
  const others = await Promise.all(otherNames.map((other) => base64(readBytes(id, other)!)));
  return ask(
    "meeting",
    version,
    { file: bytes && (await base64(bytes)), edits: all.map((one) => ({ ...one, vote: one.vote ?? 0 })), paper, others },
    watch,
  );
}

/** The first line in the file of each item that these edits name by its number. */
function itemsMeant({ id, name }: MeetingPlace, edits: Edit[]) {
  const headings = readText(id, name)?.match(/^ *- (?:motion|election|report):.*/gm);
  return edits.map(({ item }) => headings?.[item - 1]).join("\n");
}

export async function edit(place: MeetingPlace, watch: Watch, edits: Edit[], paper?: MeetingPaper) {
  const before = read(place.id, place.name);
  const meant = itemsMeant(place, edits);
  const reply = await look(place, watch, edits, paper);
  if (itemsMeant(place, edits) !== meant) throw new Error("The agenda was changed in another tab. Check the item, and enter this again.");
  // Another tab was quicker. This change goes on top of that one.
  if (read(place.id, place.name) !== before) return edit(place, watch, edits, paper);
  void write(place.id, { [place.name]: reply.agenda.file });
  return reply;
}
