import { useState } from "preact/hooks";
import type { GameLink, OfferToOtherPlayer, LobbyView, NextRound, PromptOption } from "../engine/calls";
import { Chooser } from "./Chooser";
import { Face } from "./Face";
import { unasked } from "./link";
import { Aims } from "./parts";

interface Props {
  lobby: LobbyView;
  game: GameLink;
  next: NextRound;
  byHands: boolean;
  onPlay(codes: string[]): void;
  /** Leaves the remaining rounds to the computer. */
  onFinish(): void;
}

interface Answer {
  person: number;
  option: PromptOption;
  to?: OfferToOtherPlayer;
}

/** Puts each player's dilemma, and then the offers between players. */
export function Choices({ lobby, game, next, byHands, onPlay, onFinish }: Props) {
  const [answers, setAnswers] = useState<Answer[]>([]);
  const choiceOf = (person: number, given: Answer[]) => given.findLast((a) => a.person === person && a.option.code)?.option;
  const openOffer = (given: Answer[]) =>
    game.chairs.flatMap((chair) => choiceOf(chair, given)?.invites ?? []).find((offer) => !given.some((a) => a.to === offer));
  const turn = next.turns[answers.length];
  const offer = turn ? undefined : openOffer(answers);
  const isShared = game.chairs.length > 1;

  function choose(option: PromptOption) {
    const given = [...answers, { person: (turn ?? offer!).person, option, to: offer }];
    if (given.length < next.turns.length || openOffer(given)) setAnswers(given);
    else onPlay(game.chairs.map((chair) => choiceOf(chair, given)?.code ?? unasked));
  }

  if (next.turns.length === 0)
    return (
      <button class="primary onward" onClick={() => onPlay(game.chairs.map(() => unasked))}>
        You have no choice in this round. Go on
      </button>
    );

  return (
    <>
      {turn && (isShared || !next.isBrief) && (
        <p class={`situation ${turn.tone}`}>
          <Face chairs={lobby.chairs} person={turn.person} />
          <span>
            <strong>{lobby.chairs[turn.person]!.name}.</strong> {turn.situation} {next.settled}
          </span>
        </p>
      )}
      {isShared && turn && <p class="hint">Take the screen. The others look away.</p>}
      <Chooser key={answers.length} prompt={turn?.dilemma ?? offer!.prompt} byHands={byHands} onChoose={choose} />
      {turn && next.isBrief && (
        <details>
          <summary>Your aims</summary>
          <Aims aims={turn.aims} />
        </details>
      )}
      {turn && !next.isBrief && (
        <>
          <h3 class="label">Your aims</h3>
          <Aims aims={turn.aims} />
          {game.moves.length === 0 && <p class="hint">{lobby.chairs[turn.person]!.outlook}</p>}
        </>
      )}
      {answers.length > 0 ? (
        <button class="link" onClick={() => setAnswers(answers.slice(0, -1))}>
          Back
        </button>
      ) : (
        (next.settled || game.moves.length > 2) && (
          <button class="link hint" onClick={onFinish}>
            Let the computer finish the game
          </button>
        )
      )}
    </>
  );
}
