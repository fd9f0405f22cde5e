// What a visitor can confirm on the page of rules: who is who, and each line.
import { useState } from "preact/hooks";
import type { AnswersChange, RulesSheetLineView, RoleNameChoicesView } from "../engine/calls";
import { useDraft } from "../shell/draft";
import { OtherAnswer } from "./OtherAnswer";
import { quotes } from "./Quote";
import type { Settle } from "./settle";
import { Clauses } from "./Topic";

export const whoIsWho = "who-is-who";

export function CheckNames({ roles, settle }: { roles: RoleNameChoicesView[]; settle: Settle }) {
  const [typed, setTyped, forget] = useDraft<Record<number, string>>(whoIsWho, {});
  const names = roles.map((role, i) => typed[i] ?? role.names[0]!);

  async function submit(event: Event) {
    event.preventDefault();
    if (await settle({ names })) forget();
  }

  return (
    <form class="names" onSubmit={submit}>
      {roles.map((role, i) => (
        <div>
          <label>
            {role.question}
            <input
              required
              maxLength={100}
              spellcheck={false}
              value={names[i]}
              onInput={(e) => setTyped({ ...typed, [i]: e.currentTarget.value })}
            />
          </label>
          {role.names.length > 1 && (
            <div class="filters">
              {role.names.map((name) => (
                <button type="button" aria-pressed={name === names[i]} onClick={() => setTyped({ ...typed, [i]: name })}>
                  {name}
                </button>
              ))}
            </div>
          )}
        </div>
      ))}
      <button class="primary">These names are right</button>
    </form>
  );
}

export function CheckFact({ fact, settle }: { fact: RulesSheetLineView; settle: Settle }) {
  const { id, clauses, choices } = fact;
  const [isTyping, setTyping] = useState(false);
  const cited = (sentences: string[]) => clauses.find((clause) => clause.id === sentences[0])?.citation;
  const behind = clauses.filter((clause) => choices.some((choice) => choice.sentences.includes(clause.id)));
  const shown = fact.topic?.clauses.map(({ words }) => words.id) ?? behind.map((clause) => clause.id);
  const further = clauses.filter((clause) => !shown.includes(clause.id));
  return (
    <>
      {fact.topic ? <Clauses topic={fact.topic} /> : quotes(behind)}
      {further.length > 0 && (
        <details>
          <summary>{further.length === 1 ? "1 more clause" : `${further.length} more clauses`} that may bear on it</summary>
          {quotes(further)}
        </details>
      )}
      <Offers
        offers={choices.map(({ answer, text, sentences }) => ({
          text,
          citation: cited(sentences),
          change: { answer: { id, answer, sentences } },
        }))}
        settle={settle}
      />
      <div class="actions">
        <button class="link" aria-expanded={isTyping} onClick={() => setTyping(!isTyping)}>
          Another answer or clause
        </button>
        {fact.certainty === "confirmed" && (
          <button class="link" onClick={() => settle({ forget: id })}>
            Take back my answer
          </button>
        )}
      </div>
      {isTyping && <OtherAnswer fact={fact} onAnswer={(answer) => settle({ answer })} />}
    </>
  );
}

export function Offers({ offers, settle }: { offers: { text: string; citation?: string; change: AnswersChange }[]; settle: Settle }) {
  return (
    <div class="offers" role="group" aria-label="Confirm one answer">
      {offers.map(({ text, citation, change }, i) => (
        // The second half of a double click would answer the next question unseen.
        <button class="offer" aria-keyshortcuts={`${i + 1}`} onClick={(e) => e.detail <= 1 && settle(change)}>
          <kbd aria-hidden="true">{i + 1}</kbd>
          <span>
            {text} <cite>{citation}</cite>
          </span>
        </button>
      ))}
    </div>
  );
}

/** For an element around answers: while the focus is in it, a digit presses the answer with that number. */
export function pressByDigit(event: KeyboardEvent) {
  const isTyped = event.target instanceof HTMLInputElement;
  if (isTyped || event.repeat || event.ctrlKey || event.metaKey || event.altKey || !/^\d$/.test(event.key)) return;
  (event.currentTarget as Element).querySelector<HTMLElement>(`[aria-keyshortcuts="${event.key}"]`)?.click();
}
