import { useRef } from "preact/hooks";
import { ask, type Version } from "../engine/engine";
import { Dialog } from "../shell/Dialog";
import { TaskStatus, useTask } from "../shell/task";
import type { Session } from "./session";
import { answersIn } from "./sources";
import { meanwhileKept } from "./unchecked";

/** Takes answers from a file that was saved earlier. */
export function BringAnswers({ version, choose, onClose }: { version: Version; choose: Session["choose"]; onClose(): void }) {
  const task = useTask();
  const picker = useRef<HTMLInputElement>(null);

  function use(answers?: string) {
    choose(() => ({ answers }));
    onClose();
  }

  function picked(input: HTMLInputElement) {
    const file = input.files?.[0];
    if (file)
      task.run("Reading the answers", async (watch) =>
        use((await meanwhileKept(await answersIn(file), (change) => ask("answers", version, { change }, watch))).file),
      );
    input.value = "";
  }

  return (
    <Dialog title="Bring in answers" onClose={onClose}>
      <p>Choose a file whose name ends in .answers.yaml. It replaces the answers given here. You can also drop it on the page.</p>
      <div class="actions">
        <button onClick={() => picker.current!.click()}>Choose the file</button>
        {version.choices.answers && <button onClick={() => use()}>Forget all answers</button>}
        <input ref={picker} type="file" hidden onChange={(e) => picked(e.currentTarget)} />
      </div>
      <TaskStatus task={task} />
    </Dialog>
  );
}
