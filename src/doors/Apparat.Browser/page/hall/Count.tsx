import { useContext, useEffect, useState } from "preact/hooks";
import type { CountScreen, HallRoomView, HallSide, HallTally } from "../engine/calls";
import { Actions, Dot, dotsInWords, Game, Heading, News, prefersStillness } from "./parts";
import { DotKey, dotsIn, Room } from "./Rooms";
import type { Play } from "./sitting";

const longestCount = 2600;
const slowestDot = 260;

/** A chapter's vote: first dot by dot, and then with what it means. */
export function Count({ screen, guess, play }: { screen: CountScreen; guess?: string; play: Play }) {
  const game = useContext(Game);
  const [room, ...others] = screen.rooms as [HallRoomView, ...HallRoomView[]];
  const voters = dotsIn(room, game.leaders[0]!).filter(({ pile }) => pile === "For" || pile === "Against");
  const [counted, setCounted] = useState(prefersStillness() ? Infinity : 0);
  const isCounting = counted <= voters.length;
  useEffect(() => {
    if (!isCounting) return;
    const timer = setTimeout(() => setCounted(counted + 1), Math.min(slowestDot, longestCount / voters.length));
    return () => clearTimeout(timer);
  }, [counted]);

  const pile = (side: HallSide) => voters.slice(0, counted).filter((dot) => dot.pile === side);
  const dotsFor = pile("For").length;
  return (
    <div class="hall-count">
      <Heading above={`Chapter ${screen.chapter} of ${game.chapters} · ${screen.when}`} newAt={isCounting}>
        {isCounting ? `The ${room.name} votes` : screen.heading}
      </Heading>
      <section class="hall-board" aria-label="The vote">
        <News lines={screen.news} />
        <Room room={room} counted={isCounting ? counted : undefined} hasSpace={others.length === 0 || screen.circle.length > 0} />
        <div class="piles" aria-hidden="true">
          {(["For", "Against"] as const).map((side) => (
            <div key={side}>
              <b>{pile(side).length}</b>
              <span>
                {pile(side).length === 1 ? "dot" : "dots"} {side === "For" ? "for you" : "against"}
              </span>
              <span class="delegates">
                {pile(side).map((dot, at) => (
                  <Dot key={at} leader={dot.leader} side={dot.side} state={`joins-${side}`} />
                ))}
              </span>
            </div>
          ))}
        </div>
        {!isCounting && (
          <>
            <div class="tallies">
              {screen.tallies.map((tally) => (
                <Tally key={tally.result} tally={tally} />
              ))}
              {/^\d+$/.test(guess ?? "") && (
                <p>{onTheGuess(Number(guess), dotsFor, pile("For").filter(({ side }) => side === "For").length)}</p>
              )}
            </div>
            {others.map((other) => (
              <Room key={other.kind} room={other} />
            ))}
            <DotKey rooms={screen.rooms} />
            {screen.rule && <p class="hall-rule">{screen.rule}</p>}
          </>
        )}
      </section>
      {isCounting ? <p class="hall-story">Your moves: {screen.made.join("; ") || "none"}.</p> : <Meaning screen={screen} />}
      {isCounting ? (
        <div class="hall-bar">
          <button onClick={() => setCounted(Infinity)}>Show the result</button>
        </div>
      ) : (
        <Actions actions={screen.actions} play={play} />
      )}
    </div>
  );
}

function onTheGuess(guess: number, dots: number, firm: number) {
  if (guess === dots) return "You counted exactly right.";
  return guess === firm ? `Your ${guess} was right, until the undecided joined you.` : `You had counted ${dotsInWords(guess)}.`;
}

export const Tally = ({ tally }: { tally: HallTally }) => (
  <p class={`hall-tally ${tally.isWon ? "won" : "lost"}`}>
    <b>{tally.result}</b> {tally.how}
  </p>
);

const Circle = ({ steps }: { steps: string[] }) => (
  <ol class="hall-circle" aria-label="The circle">
    {steps.map((step, turn) => (
      <li key={step} style={{ "--turn": turn }}>
        {step}
      </li>
    ))}
  </ol>
);

const Meaning = ({ screen }: { screen: CountScreen }) => (
  <section class="hall-story" aria-label="What it means">
    {screen.circle.length > 0 && <Circle steps={screen.circle} />}
    {screen.lesson && <p class="lesson">{screen.lesson}</p>}
    {screen.ways && <p class="hint">{screen.ways}</p>}
    {screen.cost && <p class="hall-note">{screen.cost}</p>}
    {screen.really && (
      <div class="hall-really">
        <h2>What really happened</h2>
        <p>{screen.really}</p>
        {screen.source && <p class="hint">Sources: {screen.source}.</p>}
      </div>
    )}
    {screen.invented && (
      <div class="hall-invented">
        <h2>What we made up</h2>
        <p>{screen.invented}</p>
      </div>
    )}
  </section>
);
