import { useEffect, useRef, useState } from "preact/hooks";
import { keyOf } from "../by-laws/history";
import type { MeetingPaper, MeetingReply } from "../engine/calls";
import { today, unwatched } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { fingerprint } from "../organisation/content";
import { readDraft, writeDraft } from "../organisation/drafts";
import { keepResult, keptResult } from "../organisation/results";
import { readNote, readText, writeNote } from "../organisation/store";
import type { Task } from "../shell/task";
import { edit, look, recordAll, type Edit, type MeetingPlace } from "./edit";
import { savePaper } from "./papers";
import { canUndo, keepStep, undo } from "./undo";

/** The pause in typing after which a field is saved, in milliseconds. */
const pause = 200;

/** A vote by its number within its item. Without one it is the last. Item 0 is the meeting itself. */
export interface At {
  item: number;
  vote?: number;
}

/** What the engine has not taken yet. */
interface Typed extends At {
  key: string;
  value: string;
  action?: Edit["action"];
}

/** A recorded vote that is open to be corrected, and the file as it was before. */
interface Changing extends At {
  file: string;
}

export const whole: At = { item: 0 };

export const isSame = (one: At | undefined, other: At) => one?.item === other.item && (one.vote ?? 0) === (other.vote ?? 0);

/** A reply, and the rules that it was worked out by. */
interface Shown extends MeetingReply {
  rules: string;
}

// A deadline may have passed since the day on which it was last seen.
const rulesOn = ({ version }: MeetingPlace) => `${today()} ${keyOf(version)}`;

export type Agenda = NonNullable<ReturnType<typeof useAgenda>>;

/** Keeps a meeting open. It is drawn at once as it was last seen. */
export function useAgenda(place: MeetingPlace, task: Task) {
  const { id, name } = place;
  const [file, rules] = [readText(id, name), rulesOn(place)];
  const [shown, setShown] = useState(() => keptResult<Shown>(id, name, file));
  const [problem, setProblem] = useState("");
  const now = useRef({ place, typed: readDraft<Typed[]>(id, `${name} typed`) ?? [], last: Promise.resolve(), hasAnswer: false }).current;
  now.place = place;

  function setTyped(typed: Typed[]) {
    now.typed = typed;
    writeDraft(id, `${name} typed`, typed.length > 0 ? typed : undefined);
  }

  const changing = () => readNote<Changing>(id, `${name} changing`);
  const setChanging = (next?: Changing) => void writeNote(id, `${name} changing`, next);

  // All that is done to an open vote is one step to undo, and so is all that is typed into one field.
  async function save(place: MeetingPlace, watch: Watch, edits: Edit[], paper?: MeetingPaper) {
    const [before, [first]] = [readText(id, name), edits];
    const reply = await edit(place, watch, edits, paper);
    const field = first?.fields && `${first.item} ${first.vote} ${Object.keys(first.fields)}`;
    keepStep(place, before, changing() ? fingerprint(changing()!.file) : field);
    show(reply, place);
    return reply;
  }

  function show(reply: MeetingReply, place: MeetingPlace) {
    const next = { ...reply, paper: undefined, rules: rulesOn(place) };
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
        const { action = "Set", item, vote, key, value } = one;
        await save(place, unwatched, [{ action, item, vote, fields: { [key]: value } }]);
        setTyped(now.typed.filter((other) => other !== one));
      } catch (failure) {
        mistake = (failure as Error).message;
      }
    }
    setProblem(mistake);
    if (mistake) throw new Error(mistake);
  }

  const run = (edits: Edit[], paper?: MeetingPaper) =>
    task.run("Saving the meeting", (watch) =>
      inTurn(async (place) => {
        await saveTyped(place);
        const reply = await save(place, watch, edits, paper);
        if (paper) savePaper(place, paper, reply);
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

  const isFor = (at: At, key: string) => (one: Typed) => isSame(one, at) && one.key === key;
  const voteAt = ({ item, vote }: At) => shown!.agenda.items[item - 1]?.votes.at((vote ?? 0) - 1);

  function set(at: At, key: string, value: string, action?: Edit["action"]) {
    const typed = { item: at.item, vote: at.vote, key, value, action: isSame(changing(), at) ? "Change" : action } as const;
    setTyped([...now.typed.filter((one) => !isFor(at, key)(one)), typed]);
  }

  /** Also ends any correction. Cancel goes by the number of its item, so each edit that changes those numbers must come this way. */
  async function applyAndClose(last: Edit) {
    if (await run([last])) setChanging(undefined);
  }

  function cancel() {
    const { item, file: text } = changing()!;
    setTyped(now.typed.filter((one) => one.item !== item));
    return applyAndClose({ action: "Restore", item, text });
  }

  function stepBack() {
    setTyped([]);
    setChanging(undefined);
    void inTurn(async (place) => undo(place));
  }

  return (
    shown && {
      place,
      view: shown.agenda,
      otherBodies: shown.otherBodies,
      bodyId: shown.bodyId,
      isBusy: now.typed.length > 0 && !problem,
      /** Why something that was typed is not saved. */
      problem,
      dropTyped: () => setTyped([]),
      voteAt,
      get: (at: At, key: string) => now.typed.find(isFor(at, key))?.value ?? (at.item ? voteAt(at) : shown.agenda)?.fields[key] ?? "",
      set,
      apply: (...edits: Edit[]) => run(edits),
      save: (paper: MeetingPaper) => run(paper === "Minutes" ? [recordAll] : [], paper),
      /** The recorded vote that is open. Opening it changes nothing. */
      changing: changing() && voteAt(changing()!) ? (changing() as At) : undefined,
      change: ({ item, vote }: At) => setChanging({ item, vote, file: file! }),
      applyAndClose,
      cancel,
      undo: canUndo(place) ? stepBack : undefined,
    }
  );
}
