import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { ControlQuestion, InterviewView } from "../engine/calls";
import { useDraft } from "../shell/draft";
import { Offers, pressByDigit } from "./Check";
import { Section } from "./Quote";
import type { Settle } from "./settle";

const reasons = { review: "The weak points depend on this answer.", control: "The routes to control depend on this answer." };

/** Asks one thing at a time, and says how many remain. */
export function Questions({ interview, settle }: { interview: InterviewView; settle: Settle }) {
  const heading = useRef<HTMLHeadingElement>(null);
  const [skipped, setSkipped] = useState<string[]>([]);
  // Each answer or skip moves the focus to the next question.
  const [turn, setTurn] = useState(0);
  useLayoutEffect(() => {
    if (turn > 0) heading.current?.focus();
  }, [turn]);

  const open = [...interview.review, ...interview.control]
    .filter((question, at, all) => all.findIndex(({ id }) => id === question.id) === at)
    .toSorted((a, b) => skipped.lastIndexOf(a.id) - skipped.lastIndexOf(b.id));
  const [next] = open;
  if (!next)
    return turn > 0 ? (
      <h2 class="all-settled" ref={heading} tabIndex={-1}>
        No question is left.
      </h2>
    ) : null;

  function skip(id: string) {
    setSkipped([...skipped, id]);
    setTurn(turn + 1);
  }

  const settleAndMove: Settle = async (change) => {
    const isAccepted = await settle(change);
    if (isAccepted) setTurn(turn + 1);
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
  const [typed, setTyped] = useDraft(`question ${id}`);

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
