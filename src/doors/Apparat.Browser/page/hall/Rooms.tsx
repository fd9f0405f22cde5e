import { useContext } from "preact/hooks";
import type { HallRoomView, HallSeatView, HallSide } from "../engine/calls";
import { wedges } from "./arc";
import { campOf, Dot, dotsInWords, Game, Portrait, sideWords } from "./parts";

const sides: HallSide[] = ["For", "Against", "Undecided", "SitsOut"];

interface OneDot {
  seat: HallSeatView;
  leader?: string;
  side: HallSide;
  /** The side that it is counted for. */
  pile: HallSide;
}

/** A room's dots in the order in which they are counted. */
export function dotsIn(room: HallRoomView, you: string): OneDot[] {
  const dots = room.seats.flatMap((seat) =>
    Array.from({ length: seat.dots }, (_, at): OneDot => {
      const { leader, side } = at < seat.anyway ? { leader: you, side: "For" as const } : seat;
      return { seat, leader, side, pile: side === "Undecided" ? (room.ahead ?? side) : side };
    }),
  );
  return sides.flatMap((side) => dots.filter((dot) => dot.side === side));
}

function inWords({ post, holder, leader, side, dots, anyway, isCrowd, isOutOfReach }: HallSeatView, you: string) {
  const follows = leader && leader !== holder && leader !== you ? `with ${leader}` : "";
  const own = anyway ? `${dotsInWords(anyway)} for you anyway, ${dots - anyway}` : dotsInWords(dots);
  const parts = [isCrowd ? "" : (holder ?? "open"), follows, `${own} ${sideWords[side]}`, isOutOfReach ? "hands off" : ""];
  return `${post}: ${parts.filter(Boolean).join(", ")}`;
}

interface Props {
  room: HallRoomView;
  /** How many dots have been counted, while the vote goes on. */
  counted?: number;
  /** No other room shares the screen with it. */
  hasSpace?: boolean;
  /** The card in the player's hand, and the posts where it may go. */
  held?: { name: string; posts: string[]; place(post: string, target: Element): void };
}

export function Room({ room, counted = Infinity, held, hasSpace }: Props) {
  const game = useContext(Game);
  const you = game.leaders[0]!;
  const all = dotsIn(room, you);
  const arc = hasSpace && room.kind === "Congress" ? wedges(room.seats) : undefined;
  const draw = (dots: OneDot[], place?: (turn: number) => object) =>
    dots.map((dot, turn) => {
      const state = [all.indexOf(dot) < counted ? `joins-${dot.pile}` : "uncounted", dot.seat.isNew ? "new" : ""].join(" ");
      return <Dot key={turn} leader={dot.leader} side={dot.side} state={state} style={{ "--turn": turn, ...place?.(turn) }} />;
    });

  function post(seat: HallSeatView, at: number) {
    const isSeat = room.kind === "TopTable";
    const kinds = [
      "post",
      campOf(game, seat.leader),
      seat.side,
      seat.isCrowd && "crowd",
      seat.isNew && "new",
      seat.isOutOfReach && "out-of-reach",
    ];
    return (
      <li key={seat.post} style={arc?.[at]!.style}>
        <div class={kinds.filter(Boolean).join(" ")} role="img" aria-label={inWords(seat, you)}>
          <span class="boss">
            <b>{isSeat ? (seat.holder ?? seat.post) : seat.post}</b>
            {seat.holder ? (
              <Portrait key={seat.holder} name={seat.holder} leader={seat.leader} side={seat.side} />
            ) : (
              !seat.isCrowd && <span class="vacancy">?</span>
            )}
            {!isSeat && !seat.isCrowd && <span class="holder">{seat.holder ?? "open"}</span>}
            {seat.isOutOfReach && <em>hands off</em>}
          </span>
          <span class="delegates">
            {draw(
              all.filter((dot) => dot.seat === seat),
              arc?.[at]!.dot,
            )}
          </span>
        </div>
        {held?.posts.includes(seat.post!) && (
          <button
            class="target"
            aria-label={`Appoint ${held.name} to ${inWords(seat, you)}`}
            onClick={({ currentTarget }) =>
              held.place(seat.post!, currentTarget.parentElement!.querySelector(".face, .vacancy, .delegates")!)
            }
          />
        )}
      </li>
    );
  }

  function bench(name: string, dots: OneDot[]) {
    const bySide = sides.map((side) => [side, dots.filter((dot) => dot.side === side).length] as const).filter(([, number]) => number);
    const label = `${name}: ${bySide.map(([side, number]) => `${number} ${sideWords[side]}`).join(", ")}`;
    return (
      dots.length > 0 && (
        <li>
          <div class="bench" role="img" aria-label={label}>
            <span class="delegates">{draw(dots)}</span>
            {name}
          </div>
        </li>
      )
    );
  }

  return (
    <section class={`hall-room ${room.kind} ${room.votes ? "decides" : ""} ${arc ? "arc" : ""}`}>
      <header>
        <h2>
          {room.name} {room.votes && <em>decides</em>}
        </h2>
        <span>invented dots</span>
      </header>
      <ul>
        {room.kind === "Committee" ? (
          <>
            {bench(
              "old members",
              all.filter((dot) => !dot.seat.post),
            )}
            {bench(
              "bosses, as at the last congress",
              all.filter((dot) => dot.seat.post),
            )}
          </>
        ) : (
          room.seats.map(post)
        )}
      </ul>
      {arc && (
        <div class="platform" aria-hidden="true">
          <Portrait name={you} leader={you} /> you
        </div>
      )}
    </section>
  );
}

/** Says what each colour and shape in some rooms means. */
export function DotKey({ rooms }: { rooms: HallRoomView[] }) {
  const you = useContext(Game).leaders[0]!;
  function label({ leader, side, pile }: OneDot) {
    if (side === "Undecided" && (pile === "For" || pile === "Against")) return `undecided, then ${sideWords[pile]}`;
    if (leader === you) return "yours";
    if (side === "SitsOut") return "sits out";
    return leader ? `${leader}’s, ${side === "Against" ? "against" : sideWords[side]}` : sideWords[side];
  }
  const dots = sides.flatMap((side) => rooms.flatMap((room) => dotsIn(room, you)).filter((dot) => dot.side === side));
  return (
    <p class="hall-key" aria-hidden="true">
      {[...new Map(dots.map((dot) => [label(dot), dot]))].map(([words, { leader, side, pile }]) => (
        <span key={words}>
          <Dot leader={side === "SitsOut" ? undefined : leader} side={side} state={`joins-${pile}`} /> {words}
        </span>
      ))}
    </p>
  );
}
