// A browser cannot replace a file that it has downloaded, so minutes that are saved again get a number.
import type { AgendaView, MeetingPaper, MeetingReply } from "../engine/calls";
import { fingerprint } from "../organisation/content";
import { readNote, writeNote } from "../organisation/store";
import { download } from "../shell/files";
import type { MeetingPlace } from "./edit";

const endings = { Calendar: ".ics", Notice: "-notice.docx", Sheet: "-sheet.html", Minutes: "-minutes.docx" };

interface SavedMinutes {
  version: number;
  fileName: string;
  fingerprint: string;
}

const savedOf = ({ id, name }: MeetingPlace) => readNote<SavedMinutes>(id, `${name} saved minutes`);

const textOf = ({ minutes }: AgendaView) => fingerprint(JSON.stringify(minutes));

export function savePaper(place: MeetingPlace, paper: MeetingPaper, { agenda, paper: base64 }: MeetingReply) {
  const bytes = Uint8Array.from(atob(base64!), (letter) => letter.charCodeAt(0));
  download(paper === "Minutes" ? nameMinutes(place, agenda) : agenda.stem + endings[paper], bytes);
}

function nameMinutes(place: MeetingPlace, agenda: AgendaView) {
  const earlier = savedOf(place);
  if (earlier?.fingerprint === textOf(agenda)) return earlier.fileName;
  const version = (earlier?.version ?? 0) + 1;
  const fileName = agenda.stem + endings.Minutes.replace(".", version > 1 ? `-version-${version}.` : ".");
  void writeNote(place.id, `${place.name} saved minutes`, { version, fileName, fingerprint: textOf(agenda) } satisfies SavedMinutes);
  return fileName;
}

/** Which saved minutes are current, if any. */
export function onSavedMinutes(place: MeetingPlace, agenda: AgendaView) {
  const saved = savedOf(place);
  if (!saved) return "";
  if (saved.fingerprint !== textOf(agenda)) return `${saved.fileName} is out of date. Save the minutes again.`;
  return `${saved.fileName} is current.${saved.version > 1 ? " Delete the earlier versions." : ""}`;
}
