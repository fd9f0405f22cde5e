import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";
import type { CheckView, ControlView, FindingView, ReviewPointView } from "../engine/calls";
import { amendAddress } from "../shell/address";
import { BoardSeats } from "./BoardSeats";
import { Control } from "./Control";
import { quotes } from "./Quote";
import type { Settle } from "./settle";

interface Props {
  view: CheckView;
  settle: Settle;
}

/** Any route to warn of, and the few gravest points. */
export function Findings({ view, settle, children }: Props & { children: ComponentChildren }) {
  return (
    <section class="findings" aria-label="Review">
      {children}
      {view.control?.answer.warning && <Routes control={view.control} />}
      {view.points.length > 0 && <h2>Possible weak points</h2>}
      {view.points.map((point) => (
        <Point key={point.key} point={point} view={view} settle={settle} />
      ))}
      {view.noPoint && <p class="summary">{view.noPoint}</p>}
      {view.isReadByModel && <p class="hint source">These rules and points were read by a language model.</p>}
    </section>
  );
}

/** All that the review has found beside those. */
export function OtherFindings({ view, settle }: Props) {
  const others = view.findings.filter(({ key }) => !view.points.some((point) => point.key === key));
  return (
    <section class="findings" aria-label="The rest of the review">
      {view.control && !view.control.answer.warning && <Routes control={view.control} />}
      {view.seats && <BoardSeats key={view.seats.words} seats={view.seats} settle={settle} />}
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

const Routes = ({ control }: { control: ControlView }) => (
  <>
    <h2>How control could change</h2>
    <Control control={control} />
  </>
);

function Point({ point: { key, statement, clauses, fix, isOpen, steps }, view, settle }: Props & { point: ReviewPointView }) {
  const finding = view.findings.find((one) => one.key === key);
  const title = useId();
  // The second half of a double click would judge the next point unseen.
  const judge = (isThere: boolean) => (event: MouseEvent) => event.detail <= 1 && settle({ verdict: { key, isThere } });
  return (
    <article class={isOpen ? "card finding likely" : "card finding"} aria-labelledby={title}>
      <h3 id={title}>{statement}</h3>
      {quotes(clauses)}
      {fix && <Detail label="Fix" text={fix} />}
      {isOpen && (
        <div class="actions">
          <button aria-describedby={title} class="primary" onClick={judge(true)}>
            Right
          </button>
          <button aria-describedby={title} onClick={judge(false)}>
            Not so
          </button>
        </div>
      )}
      {finding && <Actions finding={finding} title={title} hasStory={steps.length > 1} />}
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
