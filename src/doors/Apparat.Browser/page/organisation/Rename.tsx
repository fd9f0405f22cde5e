import { useState } from "preact/hooks";
import { historyOf, reviewOf, saveReviewed } from "../by-laws/history";
import { withAnswer } from "../by-laws/trial";
import type { Watch } from "../engine/transport";
import { Dialog } from "../shell/Dialog";
import { useDraft } from "../shell/draft";
import { TaskStatus, useTask } from "../shell/task";
import { indexFile, indexOf } from "./organisation";
import { write } from "./store";

/** With by-laws, the name is one of their answers, so that reports and the command line have it too. */
export async function rename(id: string, title: string, watch: Watch) {
  const history = historyOf(id);
  if (!history) return write(id, indexFile({ ...indexOf(id)!, title }));
  const { version: before, undo } = history;
  const { version } = await withAnswer(before, { rule: { id: "title", words: title } }, watch);
  return saveReviewed(id, { undo: [...undo, before], version, redo: [] }, await reviewOf(version, watch));
}

export function Rename({ id }: { id: string }) {
  const task = useTask();
  const [isOpen, setOpen] = useState(false);
  const [name, setName, forget] = useDraft("new name", indexOf(id)?.title ?? "");

  function close() {
    task.cancel();
    forget();
    setOpen(false);
  }

  async function submit(event: Event) {
    event.preventDefault();
    if (await task.run("Renaming", (watch) => rename(id, name.trim(), watch))) close();
  }

  return (
    <>
      <button class="link on-screen" onClick={() => setOpen(true)}>
        Rename
      </button>
      {isOpen && (
        <Dialog title="What is it called?" onClose={close}>
          <form class="rename" onSubmit={submit}>
            <label>
              Its name, here and in its reports
              <input required autofocus pattern=".*\S.*" maxLength={200} value={name} onInput={(e) => setName(e.currentTarget.value)} />
            </label>
            <button class="primary">Use this name</button>
          </form>
          <TaskStatus task={task} />
        </Dialog>
      )}
    </>
  );
}
