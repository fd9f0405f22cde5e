import { useEffect, useState } from "preact/hooks";
import type { Opened } from "../by-laws/session";
import type { CureChoices, CureDraft, MotionView, WorksheetView } from "../engine/calls";
import { ask } from "../engine/engine";
import { Dialog } from "../shell/Dialog";
import { TaskStatus, useTask } from "../shell/task";
import { Finished } from "./Finished";
import { useWork } from "./kept";
import { Replaced } from "./Replaced";
import { Sentences } from "./Sentences";
import { withBlanksMarked, Wording } from "./Wording";
import { decisionOn, type Editing } from "./work";

interface Props {
  opened: Opened;
  onTry(motion: MotionView): void;
  onClose(): void;
}

const typingPause = 250;

/** The cure of a circle, for the visitor to finish: its wording, the sentences to keep or strike, and then the resolution. */
export function Worksheet({ opened, onTry, onClose }: Props) {
  const { version } = opened;
  const task = useTask();
  const { work, lapsed, change: save, choose, forgetLapsed } = useWork(opened, task);
  // How often "Finish" was pressed since the last change.
  const [finishes, setFinishes] = useState(0);
  const [shown, setShown] = useState<WorksheetView & { of: CureChoices }>();
  const draftIt = (isFinished: boolean) =>
    task.run(isFinished ? "Writing the resolution" : "Drafting", async (watch) => {
      const view = await ask("worksheet", version, { work, isFinished }, watch);
      if (view.renewed) save(view.renewed);
      else setShown({ ...view, of: work });
    });

  useEffect(() => {
    const timer = setTimeout(() => draftIt(finishes > 0), shown && finishes === 0 ? typingPause : 0);
    return () => clearTimeout(timer);
  }, [version, work, finishes]);

  function change(part: Partial<CureChoices>) {
    setFinishes(0);
    save(part);
  }

  function finish() {
    save(shown!.draft.finishing!);
    setFinishes(finishes + 1);
  }

  function chooseCure(cure: string) {
    setFinishes(0);
    choose(cure, work.cure || shown!.draft.cure?.id);
  }

  const isCurrent = shown?.of === work;
  return (
    <Dialog title="A worksheet for the cure" isWide onClose={onClose}>
      {shown && (
        <div class="worksheet" aria-busy={!isCurrent}>
          <p>
            <b>{shown.draft.against}.</b> {shown.warning}
          </p>
          {shown.draft.question && <p class="notice">{shown.draft.question}</p>}
          <Lapsed decisions={lapsed} onForget={forgetLapsed} />
          <Cures draft={shown.draft} onChoose={chooseCure} />
          {shown.draft.cure && (
            <>
              <Wording draft={shown.draft} work={work} isCurrent={isCurrent} onChange={change} />
              <ByToday wording={shown.draft.wordingByToday} onTake={() => change({ finished: undefined })} />
              <Replaced draft={shown.draft} work={work} onChange={change} />
              <KeepOrStrike view={shown} work={work} onChange={change} />
              <Notes draft={shown.draft} work={work} />
              {shown.draft.mistakes.map((mistake) => (
                <p class="notice problem">{mistake}</p>
              ))}
              {shown.draft.rivals.length > 0 && <p class="notice problem">First choose the sentence that it replaces.</p>}
              {shown.finished && isCurrent ? (
                <Finished draft={shown.draft} finished={shown.finished} {...{ opened, task, onTry }} />
              ) : (
                <div class="actions">
                  <button class="primary" disabled={!isCurrent || !shown.draft.canBeFinished} onClick={finish}>
                    Finish the worksheet
                  </button>
                </div>
              )}
            </>
          )}
        </div>
      )}
      <TaskStatus task={task} onEnd={shown ? undefined : onClose} />
    </Dialog>
  );
}

const Lapsed = ({ decisions, onForget }: { decisions: string[]; onForget(): void }) =>
  decisions.length > 0 && (
    <section aria-label="Decisions that no longer fit">
      <p class="notice">The new version has changed or moved these sentences. Decide on them again.</p>
      <ul>
        {decisions.map((decision) => (
          <li>{decision}</li>
        ))}
      </ul>
      <button onClick={onForget}>Clear this list</button>
    </section>
  );

const ByToday = ({ wording, onTake }: { wording: string; onTake(): void }) =>
  wording && (
    <section aria-label="Another draft">
      <p class="notice">Your finished wording stays. By your rules and choices as they are now, Apparat would draft this:</p>
      <blockquote class="other-draft">{withBlanksMarked(wording)}</blockquote>
      <button onClick={onTake}>Take this draft instead</button>
    </section>
  );

const Cures = ({ draft: { offers, cure }, onChoose }: { draft: CureDraft; onChoose(id: string): void }) => (
  <details open={!cure}>
    <summary>{cure ? `The cure: ${cure.title}. Choose another` : "Choose a cure yourself"}</summary>
    {cure && <p class="hint">Each cure has its own worksheet. This one is kept.</p>}
    {offers.map(({ id, title, when, fits }) => (
      <button key={id} class="offer" disabled={id === cure?.id} onClick={() => onChoose(id)}>
        <strong>{title}</strong> {fits && <span class="badge">fits these rules</span>} <span class="hint">{when}</span>
      </button>
    ))}
  </details>
);

function KeepOrStrike({ view: { draft, sections, howToDecide }, ...editing }: Editing & { view: WorksheetView }) {
  const { work, onChange } = editing;
  const [isSearched] = useState(() => work.added.length > 0 || draft.others.some((sentence) => decisionOn(sentence, work)));
  return (
    <>
      <h3>Keep or strike</h3>
      <p>{howToDecide}</p>
      <Sentences title="Sentences that may contradict it" sentences={draft.conflicts} needDecision {...editing} />
      <details open={isSearched}>
        <summary>Look for a sentence that Apparat has missed</summary>
        <Sentences title="Other sentences on the same subjects" sentences={draft.others} {...editing} />
        <label>
          Add every sentence of a section to that list
          <select value="" onChange={(event) => onChange({ added: [...work.added, event.currentTarget.value] })}>
            <option value="">Choose a section</option>
            {sections
              .filter(({ key }) => !work.added.includes(key))
              .map(({ key, place }) => (
                <option key={key} value={key}>
                  {place}
                </option>
              ))}
          </select>
        </label>
      </details>
    </>
  );
}

function Notes({ draft: { notes, conflicts }, work }: { draft: CureDraft; work: CureChoices }) {
  const undecided = conflicts.filter((sentence) => !decisionOn(sentence, work)).length;
  return (
    <>
      {notes.map(({ title, remarks }) => (
        <section key={title}>
          <h3>{title}</h3>
          <ul>
            {remarks.map((remark) => (
              <li>{remark}</li>
            ))}
          </ul>
        </section>
      ))}
      {undecided > 0 && (
        <p class="notice">
          You have not decided on {undecided} of the sentences that may contradict the new wording. A sentence stays until you strike it.
        </p>
      )}
    </>
  );
}
