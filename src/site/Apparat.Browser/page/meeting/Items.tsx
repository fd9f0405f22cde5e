import { readNote, writeNote } from "../organisation/store";
import { Fields, Input, linesOf, pairsIn, textOfPairs } from "./fields";
import type { Agenda } from "./useAgenda";

export interface ItemProps {
  agenda: Agenda;
  /** Its number on the agenda. */
  item: number;
}

const note = "new items";

export const isElection = ({ agenda, item }: ItemProps) => "election" in agenda.view.items[item - 1]!.fields;

export function AddItems({ agenda, id }: { agenda: Agenda; id: string }) {
  const text = readNote<string>(id, note) ?? "";
  async function add() {
    void writeNote(id, note, undefined);
    if (!(await agenda.apply({ action: "Add", item: 0, text }))) void writeNote(id, note, text);
  }
  return (
    <div class="new-items">
      <label>
        New items, one a line
        <textarea rows={3} value={text} onInput={(e) => writeNote(id, note, e.currentTarget.value)} />
      </label>
      <p class="hint">Such as “That the accounts be approved” or “Elect a Treasurer: Ada, Bo”.</p>
      <button class="primary" disabled={!text.trim()} onClick={add}>
        Add to the agenda
      </button>
    </div>
  );
}

export function Candidates({ agenda, item }: ItemProps) {
  const totals = pairsIn(agenda.get(item, "candidates"));
  const rename = (names: string) =>
    agenda.set(item, "candidates", textOfPairs(linesOf(names).map((name) => [name, totals.get(name.trim()) ?? ""])));
  return (
    <>
      <Input label="Candidates, one a line" kind="lines" value={[...totals.keys()].join("\n")} onChange={rename} />
      <Fields {...{ agenda, item }} kind="number" labels={{ places: "Places to fill, if several" }} />
    </>
  );
}

export const Movers = (props: ItemProps) => (
  <Fields {...props} labels={{ "moved by": isElection(props) ? "Proposed by" : "Moved by", "seconded by": "Seconded by" }} />
);

/** What an item says. That can be put right without touching its vote. */
export function ItemWords(props: ItemProps) {
  const { agenda, item } = props;
  const [own, other] = isElection(props) ? (["election", "motion"] as const) : (["motion", "election"] as const);
  const isOpen = !!agenda.view.items[item - 1]!.open;
  const turn = () =>
    agenda.apply({
      action: "Set",
      item,
      fields: { [other]: agenda.get(item, own), decision: "", candidates: "", for: "", against: "", result: "" },
    });
  return (
    <>
      <Fields {...props} labels={{ [own]: isElection(props) ? "Election of" : "The motion or item" }} />
      {isElection(props) ? (
        isOpen && <Candidates {...props} />
      ) : (
        <Fields {...props} kind="lines" labels={{ wording: "Its full wording, if longer" }} />
      )}
      <Movers {...props} />
      <Fields {...props} kind="lines" labels={{ note: "Note for the minutes" }} />
      {isOpen && (
        <p>
          <button class="link" onClick={turn}>
            {isElection(props) ? "Make it a motion" : "Make it an election"}
          </button>
        </p>
      )}
    </>
  );
}
