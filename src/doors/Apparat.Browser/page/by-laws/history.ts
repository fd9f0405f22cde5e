// The by-laws of an organisation in the store: their files, the steps that can be undone, and their last review.
import type { CheckView } from "../engine/calls";
import { ask, today, type Source, type Version } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { indexFile, indexOf } from "../organisation/organisation";
import { keepResult, keptResult } from "../organisation/results";
import { allIds, readBytes, readNote, readText, write, writeNote } from "../organisation/store";
import { filesIn, nameAfter, noChoices, sourceFrom } from "./sources";

export interface History {
  undo: Version[];
  version: Version;
  redo: Version[];
}

export interface Review {
  view: CheckView;
  /** The day from which its dates are counted. */
  day: string;
}

/** A step holds a document only if that is not the present one. */
type Step = Pick<Version, "choices"> & { source?: Source };

export const answersName = (source: Source) => nameAfter(source, ".answers.yaml");

export const keyOf = ({ source, choices: { readings, sizes, motions, law, turnout, answers, trialAnswers } }: Version) =>
  JSON.stringify([source.id, readings, sizes, motions, law, turnout, answers || "", trialAnswers]);

export function historyOf(id = ""): History | undefined {
  const index = indexOf(id);
  const files = (index?.documents ?? []).map((name) => ({ name, bytes: readBytes(id, name)! }));
  if (files.length === 0 || files.some(({ bytes }) => !bytes)) return undefined;
  const source = sourceFrom(files);
  const version = { source, choices: { ...noChoices, ...index!.choices, answers: readText(id, answersName(source)) } };
  const steps = readNote<{ undo: Step[]; redo: Step[] }>(id, "steps");
  const whole = (some: Step[] = []) => some.map((step) => ({ source, ...step }));
  return { undo: whole(steps?.undo), version, redo: whole(steps?.redo) };
}

export function saveHistory(id: string, { undo, version, redo }: History, title: string, changed?: number) {
  const { source } = version;
  const { answers, ...choices } = version.choices;
  const earlier = historyOf(id)?.version.source;
  const replaced = earlier ? [...filesIn(earlier).map(({ name }) => name), answersName(earlier)] : [];
  const short = (steps: Version[]): Step[] => steps.map((step) => (step.source.id === source.id ? { choices: step.choices } : step));
  writeNote(id, "steps", { undo: short(undo), redo: short(redo) });
  const files = {
    ...Object.fromEntries(replaced.map((name) => [name, undefined])),
    ...Object.fromEntries(filesIn(source).map(({ name, bytes }) => [name, bytes])),
    [answersName(source)]: answers || undefined,
    ...indexFile({ title, documents: filesIn(source).map(({ name }) => name), choices }),
  };
  return write(id, files, changed);
}

export const keptReview = (version: Version) =>
  allIds()
    .flatMap((id) => keptResult<Review>(id, "review", keyOf(version)) ?? [])
    .sort((a, b) => a.day.localeCompare(b.day))
    .at(-1);

export const keepReview = (id: string, version: Version, review: Review) => keepResult(id, "review", keyOf(version), review);

/** Today's review. */
export async function reviewOf(version: Version, watch: Watch): Promise<Review> {
  const kept = keptReview(version);
  return kept?.day === today() ? kept : { view: await ask("check", version, {}, watch), day: today() };
}

/** The same, but without a kept review the document's first clauses are shown while the rest is read. */
export async function firstReviewOf(version: Version, watch: Watch): Promise<Review> {
  if (keptReview(version)) return reviewOf(version, watch);
  const found = await ask("firstClauses", version, {}, watch);
  watch.progress({ isLoading: false, done: 0, found });
  return reviewOf(version, { ...watch, progress: (now) => watch.progress({ ...now, found }) });
}

export function saveReviewed(id: string, history: History, review: Review) {
  keepReview(id, history.version, review);
  return saveHistory(id, history, review.view.title);
}
