import { useState } from "preact/hooks";
import type { PassageChange, PowerChange, MarkedWords, VersionChanges } from "../engine/calls";
import { ask, type Version } from "../engine/engine";
import { Dialog } from "../shell/Dialog";
import { TaskStatus, useTask } from "../shell/task";
import { Difference, type Review } from "./Difference";
import { DocumentInput } from "./DocumentInput";
import { fileNames, versionOf } from "./sources";

const changesAtOnce = 200;

interface Comparison {
  other: Version;
  before: Review;
  after: Review;
  changes: VersionChanges;
}

/** Compares the open document with another version of it, under the same choices and without tried motions. */
export function Compare({ version, onAdopt, onClose }: { version: Version; onAdopt(other: Version): void; onClose(): void }) {
  const task = useTask();
  const [result, setResult] = useState<Comparison>();
  const [listed, setListed] = useState(changesAtOnce);

  const compare = (files: File[]) =>
    task.run("Comparing", async (watch) => {
      const choices = { ...version.choices, motions: [] };
      const other = await versionOf(files, choices, watch);
      const { file } = await ask("answers", other, { change: { forComparison: true } }, watch);
      const after = await ask("check", { ...other, choices: { ...other.choices, answers: file } }, {}, watch);
      const before = await ask("check", { ...version, choices }, {}, watch);
      const changes = await ask("changes", other, { earlierId: version.source.id, earlierChoices: choices }, watch);
      setResult({ other, before, after, changes });
    });

  function adopt(other: Version) {
    onClose();
    onAdopt(other);
  }

  return (
    <Dialog title="Compare two versions" isWide onClose={onClose}>
      {result ? (
        <>
          <p>
            From <b>{fileNames(version.source)}</b> to <b>{fileNames(result.other.source)}</b>. Your choices apply to both, and your answers
            hold where their clauses are unchanged.
          </p>
          <p>{[result.changes.summary, result.changes.onRoutes, ...result.changes.notices].join(" ")}</p>
          {result.changes.routes.length > 0 && <h3 class="label">Routes to control</h3>}
          {result.changes.routes.map(({ text, before, after }) => (
            <p>
              <b>{text}</b>
              <br />
              Was: {before}
              <br />
              Now: {after}
            </p>
          ))}
          {result.changes.powers.length > 0 && <h3 class="label">Who gains or loses</h3>}
          {result.changes.powers.map((power) => (
            <Power {...power} />
          ))}
          <h3 class="label">Findings</h3>
          <Difference before={result.before} after={result.after} />
          {result.changes.passages.slice(0, listed).map((passage, index, all) => (
            <>
              {passage.group !== all[index - 1]?.group && <h3 class="label">{passage.group}</h3>}
              <Change {...passage} />
            </>
          ))}
          <div class="actions">
            {result.changes.passages.length > listed && <button onClick={() => setListed(listed + changesAtOnce)}>Show more</button>}
            <button class="primary" onClick={() => adopt(result.other)}>
              Carry on with this version
            </button>
          </div>
        </>
      ) : (
        <>
          <p>See who gains or loses which power compared with {fileNames(version.source)}, and which sentences and findings change.</p>
          <DocumentInput invitation="Drop the other version here" onFiles={compare} />
        </>
      )}
      <TaskStatus task={task} />
    </Dialog>
  );
}

function Power({ text, before, after, citation, isSure }: PowerChange) {
  return (
    <p class="power-change">
      <b>{text}</b> ({citation}) {!isSure && <span class="badge Question">please check</span>}
      <br />
      Was: {before}
      <br />
      Now: {after}
    </p>
  );
}

const marked = (words: MarkedWords[]) => words.map(({ text, isChanged }) => (isChanged ? <b>{text}</b> : text));

function Change({ citation, statements, before, after }: PassageChange) {
  return (
    <>
      <p>
        <b>{citation}:</b> {statements.join(" ")}
      </p>
      <div class="change">
        {before.length > 0 && (
          <del>
            <span class="number">was</span> {marked(before)}
          </del>
        )}
        {after.length > 0 && (
          <ins>
            <span class="number">now</span> {marked(after)}
          </ins>
        )}
      </div>
    </>
  );
}
