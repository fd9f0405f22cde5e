import { useRef, useState } from "preact/hooks";
import { CopyButton } from "../by-laws/CopyButton";
import {
  mostBytes,
  type AttendanceCall,
  type CountView,
  type MeetingPaper,
  type MeetingView,
  type RuleView,
  type TableQuestionView,
} from "../engine/calls";
import { askShipped, base64 } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { TableQuestion } from "../shell/TableQuestion";
import { ChoiceField, TextField } from "../votes/fields";
import { Exceptions } from "./Exceptions";
import { attendanceOf, noVotes, dayOf, type Candidate, type Fields } from "./form";
import { Correction, Rule, type Corrector } from "./Rule";

export interface PartProps {
  view: MeetingView;
  /** Why the fields as they are now give no result. */
  problem: string;
  fields: Fields;
  set(change: Fields): void;
  by: Corrector;
  save(paper: MeetingPaper): void;
}

const numberFields = ({ fields, set }: PartProps, labels: Fields) => (
  <div class="meeting-fields">
    {(Object.entries(labels) as [keyof Fields, string][]).map(([key, label]) => (
      <NumberField key={key} label={label} value={fields[key] ?? ""} onChange={(value) => set({ [key]: value })} />
    ))}
  </div>
);

const NumberField = ({ label, value, onChange }: { label: string; value: string; onChange(value: string): void }) => (
  <label>
    {label}
    <input type="number" inputMode="decimal" min={0} step="any" value={value} onInput={(e) => onChange(e.currentTarget.value)} />
  </label>
);

const hints = (texts: string[]) => texts.map((text) => <p class="hint">{text}</p>);

const notices = (texts: string[]) => texts.map((text) => <p class="notice">{text}</p>);

const Result = ({ count, problem }: { count?: CountView; problem: string }) => (
  <div aria-live="polite">
    {problem ? (
      <p class="meeting-result Open">{problem}</p>
    ) : (
      count && (
        <div class={`meeting-result ${count.verdict}`}>
          <b>{count.text}</b>
          {[...count.sums, ...count.notes].map((line) => (
            <p>{line}</p>
          ))}
        </div>
      )
    )}
  </div>
);

/** Settles whether a sentence that would change the result applies. */
function Doubt({ count, by }: { count?: CountView; by: Corrector }) {
  if (!count?.doubt) return null;
  const { rule, sentence } = count.doubt;
  return (
    <div class="actions">
      <button onClick={() => by.confirm(rule.id, undefined, sentence.quote)}>It applies</button>
      <button onClick={() => by.confirm(rule.id, rule.readings.length > 0 ? undefined : "none")}>It does not apply</button>
    </div>
  );
}

/** Offers a rule that Apparat did not list. */
function AddRule({ label, like: { examples, figures }, by }: { label: string; like: RuleView; by: Corrector }) {
  const [name, setName] = useState("");
  const [isOpen, setOpen] = useState(false);
  const key = name
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, "-");
  return (
    <details>
      <summary>{label}</summary>
      <TextField label="What it is for" value={name} onChange={setName} />
      <p>
        <button disabled={!key} onClick={() => setOpen(true)}>
          Give its rule
        </button>
      </p>
      {isOpen && (
        <Correction rule={{ id: `new ${key}`, title: name, readings: [], examples, figures }} by={by} onClose={() => setOpen(false)} />
      )}
    </details>
  );
}

