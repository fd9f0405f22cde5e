import { render } from "preact";
import { Dialog } from "./Dialog";

interface Question {
  title: string;
  text: string;
  yes: string;
  no: string;
}

/** Puts a question in the middle of a task, on whatever page. To close it without an answer cancels the task. */
export function askVisitor({ title, text, yes, no }: Question, signal: AbortSignal) {
  signal.throwIfAborted();
  const place = document.body.appendChild(Object.assign(document.createElement("div"), { className: "question-of-a-task" }));
  return new Promise<boolean>((answer, reject) => {
    const cancel = () => reject(AbortSignal.abort().reason);
    signal.addEventListener("abort", cancel);
    render(
      <Dialog title={title} onClose={cancel}>
        <p>{text}</p>
        <div class="actions">
          <button class="primary" onClick={() => answer(true)}>
            {yes}
          </button>
          <button onClick={() => answer(false)}>{no}</button>
        </div>
      </Dialog>,
      place,
    );
  }).finally(() => {
    render(null, place);
    place.remove();
  });
}
