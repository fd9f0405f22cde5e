import { useEffect, useRef } from "preact/hooks";
import type { ChangeView, ExperimentView, ExplanationView, ShareView } from "../engine/calls";
import { amendAddress, linkTo } from "../shell/address";
import { Markup } from "../shell/Markup";
import { useRuns, type Asked } from "./useRuns";

/** What a setting of the cards or a what-if does, and to whom. */
export function Experiment({ view, asked, shipped }: { view: ExplanationView; asked: Asked; shipped?: ExperimentView }) {
  const { result, problem, done, wanted, hasMore, isRunning, toggle } = useRuns(asked, shipped);
  const top = useRef<HTMLDivElement>(null);
  // On a phone the result lies below the questions.
  useEffect(() => void (asked.question && top.current?.scrollIntoView({ block: "nearest" })), [asked.question]);
  return (
    <section class="card experiment" aria-label="Result" tabIndex={0}>
      <div ref={top} role="status" aria-busy={isRunning}>
        {asked.question && <p class="asked">{asked.question}</p>}
        {result?.says && <p class="says">{result.says}</p>}
        {result?.change && <h3>{result.change.headline}</h3>}
        {result?.change && <p>{result.change.story.join(" ")}</p>}
      </div>
      {problem && <p role="alert">{problem}</p>}
      {hasMore && (
        <div class={isRunning ? "notice working" : "notice"}>
          <span>{!isRunning ? `${done} runs so far` : result ? `Replaying: ${done} of ${wanted} runs` : "Starting the model…"}</span>
          {isRunning && <progress aria-label="Progress" value={done} max={wanted} />}
          <button onClick={toggle}>{isRunning ? "Stop" : "More runs"}</button>
        </div>
      )}
      {result && !result.change && <OnRecord lookUps={view.timeLine.lookUps} texts={[asked.question ?? "", result.says]} />}
      {result && <Questions of={result.instead} />}
      {result?.change && <Chart view={view} change={result.change} isShipped={!!shipped} />}
    </section>
  );
}

const commonWords = (text: string) => text.match(/\b[a-z]{5,}/g) ?? ([] as string[]);

// A look-up may be a myth, so the link must not state it.
const asQuestion = (line: string) => (line.endsWith("?") ? line : line.includes(" ") ? `Is it true that ${line}?` : `What about ${line}?`);

// What the model lacks, the record may have: a look-up on the subject that both the question and the refusal name.
function OnRecord({ lookUps, texts }: { lookUps: string[]; texts: string[] }) {
  const find = lookUps.find((line) => commonWords(line).some((word) => texts.every((text) => commonWords(text).includes(word))));
  return !find ? null : (
    <p>
      Ask the record: <a href={linkTo({ page: "explain", part: "record", find })}>{asQuestion(find)}</a>
    </p>
  );
}

export const Questions = ({ of, chosen }: { of: string[]; chosen?: string }) =>
  of.map((question) => (
    <button key={question} class="offer" aria-pressed={question === chosen} onClick={() => amendAddress({ if: question })}>
      {question}
    </button>
  ));

const Chart = ({ view, change, isShipped }: { view: ExplanationView; change: ChangeView; isShipped: boolean }) => (
  <>
    <Share {...change.wins} />
    <h4>{view.seatsTitle}</h4>
    {change.seats.map((seat) => (
      <Share key={seat.name} {...seat} />
    ))}
    <p class="hint">The upright mark shows the result with nothing changed.</p>
    <Markup html={change.supporters} />
    <p class="hint">
      {change.basis} {isShipped && "The runs came with the site."}
    </p>
    <details>
      <summary>How sure is this? ({change.runs} runs)</summary>
      <p class="exactly">{change.exactly}</p>
      <p class="hint">
        To repeat it: <code>{change.command}</code>
      </p>
    </details>
  </>
);

const Share = ({ name, before, after, beforeText, afterText, isClear }: ShareView) => (
  <div class={isClear ? "share clear" : "share"}>
    <span>{name}</span>
    <span class="track" aria-hidden="true">
      <i style={{ width: `${100 * after}%` }} />
      <i style={{ left: `${100 * before}%` }} />
    </span>
    <span>
      {afterText} {beforeText !== afterText && <small>was {beforeText}</small>}
    </span>
  </div>
);
