import { Fragment } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { CheckView, VisitorImportChoices, SentenceStatus, SentenceView } from "../engine/calls";
import { amendAddress } from "../shell/address";
import { Reading, statusNames } from "./Reading";
import { withEntry, type Session } from "./session";

// Drawing a very long document at once would freeze the page.
const clausesPerPart = 200;

interface Props {
  view: CheckView;
  choices: VisitorImportChoices;
  choose: Session["choose"];
  selected?: string;
  onClose(): void;
}

const select = (sentence?: string) => amendAddress({ sentence });

export function DocumentPane({ view, choices, choose, selected, onClose }: Props) {
  const text = useRef<HTMLDivElement>(null);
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

  const focusSelected = () => text.current!.querySelector<HTMLElement>("[aria-expanded=true]")?.focus();
  useLayoutEffect(() => {
    if (place < 0) return;
    setTurnedTo(part);
    text.current!.querySelector(".reading")?.scrollIntoView({ block: "nearest" });
    focusSelected();
  }, [selected]);

  function turn(to: number, status?: SentenceStatus) {
    select();
    setFilter(status);
    setTurnedTo(to);
    text.current!.scrollTo(0, 0);
  }

  function read(sentence: SentenceView, as?: string[]) {
    focusSelected();
    choose(({ readings }) => ({ readings: withEntry(readings, sentence.key, as) }));
  }

  return (
    <section class="card document" aria-labelledby="document">
      <div class="document-head">
        <div class="actions">
          <h2 id="document" tabIndex={-1}>
            Your document
          </h2>
          <button onClick={onClose}>Back</button>
        </div>
        <p class="hint">Select a sentence to see how it was read, or to correct it.</p>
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
      </div>
      <div class="document-text" ref={text}>
        {view.notices.map((notice) => (
          <p class="notice">{notice}</p>
        ))}
        {clauses.length === 0 && <p class="hint">There are no such sentences.</p>}
        {clauses.slice(part * clausesPerPart, (part + 1) * clausesPerPart).map((clause, i, drawn) => (
          <Fragment key={clause.sentences[0]!.id}>
            {clause.headings.map(
              (heading, depth) => heading !== drawn[i - 1]?.headings[depth] && heading !== view.title && <h3>{heading}</h3>,
            )}
            <p class="clause">
              {clause.number && clause.number !== drawn[i - 1]?.number && <span class="number">{clause.number} </span>}
              {clause.sentences.map((s) => (
                <Sentence sentence={s} isSelected={isSelected(s)} isWeak={pointsAt(s).length > 0} />
              ))}
            </p>
            {clause.sentences.filter(isSelected).map((s) => (
              <Reading
                key={s.id}
                sentence={s}
                points={pointsAt(s)}
                place={`${open.indexOf(s) + 1} of ${open.length}`}
                chosen={choices.readings[s.key]}
                onChoose={(as) => read(s, as)}
                onNext={nextOpen && (() => select(nextOpen.id))}
              />
            ))}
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
