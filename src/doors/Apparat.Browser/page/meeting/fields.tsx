import { useState } from "preact/hooks";
import type { CountView } from "../engine/calls";
import type { Corrector } from "./corrector";
import { whole, type Agenda, type At } from "./useAgenda";

export interface PartProps {
  agenda: Agenda;
  by: Corrector;
}

type Kind = "text" | "number" | "date" | "lines";

/** The engine tidies what it saves, so a field shows its own text while somebody types in it. */
export function Input({
  label,
  kind = "text",
  value,
  list,
  onChange,
}: {
  label: string;
  kind?: Kind;
  value: string;
  /** The id of a list of suggestions. */
  list?: string;
  onChange(value: string): void;
}) {
  const [draft, setDraft] = useState<string>();
  const props = {
    value: draft ?? value,
    onBlur: () => setDraft(undefined),
    onInput({ currentTarget: { value } }: { currentTarget: { value: string } }) {
      setDraft(value);
      // While a year is being typed, the field holds the years 2, 20 and 202.
      if (kind !== "date" || !value.startsWith("0")) onChange(value);
    },
  };
  return (
    <label>
      {label}
      {kind === "lines" && <textarea rows={3} {...props} />}
      {kind === "date" && <input type="date" {...props} />}
      {kind === "number" && <input type="text" inputMode="decimal" autocomplete="off" {...props} />}
      {kind === "text" && <input type="text" autocomplete="off" list={list} {...props} />}
    </label>
  );
}

/** Fields of the meeting, an item or a vote, by their keys in the file. */
export const Fields = ({
  agenda,
  at = whole,
  kind = "text",
  list,
  labels,
}: {
  agenda: Agenda;
  at?: At;
  kind?: Kind;
  list?: string;
  labels: Record<string, string | false>;
}) => (
  <div class={`meeting-fields of-${kind}`}>
    {Object.entries(labels).map(
      ([key, label]) =>
        label && (
          <Input key={key} {...{ label, kind, list }} value={agenda.get(at, key)} onChange={(value) => agenda.set(at, key, value)} />
        ),
    )}
  </div>
);

export const linesOf = (text: string) => text.split("\n").filter((line) => line.trim());

/** A field with lines such as "Ada = 16". */
export const pairsIn = (text: string) =>
  new Map(
    linesOf(text)
      .map((line) => line.split(/\s*=\s*(?=[^=]*$)/))
      .map(([name, value = ""]) => [name!, value]),
  );

export const textOfPairs = (pairs: Iterable<string[]>) => [...pairs].map((pair) => pair.join("=")).join("\n");

export const Result = ({ count, problem }: { count?: CountView; problem?: string }) => (
  <div aria-live="polite">
    {(problem || count) && (
      <div class={`meeting-result ${problem ? "Open" : count!.verdict}`}>
        <b>{problem || count!.text}</b>
        {count && [...(count.verdict === "Open" ? count.sums : []), ...count.notes].map((line) => <p>{line}</p>)}
      </div>
    )}
  </div>
);
