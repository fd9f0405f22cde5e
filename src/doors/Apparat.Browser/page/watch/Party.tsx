import { useState } from "preact/hooks";
import type { RunRecord, ShownVote, WatchView } from "../engine/calls";
import { Delegates, membersPerDot, roomsOf } from "./Delegates";
import { dotsOf, type Dot } from "./dots";
import { linkHeight, type Layout } from "./layout";
import { assemblyIn, campOf, isFollowed, isPast, leaderName, leaderOf } from "./seats";
import { countsInWords, type Picked } from "./words";

interface Props {
  view: WatchView;
  layout: Layout;
  runs: RunRecord[];
  run: RunRecord;
  month: number;
  vote?: ShownVote;
  picked?: Picked;
  onPick(picked?: Picked): void;
}

const reach = 22;
const trailMonths = 4;

/** One party in one month: every seat of its bodies, and the office that closes the circle. */
export function Party(props: Props) {
  const { view, layout, runs, run, month, vote, picked, onPick } = props;
  const { stage } = view;
  const voteIn = (body: number) => (vote?.body === body ? vote : undefined);
  const dots = stage.bodies.flatMap((_, body) => dotsOf(stage, layout, run, body, month, voteIn(body)));
  const blocks = stage.bodies.flatMap((_, body) => {
    const count = assemblyIn(run, body, month)?.blocks.length;
    return count ? roomsOf(layout, body, count).map((room, block) => ({ room, body, block })) : [];
  });
  const sentWithin = (months: number, { seat, body }: Dot) => body === layout.filled && !!seat?.byOffice && month - seat.since < months;
  const isPicked = (one: Picked) => one.body === picked?.body && one.person === picked.person && one.block === picked.block;

  // The dots are too small for a finger, so the nearest one counts.
  function pick({ currentTarget, clientX, clientY }: MouseEvent) {
    const { x, y } = new DOMPoint(clientX, clientY).matrixTransform((currentTarget as SVGSVGElement).getScreenCTM()!.inverse());
    const block = blocks.find(({ room }) => x >= room.x - 2 && x <= room.x + room.width + 2 && y >= room.y && y <= room.y + room.height);
    const distance = (dot: Dot) => Math.hypot(dot.x - x, dot.y - y);
    const dot = dots.filter((one) => distance(one) < reach + one.size / 2).sort((a, b) => distance(a) - distance(b))[0];
    onPick(block ? { body: block.body, block: block.block } : dot && { body: dot.body, person: dot.person });
  }

  const { office } = layout;
  return (
    <svg
      class={layout.isNarrow ? "party narrow-party" : "party"}
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      role="img"
      data-fingerprint={run.fingerprint}
      aria-label={countsInWords(stage, run, month)}
      style={{ "--office": `translate(${office.x}px, ${office.y}px)` }}
      onClick={pick}
    >
      <Office {...props} />
      <Regions {...props} />
      {stage.bodies.map(({ kind }, body) => (
        <g key={body} data-body={body}>
          <Heading {...props} body={body} vote={voteIn(body)} />
          {kind === "Counted" && <Delegates {...{ stage, layout, runs, run, body, month }} vote={voteIn(body)} />}
          {dots
            .filter((dot) => dot.body === body)
            .sort((a, b) => Number(a.person === run.followed?.person) - Number(b.person === run.followed?.person) || a.person - b.person)
            .map((dot) => (
              <Seat
                key={dot.person}
                view={view}
                dot={dot}
                isSent={sentWithin(1, dot)}
                isPicked={isPicked(dot)}
                isMarked={isFollowed(run, dot.person, month)}
              />
            ))}
        </g>
      ))}
      {dots
        .filter((dot) => sentWithin(trailMonths, dot))
        .map(({ person, x, y }) => (
          <path key={person} class="trail" pathLength={1} d={`M${office.x} ${office.y}L${x} ${y}`} />
        ))}
      {blocks.filter(isPicked).map(({ room }) => (
        <rect key="picked" class="picked" {...room} rx={3} />
      ))}
    </svg>
  );
}

