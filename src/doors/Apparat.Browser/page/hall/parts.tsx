import { createContext, type ComponentChildren, type CSSProperties } from "preact";
import { useContext, useLayoutEffect, useRef } from "preact/hooks";
import type { ChaptersView, HallOption, HallSide } from "../engine/calls";
import type { Play } from "./sitting";

export const Game = createContext<ChaptersView>(undefined!);

export const sideWords: Record<HallSide, string> = {
  For: "for you",
  Against: "against you",
  Undecided: "undecided",
  SitsOut: "sitting out",
};

export const dotsInWords = (dots: number) => (dots === 1 ? "1 dot" : `${dots} dots`);

export const prefersStillness = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

/** The class that gives a leader's colour. */
export const campOf = (game: ChaptersView, leader?: string) => `camp-${leader ? game.leaders.indexOf(leader) : "none"}`;

/** A plain likeness, drawn by the engine. */
export function Portrait({ name, leader, side }: { name: string; leader?: string; side?: HallSide }) {
  const game = useContext(Game);
  const face = game.people.find((person) => person.name === name)?.face ?? "";
  return (
    <svg
      class={`face ${campOf(game, leader)} ${side ?? ""}`}
      viewBox="0 0 64 64"
      aria-hidden="true"
      dangerouslySetInnerHTML={{ __html: face }}
    />
  );
}

export const Dot = ({ leader, side, state = "", style }: { leader?: string; side: HallSide; state?: string; style?: CSSProperties }) => (
  <i class={`hall-dot ${side} ${campOf(useContext(Game), leader)} ${state}`} style={style} />
);

/** A screen's heading. A screen reader starts here whenever the screen is a new one. */
export function Heading({ above, children, newAt }: { above?: string; children: ComponentChildren; newAt?: unknown }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    heading.current!.focus({ preventScroll: true });
    scrollTo(0, 0);
  }, [newAt]);
  return (
    <h1 ref={heading} tabIndex={-1}>
      {above && <small>{above} </small>}
      {children}
    </h1>
  );
}

export const Actions = ({ actions, play }: { actions: HallOption[]; play: Play }) => (
  <div class="hall-bar">
    {actions.map((action) => (
      <button key={action.move} class={action === actions.at(-1) ? "primary" : ""} onClick={() => play(action.move)}>
        {action.label}
      </button>
    ))}
  </div>
);

export const News = ({ lines }: { lines: string[] }) => (lines.length > 0 ? <p class="hall-news">{lines.join(" ")}</p> : null);
