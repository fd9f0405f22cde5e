import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";
import type { CheckView, ClauseView, FindingView, ReviewPointView } from "../engine/calls";
import { amendAddress } from "../shell/address";
import { BoardSeats } from "./BoardSeats";
import type { Settle } from "./Check";
import { Control } from "./Control";
import { quotes } from "./Quote";

interface Props {
  view: CheckView;
  settle: Settle;
  /** These points stand in the margin of the document, and are only named here. */
  inMargin: ReviewPointView[];
  onPoint(key: string): void;
  onModel(): void;
  onQuestions(): void;
  children: ComponentChildren;
}

/** How control could change, the few gravest points, and the other weak points one step away. */
export function Findings({ view, settle, inMargin, onPoint, onModel, onQuestions, children }: Props) {
  const others = view.findings.filter(({ key }) => !view.points.some((point) => point.key === key));
  return (
    <section class="findings" aria-label="Review">
      {children}
      <Routes view={view} onQuestions={onQuestions} onModel={onModel} />
      <h2>What can go wrong</h2>
      {view.points.map((point) =>
        inMargin.includes(point) ? (
          <button key={point.key} class={point.check ? "to-point unsure" : "to-point"} onClick={() => onPoint(point.key)}>
            {point.check && "Likely: "}
            {point.statement} <cite>{point.clauses[0]!.citation}</cite>
          </button>
        ) : (
          <Point key={point.key} point={point} view={view} settle={settle} />
        ),
      )}
      {view.noPoint && <p class="summary">{view.noPoint}</p>}
      {view.seats && <BoardSeats key={view.seats.words} seats={view.seats} settle={settle} />}
      {view.isReadByModel && <p class="hint source">These rules and points were read by a language model.</p>}
      <details class="afterword">
        <summary>{view.rest || "What this check rests on"}</summary>
        {view.otherModelPoints.map((point) => (
          <Point key={point.key} point={point} settle={settle} view={view} />
        ))}
        {others.map((finding) => (
          <Finding key={finding.key} finding={finding} />
        ))}
        <Remarks title="Common gaps" texts={[view.commonGaps]} />
        <Remarks title="What this check rests on" texts={[...view.basis, view.noLegalAdvice]} />
      </details>
    </section>
  );
}

function Routes({ view: { control, interview, isReadByModel }, onQuestions, onModel }: Pick<Props, "view" | "onQuestions" | "onModel">) {
  const hasQuestions = interview.control.length > 0;
  if (!control && !hasQuestions) return null;
  const isBegun = !!control || isReadByModel;
  const questions = hasQuestions && (
    <p class="on-screen">
      <button onClick={onQuestions}>{isBegun ? "Answer what is still open" : "Answer a few questions"}</button>
    </p>
  );
  return (
    <>
      <h2 class={control ? undefined : "on-screen"}>How control could change</h2>
      {control && <Control control={control} />}
      {isBegun ? (
        questions
      ) : (
        <div class="card next-step on-screen">
          <p>To say who could take control, and how soon, Apparat needs to know more of the rules.</p>
          {questions}
          <button class="link" onClick={onModel}>
            Or find out with a chatbot
          </button>
        </div>
      )}
    </>
  );
}

/** Beside a clause it does not quote that clause again. */
export function Point({ point, view, settle, beside }: { point: ReviewPointView; view: CheckView; settle: Settle; beside?: ClauseView }) {
  const finding = view.findings.find(({ key }) => key === point.key);
  const quoted = point.clauses.filter(({ id }) => !beside?.sentences.some((sentence) => sentence.id === id));
  const title = useId();
  const { key, check } = point;
  // The second half of a double click would judge the next point unseen.
  const judge = (isThere: boolean) => (event: MouseEvent) => event.detail <= 1 && settle({ verdict: { key, isThere } });
  return (
    <article id={`point-${key}`} tabIndex={-1} class={check ? "card finding likely" : "card finding"} aria-labelledby={title}>
      {check && <span class="badge Warning">likely</span>}
      <h3 id={title}>{point.statement}</h3>
      <p>{point.effect}</p>
      {quotes(quoted)}
      {check && <Detail label="Check" text={check} />}
      {point.fix && <Detail label="Fix" text={point.fix} />}
      {check && (
        <div class="actions">
          <button aria-describedby={title} class="primary" onClick={judge(true)}>
            Right
          </button>
          <button aria-describedby={title} onClick={judge(false)}>
            Not so
          </button>
        </div>
      )}
      {finding && <Actions finding={finding} title={title} hasStory={point.steps.length > 1} />}
    </article>
  );
}

function Finding({ finding }: { finding: FindingView }) {
  const title = useId();
  return (
    <article class="card finding" aria-labelledby={title}>
      <span class={`badge ${finding.severity}`}>{finding.level}</span>
      <h3 id={title}>{finding.title}</h3>
      <p>{finding.steps.map((step) => step.text).join(" ")}</p>
      {quotes(finding.clauses)}
      <Details finding={finding} />
      <Actions finding={finding} title={title} hasStory={finding.steps.length > 1} />
    </article>
  );
}

function Actions({ finding: { key, canFix }, title, hasStory }: { finding: FindingView; title: string; hasStory: boolean }) {
  return (
    <div class="actions">
      {hasStory && (
        <button aria-describedby={title} onClick={() => amendAddress({ show: key })}>
          Show me
        </button>
      )}
      {canFix && (
        <button aria-describedby={title} class="primary" onClick={() => amendAddress({ fix: key })}>
          Fix it
        </button>
      )}
    </div>
  );
}

function Detail({ label, text }: { label: string; text: string }) {
  return (
    <p class="detail">
      <b>{label}:</b> {text}
    </p>
  );
}

export function Details({ finding }: { finding: FindingView }) {
  return (
    <>
      {finding.details.map((detail) => (
        <Detail {...detail} />
      ))}
    </>
  );
}

/** Paragraphs under a heading, or nothing if there are none. */
export function Remarks({ title, texts }: { title: string; texts: string[] }) {
  const said = texts.filter((text) => text);
  return said.length === 0 ? null : (
    <>
      <h3 class="label">{title}</h3>
      {said.map((text) => (
        <p>{text}</p>
      ))}
    </>
  );
}
