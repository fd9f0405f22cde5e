import { useContext, useState } from "preact/hooks";
import type { DoubtScreen, VerdictScreen, WhatIfScreen } from "../engine/calls";
import { amendAddress, type Address } from "../shell/address";
import { Tally } from "./Count";
import { longestName, longestReason } from "./keepsake";
import { Actions, dotsInWords, Game, Heading, Portrait } from "./parts";
import { DotKey, Room } from "./Rooms";
import type { Play } from "./sitting";

const above = "Looking back";

export const WhatIf = ({ screen, play }: { screen: WhatIfScreen; play: Play }) => (
  <div class="hall-ending">
    <Heading above={above}>{screen.heading}</Heading>
    <p class="says">{screen.says}</p>
    <div class="hall-choices" aria-live="polite">
      {screen.choices.map(({ move, label, result, isChosen }) => (
        <button key={move} aria-pressed={isChosen} onClick={() => play(move)}>
          <b>{label}</b> {result}
        </button>
      ))}
    </div>
    {screen.rooms.map((room) => (
      <Room key={room.kind} room={room} hasSpace />
    ))}
    <DotKey rooms={screen.rooms} />
    <Actions actions={screen.actions} play={play} />
  </div>
);

export function Doubt({ screen, play }: { screen: DoubtScreen; play: Play }) {
  // The slider must not wait for the engine.
  const [dots, setDots] = useState(screen.anyway ?? 0);
  function choose({ currentTarget }: Event) {
    const { valueAsNumber } = currentTarget as HTMLInputElement;
    setDots(valueAsNumber);
    play(`anyway ${valueAsNumber}`);
  }
  return (
    <div class="hall-ending">
      <Heading above={above}>{screen.heading}</Heading>
      <p class="says">{screen.says}</p>
      <Room room={screen.rooms[0]!} hasSpace />
      <DotKey rooms={screen.rooms} />
      <label class="hall-slider">
        <b>{screen.asks}</b>
        <input type="range" min={0} max={screen.most} value={dots} aria-valuetext={dotsInWords(dots)} onInput={choose} onClick={choose} />
        <span aria-hidden="true">
          <span>none</span> <b>{dotsInWords(dots)}</b> <span>all</span>
        </span>
      </label>
      <div role="status">
        <Tally tally={screen.tally} />
        {screen.lesson && <p class="lesson">{screen.lesson}</p>}
      </div>
      <Actions actions={screen.actions} play={play} />
    </div>
  );
}

export function Verdict({ screen, at, play }: { screen: VerdictScreen; at: Address; play: Play }) {
  const game = useContext(Game);
  return (
    <div class="hall-ending">
      <Heading above={above}>{screen.heading}</Heading>
      <ul class="fates">
        {screen.fates.map(({ person, fate }) => (
          <li key={person}>
            <Portrait name={person} />
            <span>
              <b>{person}</b> {fate}
            </span>
          </li>
        ))}
      </ul>
      {screen.afterwards && <p class="hall-note">{screen.afterwards}</p>}
      {screen.source && <p class="hint">This is real history. Sources: {screen.source}.</p>}
      {screen.question && (
        <>
          <fieldset class="own-verdict">
            <legend>Your verdict. {screen.question}</legend>
            {screen.choices.map(({ move, label, isChosen }) => (
              <label key={move}>
                <input type="radio" name={game.scenario} defaultChecked={isChosen} onChange={() => play(move)} /> {label}
              </label>
            ))}
          </fieldset>
          <label>
            Why? A sentence is enough.
            <textarea
              rows={2}
              maxLength={longestReason}
              defaultValue={at.why}
              onInput={(e) => amendAddress({ why: e.currentTarget.value })}
            />
          </label>
          <label>
            Your name, if you want it on your picture
            <input
              type="text"
              maxLength={longestName}
              defaultValue={at.name}
              onInput={(e) => amendAddress({ name: e.currentTarget.value })}
            />
          </label>
        </>
      )}
      <Actions actions={screen.actions} play={play} />
    </div>
  );
}
