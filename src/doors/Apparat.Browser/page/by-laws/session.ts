import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { AnswersChange, CheckView, RuleMenu, VisitorImportChoices } from "../engine/calls";
import { Refusal, unwatched, type Version } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { kindOf, takeFiles } from "../organisation/intake";
import { indexOf, notHere } from "../organisation/organisation";
import { useStore } from "../organisation/store";
import type { Task } from "../shell/task";
import { firstReviewOf, historyOf, keepReview, keptReview, keyOf, reviewOf, saveReviewed, type History, type Review } from "./history";
import { hasChoices, setAsideRefused } from "./refused";
import { answersIn, exampleVersion, isAnswers } from "./sources";
import { withAnswer, withChoices } from "./trial";
import { dropUnchecked, keepUnchecked, uncheckedIn, type Change } from "./unchecked";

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
  const [question, setQuestion] = useState<RuleMenu & Pick<Change, "isOnFindings">>();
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

  /** The change stays among the unchecked until it is accepted, refused or cancelled. Older ones that were cut off come first. */
  async function check(ticket: string, change: Edit<History>) {
    let isCutOff = false;
    const isAccepted = await task.run("Checking again", async (watch) => {
      try {
        const waiting = uncheckedIn(id!);
        for (const older of waiting.slice(0, Math.max(0, waiting.map((one) => one.ticket).indexOf(ticket)))) {
          await attempt(editOf(older), watch).catch((failure) => (failure instanceof Refusal ? undefined : Promise.reject(failure)));
          dropUnchecked(id!, older.ticket);
        }
        await attempt(change, watch);
        dropUnchecked(id!, ticket);
      } catch (failure) {
        isCutOff = !(failure instanceof Refusal || watch.signal.aborted);
        throw failure;
      }
    });
    const hasLeft = latest.current?.id !== id;
    if (!isAccepted && !isCutOff && !hasLeft) dropUnchecked(id!, ticket);
    return isAccepted;
  }

  const editOf = ({ answer, isOnFindings, choices = {}, place }: Change): Edit<History> =>
    place === undefined ? asStep(answer ? answering(answer, isOnFindings) : choosing(() => choices)) : (now) => movedTo(now, place);

  const make = (change: Change) => check(keepUnchecked(id!, change), editOf(change));

  const step = (by: number) =>
    make({ place: uncheckedIn(id!).reduce((at, { place }) => place ?? at + 1, historyOf(id)!.undo.length) + by });

  const answering = (change: AnswersChange, isOnFindings?: boolean) => async (now: Version, watch: Watch) => {
    setQuestion(undefined);
    const { version, question } = await withAnswer(now, change, watch, isOnFindings);
    setQuestion(question && { ...question, isOnFindings });
    return version;
  };

  function choose(change: Choice) {
    const expected = Object.assign({}, latest.current!.version.choices, ...uncheckedIn(id!).map(({ choices }) => choices));
    return check(keepUnchecked(id!, { choices: change(expected) }), asStep(choosing(change)));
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
        const review = keepReview(id, version, await firstReviewOf(version, watch));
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
    const last = opened && uncheckedIn(opened.id).at(-1);
    if (last) void check(last.ticket, editOf(last));
  }, [opened?.id]);

  return {
    opened: opened?.id === id ? opened : undefined,
    /** Takes any files. A file of answers alone goes to the by-laws that are open. */
    async take(files: File[]) {
      const only = latest.current && files.length === 1 && isAnswers(files[0]!) ? files[0] : undefined;
      if (!only || (await kindOf(only, unwatched).catch(() => {})) === "meeting") return takeFiles(task, files);
      return answersIn(only).then(
        (answer) => make({ answer }),
        (failure) => edit(() => Promise.reject(failure)),
      );
    },
    /** What must be chosen before the last correction can be saved. */
    question,
    dropQuestion: () => setQuestion(undefined),
    /** Why the by-laws do not open with what was kept about them. */
    refusal,
    setAsideRefused: () => task.run("Reading the document", (watch) => setAsideRefused(id!, watch)),
    settle: (answer: AnswersChange, isOnFindings = question?.isOnFindings) => make({ answer, isOnFindings }),
    choose,
    replace: (version: Version) => edit(asStep(() => version)),
    reviewAgain: () => edit((now) => now),
    undo: () => step(-1),
    redo: () => step(1),
  };
}

const choosing = (change: Choice) => (now: Version) => ({ ...now, choices: withChoices(now.choices, change(now.choices)) });

/** Lets a change be undone. */
const asStep = (change: Edit<Version>) => async (now: History, watch: Watch) => {
  const version = await change(now.version, watch);
  return keyOf(version) === keyOf(now.version) ? now : { undo: [...now.undo, now.version].slice(-stepsKept), version, redo: [] };
};

function movedTo(history: History, at: number): History {
  const all = [...history.undo, history.version, ...history.redo];
  return all[at] ? { undo: all.slice(0, at), version: all[at], redo: all.slice(at + 1) } : history;
}

/** A copy of a record with one entry set, or taken out if there is no value. */
export function withEntry<T>(record: Record<string, T>, key: string, value: T | undefined): Record<string, T> {
  const { [key]: _, ...others } = record;
  return value === undefined ? others : { ...others, [key]: value };
}
