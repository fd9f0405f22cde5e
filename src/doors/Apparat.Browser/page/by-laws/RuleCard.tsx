import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import type { RulesSheetLineView } from "../engine/calls";
import { CheckFact, pressByDigit } from "./Check";
import type { Settle } from "./settle";
import { Clauses, notConfirmed } from "./Topic";

interface Props<Change> {
  rule: Pick<RulesSheetLineView, "id" | "text" | "certainty"> & Partial<RulesSheetLineView>;
  settle: Settle<Change>;
  /** The ways to give or correct it. */
  children(settle: Settle<Change>): ComponentChildren;
}

/** A rule, or until it is given its topic. It opens to be confirmed or corrected. */
export function RuleCard<Change>({ rule: { id, text, certainty, citation, isSilent, topic }, settle, children }: Props<Change>) {
  const [isOpen, setOpen] = useState(false);
  const line = useRef<HTMLButtonElement>(null);

  const settleAndClose: Settle<Change> = async (change) => {
    if (!(await settle(change))) return false;
    line.current?.focus({ preventScroll: true });
    setOpen(false);
    return true;
  };

  return (
    <div class="rule-card" data-certainty={certainty} onKeyDown={pressByDigit}>
      <button ref={line} id={`rule-${id}`} class="line" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <span>
          <span class={isSilent ? "said silent" : "said"}>{text}</span> {!topic && <cite>{citation}</cite>}
        </span>{" "}
        {certainty === notConfirmed && <span class="badge Warning">{certainty}</span>}
        {certainty === "confirmed" && (
          <span class="ticked" role="img" aria-label={certainty}>
            ✓
          </span>
        )}
      </button>
      {isOpen ? <div class="check">{children(settleAndClose)}</div> : topic && <Clauses topic={topic} />}
    </div>
  );
}

/** Beside its clause, a topic need not quote that again. */
export const FactCard = ({ fact, settle, isBesideClause }: { fact: RulesSheetLineView; settle: Settle; isBesideClause?: boolean }) => (
  <RuleCard rule={isBesideClause && fact.topic ? { ...fact, topic: undefined, citation: "" } : fact} settle={settle}>
    {(settleAndClose) => (
      <>
        {!fact.topic && (
          <p>
            <b>{fact.question}</b>
          </p>
        )}
        <CheckFact fact={fact} settle={settleAndClose} />
      </>
    )}
  </RuleCard>
);
