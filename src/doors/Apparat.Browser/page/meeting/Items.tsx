import { useRef, useState } from "preact/hooks";
import type { ItemKind } from "../engine/calls";
import { useDraft } from "../shell/draft";
import { earlierName } from "./candidates";
import { Fields, Input, linesOf, pairsIn, textOfPairs } from "./fields";
import { whole, type Agenda, type At } from "./useAgenda";

export interface ItemProps {
  agenda: Agenda;
  at: At;
}

const namesPresent = "names-present";
const titles = { Motion: "The motion or item", Election: "Election of", Report: "The report" };
const kinds = { Motion: "a motion", Election: "an election", Report: "a report or discussion, without a vote" };

const kindAt = ({ agenda, at }: ItemProps) => agenda.view.items[at.item - 1]!.kind;

export const isAmendment = ({ agenda, at }: ItemProps) => "amendment" in agenda.voteAt(at)!.fields;

export const isElection = (props: ItemProps) => kindAt(props) === "Election" && !isAmendment(props);

export function AddItems({ agenda }: { agenda: Agenda }) {
  const [isAdding, setAdding] = useState(false);
  const [text, setText] = useDraft("new items");
  // The text stays until it is on the agenda, so that a reload meanwhile loses nothing.
  async function add() {
    setAdding(true);
    if (await agenda.apply({ action: "Add", item: 0, text })) setText((now) => now.replace(text, "").trimStart());
    setAdding(false);
  }
  return (
    <div class="new-items">
      <label>
        New items, one a line
        <textarea rows={3} value={text} onInput={(e) => setText(e.currentTarget.value)} />
      </label>
      <p class="hint">Such as “Treasurer’s report”, “That the accounts be approved” or “Elect a Treasurer: Ada, Bo”.</p>
      <button class="primary" disabled={!text.trim() || isAdding} onClick={add}>
        Add to the agenda
      </button>
    </div>
  );
}

/** Votes stay with a name wherever it moves, and also while it is mended. A new name starts with nothing. */
export function Candidates({ agenda, at }: ItemProps) {
  const totals = pairsIn(agenda.get(at, "candidates"));
  // Keystroke by keystroke, any name can become any other. So the names are compared with those before the typing began.
  const before = useRef(totals);

  function rename(text: string) {
    const names = linesOf(text).map((name) => name.trim());
    const origin = (name: string, among: string[]) => earlierName(name, among, [...before.current.keys()]);
    const successor = (name: string) => names.find((one) => origin(one, names) === (origin(name, [...totals.keys()]) ?? name));
    for (const key of ["elected", "by lot", "casting vote"]) {
      const picked = linesOf(agenda.get(at, key));
      const staying = picked.filter((name) => !totals.has(name) || successor(name));
      if (staying.length < picked.length) agenda.set(at, key, staying.join("\n"));
    }
    agenda.set(at, "candidates", textOfPairs(names.map((name) => [name, before.current.get(origin(name, names) ?? "") ?? ""])));
  }

  return (
    <div onFocusIn={() => (before.current = totals)}>
      <Input label="Candidates, one a line" kind="lines" value={[...totals.keys()].join("\n")} onChange={rename} />
    </div>
  );
}

export const Places = (props: ItemProps) => <Fields {...props} kind="number" labels={{ places: "Places to fill, if several" }} />;

export const Note = (props: ItemProps) => <Fields {...props} kind="lines" labels={{ note: "Note for the minutes" }} />;

export const Movers = (props: ItemProps) => (
  <Fields
    {...props}
    list={namesPresent}
    labels={{ "moved by": isElection(props) ? "Proposed by" : "Moved by", "seconded by": "Seconded by" }}
  />
);

export const Officers = ({ agenda }: { agenda: Agenda }) => (
  <Fields agenda={agenda} list={namesPresent} labels={{ chair: "In the chair", secretary: "Secretary" }} />
);

/** Offers those who came wherever a name is typed. */
export function NamesPresent({ agenda }: { agenda: Agenda }) {
  const names = agenda.get(whole, "names");
  return (
    <datalist id={namesPresent}>
      {names.split(names.includes("\n") ? "\n" : /[,;]/).map((name) => name.trim() && <option value={name.trim()} />)}
    </datalist>
  );
}

/** What an item says. That can be put right without touching its votes. */
export function ItemWords(props: ItemProps) {
  const { agenda, at } = props;
  const kind = kindAt(props);
  const hasVotes = agenda.view.items[at.item - 1]!.votes.some((vote) => vote.result);

  return (
    <>
      <Fields {...props} labels={{ [kind.toLowerCase()]: titles[kind] }} />
      {kind === "Election" && !hasVotes && <Candidates {...props} />}
      {kind === "Election" && !hasVotes && <Places {...props} />}
      {kind === "Motion" && <Fields {...props} kind="lines" labels={{ wording: "Its full wording, if longer" }} />}
      {kind !== "Report" && <Movers {...props} />}
      <Note {...props} />
      {!hasVotes && <OtherKinds {...props} />}
    </>
  );
}

/** Apparat guesses the kind of an item from its words. Until it has a result, these put that right. */
export function OtherKinds(props: ItemProps) {
  const { agenda, at } = props;
  const kind = kindAt(props);
  const unvoted = { decision: "", candidates: "", for: "", against: "", result: "" };
  const turnInto = (other: string) =>
    agenda.apply({ action: "Set", item: at.item, fields: { [other.toLowerCase()]: agenda.get(at, kind.toLowerCase()), ...unvoted } });
  return (
    <p class="actions">
      {(Object.keys(kinds) as ItemKind[]).map(
        (other) =>
          other !== kind && (
            <button class="link" onClick={() => turnInto(other)}>
              Make it {kinds[other]}
            </button>
          ),
      )}
    </p>
  );
}
