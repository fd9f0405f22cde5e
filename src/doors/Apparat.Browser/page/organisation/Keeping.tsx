// What the visitor sees of the store: where their work is, the ways to move or clear it, and any trouble.
import { useLayoutEffect, useState } from "preact/hooks";
import { Dialog } from "../shell/Dialog";
import { TaskStatus, useTask } from "../shell/task";
import { lastCopy, saveCopy } from "./copy";
import { eraseEarlierWork } from "./earlier";
import { openFolder } from "./drafts";
import { indexOf, otherWork, ownOrganisations } from "./organisation";
import { clearEverything, hasUnsavedFiles, lastChange, namesIn, report, saveChanges, setKeeping, status, useStore } from "./store";

const failures = {
  full: "This browser has no room left, so your latest work is only in this tab. Save a copy now, then clear what you no longer need.",
  refused: "This browser does not let Apparat keep anything, so your work is only in this tab. Save a copy before you close it.",
};

export function SaveCopy({ id, isLink }: { id?: string; isLink?: boolean }) {
  const task = useTask();
  return (
    <div class="save-copy">
      <button class={isLink ? "link" : undefined} onClick={() => task.run("Saving a copy", () => saveCopy(id))}>
        Save a copy
      </button>
      <div class="floating">{(task.running || task.problem) && <TaskStatus task={task} />}</div>
    </div>
  );
}

/** Says how safe the work is, and offers a copy where it has changed since the last. */
export function CopyReminder({ id }: { id: string }) {
  useStore();
  const saved = lastCopy(id);
  const when = saved && new Date(saved).toLocaleString("en-GB", { dateStyle: "long", timeStyle: "short" });
  const isBehind = !saved || saved < lastChange(id);
  return (
    <div class="copy-reminder hint">
      <span>
        {status.isKeeping && !status.isPromised && "This browser does not promise to keep your work. "}
        {when ? `You last saved a copy on ${when}${isBehind ? ", before your latest changes" : ""}.` : "You have not saved a copy yet."}
        {namesIn(otherWork).length > 0 && " A copy also holds what you typed elsewhere on this site."}
      </span>
      {isBehind && indexOf(id) && <SaveCopy id={id} />}
    </div>
  );
}

export function StoreNotices({ isAtWork }: { isAtWork: boolean }) {
  useStore();
  const { failure, isKeeping, isSecondTab, setAside } = status;
  const isAtRisk = (!!failure || !isKeeping) && hasUnsavedFiles();
  useLayoutEffect(() => {
    onbeforeunload = isAtRisk ? (leaving) => void (hasUnsavedFiles() && leaving.preventDefault()) : null;
  }, [isAtRisk]);
  return (
    <section class={failure ? "store-notices urgent" : "store-notices"} aria-label="Your work" aria-live="polite">
      {failure && (
        <p class="notice problem">
          <span>{failures[failure]}</span>
          <button onClick={saveChanges}>Try again</button>
        </p>
      )}
      {status.isNotErased && (
        <p class="notice problem">Your work could not be removed. Clear this site’s data in your browser’s settings.</p>
      )}
      {!isKeeping && isAtWork && <p class="notice">Nothing is kept on this computer. Save a copy before you close this tab.</p>}
      {isSecondTab && isKeeping && !failure && isAtWork && (
        <p class="notice">
          <span>Apparat is also open in another tab. Changes show in both.</span>
          <button onClick={() => report({ isSecondTab: false })}>OK</button>
        </p>
      )}
      {setAside.length > 0 && (
        <p class="notice problem">
          <span>
            Another tab changed the same file. You see this tab’s version. The other is kept under Overview, as {setAside.join(" and ")}.
          </span>
          <button onClick={() => report({ setAside: [] })}>OK</button>
        </p>
      )}
    </section>
  );
}

const questions = {
  stop: {
    title: "Keep nothing on this computer?",
    text: "All your work is removed from this computer, and lasts only until you close this tab. Save a copy of what you need before then.",
    action: "Keep nothing",
    act: () => setKeeping(false),
  },
  clear: {
    title: "Clear all your work?",
    text: "This removes every document, list, meeting and essay from this browser, and cannot be undone. Your own files are not touched.",
    action: "Clear everything",
    act: clearEverything,
  },
};

export function Keeping() {
  useStore();
  const [asked, setAsked] = useState<typeof questions.stop>();
  const unless = status.isPromised ? "" : ", unless the browser clears it";

  async function agree() {
    await eraseEarlierWork().catch(() => {});
    await asked!.act();
    setAsked(undefined);
  }

  return (
    <>
      <span>{status.isKeeping ? `Your work, with any names in it, is kept on this computer${unless}.` : "Your work is not kept."}</span>
      <button class="link" onClick={() => (status.isKeeping ? setAsked(questions.stop) : setKeeping(true))}>
        {status.isKeeping ? "Do not keep it" : "Keep it on this computer"}
      </button>
      {openFolder() === otherWork && namesIn(otherWork).length > 0 && <SaveCopy id={ownOrganisations()[0]?.id} isLink />}
      <button class="link" onClick={() => setAsked(questions.clear)}>
        Clear all my work
      </button>
      {asked && (
        <Dialog title={asked.title} onClose={() => setAsked(undefined)}>
          <p>{asked.text}</p>
          <button class="primary" onClick={agree}>
            {asked.action}
          </button>
        </Dialog>
      )}
    </>
  );
}
