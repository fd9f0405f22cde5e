import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { AimView, StoryFact } from "../engine/calls";
import { linkTo } from "../shell/address";

/** A style that gives an element the colour of a contender, or the grey of everyone else. */
export const colourOf = (person: number, contenders = Infinity) => ({
  "--colour": person < contenders ? `var(--person-${person % 6})` : "var(--nobody)",
});

/** Moves the focus to a heading when its step begins, since the button that led there is gone. */
export function useHeading(step?: unknown) {
  const ref = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => ref.current?.focus({ preventScroll: true }), [step]);
  return { ref, tabIndex: -1 };
}

export const Waiting = ({ children }: { children: ComponentChildren }) => (
  <p class="notice working" role="status">
    <span>{children}…</span> <progress aria-label="Progress" />
  </p>
);

export const Problem = ({ text }: { text: string }) => (
  <>
    <h1>This game cannot start</h1>
    <p class="notice problem">
      <span role="alert">{text}</span> <a href={linkTo({ page: "play" })}>New game</a>
    </p>
  </>
);

export const Sourced = ({ fact }: { fact: StoryFact }) => (
  <>
    {fact.text} <cite>{fact.source}</cite>
  </>
);

export const Aims = ({ aims }: { aims: AimView[] }) => (
  <ul class="aims" aria-label="Your aims">
    {aims.map(({ text, isMet }) => (
      <li class={isMet ? "met" : ""}>
        <span role="img" aria-label={isMet ? "Met:" : isMet === false ? "Missed:" : "Open:"}>
          {isMet ? "✓" : isMet === false ? "✕" : "○"}
        </span>{" "}
        {text}
      </li>
    ))}
  </ul>
);
