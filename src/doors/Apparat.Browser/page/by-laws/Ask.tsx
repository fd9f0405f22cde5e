import { useState } from "preact/hooks";
import type { AskForm, AskView } from "../engine/calls";
import { ask, type Version } from "../engine/engine";
import { packed } from "../meeting/form";
import { address, linkTo } from "../shell/address";
import { useDraft } from "../shell/draft";
import { TaskStatus, useTask } from "../shell/task";
import { CommonQuestion, forms } from "./CommonQuestion";
import { Remarks } from "./Findings";
import { quotes } from "./Quote";
import { Topic } from "./Topic";

const mostLetters = 1000;

/** A box for a question in the visitor's own words, small forms for the common ones, and the answer. */
export function Ask({ version }: { version: Version }) {
  const task = useTask();
  const [question, setQuestion] = useDraft("question to the rules");
  const [isInUse, setInUse] = useState(false);
  const [form, setForm] = useState<(typeof forms)[number]>();
  const [answered, setAnswered] = useState<{ view: AskView; version: Version }>();

  function send(details: { question: string } | { form: AskForm }) {
    setAnswered(undefined);
    task.run("Looking it up", async (watch) => setAnswered({ view: await ask("ask", version, details, watch), version }));
  }

  function submit(event: Event) {
    event.preventDefault();
    setForm(undefined);
    send({ question });
  }

  function choose(chosen: typeof form) {
    setForm(chosen === form ? undefined : chosen);
    setAnswered(undefined);
  }

  return (
    <section class="ask" aria-label="Ask your rules" onFocusIn={() => setInUse(true)}>
      <form class="own-words" onSubmit={submit}>
        <input
          aria-label="Your question"
          placeholder="Ask your rules…"
          maxLength={mostLetters}
          required
          value={question}
          onInput={(e) => setQuestion(e.currentTarget.value)}
        />
        <button>Ask</button>
      </form>
      <div class="filters" role="group" aria-label="Common questions">
        {isInUse &&
          forms.map((one) => (
            <button aria-pressed={one === form} onClick={() => choose(one)}>
              {one.name}
            </button>
          ))}
      </div>
      {form && <CommonQuestion key={form.kind} shape={form} onAsk={(filled) => send({ form: filled })} />}
      <TaskStatus task={task} />
      {/* An answer goes when the rules or their confirmed answers change. */}
      <div aria-live="polite">{answered?.version === version && <Answer {...answered.view} />}</div>
    </section>
  );
}

function Answer({ text, steps, choices, understood, arithmetic, deciding, topics, furtherTitle, further, law, caveats, form }: AskView) {
  return (
    <div class="answer">
      <h2>{text || "What your rules say"}</h2>
      {steps.length > 0 && <ol>{steps.map((step) => !step.isReading && <li>{step.text}</li>)}</ol>}
      {steps.map((step) => step.isReading && <p>{step.text}</p>)}
      {steps.length > 0 && (
        <details>
          <summary>The words of these clauses</summary>
          {quotes([...new Map(steps.flatMap((step) => step.clauses).map((clause) => [clause.id, clause])).values()])}
        </details>
      )}
      {quotes(deciding)}
      {topics.map((topic) => (
        <Topic topic={topic} />
      ))}
      {further.length > 0 && <h3>{furtherTitle}</h3>}
      {quotes(further)}
      <Remarks title="The decisions" texts={choices.map((choice) => choice.text)} />
      <Remarks title="Understood as" texts={understood ? [understood] : []} />
      <Remarks title="Arithmetic" texts={arithmetic} />
      {form && (
        <p>
          <a href={linkTo({ page: "meeting", document: address().document, form: packed(form) })}>Confirm the rule and count by it</a>
        </p>
      )}
      <Remarks title="Where your rules are silent, the law says" texts={law} />
      <p class="hint">{caveats.join(" ")}</p>
    </div>
  );
}
