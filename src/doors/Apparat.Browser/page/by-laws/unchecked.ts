// Changes that wait for the engine. They are on disk meanwhile, so that a reload or a turn of the page does not lose them.
import type { AnswersChange, VisitorImportChoices } from "../engine/calls";
import { readDraft, writeDraft } from "../organisation/drafts";
import { newId } from "../organisation/organisation";
import { address } from "../shell/address";

export interface Change {
  answer?: AnswersChange;
  /** Whether that answer is about the findings, which may be those of a trial. */
  isOnFindings?: boolean;
  choices?: Partial<VisitorImportChoices>;
  /** For undo and redo, the place among all versions to go to. Going there twice does no harm. */
  place?: number;
}

const name = "unchecked";

/** The oldest first. */
export const uncheckedIn = (id: string) => readDraft<(Change & { ticket: string })[]>(id, name) ?? [];

export function keepUnchecked(id: string, change: Change) {
  const ticket = newId();
  writeDraft(id, name, [...uncheckedIn(id), { ...change, ticket }]);
  return ticket;
}

export function dropUnchecked(id: string, ticket: string) {
  const others = uncheckedIn(id).filter((one) => one.ticket !== ticket);
  writeDraft(id, name, others.length > 0 ? others : undefined);
}

/** Keeps an answer for the open organisation while a dialog has the engine read it. */
export function meanwhileKept<T>(answer: AnswersChange, read: (answer: AnswersChange) => Promise<T>) {
  const id = address().document!;
  const ticket = keepUnchecked(id, { answer });
  return read(answer).finally(() => dropUnchecked(id, ticket));
}
