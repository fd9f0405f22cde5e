import { useEffect, useMemo, useState } from "preact/hooks";
import { DocumentInput } from "../by-laws/DocumentInput";
import { ChangedDocument, RefusedChoices, RuleChoices } from "../by-laws/RuleQuestions";
import { useSession, type Opened, type Session } from "../by-laws/session";
import { forgetDraftsOf } from "../organisation/drafts";
import { isNoTable, isSheet } from "../organisation/intake";
import { Shelf } from "../organisation/Shelf";
import { read, readText, write, writeNote } from "../organisation/store";
import { amendAddress, linkTo, useAddress } from "../shell/address";
import { Dialog } from "../shell/Dialog";
import { useDrop } from "../shell/files";
import { Footer, type Door } from "../shell/Site";
import { FloatingStatus, useTask, type Task } from "../shell/task";
import { moveOutOfTab, votesInTab } from "./earlier";
import { meetingsIn, newName, type MeetingPlace } from "./edit";
import { lineOf } from "./files";
import { editsIn } from "./form";
import { NamesPresent } from "./Items";
import { useList } from "./list";
import { Minutes, PrintedMinutes } from "./Minutes";
import { ChangedSince, HeadcountQuestion } from "./Objections";
import { kindOf, Plan } from "./Plan";
import { useAgenda, whole } from "./useAgenda";
import { Votes } from "./Votes";

export const meeting: Door = { id: "meeting", title: "Meeting", Page: Meeting };

const parts = ["Agenda", "Votes", "Minutes"] as const;

interface Props {
  opened: Opened;
  session: Session;
  task: Task;
}

function Meeting() {
  const [at, task] = [useAddress(), useTask()];
  const session = useSession(at.document, task);
  const { opened } = session;
  return (
    <>
      <main class="meeting">
        <RefusedChoices session={session} />
        {opened ? <Meetings key={opened.id} {...{ opened, session, task }} /> : <Choose session={session} />}
        <FloatingStatus task={task} />
      </main>
      <Footer>
        <span>This is not legal advice.</span>
      </Footer>
    </>
  );
}

const Choose = ({ session }: { session: Session }) => (
  <>
    <h1>A meeting, from the notice to the minutes</h1>
    <p>Type the agenda once. Get the notice, the result of each vote by your own rules, and the minutes.</p>
    <DocumentInput invitation="Drop your by-laws or constitution here" onFiles={session.take} />
    <Shelf page={meeting.id} />
  </>
);

function Meetings(props: Props) {
  const { id, version } = props.opened;
  const at = useAddress();
  const [isMoving, setMoving] = useState(() => votesInTab(id).length > 0);
  useEffect(
    () =>
      void (isMoving && props.task.run("Opening the meeting", (watch) => moveOutOfTab(id, version, watch)).then(() => setMoving(false))),
    [],
  );

  // The numbers in a link may be a trial, so they never go into a meeting that is kept.
  const name = useMemo(() => at.meeting || (!at.form && meetingsIn(id).at(-1)) || newName(id, version), [at, isMoving]);
  const isKept = read(id, name) !== undefined;
  useEffect(() => void (isKept && at.form && amendAddress({ meeting: name, form: undefined })), [isKept]);
  const place = { id, version, name, start: at.form ? editsIn(at.form) : [] };
  return isMoving ? null : (
    <>
      <OneMeeting key={name} {...props} place={place} />
      <OtherMeetings place={place} isKept={isKept} />
    </>
  );
}

/** Here any table is one of attendance. A text is one if each of its first lines has cells, and none ends as a sentence does. */
async function mayBeList(file: File) {
  if (isNoTable(file)) return false;
  if (isSheet(file)) return true;
  const lines = (await file.slice(0, 2000).text()).trim().split(/\r?\n/).slice(0, 3);
  return ["\t", ",", ";", "|"].some((sign) => lines.every((line) => line.includes(sign) && !line.endsWith(".")));
}

