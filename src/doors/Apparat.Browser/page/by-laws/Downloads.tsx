import type { DownloadKind } from "../engine/calls";
import { ask, type Version } from "../engine/engine";
import { Dialog } from "../shell/Dialog";
import { download } from "../shell/files";
import { TaskStatus, useTask } from "../shell/task";
import { nameAfter } from "./sources";

type Offered = { kind: DownloadKind; ending: string; name: string; about: string }[];

const forMeetings: Offered = [
  {
    kind: "Report",
    ending: "-report.html",
    name: "Report for a meeting",
    about: "Two sheets: the weak points, and the page of rules. Open it to print it or save it as a PDF.",
  },
  {
    kind: "Motions",
    ending: "-motions.docx",
    name: "Notice and motions",
    about: "One Word file, with the steps to pass them. Delete the motions that you do not want, and fill in the date.",
  },
];

export const forProgrammers: Offered = [
  { kind: "Scenario", ending: "-scenario.yaml", name: "Scenario", about: "Every sentence with its reading, for Apparat's command line." },
  { kind: "Sarif", ending: "-findings.sarif", name: "SARIF", about: "The findings for programmers' tools, such as GitHub." },
];

export function FileOffers({ version, files }: { version: Version; files: Offered }) {
  const task = useTask();
  const save = (kind: DownloadKind, ending: string) =>
    task.run("Writing the file", async (watch) => {
      const text = await ask("download", version, { kind }, watch);
      download(nameAfter(version.source, ending), kind === "Motions" ? Uint8Array.from(atob(text), (c) => c.charCodeAt(0)) : text);
    });
  return (
    <>
      {files.map(({ kind, ending, name, about }) => (
        <button class="offer" onClick={() => save(kind, ending)}>
          <strong>{name}</strong> <span class="hint">{about}</span>
        </button>
      ))}
      <TaskStatus task={task} />
    </>
  );
}

export function Downloads({ version, onClose }: { version: Version; onClose(): void }) {
  const { answers } = version.choices;
  return (
    <Dialog title="Download" onClose={onClose}>
      {version.choices.motions.length > 0 && (
        <p class="notice">These files describe your rules as they are today, without the motions that you are trying.</p>
      )}
      <FileOffers version={version} files={forMeetings} />
      {answers && (
        <button class="offer" onClick={() => download(nameAfter(version.source, ".answers.yaml"), answers)}>
          <strong>Your answers</strong>{" "}
          <span class="hint">
            Drop this file on the page with your document, and you are not asked again. For the terminal, give both the same name, such as
            rules.docx and rules.answers.yaml.
          </span>
        </button>
      )}
    </Dialog>
  );
}
