import type { ExplanationView } from "../engine/calls";
import { useAddress } from "../shell/address";
import { useDraft } from "../shell/draft";
import { Cards, CardSwitches } from "./Cards";
import { choiceIn, choose } from "./choice";
import { LiveWatch, Questions } from "./LiveWatch";

/** The moving picture, and below it every change that it can show. */
export function WhatIf({ view }: { view: ExplanationView }) {
  const { question, cardsOff = 0 } = choiceIn(useAddress());
  const [typed, setTyped] = useDraft("what if");

  function submit(event: SubmitEvent) {
    event.preventDefault();
    choose({ question: typed.trim() });
  }

  return (
    <>
      <div id="part-watch">
        <LiveWatch>
          <CardSwitches view={view} off={cardsOff} />
        </LiveWatch>
      </div>
      <Cards view={view} off={cardsOff} />
      <div class="halves">
        <div>
          <h2>Change one thing, and replay</h2>
          {view.menu.map(({ heading, questions }) => (
            <div key={heading} class="menu">
              <h3>{heading}</h3>
              <Questions of={questions} chosen={question} />
            </div>
          ))}
        </div>
        <div>
          <form class="asking" onSubmit={submit}>
            <label>
              Or ask your own
              <input
                value={typed}
                onInput={(e) => setTyped(e.currentTarget.value)}
                placeholder="What if …"
                maxLength={300}
                autocomplete="off"
                required
              />
            </label>
            <button class="primary">Replay</button>
          </form>
        </div>
      </div>
    </>
  );
}
