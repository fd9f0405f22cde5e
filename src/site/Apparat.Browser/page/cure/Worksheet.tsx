import { useEffect, useState } from "preact/hooks";
import type { Opened } from "../by-laws/session";
import type { CureChoices, CureDraft, MotionView, WorksheetView } from "../engine/calls";
import { ask } from "../engine/engine";
import { Dialog } from "../shell/Dialog";
import { TaskStatus, useTask } from "../shell/task";
import { Finished } from "./Finished";
import { Section } from "./Section";
import { Slots } from "./Slots";
import { freshWork, transitionKey, undecided, useWork } from "./work";

interface Props {
  opened: Opened;
  onTry(motion: MotionView): void;
  onClose(): void;
}

const typingPause = 250;

/** The cure of a circle, for the visitor to finish: its names and figures, each whole section, and then the resolution. */
export function Worksheet({ opened, onTry, onClose }: Props) {
  const { version } = opened;
  const task = useTask();
  const [work, setWork] = useWork(version.source.id);
  const [shown, setShown] = useState<WorksheetView & { of: CureChoices }>();
  const change = (part: Partial<CureChoices>) => setWork((before) => ({ ...before, ...part }));
  const draftIt = (isFinished: boolean) =>
    task.run(isFinished ? "Reading the amended rules" : "Drafting", async (watch) =>
      setShown({ ...(await ask("worksheet", version, { work, isFinished }, watch)), of: work }),
    );

  useEffect(() => {
    const timer = setTimeout(() => draftIt(false), shown ? typingPause : 0);
    return () => clearTimeout(timer);
  }, [version, work]);

  const isCurrent = shown?.of === work;
  return (
    <Dialog title="Draft the cure" isWide onClose={onClose}>
      {shown && (
        <div class="worksheet" aria-busy={!isCurrent}>
          <p>
            <b>{shown.draft.against}.</b> {shown.warning}
          </p>
          {shown.draft.question && <p class="notice">{shown.draft.question}</p>}
          <Cures draft={shown.draft} onChoose={(cure) => setWork(freshWork(cure))} />
          {shown.draft.cure && <Steps view={shown} work={work} isCurrent={isCurrent} onChange={change} />}
          {shown.draft.cure &&
            (shown.finished && isCurrent ? (
              <Finished draft={shown.draft} finished={shown.finished} {...{ opened, task, onTry }} />
            ) : (
              <Finish open={undecided(shown.draft, work)} isReady={isCurrent} onFinish={() => draftIt(true)} />
            ))}
        </div>
      )}
      <TaskStatus task={task} onEnd={shown ? undefined : onClose} />
    </Dialog>
  );
}

const Cures = ({ draft: { offers, cure }, onChoose }: { draft: CureDraft; onChoose(id: string): void }) => (
  <details open={!cure}>
    <summary>{cure ? `The cure: ${cure.title}. Choose another` : "Choose a cure yourself"}</summary>
    {cure && <p class="hint">Another cure starts a new worksheet.</p>}
    {offers.map(({ id, title, when, fits }) => (
      <button key={id} class="offer" disabled={id === cure?.id} onClick={() => onChoose(id)}>
        <strong>{title}</strong> {fits && <span class="badge">fits these rules</span>} <span class="hint">{when}</span>
      </button>
    ))}
  </details>
);

interface StepsProps {
  view: WorksheetView;
  work: CureChoices;
  isCurrent: boolean;
  onChange(part: Partial<CureChoices>): void;
}

function Steps({ view: { draft, sections }, work, isCurrent, onChange }: StepsProps) {
  const add = (key: string) => onChange({ added: [...work.added, key] });
  return (
    <>
      <h3>1. Confirm the names and figures</h3>
      <Slots slots={draft.slots} given={work.slots} onChange={(slots) => onChange({ slots })} />
      <h3>2. Strike or keep each sentence, and edit the result</h3>
      <div class="beside-clause">
        <aside class="card">
          <h4>The model clause</h4>
          <p>{draft.modelClause}</p>
        </aside>
        <div>
          {draft.sections.map((section) => (
            <Section key={section.key} {...{ section, work, isCurrent, onChange }} />
          ))}
          <label>
            Work on another section too
            <select value="" onChange={(event) => add(event.currentTarget.value)}>
              <option value="">Choose a section</option>
              {sections
                .filter(({ key }) => !draft.sections.some((section) => section.key === key))
                .map(({ key, place }) => (
                  <option key={key} value={key}>
                    {place}
                  </option>
                ))}
            </select>
          </label>
          <label>
            The transition, which stands in the resolution
            <textarea
              rows={4}
              value={work.texts[transitionKey] ?? draft.transition}
              onInput={(event) => onChange({ texts: { ...work.texts, [transitionKey]: event.currentTarget.value } })}
            />
          </label>
        </div>
      </div>
      <h3>3. Read what is left</h3>
      {draft.notes.map(({ title, remarks }) => (
        <section key={title}>
          <h4>{title}</h4>
          <ul>
            {remarks.map(({ text, section }) => (
              <li>
                {text}{" "}
                {section && (
                  <button class="link" onClick={() => add(section)}>
                    Add its section above
                  </button>
                )}
              </li>
            ))}
          </ul>
        </section>
      ))}
    </>
  );
}

function Finish({ open, isReady, onFinish }: { open: ReturnType<typeof undecided>; isReady: boolean; onFinish(): void }) {
  const left = [
    open.slots > 0 && `${open.slots} of the names and figures`,
    open.strikes > 0 && `${open.strikes} of the sentences to strike`,
  ].filter(Boolean);
  return (
    <div class="actions">
      <button class="primary" disabled={left.length > 0 || !isReady} onClick={onFinish}>
        Finish the draft
      </button>
      {left.length > 0 && <span class="hint">You have still to confirm {left.join(" and ")}.</span>}
    </div>
  );
}
