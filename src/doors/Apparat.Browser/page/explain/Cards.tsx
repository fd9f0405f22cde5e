import type { ExplanationView } from "../engine/calls";
import { choose } from "./choice";
import { Passages } from "./Passages";

const atMostOne = (bits: number) => (bits & (bits - 1)) === 0;

/** A setting of the cards has one bit for each. */
export const allCards = (view: ExplanationView) => (1 << view.cards.length) - 1;

/** A switch for each possible cause. They stand right below the picture that they change. */
export function CardSwitches({ view, off }: { view: ExplanationView; off: number }) {
  const on = allCards(view) ^ off;
  const set = (nowOff: number) => choose({ cardsOff: nowOff });
  return (
    <div class="mix">
      <p class="hint">
        <b>Mix the causes.</b> Switch one off: was it needed? Or{" "}
        <button class="link" onClick={() => set(allCards(view))}>
          switch all off
        </button>{" "}
        and one on: was it enough? Your own device simulates any other mix, which takes a while.
      </p>
      <div class="causes" role="group" aria-label="Causes">
        {view.cards.map(({ name }, i) => (
          <button key={name} role="switch" aria-checked={(on & (1 << i)) > 0} onClick={() => set(off ^ (1 << i))}>
            {name}
          </button>
        ))}
      </div>
    </div>
  );
}

/** The evidence on the causes that are singled out. */
export function Cards({ view, off }: { view: ExplanationView; off: number }) {
  const on = allCards(view) ^ off;
  const told = view.cards.filter((_, i) => (atMostOne(on) ? on : off) & (1 << i));
  return (
    <>
      {told.map((card) => (
        <section key={card.name} class="cause">
          <h3>{card.name}</h3>
          <p>
            <b>The idea.</b> {card.worked}
          </p>
          <p>
            <b>In the model.</b> {card.played}
          </p>
          <details class="dated" open={told.length === 1}>
            <summary>Facts to quote</summary>
            <h4>For it</h4>
            <Passages of={card.evidence} />
            <h4>Against it</h4>
            <Passages of={card.counter} />
          </details>
        </section>
      ))}
    </>
  );
}
