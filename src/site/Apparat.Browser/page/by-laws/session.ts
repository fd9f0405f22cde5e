import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { AnswersChange, CheckView, RuleMenu, VisitorImportChoices } from "../engine/calls";
import { ask, Refusal, type Version } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { isMeeting } from "../meeting/files";
import { takeFiles } from "../organisation/intake";
import { indexOf, notHere } from "../organisation/organisation";
import { useStore } from "../organisation/store";
import type { Task } from "../shell/task";
import { historyOf, keepReview, keptReview, keyOf, reviewOf, saveReviewed, type History, type Review } from "./history";
import { hasChoices, setAsideRefused } from "./refused";
import { answersIn, exampleVersion, isAnswers } from "./sources";
import { dropUnchecked, keepUnchecked, uncheckedIn } from "./unchecked";

const stepsKept = 200;

/** The by-laws of the open organisation. A change gets here, and into its files, only once the engine has accepted it. */
export interface Opened extends History, Review {
  id: string;
  /** The view before the last change. */
  before?: CheckView;
}

type Edit<T> = (now: T, watch: Watch) => T | Promise<T>;
type Choice = (now: VisitorImportChoices) => Partial<VisitorImportChoices>;

export type Session = ReturnType<typeof useSession>;

function storedKey(id?: string) {
  const stored = historyOf(id);
  return stored && keyOf(stored.version);
}

/** Keeps the by-laws of this organisation open, and makes every change to them. */
export function useSession(id: string | undefined, task: Task) {
  useStore();
  const [opened, setOpened] = useState<Opened>();
  const [question, setQuestion] = useState<RuleMenu>();
  const [refusal, setRefusal] = useState("");
  const latest = useRef(opened);
  const show = (next?: Opened) => setOpened((latest.current = next));

  async function attempt(change: Edit<History>, watch: Watch): Promise<void> {
    const { id, view: before } = latest.current!;
    const key = storedKey(id);
    if (!key) throw new Error(notHere);
    const history = await change(historyOf(id)!, watch);
    const review = await reviewOf(history.version, watch);
    // Another tab was quicker. This change goes on top of that one.
    if (storedKey(id) !== key) return attempt(change, watch);
    show({ id, ...history, ...review, before });
    await saveReviewed(id, history, review);
  }

  const edit = (change: Edit<History>) => task.run("Checking again", (watch) => attempt(change, watch));

  /** The change stays among the unchecked until it is accepted, refused or cancelled. */
  async function check(ticket: string, change: Edit<Version>) {
    let isCutOff = false;
    const isAccepted = await task.run("Checking again", (watch) =>
      attempt(asStep(change), watch).catch((failure) => {
        isCutOff = !(failure instanceof Refusal || watch.signal.aborted);
        throw failure;
      }),
    );
    const hasLeft = latest.current?.id !== id;
    if (isAccepted || !(isCutOff || hasLeft)) dropUnchecked(id!, ticket);
    return isAccepted;
  }

  const answering = (change: AnswersChange) => async (now: Version, watch: Watch) => {
    setQuestion(undefined);
    const { file, question } = await ask("answers", now, { change }, watch);
    setQuestion(question);
    return question ? now : { ...now, choices: { ...now.choices, answers: file } };
  };

  function choose(change: Choice) {
    const expected = Object.assign({}, latest.current!.version.choices, ...uncheckedIn(id!).map(({ choices }) => choices));
    return check(keepUnchecked(id!, { choices: change(expected) }), choosing(change));
  }

  function open(id: string) {
    setRefusal("");
    const stored = historyOf(id);
    const kept = stored && keptReview(stored.version);
    if (kept) return show({ id, ...stored, ...kept });
    if (!stored) show();
    if (!stored && indexOf(id)) return;
    task.run("Reading the document", async (watch) => {
      const version = historyOf(id)?.version ?? exampleVersion(id);
      if (!version) throw new Error(notHere);
      try {
        const review = keepReview(id, version, await reviewOf(version, watch));
        if (!historyOf(id)) saveReviewed(id, { undo: [], version, redo: [] }, review);
        open(id);
      } catch (failure) {
        if (!(failure instanceof Refusal && hasChoices(version))) throw failure;
        show();
        setRefusal(failure.message);
      }
    });
  }

  useLayoutEffect(() => {
    task.cancel();
    setQuestion(undefined);
    setRefusal("");
    return () => show();
  }, [id]);

  const key = storedKey(id);
  useLayoutEffect(() => {
    if (id && (!latest.current || keyOf(latest.current.version) !== key)) open(id);
  }, [id, key]);

  useLayoutEffect(() => {
    for (const { ticket, answer, choices = {} } of opened ? uncheckedIn(opened.id) : [])
      void check(ticket, answer ? answering(answer) : choosing(() => choices));
  }, [opened?.id]);

  return {
    opened: opened?.id === id ? opened : undefined,
    /** Takes any files. A file of answers alone goes to the by-laws that are open. */
    take(files: File[]) {
      const isForThese = latest.current && files.length === 1 && isAnswers(files[0]!) && !isMeeting(files[0]!.name);
      return isForThese ? edit(asStep(async (now, watch) => answering(await answersIn(files[0]!))(now, watch))) : takeFiles(task, files);
    },
    /** What must be chosen before the last correction can be saved. */
    question,
    dropQuestion: () => setQuestion(undefined),
    /** Why the by-laws do not open with what was kept about them. */
    refusal,
    setAsideRefused: () => task.run("Reading the document", (watch) => setAsideRefused(id!, watch)),
    settle: (answer: AnswersChange) => check(keepUnchecked(id!, { answer }), answering(answer)),
    choose,
    replace: (version: Version) => edit(asStep(() => version)),
    reviewAgain: () => edit((now) => now),
    undo: () => edit((now) => stepped(now, -1)),
    redo: () => edit((now) => stepped(now, 1)),
  };
}

const choosing = (change: Choice) => (now: Version) => ({ ...now, choices: { ...now.choices, ...change(now.choices) } });

/** Lets a change be undone. */
const asStep = (change: Edit<Version>) => async (now: History, watch: Watch) => {
  const version = await change(now.version, watch);
  return keyOf(version) === keyOf(now.version) ? now : { undo: [...now.undo, now.version].slice(-stepsKept), version, redo: [] };
};

function stepped(history: History, by: number): History {
  const all = [...history.undo, history.version, ...history.redo];
  const at = history.undo.length + by;
  return all[at] ? { undo: all.slice(0, at), version: all[at], redo: all.slice(at + 1) } : history;
}

/** A copy of a record with one entry set, or taken out if there is no value. */
export function withEntry<T>(record: Record<string, T>, key: string, value: T | undefined): Record<string, T> {
  const { [key]: _, ...others } = record;
  return value === undefined ? others : { ...others, [key]: value };
}
