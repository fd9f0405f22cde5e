import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { ControlQuestion, InterviewView } from "../engine/calls";
import { Offers, pressByDigit, type Settle } from "./Check";
import { Section } from "./Quote";

/** Whose questions come first. Each new turn opens the card, and moves the focus there. */
export interface Turn {
  first: keyof InterviewView;
}

const reasons = { review: "The weak points depend on this answer.", control: "The routes to control depend on this answer." };

interface Props {
  interview: InterviewView;
  settle: Settle;
  turn?: Turn;
  onTurn(turn: Turn): void;
}

/** Asks one thing at a time, and says how many remain. */
export function Questions({ interview, settle, turn, onTurn }: Props) {
  const heading = useRef<HTMLHeadingElement>(null);
  const [skipped, setSkipped] = useState<string[]>([]);
  useLayoutEffect(() => {
    if (!turn) return;
    heading.current?.closest("details")?.setAttribute("open", "");
    heading.current?.focus();
  }, [turn]);

  const first = turn?.first ?? "review";
  const open = [...interview[first], ...interview.review, ...interview.control]
    .filter((question, at, all) => all.findIndex(({ id }) => id === question.id) === at)
    .toSorted((a, b) => skipped.lastIndexOf(a.id) - skipped.lastIndexOf(b.id));
  const [next] = open;
  if (!next)
    return turn ? (
      <h2 class="all-settled" ref={heading} tabIndex={-1}>
        No question is left.
      </h2>
    ) : null;

  function skip(id: string) {
    setSkipped([...skipped, id]);
    onTurn({ first });
  }

  const settleAndMove: Settle = async (change) => {
    const isAccepted = await settle(change);
    if (isAccepted) onTurn({ first });
    return isAccepted;
  };

  const asker = interview.review.includes(next) ? "review" : "control";
  return (
    <details class="questions" data-for={asker}>
      <summary>Questions for you ({open.length})</summary>
      <QuestionCard
        key={next.id + next.choices[0]?.label}
        question={next}
        settle={settleAndMove}
        heading={
          <h3 ref={heading} tabIndex={-1}>
            {next.text}
          </h3>
        }
      >
        <div class="actions foot">
          <span class="hint">{reasons[asker]}</span>
          {open.length > 1 && <button onClick={() => skip(next.id)}>Skip</button>}
        </div>
      </QuestionCard>
    </details>
  );
}

interface CardProps {
  question: ControlQuestion;
  heading: ComponentChildren;
  settle: Settle;
  children?: ComponentChildren;
}

/** A question with its clauses, its choices, and a field for any other answer. */
export function QuestionCard({ question: { id, clauses, likely, choices, example }, heading, settle, children }: CardProps) {
  const [typed, setTyped] = useState("");

  async function submit(event: Event) {
    event.preventDefault();
    if (await settle({ rows: [`${id}=${typed}`] })) setTyped("");
  }

  return (
    <div class="card next-question" onKeyDown={pressByDigit}>
      {heading}
      <Section clauses={clauses} likely={likely} />
      <Offers offers={choices.map(({ label, rules }) => ({ text: label, change: { rows: rules } }))} settle={settle} />
      {example && (
        <form class="typed-answer" onSubmit={submit}>
          <label>
            Another answer, such as “{example}”
            <input required maxLength={500} value={typed} onInput={(event) => setTyped(event.currentTarget.value)} />
          </label>
          <button>Use this answer</button>
        </form>
      )}
      {children}
    </div>
  );
}
