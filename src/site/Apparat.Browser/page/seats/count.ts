import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { historyOf, keyOf } from "../by-laws/history";
import type { SeatsForm, SeatsView } from "../engine/calls";
import { askSeatsWithRules, askShipped, today } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { readNote, writeNote } from "../organisation/store";
import { change, contentsOf, countOnce, filesOf, fingerprintsOf, namesOf, settingsOf, type Table } from "../organisation/tables";
import type { Task } from "../shell/task";

/** What the visitor has said about a list. */
export type Said = Omit<SeatsForm, "today"> & { usesByLaws?: boolean };

interface Shown {
  said: Said;
  view: SeatsView;
  /** While a question is open: what was said at the last count, to go back to. */
  before?: Said;
}

const leadersFolder = "leaders/";
const isLeaders = (name: string) => name.startsWith(leadersFolder);

export const formOf = (said: Said): SeatsForm => ({ ...said, today: today() });

/** Counts a kept list, or else a shipped example, again after every change. */
export function useCount(table: Table | undefined, example: string, task: Task) {
  const [ofExample, setOfExample] = useState<Partial<Said>>({});
  const [shown, setShown] = useState<Shown>();
  const lastCounted = useRef(table && readNote<Said>(table.document, `${table.list} counted`));
  const saidNow = (): Said => ({ succeeds: [], reading: [], usesByLaws: true, ...(table ? settingsOf<Said>(table) : ofExample) });
  const said = saidNow();
  const names = table ? namesOf(table) : [example];
  const [name, leaders] = [names.find((name) => !isLeaders(name)) ?? "", names.find(isLeaders)];
  const leadersName = leaders?.slice(leadersFolder.length);
  const byLaws = historyOf(table?.document)?.version;
  const rules = said.usesByLaws ? byLaws : undefined;
  const input = [formOf(said), rules && keyOf(rules)];

  async function ask(isForSaving: boolean, watch: Watch) {
    const files = table ? await filesOf(table) : {};
    const list = { name, bytes: files[name], leaders: leaders ? { [leadersName!]: files[leaders]! } : {}, form: formOf(said), isForSaving };
    return rules ? askSeatsWithRules(rules, list, watch) : askShipped("seats", list, watch);
  }

  useLayoutEffect(() => {
    task.run("Counting the seats", async (watch) => {
      const view = await (table ? countOnce(table, input, () => ask(false, watch)) : ask(false, watch));
      const last = lastCounted.current;
      if (!last || view.question || said.body !== last.body) scrollTo(0, 0);
      if (!view.question) lastCounted.current = said;
      if (table) writeNote(table.document, `${table.list} counted`, lastCounted.current);
      setShown({ said, view, before: view.question && last });
    });
  }, [JSON.stringify([input, table && fingerprintsOf(table)])]);

  const say = (next: Said) => (table ? change(table, next) : setOfExample(next));

  const setLeaders = (file?: File) =>
    task.run("Reading the leaders", async () => {
      if (!table) throw new Error("An example takes no table of leaders. Choose your own list first.");
      const [added] = await contentsOf(file ? [file] : []);
      if (leaders) change(table, saidNow(), [[leaders]]);
      if (added) change(table, saidNow(), [[leadersFolder + added[0], added[1]]]);
    });

  return {
    name,
    leadersName,
    byLaws,
    said,
    shown,
    say,
    setLeaders,
    change: (part: Partial<Said>) => say({ ...saidNow(), ...part }),
    forSaving: (watch: Watch) => ask(true, watch),
  };
}
