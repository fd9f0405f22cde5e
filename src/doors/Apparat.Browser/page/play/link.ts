// A game is its address: the start, the edition, the luck, the chairs, and a code for each choice.
import type { GameLink, LobbyView } from "../engine/calls";
import { linkTo, type Address } from "../shell/address";

/** The code for a round in which a player does nothing. */
export const pass = "pass";

/** The code for a round that the computer plays for a player. */
export const leftToModel = "x";

/** The code for a round in which a player has no live choice. */
export const unasked = "u";

/** What `start` says. A game without it starts on the first day, as all did in version 0.2.0. */
export const starts = { record: "record", firstDay: "first-day" };

const parts = (text: string | undefined, separator: string) => (text ? text.split(separator) : []);

// The engine refuses -1 with a message about the link.
const whole = (text = "") => (/^\d{1,9}$/.test(text) ? Number(text) : -1);

// An edition is the version of the results, and then a name if the story has one: "6-classroom".
const editionOf = (lobby: LobbyView, name?: string) => (name ? `${lobby.results}-${name}` : `${lobby.results}`);

export const gameAt = (at: Address, lobby: LobbyView): GameLink => ({
  luck: whole(at.luck),
  chairs: parts(at.chairs, ".").map(whole),
  moves: parts(at.moves, "-").map((round) => round.split(".")),
  fromRecord: at.start === starts.record,
  edition: parts(at.edition, "-")[1],
  isOld: !!at.edition && parts(at.edition, "-")[0] !== `${lobby.results}`,
});

export const roundsOf = (moves: string[][]): Address => ({ moves: moves.map((round) => round.join(".")).join("-") });

/** A game with other moves. Whatever version its link came from, it is now one of this version. */
export const playedOn = (game: GameLink, lobby: LobbyView, moves: string[][]): Address => ({
  edition: editionOf(lobby, game.edition),
  ...roundsOf(moves),
});

/** The start of the game at an address. Before a chair is taken, it is the usual one unless the visitor asks for the first day. */
export function startAt(at: Address, lobby: LobbyView) {
  const isUsual = at.chairs ? at.start === starts.record : at.start !== starts.firstDay;
  return lobby.starts.at(isUsual ? 0 : -1)!;
}

export const lobbyOf = ({ page, scenario, document, players }: Address): Address => ({ page, scenario, document, players });

export const newGame = (at: Address, chairs: number[], lobby: LobbyView) =>
  linkTo({
    ...lobbyOf(at),
    // By-laws have no dates of their own.
    year: at.document && `${lobby.rounds[0]!.year}`,
    start: startAt(at, lobby).fromRecord ? starts.record : undefined,
    edition: editionOf(lobby, lobby.edition?.name),
    luck: `${1000 + Math.floor(Math.random() * 9000)}`,
    chairs: chairs.join("."),
  });
