import { useState } from "preact/hooks";
import type { GameLink, LobbyView, VoteView } from "../engine/calls";
import { useAnswer, type Origin } from "./origin";
import { colourOf } from "./parts";

/** What it takes to ask about a game. */
export interface Asking {
  lobby: LobbyView;
  game: GameLink;
  origin: Origin;
}

/** Two bars to one scale, in the colours of the sides that the votes came from. */
export function VotePicture({ lobby: { chairs }, vote }: { lobby: LobbyView; vote: VoteView }) {
  const nameOf = (side: number) => (chairs[side] ? `${chairs[side].name}'s side` : "others");
  const bar = (label: string, total: number, piles: number[]) => (
    <>
      <strong>
        {label} {total}
      </strong>
      <div>
        <span class="share-bar" style={{ width: `${(100 * total) / Math.max(vote.yes, vote.no, 1)}%` }}>
          {piles.map((pile, side) => (
            <i style={{ ...colourOf(side, chairs.length), flexGrow: pile }} />
          ))}
        </span>
        <small>{piles.flatMap((pile, side) => (pile > 0 ? `${nameOf(side)} ${pile}` : [])).join(", ")}</small>
      </div>
    </>
  );
  return (
    <div class="vote-picture">
      {bar("For", vote.yes, vote.yesPiles)}
      {bar("Against", vote.no, vote.noPiles)}
    </div>
  );
}

/** The motives are worked out only once this is opened. */
export function WhyTheyVoted({ game, origin, vote }: Asking & { vote: VoteView }) {
  const [isOpen, setOpen] = useState(false);
  const [name, setName] = useState<string>();
  const { value: voters, problem } = useAnswer(`${isOpen} ${vote.number}`, async () =>
    isOpen ? origin("voters", { game, vote: vote.number }) : undefined,
  );
  const side = (label: string, isYes: boolean) =>
    voters?.some((voter) => voter.isYes === isYes) && (
      <p role="group" aria-label={label}>
        <strong>{label}</strong>
        {voters.map(
          (voter) =>
            voter.isYes === isYes && (
              <button aria-pressed={voter.name === name} onClick={() => setName(voter.name)}>
                {voter.name}
              </button>
            ),
        )}
      </p>
    );
  const hint = !voters ? "Asking the voters…" : voters.length > 0 ? "Choose a name." : "None of these voters has a name.";
  return (
    <details class="voters" onToggle={(e) => setOpen(e.currentTarget.open)}>
      <summary>Why did they vote so?</summary>

      <p class="situation" aria-live="polite">
        {problem ?? voters?.find((voter) => voter.name === name)?.why ?? hint}
      </p>
      {side("For", true)}
      {side("Against", false)}
      <small>These are the model's motives, not evidence about a real person.</small>
    </details>
  );
}