export function Before(props: PartProps) {
  const { view, problem, fields, set, by, save } = props;
  const holidays = fields.holidays?.split(" ").filter(Boolean) ?? [];
  const setHoliday = (at: number, day: string) => set({ holidays: Object.assign([...holidays], { [at]: day }).join(" ") });
  return (
    <>
      <label>
        Day of the meeting
        <input type="date" value={fields.day ?? ""} onInput={(e) => set({ day: e.currentTarget.value })} />
      </label>
      <details>
        <summary>The notice has gone out</summary>
        <label>
          Day of sending
          <input type="date" value={fields.sent ?? ""} onInput={(e) => set({ sent: e.currentTarget.value })} />
        </label>
      </details>
      <Result problem={problem} />
      {view.request && (
        <Rule rule={view.request} by={by}>
          {numberFields(props, { members: "Members who may sign", signed: "Valid signatures" })}
          <Result count={view.signatures} problem="" />
        </Rule>
      )}
      {notices(view.onDays)}
      {view.deadlines.map(({ rule, text }) => (
        <Rule key={rule.id} rule={rule} by={by}>
          {text && !problem && <p class="meeting-result">{text}</p>}
        </Rule>
      ))}

      {view.deadlines.some(({ rule }) => rule.words.includes("working")) &&
        [...holidays, ""].map((day, at) => (
          <label key={at}>
            Public holiday
            <input type="date" value={day} onChange={(e) => setHoliday(at, e.currentTarget.value)} />
          </label>
        ))}
      <AddRule label="Add a deadline" like={view.deadlines[0]!.rule} by={by} />
      <div class="meeting-fields">
        <TextField label="Time" value={fields.time ?? ""} onChange={(time) => set({ time })} />
        <TextField label="Place" value={fields.place ?? ""} onChange={(place) => set({ place })} />
      </div>
      <div class="actions">
        <button class="primary" onClick={() => save("Calendar")}>
          Save for my calendar
        </button>
        <button onClick={() => save("Notice")}>Save a draft notice</button>
      </div>
    </>
  );
}

export function AtTheDoor(props: PartProps) {
  const { view, problem, fields, set, by, save } = props;
  const picker = useRef<HTMLInputElement>(null);
  const [open, setOpen] = useState<{ list: AttendanceCall; question: TableQuestionView }>();
  const isBoard = fields.kind === "Board";

  async function read(list: AttendanceCall, watch: Watch) {
    const { tally, notes, question } = await askShipped("attendance", list, watch);
    set({ ...attendanceOf(tally), onTheList: notes.join("\n") });
    setOpen(question && { list, question });
  }

  function count(input: HTMLInputElement) {
    const [file] = input.files!;
    input.value = "";
    if (!file) return;
    by.task.run("Counting the list", async (watch) => {
      if (file.size > mostBytes) throw new Error(`That list is too large. Choose one of up to ${mostBytes >> 20} MB.`);
      await read({ name: file.name, bytes: await base64(await file.arrayBuffer()), answers: [], day: dayOf(fields) }, watch);
    });
  }

  return (
    <>
      <Rule rule={view.quorum} by={by} />
      {numberFields(props, {
        members: isBoard ? "In office" : "Members who may vote",
        ...(isBoard && { vacancies: "Empty seats" }),
        present: "People in the room",
        guests: "Of them without a vote",
        proxies: "Proxies",
      })}
      <details open={!!(fields.allVotes || fields.votesPresent) || undefined}>
        <summary>Votes have weights</summary>
        {numberFields(props, { allVotes: "Votes of all members", votesPresent: "Votes in the room", votesByProxy: "Votes by proxy" })}
      </details>
      <p>
        <button onClick={() => picker.current!.click()}>Count a list instead</button>
        <input ref={picker} type="file" hidden onChange={(e) => count(e.currentTarget)} />
      </p>
      {open && (
        <TableQuestion
          {...open.question}
          onAnswer={(answer) =>
            by.task.run("Counting the list", (watch) => read({ ...open.list, answers: [...open.list.answers, answer] }, watch))
          }
        />
      )}
      {!open &&
        !fields.onTheList &&
        hints(["Excel or CSV, with the columns name and present, and perhaps proxy for, guest and weight. It is not kept."])}
      <Result count={view.door} problem={problem} />
      <Doubt count={view.door} by={by} />
      <Exceptions count={view.door} fields={fields} set={set} />
      {!problem && view.door?.verdict !== "NoQuorum" && view.decisions.some(({ needed }) => needed) && (
        <table class="meeting-votes">
          <caption>Votes needed if all vote</caption>
          {view.decisions.map(
            ({ rule, needed }) =>
              needed && (
                <tr>
                  <th scope="row">{rule.title}</th>
                  <td>
                    {rule.words}
                    {!rule.isConfirmed && " (confirm it under The count)"}
                  </td>
                  <td>{needed}</td>
                </tr>
              ),
          )}
        </table>
      )}
      <button class="primary" onClick={() => save("Sheet")}>
        Save the chair's sheet
      </button>
    </>
  );
}

