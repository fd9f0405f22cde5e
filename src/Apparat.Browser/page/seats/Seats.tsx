import { useEffect, useState } from "preact/hooks";
import { DocumentInput } from "../by-laws/DocumentInput";
import type { SeatCountView, SeatsForm, SeatsView } from "../engine/calls";
import { askShipped } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { download, useDrop } from "../shell/files";
import { Markup } from "../shell/Markup";
import { Footer, type Door } from "../shell/Site";
import { TableQuestion } from "../shell/TableQuestion";
import { TaskStatus, useTask } from "../shell/task";
import { handedOver, listIn, type List } from "./list";
import { ListTable } from "./ListTable";
import { OverTime } from "./OverTime";
import { asPng } from "./png";
import { Field, NextAppointer, Settings } from "./Settings";

export const seats: Door = { id: "seats", title: "Seats", Page: Seats, parts: ["history"] };

interface Asked {
  list: List;
  leaders: Record<string, string>;
  form: SeatsForm;
}

/** While a question is open, "before" is the last count, to go back to. */
type Shown = Asked & { view: SeatsView; before?: Shown };

const examples = [
  { name: "sailing-club", title: "An invented sailing club" },
  { name: "garden-society", title: "A society with a circle" },
  { name: "us-supreme-court", title: "The US Supreme Court since 1789" },
];

// Kept while the visitor looks at other pages, and never stored.
let kept: Shown | undefined;

// Swedish dates are written as ISO has them.
const fresh = (list: List): Asked => ({
  list,
  leaders: {},
  form: { today: new Date().toLocaleDateString("sv"), succeeds: [], reading: [] },
});

const ask = ({ list, leaders, form }: Asked, isForSaving: boolean, watch: Watch) =>
  askShipped("seats", { ...list, leaders, form, isForSaving }, watch);

function Seats() {
  const task = useTask();
  const [shown, setShown] = useState(handedOver.length > 0 ? undefined : kept);
  const show = (next?: Shown) => setShown((kept = next));

  const count = (next: () => Asked | Promise<Asked>) =>
    task.run("Counting the seats", async (watch) => {
      const asked = await next();
      const view = await ask(asked, false, watch);
      if (watch.signal.aborted) return;
      const last = asked.list === kept?.list ? kept : undefined;
      if (!last || view.question || asked.form.body !== last.form.body) scrollTo(0, 0);
      show({ ...asked, view, before: view.question && last ? (last.before ?? last) : undefined });
    });

  const change = (part: Partial<SeatsForm>) => count(() => ({ ...kept!, form: { ...kept!.form, ...part } }));

  const take = (files: File[]) =>
    count(async () => {
      if (files.length !== 1) throw new Error("Choose one list at a time.");
      return fresh(await listIn(files[0]!));
    });

  const addLeaders = (file?: File) => count(async () => ({ ...kept!, leaders: file ? { [file.name]: (await listIn(file)).bytes } : {} }));

  const save = (name: string, part: "page" | "calendar" | "svg" | "csv") =>
    task.run("Saving", async (watch) => download(name, (await ask(kept!, true, watch))[part]!));

  const savePng = () => task.run("Saving", async (watch) => download("seats.png", await asPng((await ask(kept!, true, watch)).svg!)));

  function answer(said: SeatsForm["reading"][number]) {
    if (said.option === "by" || said.option === "body") change({ [said.option]: said.value });
    else if (said.option === "succeeds") change({ succeeds: [said.value] });
    else change({ reading: [...kept!.form.reading, said] });
  }

  useEffect(() => handedOver.splice(0).forEach((list) => count(() => fresh(list))), []);
  // The start has its own drop zone.
  useDrop((files) => shown && take(files));

  const example = examples.find(({ name }) => name === shown?.list.name && !shown.list.bytes);
  const { question, count: counted } = shown?.view ?? {};
  const table = shown?.view.table && <ListTable table={shown.view.table} form={shown.form} change={change} />;
  return (
    <>
      <main>
        <div class="recount seat-list">
          {!counted && <h1>Who owes a seat to whom?</h1>}
          {shown ? (
            <div class="actions">
              <strong>{example?.title ?? shown.list.name}</strong>
              <button onClick={() => show()}>Another list</button>
              {Object.keys(shown.leaders).map((name) => (
                <button key={name} onClick={() => addLeaders()}>
                  Remove {name}
                </button>
              ))}
              {shown.form.body && (
                <button onClick={() => change({ body: undefined, by: undefined, leaves: undefined, seats: undefined, succeeds: [] })}>
                  All bodies
                </button>
              )}
            </div>
          ) : (
            <Start onFiles={take} onExample={(name) => count(() => fresh({ name }))} />
          )}
          {question && <TableQuestion {...question} onAnswer={answer} />}
          {shown?.before && <button onClick={() => show(shown.before)}>Undo my change</button>}
          {question && table}
          {shown && counted && (
            <article key={shown.list} class="answer-page appointers">
              <Markup html={counted.opening} />
              <Bodies bodies={counted.bodies} onChoose={(body) => change({ body })} />
              {counted.rules.length > 0 && <OverTime rules={counted.rules} heading={counted.next?.remedyHeading} />}
              <NextAppointer key={`next ${shown.form.body}`} count={counted} form={shown.form} change={change} />
              <Settings key={shown.form.body} count={counted} form={shown.form} change={change} onLeaders={addLeaders} />
              {table}
              <Markup html={counted.closing} />
              <div class="fields">
                <Field form={shown.form} change={change} name="title" label="Name of the body, for the chart" />
                <Field form={shown.form} change={change} name="source" label="Source of the list" />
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
          <div class="floating">
            <TaskStatus task={task} />
          </div>
        </div>
      </main>
      <Footer />
    </>
  );
}

const Start = ({ onFiles, onExample }: { onFiles(files: File[]): void; onExample(name: string): void }) => (
  <>
    <p>For any board, court or committee: see who appointed how many, when one appointer can have a majority, and what would stop it.</p>
    <DocumentInput
      invitation="Drop a list of members here"
      hint="A spreadsheet, CSV, JSON or a saved web page, with columns such as Name, Appointed by and Term ends."
      pasting={{ label: "Or paste a table", action: "Count the seats" }}
      onFiles={onFiles}
    />
    <h2>Or try an example</h2>
    <div class="actions">
      {examples.map(({ name, title }) => (
        <button key={name} onClick={() => onExample(name)}>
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
