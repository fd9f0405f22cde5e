import type { ComponentChildren } from "preact";
import type { CheckView } from "../engine/calls";
import { CheckNames, whoIsWho } from "./Check";
import { FactCard, RuleCard } from "./RuleCard";
import type { Settle } from "./settle";

interface Props {
  view: CheckView;
  settle: Settle;
  /** Buttons for the whole page. */
  children: ComponentChildren;
}

/** The rules on one page. Each line opens to show its clauses and the other likely answers. */
export function Sheet({ view: { rules, noLegalAdvice }, settle, children }: Props) {
  return (
    <section class="card rules" aria-labelledby="rules">
      <h2 id="rules" tabIndex={-1}>
        Your rules on one page
      </h2>
      <p class="hint on-screen">Select a line to confirm or correct its rule.</p>
      <div class="actions">{children}</div>
      {rules.notices.map((notice) => (
        <p class="notice">{notice}</p>
      ))}
      <RuleCard rule={{ id: whoIsWho, ...rules.names }} settle={settle}>
        {(settleAndClose) => <CheckNames roles={rules.names.roles} settle={settleAndClose} />}
      </RuleCard>
      {rules.sections.map(({ title, facts }) => (
        <div key={title} class="topic">
          <h3>{title}</h3>
          {facts.map((fact) => (
            <FactCard key={fact.id} fact={fact} settle={settle} />
          ))}
        </div>
      ))}
      {rules.decisions.map(({ title, lines }) => (
        <details class="on-screen">
          <summary>{title}</summary>
          {lines.map(({ text, citation }) => (
            <p>
              {text} <cite>{citation}</cite>
            </p>
          ))}
        </details>
      ))}
      <p class="hint">
        {rules.key} A tick means that a person has confirmed the line. {noLegalAdvice}{" "}
        <span class="on-paper">Printed on {new Date().toLocaleDateString("en-GB", { dateStyle: "long" })}.</span>
      </p>
    </section>
  );
}
