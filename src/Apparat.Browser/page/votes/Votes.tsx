import { useRef, useState } from "preact/hooks";
import { mostBytes, type RecountOptions, type RecountView } from "../engine/calls";
import { askShipped, base64 } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { sendToSeats } from "../seats/list";
import { download, useDrop } from "../shell/files";
import { Markup } from "../shell/Markup";
import { Footer, type Door } from "../shell/Site";
import { TaskStatus, useTask } from "../shell/task";
import { Appointers, Reading, Rules } from "./Setup";

export const votes: Door = { id: "votes", title: "Recount votes", Page: Votes, parts: ["history"] };

/** Files by name, in Base64. Without any, the engine reads the example. */
type Files = Record<string, string>;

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

// Kept while the visitor looks at other pages, and never stored.
const kept: { files: Files; options: RecountOptions; view?: RecountView } = { files: {}, options: usual };

const addsToVotes = (file: File) => /^(members|renewals|unable)\.csv$/i.test(file.name);

function ask(files: Files, options: RecountOptions, isForSaving: boolean, watch: Watch) {
  const appointers = Object.fromEntries(Object.entries(options.appointers).map(([name, by]) => [name, by.trim()]));
  return askShipped("recount", { files, options: { ...options, appointers }, isForSaving }, watch);
}

function Votes() {
  const task = useTask();
  const picker = useRef<HTMLInputElement>(null);
  const [{ files, options, view }, show] = useState({ ...kept });
  const isOver = useDrop(take);
  const isExample = Object.keys(files).length === 0;
  // The settings stand between the two.
  const [verdict, pictures] = view?.answer.split("</header>") ?? [];
  const keep = (part: Partial<typeof kept>) => show({ ...Object.assign(kept, part) });
  const change = (part: Partial<RecountOptions>) => keep({ options: { ...kept.options, ...part } });

  async function read(next: Files, chosen: RecountOptions, watch: Watch) {
    const answer = await ask(next, chosen, false, watch);
    // What the visitor has typed meanwhile stays.
    if (!watch.signal.aborted) keep(next === kept.files ? { view: answer } : { files: next, options: chosen, view: answer });
  }

  function take(dropped: File[]) {
    task.run("Reading the votes", async (watch) => {
      if (dropped.reduce((sum, file) => sum + file.size, 0) > mostBytes)
        throw new Error(`That is too large. Choose up to ${mostBytes >> 20} MB.`);
      const given: Files = Object.fromEntries(
        await Promise.all(dropped.map(async (file) => [file.name, await base64(await file.arrayBuffer())])),
      );
      const isMore = !isExample && dropped.every(addsToVotes);
      if (!isMore && (await sendToSeats(dropped, watch))) return;
      await read(isMore ? { ...kept.files, ...given } : given, isMore ? { ...kept.options, appointers: {}, by: [] } : usual, watch);
    });
  }

  function picked(input: HTMLInputElement) {
    if (input.files?.length) take([...input.files]);
    // So that the same file can be chosen again after it has been edited.
    input.value = "";
  }

  function count(event: Event) {
    event.preventDefault();
    task.run("Counting", (watch) => read(kept.files, kept.options, watch).then(() => scrollTo(0, 0)));
  }

  const save = () =>
    task.run("Saving the answer", async (watch) => {
      const page = await ask(files, options, true, watch);
      if (page.question) throw new Error(page.question);
      download("recount.html", page.answer);
    });

  const choose = (
    <button class={view ? undefined : "primary"} onClick={() => picker.current!.click()}>
      {view ? "Choose other files" : "Choose files"}
    </button>
  );

  const example = (
    <button onClick={() => task.run("Reading the votes", (watch) => read({}, { ...usual, by: ["Howard"] }, watch))}>
      See an example: the High Court of Australia
    </button>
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
                <strong>{isExample ? "High Court of Australia, 1995 to 2020" : Object.keys(files).join(", ")}</strong>
                {choose}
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
                <div class="actions">
                  <button class="primary">Count again</button>
                  {view.answer && (
                    <>
                      <button type="button" onClick={save}>
                        Save the answer
                      </button>
                      <button type="button" onClick={() => download("members.csv", view.membersFile)}>
                        Save the list of members
                      </button>
                    </>
                  )}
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
              {example}
            </>
          )}
          <div class="floating">
            <TaskStatus task={task} />
          </div>
        </div>
      </main>
      <Footer>
        {view && isExample && (
          <span>
            Data: Australian High Court Database 1.1 (Leslie, Robinson, Smyth and Jacobi), CC BY 4.0, with changes. “For” means with the
            majority.
          </span>
        )}
      </Footer>
    </>
  );
}
