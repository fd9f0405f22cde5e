import { useState } from "preact/hooks";
import type { ComparisonView } from "../engine/calls";
import { ask, askChanges, type Version } from "../engine/engine";
import { Dialog } from "../shell/Dialog";
import { Footer, type Door } from "../shell/Site";
import { TaskStatus, useTask, type Task } from "../shell/task";
import { ComparisonPage } from "./ComparisonPage";
import { Difference, type Review } from "./Difference";
import { DocumentInput } from "./DocumentInput";
import { fileNames, noChoices, versionOf } from "./sources";
import { withChoices } from "./trial";

export const compare: Door = { id: "compare", title: "What would a proposal change?", Page: ComparePage };

function ComparePage() {
  const task = useTask();
  const [first, setFirst] = useState<Version>();
  const take = (files: File[]) => task.run("Opening", async (watch) => setFirst(await versionOf(files, noChoices, watch)));
  return (
    <>
      <main class="compare">
        <h1>{compare.title}</h1>
        {first ? (
          <>
            <Versions first={first} task={task} />
            <button onClick={() => setFirst(undefined)}>Start again</button>
          </>
        ) : (
          <>
            <p class="lead">See each change once, any new circle, and what a redline does not show. Nothing is uploaded.</p>
            <DocumentInput
              invitation="Drop the current rules here"
              hint="Word, PDF, web page or text. One Word file with tracked changes is enough."
              pasting={{ label: "Or paste the current rules", action: "Next" }}
              keepsText
              onFiles={take}
            />
          </>
        )}
        <TaskStatus task={task} />
      </main>
      <Footer />
    </>
  );
}

/** Compares the open document with another version of it, under the same choices and without tried motions. */
export function Compare({ version, onAdopt, onClose }: { version: Version; onAdopt(other: Version): void; onClose(): void }) {
  const task = useTask();

  function adopt(other: Version) {
    onClose();
    onAdopt(other);
  }

  return (
    <Dialog title={compare.title} isWide onClose={onClose}>
      <Versions first={{ ...version, choices: withChoices(version.choices, { motions: [] }) }} task={task} onAdopt={adopt} />
      <TaskStatus task={task} />
    </Dialog>
  );
}

interface VersionsProps {
  first: Version;
  task: Task;
  /** Opens the proposed rules in place of the current ones. */
  onAdopt?: (proposed: Version) => void;
}

interface Comparison {
  view: ComparisonView;
  /** Only for a whole text that can take the place of the open document. */
  reviews?: { proposed: Version; before: Review; after: Review };
}

/** Asks which version the first document is, takes the other, and shows the page. */
function Versions({ first, task, onAdopt }: VersionsProps) {
  const [isCurrent, setCurrent] = useState(true);
  const [result, setResult] = useState<Comparison>();

  const showMarked = () => task.run("Comparing", async (watch) => setResult({ view: await askChanges(undefined, first, watch) }));

  const take = (files: File[]) =>
    task.run("Comparing", async (watch) => {
      const other = await versionOf(files, first.choices, watch);
      const view = await (isCurrent ? askChanges(first, other, watch) : askChanges(other, first, watch));
      if (!onAdopt || !isCurrent || !view.isWholeText) return setResult({ view });
      const { file } = await ask("answers", other, { change: { forComparison: true } }, watch);
      const after = await ask("check", { ...other, choices: { ...other.choices, answers: file } }, {}, watch);
      setResult({ view, reviews: { proposed: other, before: await ask("check", first, {}, watch), after } });
    });

  if (result) {
    const { view, reviews } = result;
    return (
      <>
        <ComparisonPage view={view}>
          {reviews && <button onClick={() => onAdopt?.(reviews.proposed)}>Carry on with this version</button>}
        </ComparisonPage>
        {reviews && (
          <details>
            <summary>How the review would change</summary>
            <Difference before={reviews.before} after={reviews.after} />
          </details>
        )}
      </>
    );
  }

  const other = isCurrent ? "the proposal" : "the current rules";
  return (
    <>
      <fieldset class="which-version">
        <legend>Which version is {fileNames(first.source)}?</legend>
        <label>
          <input type="radio" name="version" checked={isCurrent} onChange={() => setCurrent(true)} /> Current
        </label>
        <label>
          <input type="radio" name="version" checked={!isCurrent} onChange={() => setCurrent(false)} /> Proposed
        </label>
        <button onClick={showMarked}>Both: it has tracked changes</button>
      </fieldset>
      <DocumentInput
        key={other}
        invitation={`Drop ${other} here`}
        hint={isCurrent ? "The whole new text, a redline, or a resolution that strikes and inserts words." : undefined}
        pasting={{ label: `Or paste ${other}`, action: "Compare" }}
        keepsText
        onFiles={take}
      />
    </>
  );
}
