import { useState } from "preact/hooks";
import type { Opened } from "../by-laws/session";
import type { MotionView } from "../engine/calls";
import type { Watch } from "../engine/transport";
import { linkTo } from "../shell/address";
import type { Task } from "../shell/task";
import { edit, look, meetingsIn, newName } from "./edit";

/** Puts a motion on the agenda of the newest meeting of the members that has not begun, or of a new one. Gives the name of its file. */
async function addToAgenda({ id, version }: Opened, { wording }: MotionView, watch: Watch) {
  let name = newName(id, version);
  for (const kept of meetingsIn(id)) {
    const { items, fields } = (await look({ id, version, name: kept }, watch)).agenda;
    if (fields.kind === "board" || items.some(({ votes }) => votes.some((vote) => vote.result))) continue;
    if (items.some(({ votes }) => votes[0]!.fields.wording === wording)) return kept;
    name = kept;
  }
  await edit({ id, version, name }, watch, [
    { action: "Add", item: 0, fields: { motion: "Change to the rules", wording, decision: "amend" } },
  ]);
  return name;
}

export function AddToAgenda({ opened, motion, task }: { opened: Opened; motion: MotionView; task: Task }) {
  const [meeting, setMeeting] = useState<string>();
  return meeting ? (
    <a ref={(link) => link?.focus()} href={linkTo({ page: "meeting", document: opened.id, meeting })}>
      Added: see the agenda
    </a>
  ) : (
    <button onClick={() => task.run("Adding the motion", async (watch) => setMeeting(await addToAgenda(opened, motion, watch)))}>
      Add to the agenda
    </button>
  );
}