function Seat({
  view,
  dot,
  isSent,
  isPicked,
  isMarked,
}: {
  view: WatchView;
  dot: Dot;
  isSent: boolean;
  isPicked: boolean;
  isMarked: boolean;
}) {
  const { size, x, y } = dot;
  // The journey from the office lasts longer than a month does.
  const [wasSent] = useState(isSent);
  const leader = dot.isLarge ? leaderOf(view.stage, dot.person) : -1;
  const camp = campOf(view.stage, dot.follows);
  const side = camp.startsWith("rival") ? 0.86 * size : size;
  return (
    <g
      class={`holder ${camp}${dot.seat?.byOffice ? " by-office" : ""}${wasSent ? " sent" : ""}`}
      style={{ transform: `translate(${x}px, ${y}px)` }}
    >
      {leader >= 0 ? (
        <Portrait view={view} leader={leader} size={size} />
      ) : (
        <rect x={-side / 2} y={-side / 2} width={side} height={side} rx={camp.startsWith("rival") ? side / 8 : side / 2} />
      )}
      {dot.seat?.byOffice && leader < 0 && <circle class="stamp" r={size / 5} />}
      {dot.label && <Name {...dot.label} text={view.stage.people[dot.person] ?? "official"} isBold={leader >= 0} />}
      {isSent && <circle class="halo" r={size / 2 + 2.5} />}
      {isMarked && <circle class="followed" r={size / 2 + 2} />}
      {isPicked && <circle class="picked" r={size / 2 + 3} />}
    </g>
  );
}

/** A long name is squeezed into its room. */
const Name = ({ text, y, room, isBold }: { text: string; y: number; room: number; isBold?: boolean }) => (
  <text
    y={y}
    class={isBold ? "who leading" : "who"}
    textLength={(isBold ? 6.8 : 5.6) * text.length > room ? room : undefined}
    lengthAdjust="spacingAndGlyphs"
  >
    {text}
  </text>
);

const Portrait = ({ view, leader, size }: { view: WatchView; leader: number; size: number }) => (
  <g class={`portrait ${campOf(view.stage, leader)}`} transform={`scale(${size / 64}) translate(-32 -32)`}>
    <g>
      <circle class="ground" cx={32} cy={32} r={32} />
      <g dangerouslySetInnerHTML={{ __html: view.faces[leader]! }} />
    </g>
  </g>
);

/** A body's name and its figure, with what it does to the body above. */
function Heading({ view: { stage, real }, layout, run, month, body, vote }: Props & { body: number }) {
  const [{ name, kind, doesToNext, officeDoes }, band] = [stage.bodies[body]!, layout.bands[body]!];
  const { members, supporters, byOffice } = run.months[month]!.counts[body]!;
  const [right, middle] = [band.x + band.width, band.x + band.width / 2];
  const next = run.assemblies.find((assembly) => assembly.body === body);
  const met = assemblyIn(run, body, month);
  const tally = real.find((event) => event.month === month && event.body === body)?.tally;
  const holder = leaderName(stage, stage.holder);
  const perDot = kind === "Counted" ? membersPerDot(band.most) : 1;
  const isAtCongress =
    kind === "Bosses" && stage.bodies.some((other, at) => other.kind === "Counted" && assemblyIn(run, at, month)?.from === month);

  // Each list runs from the fullest wording to the shortest.
  function titles() {
    if (vote) return vote.meeting === name ? [`${name} votes`, name] : [`${name} and others vote`, `${name} and others`, name];
    if (isAtCongress) return [`${name} at the congress`, name];
    return isPast(stage, run, body, month) ? [`${name} of ${stage.months[met!.from]!.id.slice(0, 4)}`, name] : [name];
  }

  function figures(): [string, string][] {
    if (vote) return [[`${vote.yes} to ${vote.no}`, ""]];
    if (members === 0)
      return next
        ? [
            ["", `meets in ${stage.months[next.from]!.name}`],
            ["", "has not met"],
          ]
        : [["", ""]];
    const follow = ` of ${members} ${isPast(stage, run, body, month) ? "followed" : "follow"} ${holder}`;
    const appointed = kind === "Bosses" && officeDoes ? [`${follow}; ${byOffice} were appointed`] : [];
    return [...appointed, follow, ` of ${members} for ${holder}`, ` of ${members}`].map((rest) => [`${supporters}`, rest]);
  }

  const link = kind === "Bosses" && doesToNext ? [` ▲ ${doesToNext}`, " ▲ pick them", " ▲"] : [""];
  const unit = perDot > 1 ? ` (a dot is ${perDot})` : "";
  const letter = layout.isNarrow ? 6.2 : 6.8;
  const wordings = figures().flatMap(([figure, rest]) =>
    titles().flatMap((title) => link.map((note) => ({ figure, rest, title, note: note + unit }))),
  );
  const room = band.width - (tally && band.tallyY === band.headingY ? 140 : 0);
  const widthOf = ({ figure, rest, title, note }: (typeof wordings)[number]) =>
    letter * (1.15 * title.length + 0.9 * note.length + 1.55 * figure.length + rest.length + 1);
  const { figure, rest, title, note } = wordings.find((one) => widthOf(one) <= room) ?? wordings.at(-1)!;
  return (
    <>
      <text class="body-name" x={band.x} y={band.headingY}>
        {title}
        {note && <tspan class="link-word">{note}</tspan>}
      </text>
      <text class={`figure ${vote ? "of-vote" : campOf(stage, stage.holder)}`} x={right} y={band.headingY}>
        <tspan>{figure}</tspan>
        {rest}
      </text>
      {kind !== "Bosses" && doesToNext && (
        <text class="link-word centred" x={middle} y={band.headingY - 15}>
          ▲ {doesToNext}
        </text>
      )}
      {vote && kind !== "Bosses" && (
        <g class="sides" transform={`translate(0 ${Math.min(band.y + band.height + linkHeight - 5, layout.height - 2)})`}>
          <text x={band.x}>for</text>
          <text x={right}>against</text>
        </g>
      )}
      {tally && (
        <g class="real-tally" transform={`translate(${band.tallyY === band.headingY ? middle : right - 67} ${band.tallyY})`}>
          <rect x={-67} y={-11} width={134} height={15} rx={7} />
          <text>Real vote: {tally}</text>
        </g>
      )}
    </>
  );
}

