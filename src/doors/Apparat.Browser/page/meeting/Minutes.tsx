import { h } from "preact";
import type { PaperLine } from "../engine/calls";
import { CopyReminder } from "../organisation/Keeping";
import { recordAll } from "./edit";
import { Fields, type PartProps } from "./fields";
import { Officers } from "./Items";
import { Mark } from "./Mark";
import { Objection } from "./Objections";
import { onSavedMinutes } from "./papers";
import { Rule } from "./Rule";

export function Minutes({ agenda, by, onChange }: PartProps & { onChange(): void }) {
  const { gaps, checked, rules, objections, items } = agenda.view;
  const changing = (item: number, vote: number) => {
    const at = { item, vote: vote === items[item - 1]!.votes.length ? 0 : vote };
    function change() {
      agenda.change(at);
      onChange();
    }
    return { at, change };
  };
  return (
    <>
      <h2>For the minutes</h2>
      <Officers agenda={agenda} />
      <Fields agenda={agenda} labels={{ closed: "Closed at" }} />
      <details>
        <summary>Organisation, title, day, place, names, apologies</summary>
        <Fields agenda={agenda} labels={{ organisation: "Organisation", title: "Title of the meeting", time: "Time", place: "Place" }} />
        <Fields agenda={agenda} kind="date" labels={{ day: "Day of the meeting" }} />
        <Fields agenda={agenda} kind="lines" labels={{ names: "Who came", "guest names": "Guests", apologies: "Apologies from" }} />
      </details>
      {gaps && <p class="meeting-result Open">{gaps}</p>}
      {checked && <p class="meeting-result">{checked}</p>}
      {items.map(({ heading, votes }, item) =>
        votes.map(
          ({ mark }, vote) =>
            mark?.kind === "NotChecked" && (
              <Mark
                key={`${item}.${vote}`}
                mark={{ ...mark, text: `${item + 1}. ${heading}: ${mark.text}` }}
                onChange={changing(item + 1, vote + 1).change}
              />
            ),
        ),
      )}
      {objections.map(({ item, vote, text }) => {
        const { at, change } = changing(item, vote);
        return <Objection key={`${item}.${vote}`} {...{ agenda, at }} text={`Item ${item}: ${text}`} onChange={change} />;
      })}
      <div class="actions">
        <button class="primary" onClick={() => agenda.save("Minutes")}>
          Save the minutes for Word
        </button>
        <button onClick={async () => (await agenda.apply(recordAll)) && print()}>Print</button>
      </div>
      <p class="hint" role="status">
        {onSavedMinutes(agenda.place, agenda.view)}
      </p>
      {rules.length > 0 && <h2>The rules that the marks rest on</h2>}
      {rules.map((rule) => (
        <Rule key={rule.id} rule={rule} by={by} />
      ))}
      <CopyReminder id={agenda.place.id} />
    </>
  );
}

/** Whichever part is on the screen, the printer gets this. */
export const PrintedMinutes = ({ lines, isShown }: { lines: PaperLine[]; isShown: boolean }) => (
  <article class="meeting-paper card" hidden={!isShown}>
    {lines.map(({ style, text }) => h(style === "Title" ? "h2" : style === "Heading" ? "h3" : "p", { class: style }, text))}
  </article>
);
