import { useLayoutEffect, useState } from "preact/hooks";
import type { RecordAnswer } from "../engine/calls";
import { askShipped, unwatched } from "../engine/engine";
import { linkTo } from "../shell/address";
import { useDraft } from "../shell/draft";
import { TaskStatus, useTask } from "../shell/task";
import { scenario } from "./explanation";
import { Passages } from "./Passages";

export const longestLine = 300;

let isWarm = false;

/** The engine reads the record while the visitor types their first question. */
function warmUp() {
  if (isWarm) return;
  isWarm = true;
  askShipped("askRecord", { scenario, line: "Who?" }, unwatched).catch(() => (isWarm = false));
}

/** The box below the answer. Whatever is typed there is taken as a question. */
export function AskTheRecord() {
  const [typed, setTyped] = useDraft("question to the record");
  const [asked, setAsked] = useState("");
  const [attempt, setAttempt] = useState(0);

  function ask(event: Event) {
    event.preventDefault();
    const words = typed.trim();
    setAsked(!words || words.endsWith("?") ? words : `${words}?`);
    setAttempt(attempt + 1);
  }

  return (
    <section class="explain ask-the-record">
      <form class="asking" onSubmit={ask}>
        <label>
          Put a question to the record
          <input
            type="search"
            value={typed}
            maxLength={longestLine}
            placeholder="Who proposed him in 1922?"
            onFocus={warmUp}
            onInput={(e) => setTyped(e.currentTarget.value)}
          />
        </label>
        <button class="primary">Find facts</button>
      </form>
      {asked && <FromTheRecord key={attempt} line={asked} />}
    </section>
  );
}

/** The facts that bear on a question, or the verdict on a statement. */
export function FromTheRecord({ line }: { line: string }) {
  const task = useTask();
  const [answer, setAnswer] = useState<RecordAnswer>();
  useLayoutEffect(() => {
    task.run("Searching the record", async ({ progress, signal }) => {
      const reply = await askShipped("askRecord", { scenario, line }, { ...unwatched, progress });
      if (!signal.aborted) setAnswer(reply);
    });
  }, []);
  return (
    <>
      <TaskStatus task={task} />
      <div role="status">
        {answer && (
          <div class={`card on-record ${answer.verdict}`}>
            <q>{line}</q>
            <h2>{answer.says}</h2>
            {answer.pronouns.length > 0 && <p>{answer.pronouns.join(" ")}</p>}
            {answer.verdict === "NotInTheRecord" && (
              <p>
                The record holds who did what, and when. For why, see <a href={linkTo({ page: "explain" })}>the answer</a>.
              </p>
            )}
            {answer.groups.map(({ heading, facts }) => (
              <>
                {heading && <h3>{heading}</h3>}
                <Passages of={facts} />
              </>
            ))}
          </div>
        )}
      </div>
    </>
  );
}
