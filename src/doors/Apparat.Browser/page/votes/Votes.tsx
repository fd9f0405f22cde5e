import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { RecountOptions, RecountView } from "../engine/calls";
import { askShipped } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { openFolder, readDraft } from "../organisation/drafts";
import { kindOf, isNoTable, takeFiles } from "../organisation/intake";
import { ClearTable, KeptTables } from "../organisation/KeptTables";
import { useStore } from "../organisation/store";
import * as tables from "../organisation/tables";
import { linkTo, useAddress, type Address } from "../shell/address";
import { useDraft } from "../shell/draft";
import { download, useDrop } from "../shell/files";
import { Markup } from "../shell/Markup";
import { asPng } from "../shell/png";
import { Footer, type Door } from "../shell/Site";
import { FloatingStatus, useTask, type Task } from "../shell/task";
import { Appointers, Caption, Reading, Rules } from "./Setup";

export const votes: Door = { id: "votes", title: "Recount votes", Page: Votes, parts: ["history"] };

const exampleList = "example";
const exampleDraft = "settings of the example of votes";
const exampleCaption = {
  title: "High Court of Australia, 1995 to 2020",
  source: "Australian High Court Database 1.1 (Leslie, Robinson, Smyth and Jacobi), CC BY 4.0, with changes. “For” means with the majority",
};

const usual: RecountOptions = {
  columns: {},
  sides: {},
  appointers: {},
  by: [],
  since: "",
  sheet: "",
  dates: "",
  majority: "",
  castingVote: "",
  holder: "",
  presume: "",
};

const addsToVotes = (file: File) => /^(members|renewals|unable)\.csv$/i.test(file.name);

/** Without a table, the engine reads the example. */
async function ask(table: tables.Table | undefined, options: RecountOptions, watch: Watch) {
  const files = table ? await tables.filesOf(table) : {};
  const appointers = Object.fromEntries(Object.entries(options.appointers).map(([name, by]) => [name, by.trim()]));
  return askShipped("recount", { files, options: { ...options, appointers } }, watch);
}

function Votes() {
  useStore();
  const at = useAddress();
  const table = tables.tableAt(at, "votes");
  return <Recount key={`${at.document} ${table?.list ?? at.list}`} at={at} table={table} />;
}

