import { useState } from "preact/hooks";
import { DocumentInput, type TakeFiles } from "../by-laws/DocumentInput";
import { FileOffers, forProgrammers } from "../by-laws/Downloads";
import { historyOf, keptReview } from "../by-laws/history";
import { examples, exampleVersion } from "../by-laws/sources";
import { ask, unwatched } from "../engine/engine";
import { linkTo, useAddress } from "../shell/address";
import { Dialog } from "../shell/Dialog";
import { download } from "../shell/files";
import { Footer, type Door } from "../shell/Site";
import { FloatingStatus, useTask } from "../shell/task";
import { takeFiles } from "./intake";
import { CopyReminder } from "./Keeping";
import { indexOf, notHere } from "./organisation";
import { Rename } from "./Rename";
import { Start } from "./Start";
import { namesIn, read, remove, useStore } from "./store";
import { Tasks } from "./Tasks";

/** The engine is slow the first time it does anything. It checks an example while the visitor looks for their file. */
const warmUp = () => ask("check", exampleVersion(examples[0]!.id)!, {}, unwatched);

export const overview: Door = { id: "organisation", title: "Your organisation", Page, warmUp };

function Page() {
  useStore();
  const [{ document: id }, task] = [useAddress(), useTask()];
  const title = indexOf(id)?.title;
  const take = (files: File[]) => takeFiles(task, files, id);
  return (
    <>
      <main>
        {id && title === undefined && <p class="notice problem">{notHere}</p>}
        {id && title !== undefined ? <Overview key={id} id={id} title={title} onFiles={take} /> : <Start onFiles={take} />}
        <FloatingStatus task={task} />
      </main>
      <Footer />
    </>
  );
}

function Overview({ id, title, onFiles }: { id: string; title: string; onFiles: TakeFiles }) {
  const [isRemoving, setRemoving] = useState(false);
  const byLaws = historyOf(id)?.version;
  const verdict = byLaws && keptReview(byLaws)?.view.chain.answer.text;

  function removeIt() {
    location.hash = linkTo({ page: overview.id });
    remove(id);
  }

  return (
    <div class="start">
      <h1>{verdict ?? title}</h1>
      <div class="actions">
        {verdict && <b>{title}</b>}
        <Rename id={id} />
        {verdict && (
          <span>
            · <a href={linkTo({ document: id })}>See who chooses whom</a>
          </span>
        )}
      </div>
      <Tasks id={id} />
      <CopyReminder id={id} />
      <DocumentInput
        invitation="Drop more files here"
        hint="A list of your board, votes, a meeting, who came to it, or your amended by-laws. Other by-laws and saved copies open as another organisation."
        onFiles={onFiles}
      />
      <details class="files">
        <summary>The files of this organisation</summary>
        <ul>
          {namesIn(id).map((name) => (
            <li key={name}>
              <button class="link" onClick={() => download(name.split("/").at(-1)!, read(id, name)!)}>
                {name}
              </button>
            </li>
          ))}
        </ul>
        {byLaws && <FileOffers version={byLaws} files={forProgrammers} />}
      </details>
      <p>
        <a href={linkTo({ page: overview.id })}>Another organisation</a> ·{" "}
        <button class="link" onClick={() => setRemoving(true)}>
          Clear this organisation
        </button>
      </p>
      {isRemoving && (
        <Dialog title={`Clear ${title}?`} onClose={() => setRemoving(false)}>
          <p>This removes its documents, lists and meetings from this browser, and cannot be undone.</p>
          <button class="primary" onClick={removeIt}>
            Clear it
          </button>
        </Dialog>
      )}
    </div>
  );
}
