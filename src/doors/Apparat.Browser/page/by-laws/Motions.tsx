import { h } from "preact";
import { useEffect, useState } from "preact/hooks";
import { worksheetKey } from "../cure/work";
import type { AmendedClause, FindingView, MotionView } from "../engine/calls";
import { ask, type Version } from "../engine/engine";
import { AddToAgenda } from "../meeting/AddToAgenda";
import { amendAddress } from "../shell/address";
import { Dialog } from "../shell/Dialog";
import { download } from "../shell/files";
import { TaskStatus, useTask } from "../shell/task";
import { CopyButton } from "./CopyButton";
import { Difference, type Review } from "./Difference";
import { Details } from "./Findings";
import type { Opened } from "./session";
import { nameAfter } from "./sources";

interface Props {
  finding: FindingView;
  opened: Opened;
  onTry(motion: MotionView): void;
  onClose(): void;
}

/** The motions against a finding, each with its prospects and its effect on all findings. */
export function Motions({ finding, opened, onTry, onClose }: Props) {
  const { version, view } = opened;
  const task = useTask();
  const [motions, setMotions] = useState<MotionView[]>();
  const [whyNone, setWhyNone] = useState("");
  const [shown, setShown] = useState<{ motion: MotionView; after: Review }>();

  const show = (motion: MotionView) =>
    task.run("Working out what it changes", async (watch) => {
      const choices = { ...version.choices, motions: [...version.choices.motions, motion] };
      setShown({ motion, after: await ask("check", { ...version, choices }, {}, watch) });
    });

  useEffect(() => {
    task.run("Drafting the motion", async (watch) => {
      const { drafted, whyNone, isCured } = await ask("motions", version, { finding: finding.key }, watch);
      if (isCured) return amendAddress({ fix: worksheetKey });
      setMotions(drafted);
      setWhyNone(whyNone);
      if (drafted[0]) show(drafted[0]);
    });
  }, [version]);

  return (
    <Dialog title={motions?.length === 0 ? "How to fix it" : "A motion for your next meeting"} onClose={onClose}>
      <p class="hint">To fix: {finding.title}</p>
      {motions?.length === 0 && (
        <>
          <p>{whyNone || "Apparat has no wording that safely fits the words of your document."}</p>
          <Details finding={finding} />
        </>
      )}
      {shown && motions && (
        <>
          {motions.length > 1 && (
            <div class="filters" role="group" aria-label="Motions to choose from">
              {motions.map((motion, i) => (
                <button aria-pressed={motion === shown.motion} onClick={() => show(motion)}>
                  Option {i + 1}
                </button>
              ))}
            </div>
          )}
          <blockquote class="motion" aria-live="polite">
            {shown.motion.clauses?.length ? shown.motion.preamble : shown.motion.wording}
          </blockquote>
          {shown.motion.clauses?.map((clause) => (
            <Amended clause={clause} />
          ))}
          <h3 class="label">How to pass it</h3>
          <ol>
            {shown.motion.steps?.map((step) => (
              <li>{step}</li>
            ))}
          </ol>
          {shown.motion.alsoRead?.split("\n").map((line) => (
            <p>{line}</p>
          ))}
          <h3 class="label">If it passes</h3>
          {shown.motion.routes && <p>{shown.motion.routes}</p>}
          <Difference before={view} after={shown.after} />
          <div class="actions">
            <button class="primary" onClick={() => download(nameAfter(version.source, "-motion.txt"), shown.motion.text)}>
              Download the motion
            </button>
            <AddToAgenda key={shown.motion.wording} opened={opened} motion={shown.motion} task={task} />
            <CopyButton key={shown.motion.text} text={shown.motion.text} label="Copy" />
            <button onClick={() => onTry(shown.motion)}>Try it on my rules</button>
          </div>
          <p class="hint">{view.noLegalAdvice}</p>
        </>
      )}
      <TaskStatus task={task} onEnd={shown ? undefined : onClose} />
    </Dialog>
  );
}

/** A clause with the words that a motion strikes out and inserts. */
export function Amended({ clause: { citation, words } }: { clause: AmendedClause }) {
  const marked = { Kept: "span", Struck: "del", Inserted: "ins" } as const;
  return (
    <blockquote>
      <b>{citation}</b> {words.map(({ text, fate }) => h(marked[fate], null, text))}
    </blockquote>
  );
}

export function TriedMotions({
  version: {
    source,
    choices: { motions },
  },
  onStop,
}: {
  version: Version;
  onStop(): void;
}) {
  if (motions.length === 0) return null;
  const these = motions.length === 1 ? "this motion" : "these motions";
  return (
    <div class="card tried">
      <p>
        <b>You see the findings as if {these} had passed.</b> Your document has not changed, and your answers on these findings end with the
        trial.
      </p>
      {motions.map((motion) => (
        <blockquote>{motion.wording}</blockquote>
      ))}
      <div class="actions">
        <button onClick={() => download(nameAfter(source, "-motions.txt"), motions.map((m) => m.text).join("\n\n"))}>
          Download {these}
        </button>
        <button onClick={onStop}>Stop trying</button>
      </div>
    </div>
  );
}
