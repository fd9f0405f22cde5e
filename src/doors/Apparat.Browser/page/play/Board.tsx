import { useRef } from "preact/hooks";
import type { BodyView, LobbyView, BoardView } from "../engine/calls";
import { Face } from "./Face";
import { colourOf } from "./parts";
import { restack, type Counter } from "./piles";

const mostCounters = 150;

interface Props {
  lobby: LobbyView;
  players: number[];
  /** For each body, whether it is drawn yet. */
  shown: boolean[];
  now: BoardView;
  /** Gains and losses are shown since this moment. */
  before?: BoardView;
  /** Leaves out the explanations. */
  isBrief: boolean;
}

/** Each contender above their piles of supporters. */
export function Board({ lobby, players, shown, now, before, isBrief }: Props) {
  const names = [...lobby.chairs.map((chair) => chair.name), now.others];
  return (
    <section class="board card" aria-label="Supporters" style={{ "--piles": names.length }}>
      {now.alliance && <p class="alliance">{now.alliance}</p>}
      <Arrows now={now} names={names} />
      <div class="columns people">
        {now.people.map(({ status, isLeft, hasOffice, hasSeat, offences }, person) => (
          <div class={isLeft ? "" : "fallen"} style={colourOf(person)}>
            <Face chairs={lobby.chairs} person={person} />
            {players.includes(person) && <b class="you">{players.length > 1 ? `P${players.indexOf(person) + 1}` : "You"}</b>}
            <strong>{names[person]}</strong> <small class={hasOffice ? "office" : ""}>{(hasOffice || !isBrief) && status}</small>
            {hasSeat && offences > 0 && <small class="offences">{offences === 1 ? "1 offence" : `${offences} offences`}</small>}
          </div>
        ))}
        <small class="others">{isBrief ? "Others" : now.others}</small>
      </div>
      {lobby.bodies.map(
        (body, i) =>
          shown[i] && (
            <Band
              key={body.name}
              body={isBrief ? { ...body, does: "simulated votes" } : body}
              names={names}
              piles={now.piles[i]!}
              firm={now.firm[i]!}
              before={before?.piles[i]}
              seated={i === 0 ? now.people.map((p) => p.isLeft) : []}
            />
          ),
      )}
      {!isBrief && (
        <p class="hint">
          Who supports whom is simulated, and differs from game to game. Full counters are firm supporters. Hollow ones are soft, and desert
          more readily. Arrows show who is against whom.
        </p>
      )}
    </section>
  );
}

function Arrows({ now, names }: { now: BoardView; names: string[] }) {
  const arrows = now.people.flatMap(({ against }, from) => (against === undefined ? [] : [[from, against] as const]));
  const label = arrows.map(([from, to]) => `${names[from]} is against ${names[to]}.`).join(" ");
  return (
    <svg class="arrows" viewBox={`0 0 ${names.length * 100} 52`} role="img" aria-label={label || "Nobody is taking sides."}>
      {arrows.map(([from, to]) => {
        const [start, end, top] = [from * 100 + 50, to * 100 + 50 + (from - to) * 9, Math.max(-10, 20 - Math.abs(from - to) * 8)];
        return (
          <g key={`${from} ${to}`} style={colourOf(from)}>
            <path pathLength="1" d={`M${start} 50C${start} ${top} ${end} ${top} ${end} 41`} />
            <polygon points={`${end - 6},39 ${end + 6},39 ${end},51`} />
          </g>
        );
      })}
    </svg>
  );
}

interface BandProps {
  body: BodyView;
  names: string[];
  piles: number[];
  firm: number[];
  before?: number[];
  /** Whether the first counter of each pile is the contender in person. */
  seated: boolean[];
}

function Band({ body, names, piles, firm, before, seated }: BandProps) {
  const total = piles.reduce((a, b) => a + b);
  const worth = Math.max(1, Math.ceil(total / mostCounters));
  const sizes = piles.map((pile) => Math.ceil(pile / worth));
  const counters = useRef<Counter[]>([]);
  counters.current = restack(counters.current, sizes);
  const across = total <= 15 ? 4 : total <= 45 ? 6 : 8;
  return (
    <div class="band" style={{ "--across": across, "--rows": Math.ceil(Math.max(...sizes) / across) }}>
      <p>
        <strong>{body.name}</strong> ({total}
        {worth > 1 && `, ${worth} to a counter`}) <span>{body.does}</span>
      </p>
      <div role="img" aria-label={piles.map((pile, i) => `${names[i]} ${pile} (${firm[i]} firm)`).join(", ")}>
        <div class="columns counts">
          {piles.map((pile, i) => {
            const change = pile - (before?.[i] ?? pile);
            return (
              <span>
                {pile}
                {change !== 0 && <small class={change > 0 ? "Good" : "Bad"}>{change > 0 ? `+${change}` : `−${-change}`}</small>}
              </span>
            );
          })}
        </div>
        <div class="counters">
          {counters.current.map(({ id, pile, place }) => {
            const indent = Math.max(0, across - sizes[pile]!) / 2;
            const at = { "--x": pile * (across + 1) + 0.5 + indent + (place % across), "--y": Math.floor(place / across) };
            const isLeader = place === 0 && seated[pile] && total > 1;
            const isSoft = pile < names.length - 1 && place * worth >= firm[pile]!;
            return <i key={id} class={isLeader ? "leader" : isSoft ? "soft" : ""} style={{ ...colourOf(pile, names.length - 1), ...at }} />;
          })}
        </div>
      </div>
    </div>
  );
}
