import { useContext, useId } from "preact/hooks";
import type { RulesSheetLineView, GivenAnswer, OptionView } from "../engine/calls";
import { useDraft } from "../shell/draft";
import { OpenText } from "./Quote";
import type { Settle } from "./settle";

const mostFound = 6;

/** A form for any answer to a question, and for the sentence that gives it. */
export function OtherAnswer({ fact, onAnswer }: { fact: RulesSheetLineView; onAnswer: Settle<GivenAnswer> }) {
  const { sentences } = useContext(OpenText);
  const group = useId();
  const empty = { picked: [] as OptionView[], figure: "", search: "", chosen: fact.isSilent ? undefined : fact.clauses[0]?.id };
  const [{ picked, figure, search, chosen }, setTyped, forget] = useDraft(`answer ${fact.id}`, empty);
  const change = (part: Partial<typeof empty>) => setTyped((before) => ({ ...before, ...part }));

  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  const found =
    words.length === 0
      ? fact.clauses
      : [...sentences.values()].filter((s) => words.every((word) => `${s.citation} ${s.text}`.toLowerCase().includes(word)));
  const listed = found.slice(0, mostFound);
  const answer = figure.trim() || picked.map((option) => option.answer).join("+");
  const sentence = listed.find(({ id }) => id === chosen)?.id;

  function pick(option: OptionView, isOn: boolean) {
    const others = picked.filter((other) => other.answer !== option.answer && other.joins && option.joins);
    change({ picked: isOn ? [...others, option] : others, figure: "" });
  }

  async function submit(event: Event) {
    event.preventDefault();
    if (sentence && (await onAnswer({ id: fact.id, answer, sentences: [sentence] }))) forget();
  }

  const { options } = fact.form;
  return (
    <form class="other-answer" onSubmit={submit}>
      <fieldset>
        <legend>{options[0]?.joins ? "Tick all who have a part in it" : "Your answer"}</legend>
        {options.map((option) => (
          <label class="pick">
            <input
              type={options[0]!.joins ? "checkbox" : "radio"}
              name={`${group}-answer`}
              checked={picked.some((p) => p.answer === option.answer)}
              onChange={(e) => pick(option, e.currentTarget.checked)}
            />
            {option.label}
          </label>
        ))}
        {fact.form.figure && (
          <label>
            <span class="hint">{fact.form.figure}</span>
            <input
              maxLength={200}
              spellcheck={false}
              value={figure}
              onInput={(e) => change({ figure: e.currentTarget.value, picked: [] })}
            />
          </label>
        )}
      </fieldset>
      <fieldset>
        <legend>The clause that says so</legend>
        <label>
          <span class="hint">Find another by its number or its words</span>
          <input type="search" spellcheck={false} value={search} onInput={(e) => change({ search: e.currentTarget.value })} />
        </label>
        {listed.map(({ id, citation, shown }) => (
          <label key={id} class="pick">
            <input type="radio" name={`${group}-clause`} checked={id === sentence} onChange={() => change({ chosen: id })} />
            <span>
              <cite>{citation}</cite> {shown}
            </span>
          </label>
        ))}
        <p class="hint" role="status">
          {found.length === 0 && words.length > 0 && "No sentence has these words."}
          {found.length > mostFound && `${found.length - mostFound} more have these words. Add a word to narrow it down.`}
        </p>
      </fieldset>
      <button class="primary" disabled={!answer || !sentence}>
        Confirm this answer
      </button>
    </form>
  );
}
