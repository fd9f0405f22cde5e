import type { ReviewPointView, SentenceStatus, SentenceView } from "../engine/calls";
import { useDraft } from "../shell/draft";

export const statusNames: Record<SentenceStatus, string> = { Read: "Read", Open: "Not understood", Aside: "Not about power" };

interface Props {
  sentence: SentenceView;
  /** The points of the review that quote it. */
  points: ReviewPointView[];
  /** The visitor's own reading. An empty one sets the sentence aside. */
  chosen?: string[];
  onChoose(readings?: string[]): Promise<boolean>;
  onNext?: () => void;
  /** Returns to the quotation that led here. */
  onBack?: () => void;
  /** For a sentence that is not understood, which of them it is: "2 of 7". */
  place: string;
}

/** How a sentence was read, and the other readings to choose from. */
export function Reading({
  sentence: { key, status, readings, facts, candidates, leftOut, problem },
  points,
  chosen,
  onChoose,
  onNext,
  onBack,
  place,
}: Props) {
  const offers = candidates.filter((candidate) => !readings.some((reading) => reading.rule === candidate.rule));
  const [own, setOwn, forget] = useDraft(
    `reading ${key}`,
    (chosen ?? (readings.length > 0 ? readings : offers.slice(0, 1)).map((reading) => reading.english)).join("\n"),
  );
  const lines = own
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line);
  // It would be false to say that the findings pass over a sentence that one of them quotes.
  const isOnlyReviewed = status === "Open" && points.length > 0;
  return (
    <div class="reading" role="group" aria-label="How this sentence was read">
      <div aria-live="polite">
        <WeakPoints points={points} />
        {!isOnlyReviewed && (
          <p>
            <b>{status === "Read" ? "Read as" : statusNames[status]}</b>
            {status === "Open" && ` (${place})`}
            {chosen && !problem && " (your choice)"}
          </p>
        )}
        {status === "Read" && (
          <ul>
            {(readings.length > 0 ? readings.map((reading) => reading.english) : facts).map((reading) => (
              <li>{reading}</li>
            ))}
          </ul>
        )}
        {status === "Read" && leftOut.length > 0 && <p>Left out: {leftOut.map((words) => `“${words}”`).join(", ")}</p>}
        {problem && <p class="notice problem">{problem}</p>}
        {status === "Open" && !isOnlyReviewed && (
          <p class="hint">
            The findings do not take this sentence into account.{" "}
            {offers.length > 0 ? "If no reading fits, leave it as it is." : "That matters only if it is about who holds power."}
          </p>
        )}
      </div>
      {offers.length > 0 && <p>Does it mean {offers.length === 1 ? "this" : "one of these"}?</p>}
      {offers.map((offer) => (
        <button class="offer" onClick={() => onChoose([offer.rule])}>
          {offer.english}
        </button>
      ))}
      <details>
        <summary>Write the reading yourself</summary>
        <label>
          <span class="hint">
            One short rule on each line, with the names from your document. For example: The Board appoints the Secretary.
          </span>
          <textarea rows={2} maxLength={2000} spellcheck={false} value={own} onInput={(e) => setOwn(e.currentTarget.value)} />
        </label>
        <button disabled={lines.length === 0} onClick={async () => (await onChoose(lines)) && forget(own)}>
          Use this reading
        </button>
      </details>
      <div class="actions">
        {onBack && <button onClick={onBack}>Back</button>}
        {(status === "Open" || readings.length > 0) && <button onClick={() => onChoose([])}>It is not about power</button>}
        {chosen && <button onClick={() => onChoose()}>Take back my choice</button>}
        {onNext && (
          <button class="link" onClick={onNext}>
            Next not understood
          </button>
        )}
      </div>
    </div>
  );
}

const WeakPoints = ({ points }: { points: ReviewPointView[] }) => (
  <>
    {points.map(({ key, statement }) => (
      <p key={key}>
        <b>Possible weak point:</b> {statement}.
      </p>
    ))}
  </>
);