function Recount({ at, table }: { at: Address; table?: tables.Table }) {
  const task = useTask();
  const picker = useRef<HTMLInputElement>(null);
  const [, setOfExample] = useDraft<Partial<RecountOptions>>(exampleDraft, {});
  // An answer, and the settings that it was counted with.
  const [{ view, counted }, show] = useState<{ view?: RecountView; counted?: string }>({});
  const isOver = useDrop(take);
  const isExample = at.list === exampleList;
  const ofExample = () => ({ by: ["Howard"], ...readDraft<Partial<RecountOptions>>(openFolder(), exampleDraft), ...exampleCaption });
  const optionsNow = (): RecountOptions => ({ ...usual, ...(table ? tables.settingsOf<RecountOptions>(table) : ofExample()) });
  const options = optionsNow();
  const isCounted = counted === JSON.stringify(options);
  // The settings stand between the two.
  const [verdict, pictures] = view?.answer.split("</header>") ?? [];

  function change(part: Partial<RecountOptions>) {
    if (table) return tables.change(table, { ...optionsNow(), ...part });
    setOfExample((before) => ({ ...before, ...part }));
  }

  const read = () =>
    task.run("Counting", async (watch) => {
      const chosen = optionsNow();
      const count = () => ask(table, chosen, watch);
      const answer = table ? (tables.keptCount<RecountView>(table) ?? tables.countAndKeep(table, count)) : count();
      show({ view: await answer, counted: JSON.stringify(chosen) });
      scrollTo(0, 0);
    });

  useLayoutEffect(() => void ((table || isExample) && read()), [table && tables.fingerprintsOf(table).join()]);

  function take(files: File[]) {
    if (files.some(isNoTable)) return takeFiles(task, files);
    return task.run("Reading the votes", async (watch) => {
      if (table && files.every(addsToVotes))
        return tables.change(table, { ...optionsNow(), appointers: {}, by: [] }, await tables.contentsOf(files));
      const page = files.length === 1 && (await kindOf(files[0]!, watch)) === "seats" ? "seats" : "votes";
      location.hash = linkTo({ page, ...(await tables.addTable(at.document, page, files)) });
    });
  }

  function picked(input: HTMLInputElement) {
    if (input.files?.length) take([...input.files]);
    // So that the same file can be chosen again after it has been edited.
    input.value = "";
  }

  function count(event: Event) {
    event.preventDefault();
    read();
  }

  const choose = (
    <button class={view ? undefined : "primary"} onClick={() => picker.current!.click()}>
      {view ? "Choose other files" : "Choose files"}
    </button>
  );

  const example = (
    <button onClick={() => (location.hash = linkTo({ ...at, list: exampleList }))}>See an example: the High Court of Australia</button>
  );

  return (
    <>
      <main>
        <div class="recount">
          <input ref={picker} type="file" multiple hidden onChange={(e) => picked(e.currentTarget)} />
          {!view?.answer && <h1>Do appointees decide the votes?</h1>}
          {view ? (
            <>
              <div class="actions">
                <strong>{table ? tables.namesOf(table).join(", ") : exampleCaption.title}</strong>
                {choose}
                {table && <ClearTable table={table} />}
                {!view.answer && example}
              </div>
              {isExample && (
                <p>
                  The government chooses this court's justices, and each vote here is a case. John Howard, prime minister from 1996 to 2007,
                  appointed six of them.
                </p>
              )}
              {view.question && <p class="notice problem question">{view.question}</p>}
              {view.answer && <Markup html={verdict!} />}
              <form onSubmit={count}>
                {/* Enter presses the first button of a form, which would otherwise choose an appointer. */}
                <button hidden />
                {!isExample && <Reading view={view} options={options} change={change} />}
                {view.members.length > 0 && (
                  <Appointers
                    view={view}
                    options={options}
                    change={change}
                    isOpen={!view.members.some((m) => m.appointedBy) && view.groups.length === 0}
                  />
                )}
                <Rules options={options} change={change} />
                {!isExample && view.answer && <Caption options={options} change={change} />}
                <div class="actions">
                  <button class="primary">Count again</button>
                  {view.answer && <Downloads view={view} isCounted={isCounted} task={task} />}
                </div>
              </form>
              {view.answer && <Markup html={pictures!} name="answer-page" />}
            </>
          ) : (
            <>
              <p>
                For any court, central bank, council or board: see which votes its appointees decided, and whether they follow the person
                who appointed them.
              </p>
              <div class={isOver ? "drop over" : "drop"}>
                <strong>Drop a file of votes here</strong>
                {choose}
                <span class="hint">CSV or Excel, as it was published: a row for each ballot, or a grid of votes and members.</span>
              </div>
              {example} {table && <ClearTable table={table} />}
              <KeptTables id={at.document} kind="votes" />
            </>
          )}
          <FloatingStatus task={task} />
        </div>
      </main>
      <Footer />
    </>
  );
}

/** The files come with the answer on the screen, and wait while that lacks a setting. */
function Downloads({ view: { page, picture, membersFile }, isCounted, task }: { view: RecountView; isCounted: boolean; task: Task }) {
  const offer = (label: string, save: () => void) => (
    <button type="button" disabled={!isCounted} onClick={save}>
      {label}
    </button>
  );
  return (
    <>
      {offer("Save the answer", () => download("recount.html", page))}
      {picture && offer("Chart as SVG", () => download("recount.svg", picture))}
      {picture && offer("Chart as PNG", () => task.run("Saving", async () => download("recount.png", await asPng(picture))))}
      {offer("Save the list of members", () => download("members.csv", membersFile))}
      <span class="hint" role="status">
        {!isCounted && "The answer lacks your latest changes. Count again to see and save them."}
      </span>
    </>
  );
}
