import { useState } from "preact/hooks";
import { ask, unwatched, type Version } from "../engine/engine";
import { Dialog } from "../shell/Dialog";
import { ModelExchange } from "../shell/ModelExchange";
import { TaskStatus, useTask } from "../shell/task";
import type { Session } from "./session";
import { nameAfter } from "./sources";
import { meanwhileKept } from "./unchecked";

/** Lets a chatbot read the document. The review then follows its reply. */
export function ModelReading({ version, choose, onClose }: { version: Version; choose: Session["choose"]; onClose(): void }) {
  const task = useTask();
  const [remarks, setRemarks] = useState<string[]>([]);

  const take = (reply: string) =>
    task.run("Reading the reply", async (watch) => {
      const { file, refused } = await meanwhileKept({ reply }, (change) => ask("answers", version, { change }, watch));
      choose(() => ({ answers: file }));
      setRemarks(refused);
      if (refused.length === 0) onClose();
    });

  return (
    <Dialog title="Let a chatbot read your rules" onClose={onClose}>
      <p>
        A strong language model reads by-laws better than Apparat. Apparat then quotes your document, and works out who can take control.
      </p>
      <ModelExchange
        what="by-laws"
        fileName={nameAfter(version.source, "-request.txt")}
        request={() => ask("download", version, { kind: "Request" }, unwatched)}
        onReply={take}
      />
      <div class="refused" role="status">
        {remarks.map((remark) => (
          <p class="notice problem">{remark}</p>
        ))}
        {remarks.length > 0 && <button onClick={onClose}>See the review</button>}
      </div>
      <TaskStatus task={task} />
    </Dialog>
  );
}
