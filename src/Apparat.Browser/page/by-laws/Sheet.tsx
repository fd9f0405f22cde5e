import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { CheckView } from "../engine/calls";
import { CheckFact, CheckNames, pleaseCheck, pressByDigit, whoIsWho, type Settle } from "./Check";

interface Props {
  view: CheckView;
  settle: Settle;
  /** Buttons for the whole page. */
  children: ComponentChildren;
}

/** The rules on one page. Each line opens to show its clauses and the other likely answers. */
export function Sheet({ view: { rules, noLegalAdvice }, settle, children }: Props) {
  const [open, setOpen] = useState<string>();
  const place = (id: string) => ({ id, isOpen: open === id, onToggle: () => setOpen(open === id ? undefined : id) });

  const settleAndClose: Settle = async (change) => {
    const line = open;
    if (!(await settle(change))) return false;
    document.getElementById(`rule-${line}`)?.focus({ preventScroll: true });
    setOpen((now) => (now === line ? undefined : now));
    return true;
  };

  return (
    <section class="card rules" aria-labelledby="rules">
      <h2 id="rules" tabIndex={-1}>
        Your rules on one page
      </h2>
      <p class="hint on-screen">Select a line to read its clause, and to confirm or correct it.</p>
      <div class="actions">{children}</div>
      {rules.notices.map((notice) => (
        <p class="notice">{notice}</p>
      ))}
      <ul>
        <Line {...rules.names} {...place(whoIsWho)}>
          <CheckNames roles={rules.names.roles} settle={settleAndClose} />
        </Line>
      </ul>
      {rules.sections.map(({ title, facts }) => (
        <div key={title}>
          <h3>{title}</h3>
          <ul>
            {facts.map((fact) => (
              <Line key={fact.id} {...fact} {...place(fact.id)}>
                <p>
                  <b>{fact.question}</b>
                </p>
                <CheckFact fact={fact} settle={settleAndClose} />
              </Line>
            ))}
          </ul>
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
        {rules.key} {noLegalAdvice}{" "}
        <span class="on-paper">Printed on {new Date().toLocaleDateString("en-GB", { dateStyle: "long" })}.</span>
      </p>
    </section>
  );
}

const badges: Record<string, string> = { [pleaseCheck]: "Warning", confirmed: "confirmed" };

interface LineProps {
  id: string;
  text: string;
  certainty: string;
  citation?: string;
  isSilent?: boolean;
  isOpen: boolean;
  onToggle(): void;
  children: ComponentChildren;
}

function Line({ id, text, certainty, citation, isSilent, isOpen, onToggle, children }: LineProps) {
  return (
    <li data-certainty={certainty} onKeyDown={pressByDigit}>
      <button id={`rule-${id}`} class="line" aria-expanded={isOpen} onClick={onToggle}>
        <span>
          <span class={isSilent ? "said silent" : "said"}>{text}</span> <cite>{citation}</cite>
        </span>{" "}
        <span class={`badge ${badges[certainty] ?? "sure"}`}>{certainty}</span>
      </button>
      {isOpen && <div class="check">{children}</div>}
    </li>
  );
}
