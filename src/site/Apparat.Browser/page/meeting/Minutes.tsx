import { h } from "preact";
import type { PaperLine } from "../engine/calls";
import { recordAll } from "./edit";
import { Fields, type PartProps } from "./fields";
import { Rule } from "./Rule";

export function Minutes({ agenda, by }: PartProps) {
  const { gaps, unconfirmed, outdated } = agenda.view;
  return (
    <>
      <h2>For the minutes</h2>
      <Fields
        agenda={agenda}
        labels={{ chair: "In the chair", secretary: "Secretary", apologies: "Apologies from", closed: "Closed at" }}
      />
      <details>
        <summary>Organisation, day, place, names</summary>
        <Fields agenda={agenda} labels={{ organisation: "Organisation", time: "Time", place: "Place" }} />
        <Fields agenda={agenda} kind="date" labels={{ day: "Day of the meeting" }} />
        <Fields agenda={agenda} kind="lines" labels={{ names: "Who came" }} />
      </details>
      {gaps && <p class="meeting-result Open">{gaps}</p>}
      {unconfirmed.map((rule) => (
        <Rule key={rule.id} rule={rule} by={by} />
      ))}
      {outdated.length > 0 && (
        <button class="offer" onClick={() => agenda.apply(...outdated.map((item) => ({ action: "Change" as const, item })), recordAll)}>
          Record the same results under the corrected rules
        </button>
      )}
      <div class="actions">
        <button class="primary" onClick={() => agenda.save("Minutes")}>
          Save the minutes for Word
        </button>
        <button onClick={async () => (await agenda.apply(recordAll)) && print()}>Print</button>
      </div>
    </>
  );
}

/** Whichever part is on the screen, the printer gets this. */
export const PrintedMinutes = ({ lines, isShown }: { lines: PaperLine[]; isShown: boolean }) => (
  <article class="meeting-paper card" hidden={!isShown}>
    {lines.map(({ style, text }) => h(style === "Title" ? "h2" : style === "Heading" ? "h3" : "p", { class: style }, text))}
  </article>
);
