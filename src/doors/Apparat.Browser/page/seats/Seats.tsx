import { DocumentInput, type TakeFiles } from "../by-laws/DocumentInput";
import { fileNames } from "../by-laws/sources";
import type { SeatCountView, TableAnswerView } from "../engine/calls";
import { isNoTable, takeFiles } from "../organisation/intake";
import { ClearTable, KeptTables, newTable } from "../organisation/KeptTables";
import { useStore } from "../organisation/store";
import { addTable, tableAt, type Table } from "../organisation/tables";
import { address, linkTo, useAddress } from "../shell/address";
import { download, useDrop } from "../shell/files";
import { KeptSince } from "../shell/KeptSince";
import { Markup } from "../shell/Markup";
import { asPng } from "../shell/png";
import { Footer, type Door } from "../shell/Site";
import { TableQuestion } from "../shell/TableQuestion";
import { FloatingStatus, useTask } from "../shell/task";
import { formOf, useCount } from "./count";
import { OverTime } from "./OverTime";
import { Reading } from "./Reading";
import { Field, NextAppointer, Settings } from "./Settings";

export const seats: Door = { id: "seats", title: "Seats", Page: Seats, parts: ["history"] };

const examples = [
  { name: "sailing-club", title: "An invented sailing club" },
  { name: "garden-society", title: "A society with a circle" },
  { name: "us-supreme-court", title: "The US Supreme Court since 1789" },
];

const turnTo = (list: string) => (location.hash = linkTo({ ...address(), list }));

function Seats() {
  useStore();
  const [at, task] = [useAddress(), useTask()];
  const [table, example] = [tableAt(at, "seats"), examples.find(({ name }) => name === at.list)];

  function take(files: File[]) {
    if (files.length !== 1 || files.some(isNoTable)) return takeFiles(task, files);
    return task.run("Reading the list", async () => {
      location.hash = linkTo({ page: seats.id, ...(await addTable(at.document, "seats", files)) });
    });
  }

  return (
    <>
      <main>
        <div class="recount seat-list">
          {table || example ? (
            <Count key={`${at.document} ${table?.list ?? at.list}`} table={table} example={example} onFiles={take} />
          ) : (
            <Start id={at.document} onFiles={take} />
          )}
          <p class="on-to-votes">
            Did the appointees decide any vote? <a href={linkTo({ page: "votes", document: at.document })}>Recount votes</a>
          </p>
          <FloatingStatus task={task} />
        </div>
      </main>
      <Footer />
    </>
  );
}

function Count({ table, example, onFiles }: { table?: Table; example?: (typeof examples)[number]; onFiles: TakeFiles }) {
  const task = useTask();
  const { owner, remedy, setRemedy, name, leadersName, byLaws, said, shown, say, change, setLeaders, countAgain, forSaving } = useCount(
    table,
    example?.name ?? "",
    task,
  );
  useDrop(onFiles);

  const save = (name: string, part: "page" | "calendar" | "svg" | "csv") =>
    task.run("Saving", async (watch) => download(name, (await forSaving(watch))[part]!));

  const savePng = () => task.run("Saving", async (watch) => download("seats.png", await asPng((await forSaving(watch)).svg!)));

  function answer(given: TableAnswerView) {
    if (given.option === "by" || given.option === "body") change({ [given.option]: given.value });
    else if (given.option === "succeeds") change({ succeeds: [given.value] });
    else change({ reading: [...said.reading, given] });
  }

  const settings = { owner, form: formOf(said, shown?.day), change };
  const { question, count: counted } = shown?.view ?? {};
  const asRead = shown?.view.table && <Reading table={shown.view.table} groups={counted?.groups ?? []} {...settings} />;
  return (
    <>
      {!counted && <h1>Who owes a seat to whom?</h1>}
      <div class="actions">
        <strong>{example?.title ?? name}</strong>
        {shown && <KeptSince day={shown.day} done="counted" again="Count for today" onAgain={countAgain} />}
        <button onClick={() => turnTo(newTable)}>Another list</button>
        {table && <ClearTable table={table} />}
        {leadersName && <button onClick={() => setLeaders()}>Remove {leadersName}</button>}
        {said.body && (
          <button onClick={() => change({ body: undefined, by: undefined, leaves: undefined, seats: undefined, succeeds: [] })}>
            All bodies
          </button>
        )}
      </div>
      {byLaws && (
        <label class="tick">
          <input type="checkbox" checked={!!said.usesByLaws} onChange={(e) => change({ usesByLaws: e.currentTarget.checked })} />
          Use the terms and appointers of {fileNames(byLaws.source)}
        </label>
      )}
      {question && <TableQuestion {...question} onAnswer={answer} />}
      {shown?.before && <button onClick={() => say(shown.before!)}>Undo my change</button>}
      {question && asRead}
      {counted && (
        <article class="answer-page appointers">
          <Markup html={counted.opening} />
          <button class="link to-reading" onClick={() => document.querySelector(".list-reading")?.scrollIntoView()}>
            Check how the list was read
          </button>
          <Bodies bodies={counted.bodies} onChoose={(body) => change({ body })} />
          {counted.rules.length > 0 && (
            <OverTime rules={counted.rules} heading={counted.next?.remedyHeading} chosen={remedy} onChoose={setRemedy} />
          )}
          <NextAppointer key={`next ${shown!.said.body}`} count={counted} {...settings} />
          {asRead}
          <Settings key={shown!.said.body} {...settings} onLeaders={setLeaders} />
          <Markup html={counted.closing} />
          <div class="fields">
            <Field {...settings} name="title" label="Name of the body, for the chart" />
            <Field {...settings} name="source" label="Source of the list" />
          </div>
          <div class="actions">
            <button class="primary" onClick={() => save("seats.html", "page")}>
              Save the page
            </button>
            <button onClick={() => save("seats.svg", "svg")}>Chart as SVG</button>
            <button onClick={savePng}>Chart as PNG</button>
            <button onClick={() => save("seats-chart.csv", "csv")}>Its figures as CSV</button>
            {counted.hasCalendar && <button onClick={() => save("terms.ics", "calendar")}>Add the terms to my calendar</button>}
          </div>
        </article>
      )}
      <FloatingStatus task={task} />
    </>
  );
}

const Start = ({ id, onFiles }: { id?: string; onFiles: TakeFiles }) => (
  <>
    <h1>Who owes a seat to whom?</h1>
    <p>For any board, court or committee: see who appointed how many, when one appointer can have a majority, and what would stop it.</p>
    <DocumentInput
      invitation="Drop a list of members here"
      hint="A spreadsheet, CSV, JSON, Markdown or a saved web page, with columns such as Name, Appointed by and Term ends."
      pasting={{ label: "Or paste a table", action: "Count the seats" }}
      onFiles={onFiles}
    />
    <KeptTables id={id} kind="seats" />
    <h2>Or try an example</h2>
    <div class="actions">
      {examples.map(({ name, title }) => (
        <button key={name} onClick={() => turnTo(name)}>
          {title}
        </button>
      ))}
    </div>
  </>
);

const Bodies = ({ bodies, onChoose }: { bodies: SeatCountView["bodies"]; onChoose(name: string): void }) =>
  bodies.length > 0 && (
    <figure class="rows">
      {bodies.map(({ name, dots, text }) => (
        <div key={name}>
          <button class="link" onClick={() => onChoose(name)}>
            {name}
          </button>
          <Markup html={dots} />
          <span>{text}</span>
        </div>
      ))}
    </figure>
  );
