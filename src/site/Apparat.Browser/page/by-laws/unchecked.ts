// Changes that wait for the engine. They are on disk meanwhile, so that a reload or a turn of the page does not lose them.
import type { AnswersChange, VisitorImportChoices } from "../engine/calls";
import { newId } from "../organisation/organisation";
import { readNote, writeNote } from "../organisation/store";

interface Change {
  answer?: AnswersChange;
  choices?: Partial<VisitorImportChoices>;
}

const note = "unchecked";

/** The oldest first. */
export const uncheckedIn = (id: string) => readNote<(Change & { ticket: string })[]>(id, note) ?? [];

export function keepUnchecked(id: string, change: Change) {
  const ticket = newId();
  void writeNote(id, note, [...uncheckedIn(id), { ...change, ticket }]);
  return ticket;
}

/** Older changes go with it: made afterwards, they could overwrite it. */
export function dropUnchecked(id: string, ticket: string) {
  const all = uncheckedIn(id);
  const later = all.slice(all.findIndex((one) => one.ticket === ticket) + 1);
  void writeNote(id, note, later.length > 0 ? later : undefined);
}
