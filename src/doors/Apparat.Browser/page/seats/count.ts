import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { historyOf, keyOf } from "../by-laws/history";
import type { SeatsForm, SeatsView } from "../engine/calls";
import { askSeatsWithRules, askShipped, today } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { openFolder, readDraft } from "../organisation/drafts";
import { readNote, writeNote } from "../organisation/store";
import {
  change,
  contentsOf,
  countAndKeep,
  filesOf,
  fingerprintsOf,
  keptCount,
  namesOf,
  settingsOf,
  type Table,
} from "../organisation/tables";
import { useDraft } from "../shell/draft";
import type { Task } from "../shell/task";

/** What the visitor has said about a list. */
type Said = Omit<SeatsForm, "today"> & { usesByLaws?: boolean };

interface Counted {
  view: SeatsView;
  day: string;
}

interface Shown extends Counted {
  said: Said;
  /** While a question is open: what was said at the last count, to go back to. */
  before?: Said;
}

const leadersFolder = "leaders/";
const isLeaders = (name: string) => name.startsWith(leadersFolder);

export const formOf = (said: Said, day = today()): SeatsForm => ({ ...said, today: day });

const rulesOf = (table?: Table) => (table && settingsOf<Said>(table).usesByLaws !== false ? historyOf(table.document)?.version : undefined);

function rulesKey(table: Table) {
  const rules = rulesOf(table);
  return rules && keyOf(rules);
}

/** The count of a list and its by-laws as they are now, though perhaps of an earlier day. */
export const keptSeats = (table: Table) => keptCount<Counted>(table, rulesKey(table));

/** Counts a kept list, or else a shipped example, again after every change. */
export function useCount(table: Table | undefined, example: string, task: Task) {
  const owner = table?.list ?? example;
  const [, setOfExample] = useDraft<Partial<Said>>(`${owner} settings`, {});
  const [remedy, setRemedy] = useDraft(`${owner} remedy`);
  const [shown, setShown] = useState<Shown>();
  // A download may have to wait for a count, and is then of that one.
  const latest = useRef(shown);
  const lastCounted = useRef(table && readNote<Said>(table.document, `${table.list} counted`));
  const settingsNow = () => (table ? settingsOf<Said>(table) : readDraft<Said>(openFolder(), `${owner} settings`));
  const saidNow = (): Said => ({ succeeds: [], reading: [], usesByLaws: true, ...settingsNow() });
  const said = saidNow();
  const byLaws = historyOf(table?.document)?.version;

  function namesNow() {
    const names = table ? namesOf(table) : [example];
    const leaders = names.find(isLeaders);
    return { name: names.find((name) => !isLeaders(name)) ?? "", leaders, leadersName: leaders?.slice(leadersFolder.length) };
  }
  const { name, leaders, leadersName } = namesNow();

  /** Given what the screen shows, it asks for that as files. */
  async function ask(watch: Watch, toSave?: Shown): Promise<Counted> {
    const { said, day } = toSave ?? { said: saidNow(), day: today() };
    const [{ leaders, leadersName }, form, rules] = [
      namesNow(),
      formOf(said, day),
      said.usesByLaws ? historyOf(table?.document)?.version : undefined,
    ];
    const files = table ? await filesOf(table) : {};
    const list = {
      name,
      bytes: files[name],
      leaders: leaders ? { [leadersName!]: files[leaders]! } : {},
      form,
      isForSaving: !!toSave,
      remedy,
    };
    return { day, view: await (rules ? askSeatsWithRules(rules, list, watch) : askShipped("seats", list, watch)) };
  }

  function keptOrNew(isForToday: boolean, watch: Watch) {
    if (!table) return ask(watch);
    const kept = keptSeats(table);
    return kept && (!isForToday || kept.day === today()) ? kept : countAndKeep(table, () => ask(watch), rulesKey(table));
  }

  const count = (isForToday: boolean) =>
    task.run("Counting the seats", async (watch) => {
      const said = saidNow();
      const { view, day } = await keptOrNew(isForToday, watch);
      const last = lastCounted.current;
      if (!last || view.question || said.body !== last.body) scrollTo(0, 0);
      if (!view.question) lastCounted.current = said;
      if (table) writeNote(table.document, `${table.list} counted`, lastCounted.current);
      setShown((latest.current = { said, view, day, before: view.question && last }));
    });

  // By-laws are slow to read, so a new day alone is no reason to read them again.
  const counting = useRef<Promise<unknown>>(undefined);
  useLayoutEffect(
    () => void (counting.current = count(!rulesOf(table))),
    [JSON.stringify([said, table && [rulesKey(table), fingerprintsOf(table)]])],
  );

  const say = (next: Said) => (table ? change(table, next) : setOfExample(next));

  const setLeaders = (file?: File) =>
    task.run("Reading the leaders", async () => {
      if (!table) throw new Error("An example takes no table of leaders. Choose your own list first.");
      const [added] = await contentsOf(file ? [file] : []);
      if (leaders) change(table, saidNow(), [[leaders]]);
      if (added) change(table, saidNow(), [[leadersFolder + added[0], added[1]]]);
    });

  return {
    owner,
    remedy,
    setRemedy,
    name,
    leadersName,
    byLaws,
    said,
    shown,
    say,
    setLeaders,
    async change(part: Partial<Said>) {
      say({ ...saidNow(), ...part });
      // The count begins once the page is drawn again.
      await new Promise((drawn) => setTimeout(drawn));
      return counting.current;
    },
    countAgain: () => count(true),
    forSaving: async (watch: Watch) => (await ask(watch, latest.current)).view,
  };
}
