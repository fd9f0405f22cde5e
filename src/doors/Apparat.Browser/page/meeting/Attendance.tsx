import { useRef, useState } from "preact/hooks";
import type { CountView } from "../engine/calls";
import { TableQuestion } from "../shell/TableQuestion";
import { Fields, Result, type PartProps } from "./fields";
import type { List } from "./list";
import { kindOf } from "./Plan";
import { Rule } from "./Rule";
import { whole } from "./useAgenda";

export const weights = { "all votes": "Votes of all members", "votes present": "Votes in the room", "votes by proxy": "Votes by proxy" };

/** Who is there now. It stays in sight, since people come and go. */
export function Attendance({ agenda, by, list }: PartProps & { list: List }) {
  const { meeting, problem } = agenda.view;
  const present = Number(agenda.get(whole, "present")) || 0;
  const [isOpenAtFirst] = useState(present === 0);
  const isBoard = kindOf(agenda) === "Board";
  const [quorum, colour] = quorumOf(meeting.door);
  return (
    <>
      <div class="attendance">
        <h2>{present} present</h2>
        <button
          aria-label="One has left"
          disabled={present === 0}
          onClick={() => agenda.set(whole, "present", `${present - 1}`, "ComeAndGo")}
        >
          −
        </button>
        <button aria-label="One more has come" onClick={() => agenda.set(whole, "present", `${present + 1}`, "ComeAndGo")}>
          +
        </button>
        <span role="status" class={`badge ${colour}`}>
          Quorum: {quorum}
        </span>
      </div>
      <details open={isOpenAtFirst || list.isInUse}>
        <summary>Who is here</summary>
        <Fields
          agenda={agenda}
          kind="number"
          labels={{ members: isBoard ? "In office" : "Members who may vote", present: "People in the room", proxies: "Proxies" }}
        />
        <Result count={meeting.door} problem={problem} />
        {meeting.quorum.topic && meeting.door && <Rule rule={meeting.quorum} by={by} />}
        <CountList list={list} />
        <details>
          <summary>Guests, weights, the rule</summary>
          <Fields agenda={agenda} kind="number" labels={{ guests: "In the room without a vote", vacancies: isBoard && "Empty seats" }} />
          <Fields agenda={agenda} kind="number" labels={{ delegates: !isBoard && "Delegates in all, at a conference", ...weights }} />
          {!(meeting.quorum.topic && meeting.door) && <Rule rule={meeting.quorum} by={by} />}
          <button onClick={() => agenda.save("Sheet")}>Save the chair's sheet</button>
        </details>
      </details>
    </>
  );
}

function quorumOf(door?: CountView) {
  if (door?.verdict === "Quorate") return ["yes", "confirmed"];
  if (door?.verdict === "NoQuorum") return ["no", "Error"];
  return ["not known", "Question"];
}

function CountList({ list }: { list: List }) {
  const picker = useRef<HTMLInputElement>(null);

  function picked(input: HTMLInputElement) {
    const [file] = input.files!;
    input.value = "";
    if (file) void list.count(file);
  }

  return (
    <>
      <button onClick={() => picker.current!.click()}>Count a list instead</button>
      <input ref={picker} type="file" hidden onChange={(e) => picked(e.currentTarget)} />
      {list.question && <TableQuestion {...list.question} onAnswer={list.answer} />}
      <p class="hint">
        Excel or CSV, with the columns name and present, and perhaps proxy for, guest and weight. Its names go into the minutes.
      </p>
    </>
  );
}
