import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";
import { RuleCard } from "../by-laws/RuleCard";
import { Topic } from "../by-laws/Topic";
import type { RuleView } from "../engine/calls";
import { capital, Correction, type Corrected } from "./Correction";
import type { Corrector } from "./corrector";
import { FilledForm } from "./RuleForm";
import { WhatElse } from "./WhatElse";

interface Props {
  rule: RuleView;
  by: Corrector;
  children?: ComponentChildren;
}

/** A rule under its whole clause, or until it is given its topic and its form. Then comes what follows from it. */
export const Rule = ({ rule, by, children }: Props) => (
  <section class="meeting-rule" data-rule={rule.id}>
    {rule.topic ? (
      <>
        <Topic topic={rule.topic} />
        <FilledForm rule={rule} by={by} />
      </>
    ) : (
      <GivenRule rule={rule} by={by} />
    )}
    {children}
  </section>
);

function GivenRule({ rule, by }: Props) {
  // The quorum can be on a page twice.
  const id = useId();
  const { title, words, isConfirmed, status, wholeClauses, caution } = rule;
  return (
    <>
      <h3>{title}</h3>
      {wholeClauses.map(({ place, quote }) => (
        <blockquote>
          <b>{place}</b> {quote ? `“${quote}”` : "as it was on the day of this meeting"}
        </blockquote>
      ))}
      <RuleCard<Corrected>
        rule={{ id, text: `${capital(words)}.`, certainty: status }}
        settle={(given) => by.confirm(rule.id, given.words, given.clause)}
      >
        {(settle) => <Correction id={rule.id} rule={rule} clauses={by.clauses} settle={settle} />}
      </RuleCard>
      <p class="hint">{capital(status)}. Select the rule to change it.</p>
      {!isConfirmed && <button onClick={() => by.confirm(rule.id, words)}>Right</button>}
      {caution && <p class="hint">{caution}</p>}
      {rule.mayNeedMore && <WhatElse rule={rule} by={by} />}
      {isConfirmed && words.includes(", provided ") && (
        <button onClick={() => by.confirm(`${rule.id}-also`, "no")}>Stop asking at each vote</button>
      )}
    </>
  );
}
