// The earlier states of a meeting's file. They count only while nothing else has changed it since.
import { fingerprint } from "../organisation/content";
import { readNote, readText, write, writeNote } from "../organisation/store";
import type { MeetingPlace } from "./edit";

const stepsKept = 20;

interface Steps {
  /** The latest last. */
  files: string[];
  /** The fingerprint of the file that the last step led to. */
  ledTo: string;
  /** What the last step was part of. */
  group?: string;
}

function stepsTo({ id, name }: MeetingPlace, file = "") {
  const steps = readNote<Steps>(id, `${name} steps`);
  return steps?.ledTo === fingerprint(file) ? steps : undefined;
}

/** Call it once the file is saved. Changes of the same group make one step. */
export function keepStep(place: MeetingPlace, before: string | undefined, group?: string) {
  const now = readText(place.id, place.name)!;
  if (before === undefined || before === now) return;
  const earlier = stepsTo(place, before);
  const files = group && earlier?.group === group ? earlier.files : [...(earlier?.files ?? []), before].slice(-stepsKept);
  void writeNote(place.id, `${place.name} steps`, { files, ledTo: fingerprint(now), group } satisfies Steps);
}

export const canUndo = (place: MeetingPlace) => !!stepsTo(place, readText(place.id, place.name))?.files.length;

export function undo(place: MeetingPlace) {
  const files = stepsTo(place, readText(place.id, place.name))?.files ?? [];
  const last = files.at(-1);
  if (last === undefined) return;
  void writeNote(place.id, `${place.name} steps`, { files: files.slice(0, -1), ledTo: fingerprint(last) } satisfies Steps);
  void write(place.id, { [place.name]: last });
}
