// A game is its address. The engine gives the screen for some moves, and the site comes with the first ones.
import { useLayoutEffect, useState } from "preact/hooks";
import type { ChaptersView, HallScreen } from "../engine/calls";
import { askShipped, unwatched } from "../engine/engine";
import { amendAddress, type Address } from "../shell/address";

export type Play = (move: string, also?: Address) => void;

const separator = ";";

/** These may try every line of a chapter, so they are asked for while the player reads. */
const slowMoves = ["vote", "next", "back", "real"];

const asked = new Map<string, Promise<HallScreen>>();

export const joined = (moves: string[]) => moves.join(separator);

const prepared = (game: ChaptersView, moves: string) =>
  Object.hasOwn(game.replies, moves) ? game.screens[game.replies[moves]!] : undefined;

function screenAfter(game: ChaptersView, moves: string) {
  const key = `${game.scenario} ${moves}`;
  const reply = asked.get(key) ?? askShipped("hall", { scenario: game.scenario, moves: moves ? moves.split(separator) : [] }, unwatched);
  asked.set(key, reply);
  reply.catch(() => asked.delete(key));
  return reply;
}

/** Takes the engine through a whole game, since a browser runs code slowly the first time. */
export function warmUp(game: ChaptersView) {
  const chapters = Array<string>(game.chapters).fill("real");
  const [move] = game.screens.flatMap((screen) => (screen.stage === "plan" ? screen.cards : [])).flatMap((card) => card.options);
  return Promise.all([[move?.move ?? "vote"], chapters, [...chapters, "next", "try 1"]].map((moves) => screenAfter(game, joined(moves))));
}

export function useSitting(game: ChaptersView, moves = "") {
  const [answered, setAnswered] = useState<{ moves: string; screen?: HallScreen; problem?: string }>({ moves: "?" });
  const [tries, setTries] = useState(0);
  const atHand = prepared(game, moves);
  const screen = atHand ?? answered.screen;
  const isWaiting = !atHand && answered.moves !== moves;

  useLayoutEffect(() => {
    if (atHand) return setAnswered({ moves, screen: atHand });
    let isWanted = true;
    screenAfter(game, moves).then(
      (reply) => isWanted && setAnswered({ moves, screen: reply }),
      ({ message }: Error) => isWanted && setAnswered({ moves, screen, problem: message }),
    );
    return () => void (isWanted = false);
  }, [game, moves, tries]);

  useLayoutEffect(() => {
    // The first screens wait for nothing, and must not fetch the engine before anybody has touched the page.
    if (!screen || !moves) return;
    const likely = screen.actions.filter(({ move }) => slowMoves.includes(move)).map(({ move }) => joined([...screen.moves, move]));
    // A player who taps quickly should not queue behind these.
    const timer = setTimeout(() => likely.forEach((next) => void (prepared(game, next) ?? screenAfter(game, next).catch(() => {}))), 400);
    return () => clearTimeout(timer);
  }, [screen]);

  function play(move: string, also?: Address) {
    // A tap while the engine works must not undo the one before it, nor play it twice.
    const waiting = isWaiting ? moves.split(separator) : undefined;
    const kind = (words = "") => words.replace(/ \d+$/, "");
    const before = waiting?.filter((earlier, at) => at < waiting.length - 1 || kind(earlier) !== kind(move)) ?? screen!.moves;
    amendAddress({ moves: joined([...before, move]), guess: undefined, ...also });
  }

  return { screen, play, isWaiting, problem: isWaiting ? undefined : answered.problem, tryAgain: () => setTries(tries + 1) };
}