/** The names below the bosses take turns on two or three lines. */
function Regions({ view: { stage }, layout }: Props) {
  const band = layout.bands[stage.bodies.findIndex(({ kind }) => kind === "Bosses")];
  if (!band || stage.regions.length < 2) return null;
  const lines = layout.isNarrow || stage.regions.length > 9 ? 3 : 2;
  return stage.regions.map(({ name, branches }, region) => {
    const { x, width } = layout.columns[region]!;
    // The last single name takes the lowest line, which is clear of the many bosses beside it.
    const line = (region + (lines - 1) * (stage.regions.length - 1)) % lines;
    const y = band.y + (branches.length > 1 ? band.height - 2 : 28 + line * (lines > 2 ? 8.5 : 11));
    return (
      <g key={name} class={lines > 2 ? "region crowded" : "region"}>
        {branches.length === 1 && line > 0 && <path d={`M${x + width / 2} ${band.y + 19}V${y - 8}`} />}
        <text x={x + width / 2 + (branches.length === 1 ? 0 : layout.width < 300 ? 13 : 8)} y={y}>
          {name}
        </text>
      </g>
    );
  });
}

/** The office with its two arrows: from those who choose its holder, and to the seats that it fills. */
function Office({ view, layout, run, month }: Props) {
  const { stage } = view;
  const { officeHolder, hasPowers } = run.months[month]!;
  const { x, y } = layout.office;
  const [low, high] = [layout.bands[layout.filled]!, layout.bands[stage.officeChosenBy ?? -1]];
  const [size, end] = [layout.isNarrow ? 32 : 42, low.x - 4];
  const leader = leaderOf(stage, officeHolder);
  const words = stage.office.split(" ");
  const [from, to] = low === high ? [low.y + 4, low.y + low.height - 4] : [high ? high.y + high.height / 2 : 0, low.y + 10];
  const below = y + size / 2 + 11 * words.length + 5;
  const does = stage.bodies[layout.filled]!.officeDoes;
  return (
    <g class="office">
      {low === high && <rect class="frame" x={end} y={low.y - 1} width={low.width + 5} height={low.height + 2} rx={6} />}
      {high && (
        <>
          <path class="arrow" d={`M${end} ${from}H${x + 10}q-10 0 -10 10V${y - size / 2 - 3}m-4 -5l4 5l4 -5`} />
          <text class="link-word" x={x - 6} y={from - 5}>
            elects
          </text>
        </>
      )}
      <g transform={`translate(${x} ${y})`}>
        {leader >= 0 ? <Portrait view={view} leader={leader} size={size} /> : <circle class="vacant" r={size / 2} />}
        {leader < 0 && <Name text={officeHolder < 0 ? "vacant" : (stage.people[officeHolder] ?? "another")} y={3} room={size - 4} />}
        {words.map((word, line) => (
          <Name key={line} text={word} y={size / 2 + 11 * (line + 1)} room={end} isBold />
        ))}
      </g>
      {does && (
        <g class={hasPowers ? `power ${campOf(stage, leader)}` : "power lost"}>
          <path class="arrow" d={`M${x} ${Math.min(below, to - 10)}V${to - 10}q0 10 10 10H${end}${hasPowers ? "m-6 -5l6 5l-6 5" : ""}`} />
          <text x={x} y={to + 17}>
            {hasPowers ? does : "cannot"}
          </text>
          {!hasPowers && (
            <text x={x} y={to + 28}>
              {does.slice(0, -1)}
            </text>
          )}
        </g>
      )}
    </g>
  );
}
