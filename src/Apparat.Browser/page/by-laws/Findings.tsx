import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";
import type { CheckView, FindingView, ReviewPointView } from "../engine/calls";
import { amendAddress } from "../shell/address";
import { BoardSeats } from "./BoardSeats";
import type { Settle } from "./Check";
import { Control, ControlQuestions } from "./Control";
import { quotes } from "./Quote";

/** Who is in control, the few gravest points, and the other weak points one step away. */
export function Findings({
  view,
  settle,
  onModel,
  children,
}: {
  view: CheckView;
  settle: Settle;
  onModel(): void;
  children: ComponentChildren;
}) {
  const { control, controlQuestion } = view;
  const others = view.findings.filter(({ key }) => !view.points.some((point) => point.key === key));
  return (
    <section class="findings" aria-labelledby="findings">
      <h2 id="findings">What can go wrong</h2>
      {control?.answer.warning ? <Control control={control} /> : <p class="summary">{view.opening}</p>}
      {controlQuestion && <ControlQuestions question={controlQuestion} settle={settle} />}
      {view.seats && <BoardSeats key={view.seats.words} seats={view.seats} settle={settle} />}
      <p class="on-screen">
        <button onClick={onModel}>{view.isReadByModel ? "Let a chatbot read it again" : "Get a better review with a chatbot"}</button>
      </p>
      {children}
      {view.points.map((point) => (
        <Point key={point.key} point={point} settle={settle} canFix={view.findings.some(({ key }) => key === point.key)} />
      ))}
      {control && !control.answer.warning && <Control control={control} />}
      <details class="afterword">
        <summary>{view.rest || "What this check rests on"}</summary>
        {view.otherModelPoints.map((point) => (
          <Point key={point.key} point={point} settle={settle} canFix={false} />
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

function Point({ point, settle, canFix }: { point: ReviewPointView; settle: Settle; canFix: boolean }) {
  const title = useId();
  const { key, check, certainty } = point;
  // The second half of a double click would judge the next point unseen.
  const judge = (isThere: boolean) => (event: MouseEvent) => event.detail <= 1 && settle({ verdict: { key, isThere } });
  return (
    <article class={check ? "card finding likely" : "card finding"} aria-labelledby={title}>
      <span class={`badge ${certainty === "certain" ? "Error" : "Warning"}`}>{certainty}</span>
      <h3 id={title}>{point.statement}</h3>
      <p>{point.effect}</p>
      {quotes(point.clauses)}
      {check && <Detail label="Check" text={check} />}
      {point.fix && <Detail label="Fix" text={point.fix} />}
      {check && (
        <div class="actions">
          <button aria-describedby={title} class="primary" onClick={judge(true)}>
            Yes, accept
          </button>
          <button aria-describedby={title} onClick={judge(false)}>
            No, dismiss
          </button>
        </div>
      )}
      {canFix && <Actions about={key} title={title} hasStory={point.steps.length > 1} />}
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
      <Actions about={finding.key} title={title} hasStory={finding.steps.length > 1} />
    </article>
  );
}

function Actions({ about, title, hasStory }: { about: string; title: string; hasStory: boolean }) {
  return (
    <div class="actions">
      {hasStory && (
        <button aria-describedby={title} onClick={() => amendAddress({ show: about })}>
          Show me
        </button>
      )}
      <button aria-describedby={title} class="primary" onClick={() => amendAddress({ fix: about })}>
        Fix it
      </button>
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
