import type { OptionKind, Prompt, PromptOption } from "../engine/calls";
import { address } from "../shell/address";
import { useDraft } from "../shell/draft";
import { useHeading } from "./parts";

const icons: Record<OptionKind, string> = {
  Follow: "M12 3l8 3v6c0 5-4 8-8 9-4-1-8-4-8-9V6zM8 12l3 3 5-6",
  Fight: "M3 10v4h4l9 5V5l-9 5zM7 14l1 6M20 9v6",
  Ally: "M15 12a6 6 0 1 0 0 .1M21 12a6 6 0 1 0 0 .1",
  Appoint: "M13 7a4 4 0 1 0 0 .1M2 21c0-9 14-9 14 0M19 7v6M16 10h6",
  Wait: "M2 12c5-9 15-9 20 0-5 9-15 9-20 0M15 12a3 3 0 1 0 0 .1",
};

interface Props {
  prompt: Prompt;
  byHands: boolean;
  onChoose(option: PromptOption): void;
}

/** A question, and what each answer gains and costs. A class may enter the hands for each. */
export function Chooser({ prompt: { text, question, options }, byHands, onChoose }: Props) {
  const [counted, setCounted, forget] = useDraft("hands", { of: "", hands: {} as Record<number, string> });
  const of = [address().luck, address().moves, text, question].join(" ");
  const hands = counted.of === of ? counted.hands : {};
  const most = Math.max(0, ...Object.values(hands).map(Number));
  const [winner, tied] = options.filter((_, i) => most > 0 && Number(hands[i]) === most);

  function choose(option: PromptOption) {
    forget();
    onChoose(option);
  }

  return (
    <div class="chooser">
      {text && <p class="stakes">{text}</p>}
      <h2 {...useHeading()}>{question}</h2>
      <ul>
        {options.map((option, i) => (
          <li>
            <button onClick={() => choose(option)}>
              <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
                <path d={icons[option.kind]} />
              </svg>
              <span>
                <strong>{option.label}</strong>{" "}
                <span class="term">
                  <small class="Good">Gain</small> {option.gain}
                </span>{" "}
                <span class="term">
                  <small class="Bad">Price</small> {option.price}
                </span>{" "}
                {option.odds && (
                  <span class="hint odds">
                    <span class="share-bar">
                      <i style={{ width: `${100 * option.odds.chance}%` }} />
                    </span>
                    {option.odds.text}
                  </span>
                )}
              </span>
            </button>
            {byHands && (
              <input
                type="number"
                min="0"
                placeholder="hands"
                aria-label={`Hands for ${option.label}`}
                value={hands[i] ?? ""}
                onInput={(e) => setCounted({ of, hands: { ...hands, [i]: e.currentTarget.value } })}
                onKeyDown={(e) => e.key === "Enter" && winner && !tied && choose(winner)}
              />
            )}
          </li>
        ))}
      </ul>
      {byHands &&
        (winner && !tied ? (
          <button class="primary onward" onClick={() => choose(winner)}>
            Most hands: {winner.label}
          </button>
        ) : (
          <p class="hint">
            {tied ? "A tie. Vote again, or press one to decide." : "Hands up! Enter the counts, or press the clear winner."}
          </p>
        ))}
    </div>
  );
}
