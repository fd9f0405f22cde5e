import type { Version } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { edit, newName, recordAll } from "./edit";
import { editsOf, type FormVote } from "./form";

const keyInTab = (id: string) => `apparat-meeting:${id}`;

/** The votes that an earlier version of Apparat kept in this tab. The last was still on the screen. */
export function votesInTab(id: string): FormVote[] {
  try {
    const kept: (FormVote & { taken: FormVote[] }) | null = JSON.parse(sessionStorage.getItem(keyInTab(id)) ?? "null");
    return kept ? [...kept.taken, kept].filter(({ fields }) => Object.values(fields).some(Boolean)) : [];
  } catch {
    return [];
  }
}

/** Gives them a file for each kind of meeting. */
export async function moveOutOfTab(id: string, version: Version, watch: Watch) {
  const votes = votesInTab(id);
  const kindOf = (vote: FormVote) => vote.fields.kind ?? "Annual";
  for (const kind of new Set(votes.map(kindOf))) {
    const edits = votes.filter((vote) => kindOf(vote) === kind).flatMap((vote) => [recordAll, ...editsOf(vote)]);
    await edit({ id, version, name: newName(id, version) }, watch, edits);
  }
  sessionStorage.removeItem(keyInTab(id));
}
