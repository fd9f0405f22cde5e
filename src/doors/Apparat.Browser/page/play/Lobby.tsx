import { useRef, useState } from "preact/hooks";
import { historyOf, keptReview } from "../by-laws/history";
import { organisations } from "../organisation/organisation";
import type { LobbyView } from "../engine/calls";
import { amendAddress, linkTo, type Address } from "../shell/address";
import { Face } from "./Face";
import { gameAt, newGame, startAt, starts } from "./link";
import { shelf, takeFiles, useAnswer } from "./origin";
import { colourOf } from "./parts";

const ways = [
  { players: undefined, name: "On my own", invitation: "Who will you be?" },
  { players: "friends", name: "2 to 6 players", invitation: "Take one chair each" },
  { players: "class", name: "A class", invitation: "Who will the class be?" },
];

export function Lobby({ at, lobby }: { at: Address; lobby: LobbyView }) {
  const [taken, setTaken] = useState<number[]>([]);
  const way = ways.find((w) => w.players === at.players) ?? ways[0]!;
  const isShared = way.players === "friends";
  const opening = startAt(at, lobby);
  const start = (chairs: number[]) => (location.hash = newGame(at, chairs, lobby));
  const toggle = (chair: number) => setTaken(taken.includes(chair) ? taken.filter((c) => c !== chair) : [...taken, chair]);
  return (
    <div class="lobby">
      <p class="dateline">
        {lobby.title} · {opening.when}
      </p>
      <h1>Who will be left?</h1>
      <p class="lead">
        {opening.lead} <strong>{opening.goal}</strong>
      </p>
      {lobby.edition && <p class="hint">This game follows a script, written for teaching.</p>}
      <h2>{way.invitation}</h2>
      <div class="chairs">
        {lobby.chairs.map(({ name, role, life }, chair) => (
          <button
            style={colourOf(chair)}
            aria-pressed={isShared ? taken.includes(chair) : undefined}
            onClick={() => (isShared ? toggle(chair) : start([chair]))}
          >
            <Face chairs={lobby.chairs} person={chair} />
            <strong>{name}</strong> <em>{role}</em> <span class="hint">{life}</span>
          </button>
        ))}
      </div>
      {isShared && (
        <button class="primary onward" disabled={taken.length < 2} onClick={() => start(taken)}>
          {taken.length < 2 ? "Choose at least two chairs" : `Start with ${taken.length} players`}
        </button>
      )}
      <details class="other-ways" open={!!(at.players ?? at.start) || undefined}>
        <summary>With friends, with a class{lobby.starts.length > 1 && `, or from ${lobby.starts.at(-1)!.when}`}</summary>
        <div class="filters" role="group" aria-label="Players">
          {ways.map((w) => (
            <button aria-pressed={w === way} onClick={() => amendAddress({ players: w.players })}>
              {w.name}
            </button>
          ))}
        </div>
        {lobby.starts.length > 1 && (
          <div class="filters" role="group" aria-label="Start">
            {lobby.starts.map((s) => (
              <button aria-pressed={s === opening} onClick={() => amendAddress({ start: s.fromRecord ? starts.record : starts.firstDay })}>
                From {s.when}
              </button>
            ))}
          </div>
        )}
      </details>
    </div>
  );
}

/** What stands under every screen of a game. The first decision of an edition folds away what the lobby has just said. */
export function Notes({ at, lobby }: { at: Address; lobby: LobbyView }) {
  const edition = !at.chairs || gameAt(at, lobby).edition ? lobby.edition : undefined;
  return (
    <div class="game-notes">
      {edition && at.chairs && !at.moves ? (
        <Folded title={`${edition.title}: scripted`} items={[lobby.note, edition.says]} />
      ) : (
        <>
          <p>{lobby.note}</p>
          {edition && (
            <p>
              <strong>{edition.title}.</strong> {edition.says}
            </p>
          )}
        </>
      )}
      <Folded title="For teachers" items={lobby.forTeachers} />
      <Folded title="Sources" items={lobby.sources} />
    </div>
  );
}

const Folded = ({ title, items }: { title: string; items: string[] }) =>
  items.length === 0 ? null : (
    <details>
      <summary>{title}</summary>
      <ul>
        {items.map((item) => (
          <li>{item}</li>
        ))}
      </ul>
    </details>
  );

function canBePlayed(id: string) {
  const version = historyOf(id)?.version;
  return version && keptReview(version)?.view.chain.canBePlayed;
}

export function OtherGames({ at: { page, players }, onFiles }: { at: Address; onFiles(): void }) {
  const [shipped, saved] = [useAnswer("", shelf).value ?? [], organisations().filter(({ id }) => canBePlayed(id))];
  const [problem, setProblem] = useState("");
  const picker = useRef<HTMLInputElement>(null);
  const games = [...shipped, ...saved.map(({ id, title }) => ({ document: id, title }))];
  return (
    <div class="other-games">
      <h2>The same game under other rules</h2>
      <ul class="shelf">
        {games.map(({ title, ...rules }) => (
          <li>
            <a href={linkTo({ page, players, ...rules })}>{title}</a>
          </li>
        ))}
      </ul>
      <p class="hint">
        Your own by-laws are listed once you have <a href={linkTo({ page: "organisation" })}>checked them</a>, if the game can play them. If
        you have written a scenario,{" "}
        <button class="link" onClick={() => picker.current!.click()}>
          choose its files
        </button>
        .
      </p>
      <input
        ref={picker}
        type="file"
        multiple
        hidden
        onChange={({ currentTarget }) => takeFiles([...currentTarget.files!]).then(onFiles, (e: Error) => setProblem(e.message))}
      />
      {problem && <p role="alert">{problem}</p>}
    </div>
  );
}
