import { Fragment } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { ClauseView, SentenceStatus, SentenceView } from "../engine/calls";
import { amendAddress } from "../shell/address";
import { marginOf } from "./margin";
import { Reading, statusNames } from "./Reading";
import { FactCard } from "./RuleCard";
import { withEntry, type Opened, type Session } from "./session";
import type { Settle } from "./settle";

// Drawing a very long document at once would freeze the page.
const clausesPerPart = 600;

interface Props {
  opened: Opened;
  choose: Session["choose"];
  settle: Settle;
  selected?: string;
  onBack?: () => void;
}

const select = (sentence?: string) => amendAddress({ sentence });

/** The visitor's own text, with the rules in its margin. */
export function DocumentPane({ opened: { view, version }, choose, settle, selected, onBack }: Props) {
  const margin = useMemo(() => marginOf(view), [view]);
  const pane = useRef<HTMLElement>(null);
  const [isMarked, setMarked] = useState(false);
  const [filter, setFilter] = useState<SentenceStatus>();
  const sentences = useMemo(() => view.clauses.flatMap((c) => c.sentences), [view]);
  const isSelected = (s: SentenceView) => s.id === selected;
  const clauses = view.clauses.filter((c) => !filter || c.sentences.some((s) => s.status === filter || isSelected(s)));
  const pointsAt = (s: SentenceView) => view.points.filter((point) => point.clauses.some(({ id }) => id === s.id));
  const open = sentences.filter((s) => s.status === "Open");
  const nextOpen = [...sentences.slice(sentences.findIndex(isSelected) + 1), ...sentences].find(
    (s) => s.status === "Open" && !isSelected(s),
  );

  const [turnedTo, setTurnedTo] = useState(0);
  const parts = Math.ceil(clauses.length / clausesPerPart);
  const place = clauses.findIndex((c) => c.sentences.some(isSelected));
  const part = place >= 0 ? Math.floor(place / clausesPerPart) : Math.min(turnedTo, Math.max(0, parts - 1));

  const focusSelected = () => pane.current!.querySelector<HTMLElement>(".sentence[aria-expanded=true]")?.focus();
  useLayoutEffect(() => {
    if (place < 0) return;
    setTurnedTo(part);
    pane.current!.querySelector(".reading")?.scrollIntoView({ block: "nearest" });
    focusSelected();
  }, [selected]);

  function turn(to: number, status?: SentenceStatus) {
    select();
    setFilter(status);
    setTurnedTo(to);
    if (to !== part) pane.current!.scrollIntoView();
  }

  function mark(isWanted: boolean) {
    setMarked(isWanted);
    if (!isWanted) setFilter(undefined);
  }

  function read(sentence: SentenceView, as?: string[]) {
    focusSelected();
    return choose(({ readings }) => ({ readings: withEntry(readings, sentence.key, as) }));
  }

  function passage(clause: ClauseView, before?: ClauseView) {
    const facts = margin.get(clause)!;
    const isRule = (s: SentenceView) => facts.some((fact) => fact.clauses[0]?.id === s.id);
    return (
      <div class="passage">
        <div>
          <p class="clause">
            {clause.number && clause.number !== before?.number && <span class="number">{clause.number} </span>}
            {clause.sentences.map((s) =>
              isMarked || isSelected(s) ? (
                <Sentence sentence={s} isSelected={isSelected(s)} isWeak={pointsAt(s).length > 0} />
              ) : (
                <>
                  <span class={pointsAt(s).length > 0 ? "mark weak" : isRule(s) ? "mark rule" : undefined}>{s.text}</span>{" "}
                </>
              ),
            )}
          </p>
          {clause.sentences.filter(isSelected).map((s) => (
            <Reading
              key={s.id}
              sentence={s}
              points={pointsAt(s)}
              place={`${open.indexOf(s) + 1} of ${open.length}`}
              chosen={version.choices.readings[s.key]}
              onChoose={(as) => read(s, as)}
              onNext={nextOpen && (() => select(nextOpen.id))}
              onBack={onBack}
            />
          ))}
        </div>
        <div class="margin">
          {facts.map((fact) => (
            <FactCard key={fact.id} fact={fact} settle={settle} isBesideClause />
          ))}
        </div>
      </div>
    );
  }

  return (
    <section ref={pane} class="card document" aria-label="Your document">
      <details class="document-head on-screen" onToggle={(event) => mark(event.currentTarget.open)}>
        <summary>See how each sentence was read</summary>
        <p class="hint">Select a sentence to see its reading, or to correct it.</p>
        <div class="filters" role="group" aria-label="Sentences to show">
          <button aria-pressed={!filter} onClick={() => turn(0)}>
            All
          </button>
          {(["Read", "Open", "Aside"] as const).map((status) => (
            <button aria-pressed={filter === status} onClick={() => turn(0, status)}>
              <span id={`status-${status}`} class={`mark ${status}`}>
                {statusNames[status]}
              </span>{" "}
              {sentences.filter((s) => s.status === status).length}
            </button>
          ))}
        </div>
        {view.notices.map((notice) => (
          <p class="notice">{notice}</p>
        ))}
      </details>
      <div class="document-text">
        {clauses.length === 0 && <p class="hint">There are no such sentences.</p>}
        {clauses.slice(part * clausesPerPart, (part + 1) * clausesPerPart).map((clause, i, drawn) => (
          <Fragment key={clause.sentences[0]!.id}>
            {clause.headings.map(
              (heading, depth) => heading !== drawn[i - 1]?.headings[depth] && heading !== view.title && <h2>{heading}</h2>,
            )}
            {passage(clause, drawn[i - 1])}
          </Fragment>
        ))}
      </div>
      {parts > 1 && (
        <div class="actions parts">
          <button disabled={part === 0} onClick={() => turn(part - 1, filter)}>
            Earlier
          </button>
          Part {part + 1} of {parts}
          <button disabled={part === parts - 1} onClick={() => turn(part + 1, filter)}>
            Later
          </button>
        </div>
      )}
    </section>
  );
}

// Not a <button>, which cannot run on from one line to the next.
function Sentence({
  sentence: { id, text, status, leftOut },
  isSelected,
  isWeak,
}: {
  sentence: SentenceView;
  isSelected: boolean;
  isWeak: boolean;
}) {
  const toggle = (event: Event) => {
    event.preventDefault();
    select(isSelected ? undefined : id);
  };
  return (
    <>
      <span
        class={`sentence mark ${status}${isWeak ? " weak" : ""}`}
        role="button"
        tabIndex={0}
        aria-expanded={isSelected}
        aria-describedby={`status-${status}`}
        onClick={toggle}
        onKeyDown={(e) => (e.key === "Enter" || e.key === " ") && toggle(e)}
      >
        {text}
        {isWeak && <small> weak point</small>}
        {status === "Read" && !isWeak && leftOut.length > 0 && <small> read in part</small>}
      </span>{" "}
    </>
  );
}
