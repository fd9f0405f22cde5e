import { useState } from "preact/hooks";
import type { ControlQuestion, ControlStep, ControlView } from "../engine/calls";
import type { Settle } from "./Check";
import { excerpts, Section } from "./Quote";

/** Who can control the board: the short answer with its steps, and every route one step away. */
export function Control({ control: { answer, paragraphs, steps } }: { control: ControlView }) {
  return (
    <section class="card board-control" aria-labelledby="board-control">
      {answer.warning && <span class="badge Error">warning</span>}
      <h3 id="board-control">{answer.headline}</h3>
      <ol>
        {steps.map((step) => (
          <li>{step}</li>
        ))}
      </ol>
      {paragraphs.map((text) => (
        <p>{text}</p>
      ))}
      <details class="on-screen">
        <summary>Every route, with its clauses and assumptions</summary>
        {answer.routes.map((route) => (
          <>
            <h4>{route.text}</h4>
            <ol>
              {route.steps.map((step) => (
                <Step step={step} />
              ))}
            </ol>
          </>
        ))}
        <p>{answer.noRoute}</p>
        {answer.notCounted.length > 0 && <h4>Not counted</h4>}
        <ul>
          {answer.notCounted.map((step) => (
            <Step step={step} />
          ))}
        </ul>
        <h4>Assumed</h4>
        <p>{[...answer.assumed, answer.basis].join(" ")}</p>
      </details>
    </section>
  );
}

function Step({ step: { when, text, needs, conditions, clauses } }: { step: ControlStep }) {
  return (
    <li>
      {when && `${when}: `}
      {text}. {[needs, ...conditions].join(" ")}
      {excerpts(clauses)}
    </li>
  );
}

interface QuestionProps {
  title: string;
  startsOpen?: boolean;
  question: ControlQuestion;
  settle: Settle;
}

/** The next row that the search for routes needs. */
export function ControlQuestions({ title, startsOpen = false, question, settle }: QuestionProps) {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details class="control-questions on-screen" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && (
        <>
          <h3 aria-live="polite">{question.text}</h3>
          <QuestionForm question={question} settle={settle} />
        </>
      )}
    </details>
  );
}

/** The clauses of a question, its choices, and a field for any other answer. */
export function QuestionForm({ question: { id, clauses, likely, choices, example }, settle }: Pick<QuestionProps, "question" | "settle">) {
  const [typed, setTyped] = useState("");
  async function submit(event: Event) {
    event.preventDefault();
    if (await settle({ rows: [`${id}=${typed}`] })) setTyped("");
  }
  return (
    <>
      <Section clauses={clauses} likely={likely} />
      <div class="actions">
        {choices.map(({ label, rules }) => (
          // The second half of a double click would answer the next question unseen.
          <button onClick={(event) => event.detail <= 1 && settle({ rows: rules })}>{label}</button>
        ))}
      </div>
      {example && (
        <form class="typed-answer" onSubmit={submit}>
          <label>
            Another answer, such as “{example}”
            <input required maxLength={500} value={typed} onInput={(event) => setTyped(event.currentTarget.value)} />
          </label>
          <button>Use this answer</button>
        </form>
      )}
    </>
  );
}
