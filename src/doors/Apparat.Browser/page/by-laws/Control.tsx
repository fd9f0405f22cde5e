import type { ControlStep, ControlView } from "../engine/calls";
import { excerpts } from "./Quote";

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
