import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { CheckView, QuestionView, ToSettleView } from "../engine/calls";
import { seatsId } from "./BoardSeats";
import { CheckFact, CheckNames, CheckVerdict, pleaseCheck, pressByDigit, whoIsWho, type Settle } from "./Check";

/** What to ask, in order: who is who, and then only what a finding turns on. The seats and a likely point have their own buttons. */
export function toSettle({ rules, points }: CheckView): ToSettleView[] {
  const rest = rules.toSettle.filter(({ id }) => id !== seatsId && !points.some(({ key }) => key === id));
  return rules.names.certainty === pleaseCheck ? [{ id: whoIsWho, severity: "Error" }, ...rest] : rest;
}

/** Asks one thing at a time, and lists the weak points that may be there. */
export function Questions({ view, settle }: { view: CheckView; settle: Settle }) {
  const heading = useRef<HTMLHeadingElement>(null);
  const [skipped, setSkipped] = useState<string[]>([]);
  const [wanted, setWanted] = useState<string>();
  const [moves, setMoves] = useState(0);
  useLayoutEffect(() => void (moves > 0 && heading.current?.focus()), [moves]);

  const all = toSettle(view);
  const inTurn = all.toSorted((a, b) => skipped.lastIndexOf(a.id) - skipped.lastIndexOf(b.id));
  const next = [...all, ...view.rules.toSettle].find(({ id }) => id === wanted) ?? inTurn[0];
  if (!next)
    return moves === 0 ? null : (
      <h2 class="all-settled" ref={heading} tabIndex={-1}>
        No question is left.
      </h2>
    );

  const fact = view.rules.sections.flatMap((section) => section.facts).find(({ id }) => id === next.id);
  const question = view.questions.find(({ key, turnsOn }) => key === next.id || turnsOn.includes(next.id));

  function moveTo(id?: string) {
    setWanted(id);
    setMoves((n) => n + 1);
  }

  function skip(id: string) {
    setSkipped([...skipped, id]);
    moveTo();
  }

  const settleAndMove: Settle = async (change) => {
    const isAccepted = await settle(change);
    if (isAccepted) moveTo();
    return isAccepted;
  };

  return (
    <details class="questions">
      <summary>Questions for you ({all.length})</summary>
      <div key={next.id} class="card next-question" onKeyDown={pressByDigit}>
        <h3 ref={heading} tabIndex={-1}>
          {fact?.question ?? question?.text ?? "Who is who?"}
        </h3>
        {next.id === whoIsWho && <CheckNames roles={view.rules.names.roles} settle={settleAndMove} />}
        {fact && <CheckFact fact={fact} settle={settleAndMove} />}
        {!fact && question && <CheckVerdict question={question} settle={settleAndMove} />}
        <div class="actions foot">
          <span class="hint">{reasonFor(next, question)}</span>
          {all.length > 1 && <button onClick={() => skip(next.id)}>Skip</button>}
        </div>
      </div>
      {view.questions.length > 0 && (
        <details>
          <summary>{view.questions.length === 1 ? "1 weak point" : `${view.questions.length} weak points`} that may be there</summary>
          <ul>
            {view.questions.map((open) => (
              <li key={open.key}>
                <span class={`badge ${open.severity}`}>{open.level}</span>{" "}
                <button class="link" onClick={() => moveTo(open.turnsOn[0] ?? open.key)}>
                  {open.text}
                </button>
              </li>
            ))}
          </ul>
        </details>
      )}
    </details>
  );
}

function reasonFor({ id, severity }: ToSettleView, question?: QuestionView) {
  if (id === whoIsWho) return "Every other answer depends on these names.";
  if (severity === "Note") return "This is a small matter. You can leave it open.";
  if (!question) return "The findings depend on this answer.";
  return id === question.key ? `If so, it ranks as “${question.level}”.` : `Why it matters: ${question.text}`;
}
