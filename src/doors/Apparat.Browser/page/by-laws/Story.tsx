import { useState } from "preact/hooks";
import type { FindingView, SeatCount } from "../engine/calls";
import { amendAddress } from "../shell/address";
import { Dialog } from "../shell/Dialog";
import { Details } from "./Findings";

const mostDots = 120;

/** Plays a finding step by step. */
export function Story({ finding, onClose }: { finding: FindingView; onClose(): void }) {
  const [at, setAt] = useState(0);
  const { steps } = finding;
  const seats = steps.slice(0, at + 1).findLast((step) => step.seats)?.seats;
  const isLast = at >= steps.length - 1;
  return (
    <Dialog title={finding.title} onClose={onClose}>
      <div class="story">
        {seats && <Seats {...seats} />}
        <div>
          <div class="actions">
            <button disabled={at === 0} onClick={() => setAt(at - 1)}>
              Back
            </button>
            <button
              class="primary"
              autofocus
              onClick={() => (isLast ? amendAddress({ show: undefined, fix: finding.canFix ? finding.key : undefined }) : setAt(at + 1))}
            >
              {!isLast ? "Next step" : finding.canFix ? "Fix it" : "Done"}
            </button>
            <span class="hint">
              Step {at + 1} of {steps.length}
            </span>
          </div>
          <ol class="steps" aria-live="polite">
            {steps.slice(0, at + 1).map((step, i) => (
              <li aria-current={i === at && "step"}>{step.text}</li>
            ))}
          </ol>
          {isLast && <Details finding={finding} />}
        </div>
      </div>
    </Dialog>
  );
}

function Seats({ body, held, of, vacant }: SeatCount) {
  const kind = (seat: number) => (seat < held ? "held" : seat < of - vacant ? "other" : "empty");
  return (
    <div class="seats">
      <div aria-hidden="true">
        {of <= mostDots ? Array.from({ length: of }, (_, seat) => <i class={kind(seat)} />) : <progress value={held} max={of} />}
      </div>
      <b>{body}:</b> the group has {held} of {of}
      {vacant > 0 && `, and ${vacant} ${vacant === 1 ? "is" : "are"} vacant or absent`}
    </div>
  );
}
