import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { AnswersChange, CheckView, RuleMenu, VisitorImportChoices } from "../engine/calls";
import { ask, type Version } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { isMeeting } from "../meeting/files";
import { takeFiles } from "../organisation/intake";
import { indexOf, notHere } from "../organisation/organisation";
import { useStore } from "../organisation/store";
import type { Task } from "../shell/task";
import { historyOf, keepReview, keptReview, keyOf, reviewOf, saveReviewed, type History, type Review } from "./history";
import { answersIn, exampleVersion, isAnswers } from "./sources";

const stepsKept = 200;

/** The by-laws of the open organisation. A change gets here, and into the store, only once the engine has accepted it. */
export interface Opened extends History, Review {
  id: string;
  /** The view before the last change. */
  before?: CheckView;
}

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
  const latest = useRef(opened);
  const show = (next?: Opened) => setOpened((latest.current = next));

  const edit = (change: (now: History, watch: Watch) => History | Promise<History>) =>
    task.run("Checking again", async function attempt(watch): Promise<void> {
      const { id, view: before } = latest.current!;
      const key = storedKey(id);
      if (!key) throw new Error(notHere);
      const history = await change(historyOf(id)!, watch);
      const review = await reviewOf(history.version, watch);
      // Another tab was quicker. This change goes on top of that one.
      if (storedKey(id) !== key) return attempt(watch);
      show({ id, ...history, ...review, before });
      await saveReviewed(id, history, review);
    });

  const add = (next: (now: Version, watch: Watch) => Version | Promise<Version>) =>
    edit(async (now, watch) => {
      const version = await next(now.version, watch);
      return version === now.version ? now : { undo: [...now.undo, now.version].slice(-stepsKept), version, redo: [] };
    });

  const answer = (change: () => AnswersChange | Promise<AnswersChange>) =>
    add(async (now, watch) => {
      setQuestion(undefined);
      const { file, question } = await ask("answers", now, { change: await change() }, watch);
      setQuestion(question);
      return question ? now : { ...now, choices: { ...now.choices, answers: file } };
    });

  function open(id: string) {
    const stored = historyOf(id);
    const kept = stored && keptReview(stored.version);
    if (kept) return show({ id, ...stored, ...kept });
    if (!stored) show();
    if (!stored && indexOf(id)) return;
    task.run("Reading the document", async (watch) => {
      const version = historyOf(id)?.version ?? exampleVersion(id);
      if (!version) throw new Error(notHere);
      const review = keepReview(id, version, await reviewOf(version, watch));
      if (!historyOf(id)) saveReviewed(id, { undo: [], version, redo: [] }, review);
      open(id);
    });
  }

  useLayoutEffect(() => {
    task.cancel();
    setQuestion(undefined);
    show();
  }, [id]);

  const key = storedKey(id);
  useLayoutEffect(() => {
    if (id && (!latest.current || keyOf(latest.current.version) !== key)) open(id);
  }, [id, key]);

  return {
    opened: opened?.id === id ? opened : undefined,
    /** Takes any files. A file of answers alone goes to the by-laws that are open. */
    take(files: File[]) {
      const isForThese = latest.current && files.length === 1 && isAnswers(files[0]!) && !isMeeting(files[0]!.name);
      return isForThese ? answer(() => answersIn(files[0]!)) : takeFiles(task, files);
    },
    /** What must be chosen before the last correction can be saved. */
    question,
    dropQuestion: () => setQuestion(undefined),
    settle: (change: AnswersChange) => answer(() => change),
    choose: (change: (now: VisitorImportChoices) => Partial<VisitorImportChoices>) =>
      add((now) => ({ ...now, choices: { ...now.choices, ...change(now.choices) } })),
    replace: (version: Version) => add(() => version),
    reviewAgain: () => edit((now) => now),
    undo: () => edit((now) => stepped(now, -1)),
    redo: () => edit((now) => stepped(now, 1)),
  };
}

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
