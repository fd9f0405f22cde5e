import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { GameView, LobbyView, RoundView } from "../engine/calls";
import { amendAddress, type Address } from "../shell/address";
import { Board } from "./Board";
import { Choices } from "./Choices";
import { Ending } from "./Ending";
import { gameAt, leftToModel, playedOn, roundsOf, startAt, unasked } from "./link";
import { useAnswer, type Origin } from "./origin";
import { Problem, Waiting } from "./parts";
import { Meanwhile, Report } from "./Report";

/** A game under way. Each round has two steps: decide, and see what happens. */
export function Table({ at, lobby, origin }: { at: Address; lobby: LobbyView; origin: Origin }) {
  const game = gameAt(at, lobby);
  const rounds = lobby.rounds.slice(startAt(at, lobby).round);
  const { value: view, problem, isFresh } = useAnswer(`${at.edition} ${at.moves}`, () => origin("game", { game }));
  const isAtStart = view?.moves.length === 0;
  useAnswer(`${isAtStart}`, async () => isAtStart && origin("rehearsal", { game }));
  const isReport = isFresh && !!at.report && !!view?.moves.length;
  const [shown, showAll] = usePlayback(view, isReport);
  const glossary = useNewWords(view, isReport);
  const isFromElsewhere = game.isOld || !!view?.unplayed.length;
  const isSkipping = !isReport && !isFromElsewhere && view?.next?.turns.length === 0;
  useEffect(() => {
    if (isSkipping && isFresh) amendAddress(roundsOf([...game.moves, game.chairs.map(() => unasked)]));
  }, [view, isSkipping, isFresh]);
  const top = useRef<HTMLDivElement>(null);
  useLayoutEffect(
    () => void ((scrollY > 0 || matchMedia("(max-width: 52rem)").matches) && (top.current ?? document.body).scrollIntoView()),
    [view, isReport],
  );

  if (problem) return <Problem text={problem} />;
  if (!view) return <Briefing lobby={lobby} />;
  if (isSkipping) return <Waiting>Time passes</Waiting>;

  const made = game.moves.slice(0, view.moves.length);

  const play = (codes: string[]) => amendAddress({ ...playedOn(game, lobby, [...made, codes]), report: "open" });
  const finish = () =>
    amendAddress(
      playedOn(
        game,
        lobby,
        rounds.map((_, i) => made[i] ?? game.chairs.map(() => leftToModel)),
      ),
    );
  const index = view.moves.length - (isReport ? 1 : 0);
  const round = view.ending && !isReport ? undefined : rounds[index];
  const isBrief = !isReport && !!view.next?.isBrief;
  const result = isReport && shown === view.moments.length - 1 ? view.lead?.headline : undefined;
  const ownTitle = isReport ? (result ?? "The months pass…") : view.next?.title;
  const now = view.moments[shown]!;
  return (
    <>
      {isFromElsewhere && isFresh && <SavedMoves rounds={rounds} view={view} />}
      {!round ? (
        isFresh ? (
          <Ending at={at} lobby={lobby} rounds={rounds} view={view} origin={origin} />
        ) : (
          <Waiting>Going back</Waiting>
        )
      ) : (
        <div class="table" ref={top} data-step={isReport ? "report" : "choice"}>
          <div class="chapter">
            {!isBrief && <TimeLine rounds={rounds} index={index} />}
            <p class="dateline">
              {isReport ? `Up to ${now.when}` : round.when} · Round {index + 1} of {rounds.length}
            </p>
            <h1>{ownTitle ?? round.title}</h1>
            {!isBrief && (
              <p class="scene">
                {!ownTitle && round.text} {!isReport && isFresh && <strong class="Bad">{view.next?.election}</strong>}
              </p>
            )}
          </div>
          <div class="state">
            <Board
              isBrief={isBrief}
              lobby={lobby}
              players={game.chairs}
              shown={view.shown}
              now={now}
              before={isReport ? view.moments[0] : undefined}
            />
            {!isReport && isFresh && <Meanwhile lobby={lobby} view={view} game={game} origin={origin} />}
          </div>
          <div class="panel">
            {!isFresh ? (
              <Waiting>The votes are being counted</Waiting>
            ) : isReport ? (
              <Report
                lobby={lobby}
                round={round}
                view={view}
                shown={shown}
                glossary={glossary}
                game={game}
                origin={origin}
                onSkip={showAll}
                onNext={() => amendAddress({ report: undefined })}
              />
            ) : (
              <Choices
                key={at.moves}
                lobby={lobby}
                game={game}
                next={view.next!}
                byHands={at.players === "class"}
                onPlay={play}
                onFinish={finish}
              />
            )}
          </div>
        </div>
      )}
    </>
  );
}

// The ending has its own list of the moves.
const SavedMoves = ({ rounds, view: { moves, unplayed, ending } }: { rounds: RoundView[]; view: GameView }) => (
  <>
    <p class="notice">
      This link comes from another version of Apparat, so its moves may turn out differently.
      {unplayed.length > 0 && ` The move of ${rounds[moves.length]!.when} no longer fits, so play stops there. Choose again.`}
    </p>
    {!ending && (
      <ol class="moves-made">
        {[...moves, ...unplayed].map((move, i) => (
          <li>
            {rounds[i]!.when} {move}
            {i >= moves.length && <strong> Not played.</strong>}
          </li>
        ))}
      </ol>
    )}
  </>
);

/** Each hard word is explained in the first report that uses it. */
function useNewWords(view: GameView | undefined, isReport: boolean) {
  const [firstRound] = useState(() => new Map<string, number>());
  if (!view || !isReport) return [];
  const round = view.moves.length;
  for (const word of view.glossary) firstRound.set(word, Math.min(round, firstRound.get(word) ?? round));
  return view.glossary.filter((word) => firstRound.get(word) === round);
}

/** Which moment of a round is on the board. It lingers where there is news. */
function usePlayback(view: GameView | undefined, isPlaying: boolean) {
  const [reached, setReached] = useState({ view, moment: 0 });
  const last = (view?.moments.length ?? 1) - 1;
  const isStill = !isPlaying || matchMedia("(prefers-reduced-motion: reduce)").matches;
  const shown = isStill ? last : reached.view === view ? reached.moment : 0;
  useEffect(() => {
    if (shown === last) return;
    const timer = setTimeout(() => setReached({ view, moment: shown + 1 }), view!.moments[shown]!.news.some((n) => n.isMajor) ? 1300 : 320);
    return () => clearTimeout(timer);
  }, [view, shown]);
  return [shown, () => setReached({ view, moment: last })] as const;
}

// Something to read if the engine is still starting.
const Briefing = ({ lobby }: { lobby: LobbyView }) => (
  <>
    <h1>{lobby.title}</h1>
    <p class="lead">In each round you take one decision. Then watch the supporters move in these places:</p>
    <ul>
      {lobby.bodies.map(({ name, does }) => (
        <li>
          <strong>{name}</strong>
          {does && `: ${does}`}
        </li>
      ))}
    </ul>
    <Waiting>Everyone is taking their seats</Waiting>
  </>
);

const TimeLine = ({ rounds, index }: { rounds: RoundView[]; index: number }) => (
  <ol class="round-line" aria-label="Rounds">
    {rounds.map(({ year, title }, i) => (
      <li title={title} aria-current={i === index ? "step" : undefined}>
        {year}
      </li>
    ))}
  </ol>
);
