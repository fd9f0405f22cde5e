import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";
import type { CheckView, FindingView, PointView } from "../engine/calls";
import { amendAddress } from "../shell/address";
import { BodyMap } from "./BodyMap";
import type { Settle } from "./Check";
import { Quote, quotes } from "./Quote";

/** Who is in control, the few gravest points, and the other weak points one step away. */
export function Findings({ view, settle, children }: { view: CheckView; settle: Settle; children: ComponentChildren }) {
  const others = view.findings.filter(({ key }) => !view.points.some((point) => point.key === key));
  return (
    <section class="findings" aria-labelledby="findings">
      <h2 id="findings">What can go wrong</h2>
      <p class="summary">{view.opening}</p>
      {children}
      {view.points.map((point, rank) => (
        <Point key={point.key} point={point} settle={settle} canFix={view.findings.some(({ key }) => key === point.key)}>
          {rank === 0 && <BodyMap powers={view.powers} steps={point.steps} at={0} />}
        </Point>
      ))}
      <details class="afterword">
        <summary>{view.rest || "What this check rests on"}</summary>
        {others.map((finding) => (
          <Finding key={finding.key} finding={finding} />
        ))}
        <Remarks title="Common gaps" texts={[view.commonGaps]} />
        <Remarks title="What this check rests on" texts={[...view.basis, view.noLegalAdvice]} />
      </details>
    </section>
  );
}

function Point({ point, settle, canFix, children }: { point: PointView; settle: Settle; canFix: boolean; children: ComponentChildren }) {
  const title = useId();
  const { key, check, clause } = point;
  // The second half of a double click would judge the next point unseen.
  const judge = (isThere: boolean) => (event: MouseEvent) => event.detail <= 1 && settle({ verdict: { key, isThere } });
  return (
    <article class={`card finding ${point.certainty}`} aria-labelledby={title}>
      <span class={`badge ${check ? "Warning" : "Error"}`}>{point.certainty}</span>
      <h3 id={title}>{point.statement}</h3>
      <p>{point.effect}</p>
      {children}
      {clause && <Quote {...clause} />}
      {check && <Detail label="Check" text={check} />}
      <Detail label="Fix" text={point.fix} />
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
      {canFix && <Actions about={key} title={title} />}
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
      <Actions about={finding.key} title={title} />
    </article>
  );
}

function Actions({ about, title }: { about: string; title: string }) {
  return (
    <div class="actions">
      <button aria-describedby={title} onClick={() => amendAddress({ show: about })}>
        Show me
      </button>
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