export function TheCount(props: PartProps & { candidates: Candidate[]; setCandidates(all: Candidate[]): void; keep(): void }) {
  const { view, problem, fields, set, by, candidates, setCandidates, keep } = props;
  const decision = view.decisions.find(({ rule }) => rule.id === fields.decision) ?? view.decisions[0]!;
  const quorum = decision.quorum ?? view.quorum;
  const change = (at: number, part: Partial<Candidate>) =>
    setCandidates(candidates.map((one, index) => (index === at ? { ...one, ...part } : one)));
  const add = (count: number) => Array.from({ length: count }, () => ({ name: "", votes: "" }));

  function start(next: Fields, standing: number) {
    set({ ...noVotes, ...next });
    setCandidates(add(standing));
  }

  function nextVote(next: Fields, standing: number) {
    keep();
    start({ ...next, motion: "" }, standing);
  }

  return (
    <>
      <ChoiceField
        label="What is decided"
        value={decision.rule.id}
        onChange={(id) =>
          id === "elect" || decision.rule.id === "elect" ? nextVote({ decision: id }, id === "elect" ? 2 : 0) : set({ decision: id })
        }
        choices={view.decisions.map(({ rule }) => [rule.id, rule.title])}
      />
      <AddRule label="Another kind of decision" like={decision.rule} by={by} />
      <Rule key={decision.rule.id} rule={decision.rule} by={by} />
      {(decision.quorum || !quorum.isConfirmed) && <Rule key={quorum.id} rule={quorum} by={by} />}
      <TextField
        label={candidates.length > 0 ? "The office" : "The motion"}
        value={fields.motion ?? ""}
        onChange={(motion) => set({ motion })}
      />
      {candidates.map(({ name, votes }, at) => (
        <div class="meeting-fields" key={at}>
          <TextField label={`Candidate ${at + 1}`} value={name} onChange={(name) => change(at, { name })} />
          <NumberField label={`Votes for ${at + 1}`} value={votes} onChange={(votes) => change(at, { votes })} />
        </div>
      ))}
      {candidates.length > 0
        ? numberFields(props, {
            places: "Places to fill",
            ...(Number(fields.places) > 1 && { cast: "Valid ballots" }),
            no: "For none of them",
            abstain: "Blank or spoilt",
          })
        : numberFields(props, { yes: "For", no: "Against", abstain: "Abstaining" })}
      <div class="actions">
        {candidates.length > 0 && <button onClick={() => setCandidates([...candidates, ...add(1)])}>Add a candidate</button>}
        <button class="link" onClick={() => start({}, candidates.length > 0 ? 0 : 2)}>
          {candidates.length > 0 ? "Count for and against instead" : "Count candidates instead"}
        </button>
      </div>
      {!!(fields.proxies || fields.allVotes) && hints([`Include the votes by proxy${fields.allVotes ? ", and add up the weights" : ""}.`])}
      <Result count={view.count} problem={problem} />
      <Doubt count={view.count} by={by} />
      <Exceptions count={view.count} fields={fields} set={set} />
      {candidates.length === 0 && fields.yes === fields.no && (view.count?.verdict === "Tied" || fields.casting) && (
        <ChoiceField
          label="Casting vote, if the rules give one"
          value={fields.casting ?? ""}
          onChange={(casting) => set({ casting })}
          choices={[["", "none"], "for", "against"]}
        />
      )}
      {view.count?.minutes && !problem && (
        <section class="card meeting-rule">
          <h3>For the minutes</h3>
          <p class="minutes">{view.count.minutes}</p>
          <div class="actions">
            <CopyButton key={view.count.minutes} text={view.count.minutes} label="Copy" />
          </div>
        </section>
      )}
      {view.count && !problem && <button onClick={() => nextVote({}, candidates.length && 2)}>Next vote</button>}
    </>
  );
}
