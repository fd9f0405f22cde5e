// A list of attendance, however it comes: chosen, dropped on the meeting, or dropped on another page.
import { useEffect, useState } from "preact/hooks";
import { mostBytes, type AttendanceCall, type TableAnswerView, type TableQuestionView } from "../engine/calls";
import { askShipped, base64 } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { readBytes } from "../organisation/store";
import { askVisitor } from "../shell/question";
import type { Task } from "../shell/task";
import type { Edit } from "./edit";
import type { Agenda } from "./useAgenda";

export type List = ReturnType<typeof useList>;

let handed: { id: string; file: File } | undefined;

/** The list is counted as soon as a meeting of this organisation is open. */
export const handToMeeting = (id: string, file: File) => void (handed = { id, file });

/** Counts a list for the open meeting, in the place of any earlier one. What was typed changes only if the visitor says so. */
export function useList(agenda: Agenda | undefined, task: Task, onCounting: () => void) {
  const [open, setOpen] = useState<{ call: AttendanceCall; question: TableQuestionView }>();
  const [isInUse, setInUse] = useState(false);

  async function read(call: AttendanceCall, watch: Watch) {
    const file = readBytes(agenda!.place.id, agenda!.place.name);
    const { fields, differences, question } = await askShipped("attendance", { ...call, meeting: file && (await base64(file)) }, watch);
    const edits: Edit[] = [{ action: "TakeList", item: 0, fields }];
    for (const { key, listed, sentence, isOfNames } of differences) {
      const title = isOfNames ? "Which names are right?" : "Which number is right?";
      const choice = { title, text: sentence, yes: "Keep mine", no: "Take the list's" };
      if (!(await askVisitor(choice, watch.signal))) edits.push({ action: "Set", item: 0, fields: { [key]: listed } });
    }
    setOpen(question && { call, question });
    setInUse(true);
    onCounting();
    if (Object.keys(fields).length > 0) void agenda!.apply(...edits);
  }

  // A list that was dropped on another page may be meant for the next meeting.
  async function isForThisMeeting(file: File, { signal }: Watch) {
    const { items, meeting, fields } = agenda!.view;
    if (!items.some(({ votes }) => votes.some((vote) => vote.result))) return true;
    const text = `${meeting.name}${fields.day ? ` of ${fields.day}` : ""} has recorded votes already. If the list is for a later meeting, start that one, and drop the list there.`;
    return askVisitor({ title: `Is ${file.name} for this meeting?`, text, yes: "Yes, count it", no: "No" }, signal);
  }

  async function count(file: File, isHanded = false) {
    // The list is compared with the file of the meeting, which lacks what has just been typed.
    if (agenda!.isBusy) await agenda!.apply();
    return task.run("Counting the list", async (watch) => {
      if (file.size > mostBytes) throw new Error(`That list is too large. Choose one of up to ${mostBytes >> 20} MB.`);
      if (isHanded && !(await isForThisMeeting(file, watch))) return;
      await read({ name: file.name, bytes: await base64(await file.arrayBuffer()), answers: [], day: agenda!.view.fields.day }, watch);
    });
  }

  useEffect(() => {
    if (!agenda || handed?.id !== agenda.place.id) return;
    void count(handed.file, true);
    handed = undefined;
  });

  return {
    count,
    isInUse,
    question: open?.question,
    answer: (answer: TableAnswerView) =>
      task.run("Counting the list", (watch) => read({ ...open!.call, answers: [...open!.call.answers, answer] }, watch)),
  };
}
