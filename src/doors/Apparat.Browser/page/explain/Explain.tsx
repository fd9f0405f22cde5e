import { render } from "preact";
import { useEffect, useLayoutEffect } from "preact/hooks";
import { address, amendAddress, linkTo, useAddress } from "../shell/address";
import { Markup } from "../shell/Markup";
import { Footer } from "../shell/Site";
import { ToYourBoard } from "../shell/ToYourBoard";
import { AskTheRecord } from "./AskTheRecord";
import { isChosen } from "./choice";
import { Essay } from "./Essay";
import { explanation as view } from "./explanation";
import { LiveWatch } from "./LiveWatch";
import { Passages } from "./Passages";
import { TheRecord } from "./TheRecord";
import { WhatIf } from "./WhatIf";

/** What the answer leads on to. Each has a page of its own. */
const activities = [
  { id: "plan", Part: () => <Markup html={view.plan} /> },
  { id: "lesson", Part: Lesson },
  { id: "key", Part: () => <Markup html={view.teacherSheet} /> },
  { id: "essay", Part: Essay },
  // Released links to a mix of causes have this id.
  { id: "cards", Part: WhatIf },
  { id: "what-if", Part: WhatIf },
  { id: "record", Part: TheRecord },
];

function Lesson() {
  return (
    <>
      <nav aria-label="For the lesson">
        <a href={linkTo({ page: "hall" })}>Open the game that the groups play</a>{" "}
        <a href={linkTo({ page: "explain", part: "key" })}>For the teacher: times and answers</a>
      </nav>
      <Markup html={view.worksheet} />
    </>
  );
}

/** Goes to a part of the answer, or to a table under Method and sources. */
function goTo(part?: string) {
  const place = document.getElementById(`part-${part}`) ?? document.querySelector(`.method #${CSS.escape(part || "-")}`);
  for (let closed = place?.closest("details"); closed; closed = closed.parentElement?.closest("details")) closed.open = true;
  if (place) place.scrollIntoView();
  else scrollTo(0, 0);
}

/** A link with a change opens the picture, and one with a step opens that step. */
function goToAddress() {
  const at = address();
  const radio = document.querySelector<HTMLInputElement>(`#step-${CSS.escape(at.step || "-")}`);
  if (!radio) return goTo(isChosen(at) ? "watch" : at.part);
  radio.checked = true;
  radio.closest(".days")!.scrollIntoView();
}

/** The engine's markup, with the moving picture drawn into its place. */
function Answer() {
  const { step } = useAddress();
  useLayoutEffect(() => {
    const place = document.getElementById("part-watch")!;
    render(<LiveWatch />, place);
    return () => render(null, place);
  }, []);
  useEffect(() => void (step && !document.querySelector(`#step-${CSS.escape(step)}:checked`) && goToAddress()), [step]);
  const noteStep = ({ target }: Event) =>
    (target as Element).matches("[name=step]") && amendAddress({ step: (target as Element).id.slice("step-".length) });
  return (
    <div onChange={noteStep}>
      <Markup html={view.answer} />
    </div>
  );
}

export function Page() {
  const { part } = useAddress();
  const open = activities.find(({ id }) => id === part);
  useEffect(goToAddress, [part]);
  return (
    <>
      {open ? (
        <main class="explain">
          <nav aria-label="This page">
            <a href={linkTo({ page: "explain" })}>Back to the answer</a>
            <button onClick={() => print()}>Print</button>
          </nav>
          <h1>{view.question}</h1>
          <div id={open.id} class="open-part">
            <open.Part view={view} />
          </div>
          <details class="terms">
            <summary>Words explained</summary>
            <Passages of={view.terms} />
          </details>
        </main>
      ) : (
        <main onClick={({ target }) => (target as Element).closest("a")?.hash === location.hash && goTo(part)}>
          <Answer />
          <ToYourBoard />
          <AskTheRecord />
        </main>
      )}
      <Footer />
    </>
  );
}
