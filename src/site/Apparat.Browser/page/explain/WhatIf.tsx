import type { ExplanationView } from "../engine/calls";
import { amendAddress, useAddress } from "../shell/address";
import { allCards, Cards } from "./Cards";
import { Experiment, Questions } from "./Experiment";

export function WhatIf({ view }: { view: ExplanationView }) {
  const at = useAddress();
  const question = at.if;
  const off = question ? 0 : Number(at.off) & allCards(view);
  const cardsOn = allCards(view) ^ off;
  const shipped = new Map(Object.entries(view.whatIfs));

  function submit(event: SubmitEvent) {
    event.preventDefault();
    amendAddress({ if: String(new FormData(event.target as HTMLFormElement).get("question")).trim() });
  }

  return (
    <div class="halves">
      <div>
        <h2>Change one thing, and replay</h2>
        {view.menu.map(({ heading, questions }) => (
          <div key={heading} class="menu">
            <h3>{heading}</h3>
            <Questions of={questions} chosen={question} />
          </div>
        ))}
        <form class="asking" onSubmit={submit}>
          <label>
            Or ask your own
            <input name="question" placeholder="What if …" maxLength={300} autocomplete="off" required />
          </label>
          <button class="primary">Replay</button>
        </form>
        <Cards view={view} off={off} />
      </div>
      {off ? (
        <Experiment view={view} asked={{ cardsOn }} shipped={view.settings[cardsOn]} />
      ) : (
        <Experiment view={view} asked={{ question }} shipped={question ? shipped.get(question) : view.unchanged} />
      )}
    </div>
  );
}
