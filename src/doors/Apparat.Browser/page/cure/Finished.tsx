import { CopyButton } from "../by-laws/CopyButton";
import { Amended } from "../by-laws/Motions";
import type { Opened } from "../by-laws/session";
import { nameAfter } from "../by-laws/sources";
import type { CureDraft, FinishedDraft, MotionView } from "../engine/calls";
import { AddToAgenda } from "../meeting/AddToAgenda";
import { download } from "../shell/files";
import type { Task } from "../shell/task";
import { withBlanksMarked } from "./Wording";

interface Props {
  draft: CureDraft;
  finished: FinishedDraft;
  opened: Opened;
  task: Task;
  onTry(motion: MotionView): void;
}

/** The resolution, the ways to take it away, and what it would change. */
export function Finished({ draft, finished: { motion, word }, opened, task, onTry }: Props) {
  // A trial knows one new chooser for all seats, and would misdescribe two outside bodies with some each.
  const canBeTried = motion.safeguard && draft.cure?.id !== "outside-appointers";
  const save = () =>
    download(
      nameAfter(opened.version.source, "-draft.docx"),
      Uint8Array.from(atob(word), (letter) => letter.charCodeAt(0)),
    );
  return (
    <section aria-label="The finished worksheet">
      <h3 tabIndex={-1} ref={(heading) => void (document.activeElement === document.body && heading?.focus())}>
        The resolution
      </h3>
      <blockquote class="motion resolution">{withBlanksMarked(draft.resolution)}</blockquote>
      {draft.blanks.length > 0 && <p class="notice">Fill these in before the notice goes out: {draft.blanks.join(", ")}</p>}
      <div class="actions">
        <button class="primary" onClick={save}>
          Save the Word file
        </button>
        <CopyButton key={draft.resolution} text={draft.resolution} label="Copy the resolution" />
        <AddToAgenda key={draft.resolution} opened={opened} motion={motion} task={task} />
        {canBeTried && <button onClick={() => onTry(motion)}>Try it on my rules</button>}
      </div>
      <p class="hint">The Word file has the notice with the resolution and the tracked changes, and lists the sentences that stay.</p>
      <h3>What it would change</h3>
      {draft.changes.map((clause) => (
        <Amended clause={clause} />
      ))}
    </section>
  );
}