function OneMeeting({ opened: { view: document }, session, task, place }: Props & { place: MeetingPlace }) {
  const agenda = useAgenda(place, task);
  const [chosen, setPart] = useState<(typeof parts)[number]>();
  const first = useMemo(
    () => (agenda?.get(whole, "present") || agenda?.changing || place.start!.some(({ action }) => action === "Add") ? "Votes" : "Agenda"),
    [!agenda],
  );
  const list = useList(agenda, task, () => setPart("Votes"));
  useDrop(async (files) => (agenda && files.length === 1 && (await mayBeList(files[0]!)) ? list.count(files[0]!) : session.take(files)));
  if (!agenda) return <h1>{document.title}</h1>;

  const part = chosen ?? first;
  const body = agenda.bodyId;
  const confirm = async (id: string, words?: string, clause?: string) =>
    (await session.settle({ rule: { kind: kindOf(agenda), id: body ? `${body} ${id}` : id, words, clause } })) && agenda.apply();
  const shared = { agenda, by: { clauses: document.clauses, forms: agenda.view.forms, task, confirm } };
  function turnTo(next: typeof part) {
    setPart(next);
    scrollTo(0, 0);
  }
  return (
    <>
      <div aria-busy={agenda.isBusy}>
        <div class="meeting-head">
          <h1>{agenda.view.meeting.name}</h1>
          <button disabled={!agenda.undo} onClick={agenda.undo}>
            Undo
          </button>
        </div>
        {document.alerts.map((alert) => (
          <p class="notice problem">{alert}</p>
        ))}
        <ChangedDocument change={document.rules.change} session={session} />
        <RuleChoices session={session} />
        <div class="meeting-parts" role="group" aria-label="Parts of the meeting">
          {parts.map((name) => (
            <button aria-pressed={name === part} onClick={() => turnTo(name)}>
              {name}
            </button>
          ))}
        </div>
        {agenda.problem && (
          <div class="notice problem not-saved">
            <span role="alert">{agenda.problem}</span>
            <button onClick={agenda.dropTyped}>Take it back</button>
          </div>
        )}
        {part !== "Votes" && <HeadcountQuestion agenda={agenda} />}
        <ChangedSince agenda={agenda} />
        {part === "Agenda" && agenda.view.passedDeadlines.map((warning) => <p class="notice problem">{warning}</p>)}
        <NamesPresent agenda={agenda} />
        {part === "Agenda" && <Plan {...shared} id={place.id} onDone={() => turnTo("Votes")} />}
        {part === "Votes" && <Votes {...shared} list={list} onDone={() => turnTo("Minutes")} />}
        {part === "Minutes" && <Minutes {...shared} onChange={() => turnTo("Votes")} />}
      </div>
      <PrintedMinutes lines={agenda.view.minutes} isShown={part === "Minutes"} />
    </>
  );
}

function OtherMeetings({ place: { id, version, name }, isKept }: { place: MeetingPlace; isKept: boolean }) {
  const [isDeleting, setDeleting] = useState(false);
  const link = (other: string, text: string) => <a href={linkTo({ page: meeting.id, document: id, meeting: other })}>{text}</a>;
  function remove() {
    void write(id, { [name]: undefined });
    forgetDraftsOf(id, name);
    for (const note of [name, ...["changing", "steps", "saved minutes"].map((what) => `${name} ${what}`)])
      void writeNote(id, note, undefined);
    location.hash = linkTo({ page: "organisation", document: id });
  }
  return (
    <div class="other-meetings">
      {meetingsIn(id).map((other) => other !== name && link(other, lineOf(readText(id, other)!)))}
      {isKept && link(newName(id, version), "Start another meeting")}
      {isKept && (
        <button class="link" onClick={() => setDeleting(true)}>
          Delete this meeting
        </button>
      )}
      {isDeleting && (
        <Dialog title="Delete this meeting?" onClose={() => setDeleting(false)}>
          <p>Its agenda and its votes cannot be brought back.</p>
          <button onClick={remove}>Delete it</button>
        </Dialog>
      )}
    </div>
  );
}
