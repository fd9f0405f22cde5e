import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { AnswersChange, CheckView, RuleMenu, VisitorImportChoices } from "../engine/calls";
import { ask, type Version } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { sendToSeats } from "../seats/list";
import { address, linkTo } from "../shell/address";
import type { Task } from "../shell/task";
import { answersIn, exampleVersion, isAnswers, noChoices, versionOf } from "./sources";
import { loadWork, saveWork, type Work } from "./storage";

const stepsKept = 200;

/** The open document. A change gets here, and into storage, only once the engine has accepted it. */
export interface Opened {
  work: Work;
  version: Version;
  view: CheckView;
  /** The view before the last change. */
  before?: CheckView;
  isSaved: boolean;
}

export type Session = ReturnType<typeof useSession>;

/** Keeps the document with this id open, and makes every change to it. */
export function useSession(id: string | undefined, task: Task) {
  const [opened, setOpened] = useState<Opened>();
  const [question, setQuestion] = useState<RuleMenu>();
  const latest = useRef(opened);

  async function show({ id, versions, at }: Pick<Work, "id" | "versions" | "at">, watch: Watch, before?: CheckView) {
    const version = versions[at]!;
    const view = await ask("check", version, {}, watch);
    const work = { id, versions, at, title: view.title, changed: Date.now() };
    const isSaved = (await saveWork(work)) ?? false;
    setOpened((latest.current = { work, version, view, before, isSaved }));
  }

  const edit = (change: (work: Work, watch: Watch) => Work | Promise<Work>) =>
    task.run("Checking again", async (watch) => {
      const { work, view, isSaved } = latest.current!;
      // Another tab may have changed it since.
      await show(await change((isSaved && (await loadWork(work.id))) || work, watch), watch, view);
    });

  const add = (next: (now: Version, watch: Watch) => Version | Promise<Version>) =>
    edit(async (work, watch) => {
      const version = await next(work.versions[work.at]!, watch);
      if (version === work.versions[work.at]) return work;
      const versions = [...work.versions.slice(0, work.at + 1), version].slice(-stepsKept);
      return { ...work, versions, at: versions.length - 1 };
    });

  const answer = (change: () => AnswersChange | Promise<AnswersChange>) =>
    add(async (now, watch) => {
      setQuestion(undefined);
      const { file, question } = await ask("answers", now, { change: await change() }, watch);
      setQuestion(question);
      return question ? now : { ...now, choices: { ...now.choices, answers: file } };
    });

  function open(id: string) {
    task.run("Reading the document", async (watch) => {
      const example = exampleVersion(id);
      const work = (await loadWork(id)) ?? (example && { id, versions: [example], at: 0 });
      if (!work) throw new Error("This document is not in this browser. A link never carries the document, so choose the file here.");
      await show(work, watch);
    });
  }

  useLayoutEffect(() => {
    if (id && id === latest.current?.work.id) return;
    task.cancel();
    setQuestion(undefined);
    setOpened((latest.current = undefined));
    if (id) open(id);
  }, [id]);

  return {
    opened: opened?.work.id === id ? opened : undefined,
    /** Opens a document. A file of answers alone goes to the document that is open. */
    take(files: File[]) {
      if (latest.current && files.length === 1 && isAnswers(files[0]!)) return answer(() => answersIn(files[0]!));
      task.cancel();
      return task.run("Reading the document", async (watch) => {
        if (await sendToSeats(files, watch)) return;
        const version = await versionOf(files, noChoices, watch);
        await show({ id: version.source.id, versions: [version], at: 0 }, watch);
        location.hash = linkTo({ page: address().page, document: version.source.id });
      });
    },
    /** What must be chosen before the last correction can be saved. */
    question,
    dropQuestion: () => setQuestion(undefined),
    settle: (change: AnswersChange) => answer(() => change),
    choose: (change: (now: VisitorImportChoices) => Partial<VisitorImportChoices>) =>
      add((now) => ({ ...now, choices: { ...now.choices, ...change(now.choices) } })),
    replace: (version: Version) => add(() => version),
    undo: () => edit((work) => ({ ...work, at: Math.max(work.at - 1, 0) })),
    redo: () => edit((work) => ({ ...work, at: Math.min(work.at + 1, work.versions.length - 1) })),
  };
}

/** A copy of a record with one entry set, or taken out if there is no value. */
export function withEntry<T>(record: Record<string, T>, key: string, value: T | undefined): Record<string, T> {
  const { [key]: _, ...others } = record;
  return value === undefined ? others : { ...others, [key]: value };
}
