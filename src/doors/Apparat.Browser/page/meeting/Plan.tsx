import { Topic } from "../by-laws/Topic";
import type { MeetingKind } from "../engine/calls";
import { CopyReminder } from "../organisation/Keeping";
import { ChoiceField } from "../votes/fields";
import { AddRule } from "./AddRule";
import { meetingsIn } from "./edit";
import { Fields, Input, linesOf, Result, type PartProps } from "./fields";
import { AddItems, ItemWords } from "./Items";
import { Rule } from "./Rule";
import { whole, type Agenda } from "./useAgenda";

const kinds: [MeetingKind, string][] = [
  ["Annual", "Annual meeting of the members"],
  ["Special", "Special meeting of the members"],
  ["Regular", "Another meeting of the members"],
  ["Adjourned", "Meeting held again because too few came"],
  ["Board", "Meeting of the board"],
];

export const kindOf = (agenda: Agenda) => kinds.find(([kind]) => kind.toLowerCase() === agenda.get(whole, "kind").toLowerCase())![0];

/** Before the meeting: its day, its agenda and its notice. */
export function Plan({ agenda, by, id, onDone }: PartProps & { id: string; onDone(): void }) {
  const { items, meeting, noticeGaps } = agenda.view;
  return (
    <>
      <WhoMeets agenda={agenda} />
      <Fields agenda={agenda} kind="date" labels={{ day: "Day of the meeting" }} />
      <Fields agenda={agenda} labels={{ time: "Time", place: "Place" }} />
      {items.length === 0 && meetingsIn(id).some((other) => other !== agenda.place.name) && (
        <>
          <Fields agenda={agenda} labels={{ chair: "In the chair" }} />
          <p class="hint">The place, the chair and the secretary come from the last meeting. Change any that are others now.</p>
        </>
      )}
      <h2>Agenda</h2>
      {items.map(({ heading, votes }, at) => (
        <details class="planned" key={`${at} of ${items.length}`}>
          <summary>
            {at + 1}. {heading}
          </summary>
          <ItemWords agenda={agenda} at={{ item: at + 1 }} />
          <div class="actions">
            {at > 0 && <button onClick={() => agenda.applyAndClose({ action: "MoveUp", item: at + 1 })}>Move up</button>}
            {!votes.some((vote) => vote.result) && (
              <button onClick={() => agenda.applyAndClose({ action: "Remove", item: at + 1 })}>Remove</button>
            )}
          </div>
        </details>
      ))}
      <AddItems agenda={agenda} />
      {items.length > 0 && (
        <p>
          Is the meeting today?{" "}
          <button class="link" onClick={onDone}>
            Take the votes
          </button>
        </p>
      )}
      <h2>Notice</h2>
      {meeting.request && (
        <Rule rule={meeting.request} by={by}>
          <Fields agenda={agenda} kind="number" labels={{ members: "Members who may sign", signatures: "Valid signatures" }} />
          <Result count={meeting.signatures} problem={agenda.view.problem} />
        </Rule>
      )}
      <Deadlines agenda={agenda} by={by} />
      {(!meeting.quorum.isConfirmed || meeting.quorum.mayNeedMore) && <Rule rule={meeting.quorum} by={by} />}
      <Fields agenda={agenda} labels={{ organisation: "Organisation", secretary: "Secretary" }} />
      {noticeGaps && <p class="notice">{noticeGaps}</p>}
      <div class="actions">
        <button class="primary" onClick={() => agenda.save("Notice")}>
          Save the notice for Word
        </button>
        <button onClick={() => agenda.save("Calendar")}>Save for my calendar</button>
      </div>
      <CopyReminder id={id} />
      <Fields agenda={agenda} kind="date" labels={{ "notice sent": "The notice went out on" }} />
    </>
  );
}

function WhoMeets({ agenda }: { agenda: Agenda }) {
  const body = agenda.get(whole, "body");
  // A file may name its body in another way than the rules do.
  const bodies = [...new Set([...agenda.otherBodies, body])].filter(Boolean);
  const asChoice = (name: string): [string, string] => [`Board:${name}`, `Meeting of the ${name}`];
  function choose(choice: string) {
    const [kind, name = ""] = choice.split(/:(.*)/);
    agenda.set(whole, "body", name);
    agenda.set(whole, "kind", kind!);
  }
  return (
    <ChoiceField
      label="Which meeting"
      value={body ? asChoice(body)[0] : kindOf(agenda)}
      onChange={choose}
      choices={[...kinds, ...bodies.map(asChoice)]}
    />
  );
}

function Deadlines({ agenda, by }: PartProps) {
  const { deadlines, onDays, onOtherDays } = agenda.view.meeting;
  const holidays = linesOf(agenda.get(whole, "holidays"));
  const setHoliday = (at: number, day: string) => agenda.set(whole, "holidays", Object.assign([...holidays], { [at]: day }).join("\n"));
  return (
    <>
      {onDays.map((text) => (
        <p class="notice">{text}</p>
      ))}
      {deadlines.map(({ rule, text }) => (
        <Rule key={rule.id} rule={rule} by={by}>
          {text && <p class="meeting-result">{text}</p>}
        </Rule>
      ))}
      {onOtherDays.map((topic) => (
        <section class="meeting-rule">
          <Topic topic={topic} />
        </section>
      ))}
      {deadlines.some(({ rule }) => rule.readings.some((words) => words.includes("working"))) &&
        [...holidays, ""].map((day, at) => (
          <Input key={at} label="Public holiday" kind="date" value={day} onChange={(day) => setHoliday(at, day)} />
        ))}
      <AddRule label="Add a deadline" like={deadlines[0]!.rule} by={by} />
    </>
  );
}
