import { useEffect, useState } from "preact/hooks";
import type { Career, GameLink, GameView, LobbyView, RoundView, SeatTimeline, WhyView } from "../engine/calls";
import { isNative } from "../engine/engine";
import { Aftermath } from "../explain/door";
import { scenario as explained } from "../explain/explanation";
import { linkTo, type Address } from "../shell/address";
import { Markup } from "../shell/Markup";
import { Face } from "./Face";
import { gameAt, lobbyOf, newGame, roundsOf, unasked } from "./link";
import { useAnswer, type Origin } from "./origin";
import { Aims, colourOf, Sourced, useHeading } from "./parts";
import { Meanwhile } from "./Report";

interface Props {
  at: Address;
  lobby: LobbyView;
  rounds: RoundView[];
  view: GameView;
  origin: Origin;
}

export function Ending({ at, lobby, rounds, view, origin }: Props) {
  const [game, ending] = [gameAt(at, lobby), view.ending!];
  const [why, setWhy] = useState(ending.whys[0]!);
  const isExplained = !at.document && (at.scenario ?? explained) === explained;
  return (
    <div class="ending">
      <p class="dateline">{view.moments.at(-1)!.when}</p>
      <h1 {...useHeading()}>{ending.headline}</h1>
      <p class="lead">{ending.summary}</p>
      {ending.whys.length > 1 && (
        <p class="filters">
          {ending.whys.map((other) => (
            <button aria-pressed={other === why} onClick={() => setWhy(other)}>
              {lobby.chairs[other.person]!.name}: {other.aims.filter((aim) => aim.isMet).length} of {other.aims.length} aims
            </button>
          ))}
        </p>
      )}
      <Aims aims={why.aims} />
      <Meanwhile lobby={lobby} view={view} game={game} origin={origin} />
      <Why why={why} />
      <Careers lobby={lobby} careers={ending.careers} />

      <Replays person={why.person} game={game} origin={origin} />
      <section>
        <h2>Again, from another chair?</h2>
        <div class="chairs">
          {lobby.chairs.map(({ name, role }, chair) => (
            <button style={colourOf(chair)} onClick={() => (location.hash = newGame(at, [chair], lobby))}>
              <Face chairs={lobby.chairs} person={chair} />
              <strong>{name}</strong> <em>{role}</em>
            </button>
          ))}
        </div>
        <h3 class="label">Or go back and change a decision, with the same rolls of the dice</h3>
        <ol class="moves-made">
          {view.moves.map(
            (move, i) =>
              game.moves[i]!.some((code) => code !== unasked) && (
                <li>
                  <a href={linkTo({ ...at, ...roundsOf(game.moves.slice(0, i)) })}>{rounds[i]!.when}</a> {move}
                </li>
              ),
          )}
        </ol>
        <p class="actions">
          {/* The address of `apparat open` holds its secret, and leads nowhere on another computer. */}
          {!isNative && (
            <>
              <CopyLink label="Copy the link to this game" to={at} />
              <CopyLink label="Copy a link to the same start" to={{ ...at, ...roundsOf([]) }} />
            </>
          )}
          <a href={linkTo(lobbyOf(at))}>Other players or other rules</a>
          {isExplained && <a href={linkTo({ page: "explain" })}>On to the essay question</a>}
        </p>
      </section>
      {isExplained && <Aftermath />}
      {ending.command && (
        <details>
          <summary>This game on the command line</summary>
          <code>{ending.command}</code>
        </details>
      )}
    </div>
  );
}

const Why = ({ why }: { why: WhyView }) => (
  <section class="why">
    <div>
      <h2>{why.question}</h2>
      {why.reasons.map((reason) => (
        <p>{reason}</p>
      ))}
      <p class="situation">{why.tip}</p>
      <button class="primary" onClick={() => document.querySelector<HTMLElement>(".chairs button")!.focus()}>
        Choose another chair
      </button>
    </div>
    <figure>
      {why.stations.at(-1)!.does && <figcaption>The circle of power</figcaption>}
      <Markup html={why.ring} />
    </figure>
  </section>
);

const Careers = ({ lobby, careers }: { lobby: LobbyView; careers: Career[] }) => (
  <section>
    <h2>Who sat in the {lobby.bodies[0]!.name}</h2>
    <ul class="careers">
      {careers.map(({ played, recorded, fate }, person) => (
        <li style={colourOf(person)}>
          <Face chairs={lobby.chairs} person={person} />
          <div>
            <strong>{lobby.chairs[person]!.name}</strong>
            <Seat label="Your game" line={played} />
            {recorded && <Seat label="History" line={recorded} />}
            {fate && (
              <p>
                <Sourced fact={fate} />
              </p>
            )}
          </div>
        </li>
      ))}
    </ul>
  </section>
);

const Seat = ({ label, line }: { label: string; line: SeatTimeline }) => (
  <div class="seat-line">
    {label}
    <span>
      {line.stretches.map(({ from, until }) => (
        <i style={{ left: `${from * 100}%`, right: `${100 - until * 100}%` }} />
      ))}
    </span>
    {line.text}
  </div>
);

// They come in one short call after another, so a new game can start at any time.
function Replays({ game, person, origin }: { game: GameLink; person: number; origin: Origin }) {
  const [count, setCount] = useState(1);
  const { value, problem } = useAnswer(`${count}`, () => origin("replays", { game, count }));
  const isDone = !!value && value.done === value.of;
  useEffect(() => value && (isDone ? undefined : setCount(value.done + (isNative ? 20 : 1))), [value]);
  return (
    <section class="replays" aria-busy={!isDone}>
      <h2>Was it your choices, or luck?</h2>
      <p class="hint">{problem ?? value?.note ?? "The replays are starting…"}</p>
      <ul>
        {value?.tallies
          .filter((tally) => tally.person === person)
          .map(({ aim, text, runs, of, comparison }, place) => (
            <li style={colourOf(person)}>
              <h3>{aim}</h3>
              {place === 0 && (
                <div aria-hidden="true">
                  {Array.from({ length: of }, (_, i) => (
                    <i class={i >= runs.length ? "" : runs[i] ? "yes" : "no"} />
                  ))}
                </div>
              )}
              <strong>{text}</strong> <p class="hint">{comparison}</p>
            </li>
          ))}
      </ul>
    </section>
  );
}

function CopyLink({ label, to }: { label: string; to: Address }) {
  const [state, setState] = useState<"copied" | "refused">();
  const { href } = new URL(linkTo(to), location.href);
  const copy = async () => navigator.clipboard.writeText(href);
  return state === "refused" ? (
    <input readOnly aria-label={label} value={href} />
  ) : (
    <button
      aria-live="polite"
      onClick={() =>
        copy().then(
          () => setState("copied"),
          () => setState("refused"),
        )
      }
    >
      {state ? "Copied" : label}
    </button>
  );
}
