import { useEffect, useRef, useState } from "preact/hooks";
import { keyOf } from "../by-laws/history";
import type { MeetingEdit, MeetingPaper, MeetingReply } from "../engine/calls";
import { unwatched } from "../engine/engine";
import { keepResult, keptResult } from "../organisation/results";
import { readNote, readText, writeNote } from "../organisation/store";
import { download } from "../shell/files";
import type { Task } from "../shell/task";
import { edit, look, recordAll, type MeetingPlace } from "./edit";

/** The pause in typing after which a field is saved, in milliseconds. */
const pause = 200;
const endings = { Calendar: ".ics", Notice: "-notice.docx", Sheet: "-sheet.html", Minutes: "-minutes.docx" };

/** What the engine has not taken yet. Item 0 is the meeting itself. */
interface Typed {
  item: number;
  key: string;
  value: string;
}

/** A reply, and the rules that it was worked out by. */
interface Shown extends MeetingReply {
  rules: string;
}

export type Agenda = NonNullable<ReturnType<typeof useAgenda>>;

/** Keeps a meeting open. It is drawn at once as it was last seen. */
export function useAgenda(place: MeetingPlace, task: Task) {
  const { id, name } = place;
  const [file, rules] = [readText(id, name), keyOf(place.version)];
  const [shown, setShown] = useState(() => keptResult<Shown>(id, name, file));
  const [problem, setProblem] = useState("");
  const now = useRef({ place, typed: readNote<Typed[]>(id, `${name} typed`) ?? [], last: Promise.resolve(), hasAnswer: false }).current;
  now.place = place;

  function setTyped(typed: Typed[]) {
    now.typed = typed;
    void writeNote(id, `${name} typed`, typed.length > 0 ? typed : undefined);
  }

  function show(reply: MeetingReply, { version }: MeetingPlace) {
    const next = { ...reply, paper: undefined, rules: keyOf(version) };
    now.hasAnswer = true;
    setShown(next);
    keepResult(id, name, reply.agenda.file, next);
  }

  function inTurn(work: (place: MeetingPlace) => Promise<void>) {
    const done = now.last.then(() => work(now.place));
    now.last = done.catch(() => {});
    return done;
  }

  // One by one, so that a mistake in one field holds up no other.
  async function saveTyped(place: MeetingPlace) {
    let mistake = "";
    for (const one of now.typed) {
      try {
        show(await edit(place, unwatched, [{ action: "Set", item: one.item, fields: { [one.key]: one.value } }]), place);
        setTyped(now.typed.filter((other) => other !== one));
      } catch (failure) {
        mistake = (failure as Error).message;
      }
    }
    setProblem(mistake);
    if (mistake) throw new Error(mistake);
  }

  const run = (edits: MeetingEdit[], paper?: MeetingPaper) =>
    task.run("Saving the meeting", (watch) =>
      inTurn(async (place) => {
        await saveTyped(place);
        const reply = await edit(place, watch, edits, paper);
        show(reply, place);
        if (paper)
          download(
            reply.agenda.stem + endings[paper],
            Uint8Array.from(atob(reply.paper!), (letter) => letter.charCodeAt(0)),
          );
      }),
    );

  useEffect(() => {
    // The first answer may have to wait for the by-laws to be read, so it shows its progress.
    const timer = setTimeout(() => (now.hasAnswer || now.typed.length === 0 ? inTurn(saveTyped).catch(() => {}) : run([])), pause);
    return () => clearTimeout(timer);
  }, [now.typed]);
  useEffect(() => () => void inTurn(saveTyped).catch(() => {}), []);

  const isCurrent = useRef(false);
  isCurrent.current = shown?.rules === rules && shown.agenda.file === file;
  useEffect(() => {
    void now.last.then(
      () => isCurrent.current || task.run("Opening the meeting", (watch) => inTurn(async (place) => show(await look(place, watch), place))),
    );
  }, [file, rules]);

  const isFor = (item: number, key: string) => (one: Typed) => one.item === item && one.key === key;
  return (
    shown && {
      view: shown.agenda,
      otherBodies: shown.otherBodies,
      bodyId: shown.bodyId,
      /** The kinds of decision that would turn the result of an item whose kind was guessed. */
      rivalsOf: (item: number) => shown.rivals[item - 1]!,
      isBusy: now.typed.length > 0 && !problem,
      /** Why something that was typed is not saved. */
      problem,
      dropTyped: () => setTyped([]),
      get: (item: number, key: string) =>
        now.typed.find(isFor(item, key))?.value ?? (item ? shown.agenda.items[item - 1] : shown.agenda)?.fields[key] ?? "",
      set: (item: number, key: string, value: string) =>
        setTyped([...now.typed.filter((one) => !isFor(item, key)(one)), { item, key, value }]),
      apply: (...edits: MeetingEdit[]) => run(edits),
      save: (paper: MeetingPaper) => run(paper === "Minutes" ? [recordAll] : [], paper),
    }
  );
}
