import { useContext, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { HallCard, HallRoomView, PlanScreen } from "../engine/calls";
import { Actions, Game, Heading, News, Portrait } from "./parts";
import { DotKey, Room } from "./Rooms";
import type { Play } from "./sitting";
import { travel } from "./travel";

interface Props {
  screen: PlanScreen;
  play: Play;
  /** A narrow screen shows the story first, and then the board in its place. */
  isBriefing: boolean;
  setBriefing(isBriefing: boolean): void;
}

/** A chapter before its vote. */
export function Plan({ screen, play, isBriefing, setBriefing }: Props) {
  const game = useContext(Game);
  const [picked, hold] = useState<HallCard>();
  const held = screen.cards.find((card) => card === picked);
  const [wantsToVote, setWantsToVote] = useState(false);
  const board = useRef<HTMLElement>(null);
  const isGuessing = !screen.hopeless && (wantsToVote || screen.cards.length === 0);
  const find = (selector: string) => board.current!.querySelector<HTMLElement>(selector);

  // The button that was pressed is gone after each step, so the keyboard is handed on to the next one.
  const step = [screen.made.join(), held?.name, isGuessing, screen.hopeless].join();
  const firstStep = useRef<string | undefined>(step);
  useLayoutEffect(() => {
    if (step === firstStep.current) return;
    firstStep.current = undefined;
    // The dots to be counted must be in view.
    if (isGuessing) scrollTo(0, 0);
    (find(".target") ?? find(isGuessing ? ".hall-prompt" : ".hall-card"))?.focus({ preventScroll: !held });
  }, [step]);

  function place(card: HallCard, post: string, from: Element | null, to: Element | null) {
    if (from && to) travel(from, to);
    hold(undefined);
    play(card.options.find(({ label }) => label === post)!.move);
  }

  function pick(card: HallCard, button: Element) {
    const [only, other] = card.options;
    if (other) return hold(card === held ? undefined : card);
    const post = card.isDeal ? null : find(`[aria-label^="${CSS.escape(`${only!.label}:`)}"] :is(.face, .vacancy)`);
    place(card, only!.label, button.querySelector(".face"), post);
  }

  function act(move: string) {
    hold(undefined);
    setWantsToVote(move === "vote");
    if (move !== "vote" || isGuessing) play(move);
  }

  const inHand = held && {
    name: held.name,
    posts: held.options.map(({ label }) => label),
    place: (post: string, target: Element) => place(held, post, find(".hall-card[aria-pressed=true] .face"), target),
  };
  const actions = screen.actions.map((action) => (action.move === "vote" && isGuessing ? { ...action, label: "Skip, and vote" } : action));
  const prompt = held
    ? `Where does ${held.name} go?`
    : `${screen.movesLeft} ${screen.movesLeft === 1 ? "move" : "moves"} left. Pick a card.`;

  return (
    <div class={`hall-plan ${isBriefing ? "briefing" : ""}`} onKeyDown={({ key }) => key === "Escape" && hold(undefined)}>
      <Heading above={`Chapter ${screen.chapter} of ${game.chapters} · ${screen.when}`} newAt={isBriefing}>
        {screen.heading}
      </Heading>
      <Story screen={screen} begin={() => setBriefing(false)} />
      <section class="hall-board" aria-label="The vote to come" ref={board}>
        <p class="hall-goal">
          <span>{screen.goals.join(" ")}</span>
          <button class="link" onClick={() => setBriefing(true)}>
            Story
          </button>
        </p>
        {screen.rooms.map((room) => (
          <Room key={room.kind} room={room} held={inHand} hasSpace={screen.rooms.length === 1} />
        ))}
        <DotKey rooms={screen.rooms} />
        <div class={`hall-hand ${isGuessing || screen.hopeless ? "" : "with-cards"}`}>
          <p class="hall-prompt" role="status" tabIndex={-1}>
            {screen.made.length > 0 && <span class="made">{screen.made.at(-1)}. </span>}
            {screen.hopeless ?? (isGuessing ? question(screen.rooms[0]!) : prompt)}
          </p>
          {isGuessing ? (
            <NumberPad most={screen.rooms[0]!.seats.reduce((sum, seat) => sum + seat.dots, 0)} pick={(guess) => play("vote", { guess })} />
          ) : (
            <Cards screen={screen} held={held} pick={pick} />
          )}
          <Actions
            actions={
              isGuessing && screen.cards.length > 0 ? [{ move: "", label: "Back to the cards", isChosen: false }, actions.at(-1)!] : actions
            }
            play={(move) => (move ? act(move) : setWantsToVote(false))}
          />
        </div>
      </section>
    </div>
  );
}

function question({ name, seats }: HallRoomView) {
  const reminder = seats.some(({ side }) => side === "Undecided") ? " The undecided join the side that is ahead." : "";
  return `Count it yourself: how many dots in the ${name} will back you?${reminder}`;
}

function Story({ screen, begin }: { screen: PlanScreen; begin(): void }) {
  const game = useContext(Game);
  const isFirst = screen.chapter === 1;
  const you = game.leaders[0]!;
  return (
    <section class="hall-story" aria-label="The story">
      {isFirst && game.note && <p class="hall-note">{game.note}</p>}
      <div class="versus">
        {[you, ...screen.rivals].map((name, at) => (
          <figure key={name}>
            <Portrait name={name} leader={name} side={at ? "Against" : "For"} />
            <figcaption>{at ? name : `${name} (you)`}</figcaption>
          </figure>
        ))}
      </div>
      <p class="says">{screen.says}</p>
      {screen.quarrel && (
        <p>
          <b>The quarrel.</b> {screen.quarrel}
        </p>
      )}
      <News lines={screen.news} />
      {screen.rules.length > 0 && (
        <p class="hall-rule">
          <b>In this game.</b> {screen.rules.join(" ")} {isFirst && `Dots are votes. ${game.invented}`}
        </p>
      )}
      <div class="hall-bar">
        <button class="primary" onClick={begin}>
          To the cards
        </button>
      </div>
    </section>
  );
}

function Cards({
  screen: { cards, rooms },
  held,
  pick,
}: {
  screen: PlanScreen;
  held?: HallCard;
  pick(card: HallCard, button: Element): void;
}) {
  const { leaders } = useContext(Game);
  const seats = rooms.flatMap((room) => room.seats);
  // A partner has the same colour on the card as on the board.
  const leaderOf = ({ face, isDeal }: HallCard) =>
    isDeal ? (leaders.find((leader) => leader === face) ?? seats.find(({ holder }) => holder === face)?.leader) : undefined;
  return (
    <div class={`hall-cards ${cards.length > 3 ? "many" : ""}`}>
      {cards.map((card) => (
        <button
          key={card.name}
          class={`hall-card ${card.isDeal ? "deal" : ""}`}
          aria-pressed={card.options.length > 1 ? card === held : undefined}
          onClick={({ currentTarget }) => pick(card, currentTarget)}
        >
          {card.face && <Portrait name={card.face} leader={leaderOf(card)} />}
          <span>
            <b>{card.name}</b> {card.says} {card.price && <strong>{card.price}</strong>}
          </span>
        </button>
      ))}
    </div>
  );
}

/** It is one stop for the Tab key, and the arrow keys move within it. */
function NumberPad({ most, pick }: { most: number; pick(number: string): void }) {
  const [current, setCurrent] = useState(0);
  function move(event: KeyboardEvent) {
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    ((event.currentTarget as Element).children[current + step] as HTMLElement | undefined)?.focus();
  }
  return (
    <div class="number-pad" role="toolbar" aria-label="Dots that will back you" onKeyDown={move}>
      {Array.from({ length: most + 1 }, (_, number) => (
        <button key={number} tabIndex={number === current ? 0 : -1} onFocus={() => setCurrent(number)} onClick={() => pick(`${number}`)}>
          {number}
        </button>
      ))}
    </div>
  );
}
