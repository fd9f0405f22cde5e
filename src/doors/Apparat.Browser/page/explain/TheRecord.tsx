import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { ExplanationView, Prominence, RecordEntry, TimeLine } from "../engine/calls";
import { address, amendAddress, useAddress } from "../shell/address";
import { useDraft } from "../shell/draft";
import { FromTheRecord, longestLine } from "./AskTheRecord";
import { runPart } from "./choice";
import { checkAsEssay } from "./Essay";
import { matching } from "./search";
import { Passages } from "./Passages";

const earlierShown = 3;

export function TheRecord({ view: { timeLine, terms } }: { view: ExplanationView }) {
  const { months, entries } = timeLine;
  const now = useAddress();
  const asked = now.find?.slice(0, longestLine) ?? "";
  const linked = months.findIndex(({ id }) => id === now.month);
  // Browsers limit how often the address may change, so it follows only once the visitor lets go or presses Enter.
  const [at, setAt] = useState(timeLine.startAt);
  const [typed, setTyped] = useDraft("search of the record");
  const [showsAll, setShowsAll] = useState(false);
  const [attempt, setAttempt] = useState(0);
  useLayoutEffect(() => setAt(linked < 0 ? timeLine.startAt : linked), [linked]);
  // A link to some words or to a month goes before an earlier search.
  useLayoutEffect(() => void ((asked || linked >= 0) && setTyped(asked)), [asked]);
  const { found, hasAllWords } = useMemo(() => matching(entries, typed), [typed]);
  const explained = matching(
    terms.map((term) => ({ term, fact: { ...term, text: "" }, otherWords: "" })),
    typed,
  );

  function find(words: string, event: Event) {
    event.preventDefault();
    setTyped(words);
    if (words === asked) setAttempt(attempt + 1);
    amendAddress({ find: words });
  }

  function scrub(month: number) {
    setAt(month);
    setTyped("");
    setShowsAll(false);
  }

  return (
    <div class="halves record">
      <div>
        <form class="asking" role="search" onSubmit={(e) => find(typed, e)}>
          <label>
            Search, or check a claim
            <input
              type="search"
              value={typed}
              onInput={(e) =>
                e.currentTarget.value.length > longestLine ? checkAsEssay(e.currentTarget.value) : setTyped(e.currentTarget.value)
              }
            />
          </label>
          <button class="primary">Check</button>
        </form>
        <p class="look-ups">
          {timeLine.lookUps.map((words) => (
            <button key={words} class="link" onClick={(e) => find(words, e)}>
              {words}
            </button>
          ))}
        </p>
        <div class={typed ? "wide-only" : undefined}>
          {" "}
          <Lanes timeLine={timeLine} at={at} marked={typed ? found : entries} onScrub={scrub} />
        </div>
      </div>
      <div class="dated">
        {explained.hasAllWords && (
          <div class="landmarks">
            <Passages of={explained.found.map(({ term }) => term)} />
          </div>
        )}
        {typed === asked && asked.trim().split(/\s+/).length > 2 && <FromTheRecord key={`${attempt} ${asked}`} line={asked} />}
        <div role="status">
          {typed && (
            <h2>{found.length ? `Facts with ${hasAllWords ? "" : "some of "}these words: ${found.length}` : "No fact has these words"}</h2>
          )}
        </div>
        {typed ? <Facts of={found} /> : showsAll ? <Facts of={entries} /> : <Month timeLine={timeLine} at={at} />}
        {!typed && (
          <button class="link" onClick={() => setShowsAll(!showsAll)}>
            {showsAll ? "Show one month" : `Show all ${entries.length} facts`}
          </button>
        )}
      </div>
    </div>
  );
}

const Facts = ({ of }: { of: RecordEntry[] }) => <Passages of={of.map(({ fact }) => fact)} />;

function Month({ timeLine: { months, entries }, at }: { timeLine: TimeLine; at: number }) {
  const ofThisMonth = (kind: Prominence) => entries.filter(({ month, prominence }) => month === at && prominence === kind);
  const doubtful = ofThisMonth("Doubtful");
  const earlier = entries.filter(({ month, prominence }) => month < at && prominence !== "Doubtful");
  return (
    <>
      <h2>{months[at]!.name}</h2>
      <div class="hint">{months[at]!.members}</div>
      <div class="landmarks">
        <Facts of={ofThisMonth("Landmark")} />
      </div>
      <Facts of={ofThisMonth("Ordinary")} />
      {doubtful.length > 0 && (
        <details>
          <summary>Less certain: check before you quote ({doubtful.length})</summary>
          <Facts of={doubtful} />
        </details>
      )}
      <h3>Before that</h3>
      <Facts of={earlier.slice(-earlierShown).reverse()} />
    </>
  );
}

function Lanes({ timeLine, at, marked, onScrub }: { timeLine: TimeLine; at: number; marked: RecordEntry[]; onScrub(month: number): void }) {
  const { title, months, lanes } = timeLine;
  const left = (month: number) => ({ left: `${(100 * month) / months.length}%` });
  const rows = [...lanes, { name: "Facts", sits: months.map((_, i) => marked.some(({ month }) => month === i)) }];
  return (
    <>
      <h2>{title}</h2>
      <p class="hint">Drag through the years: {months[at]!.name}</p>
      <div class="lanes">
        <div aria-hidden="true">
          {rows.map(({ name, sits }) => (
            <div key={name} class={sits[at] ? "lane sits" : "lane"}>
              <span>{name}</span>
              {sits.map((yes) => (yes ? <b /> : <i />))}
            </div>
          ))}
        </div>
        <div class="years" aria-hidden="true">
          {months.map(({ year }, i) => year !== months[i - 1]?.year && <span style={left(i)}>{year}</span>)}
        </div>
        <input
          type="range"
          aria-label="Month"
          aria-valuetext={`${months[at]!.name}. ${months[at]!.members}`}
          max={months.length - 1}
          value={at}
          onInput={(e) => onScrub(e.currentTarget.valueAsNumber)}
          onChange={(e) => amendAddress({ ...runPart(address()), month: months[e.currentTarget.valueAsNumber]!.id, find: "" })}
        />
        <div class="cursor" style={left(at + 0.5)} />
      </div>
    </>
  );
}
