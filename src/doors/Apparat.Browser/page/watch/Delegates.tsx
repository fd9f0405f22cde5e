import type { DelegateBlock, RunRecord, ShownVote, Stage } from "../engine/calls";
import { pitchFor, type Box, type Layout } from "./layout";
import { assemblyIn, campOf, followersIn, sum } from "./seats";

const mostDots = 2000;

/** How many members of a counted body one dot stands for. */
export const membersPerDot = (most: number) => 10 ** Math.max(0, Math.ceil(Math.log10(most / mostDots)));

/** The room of each block. */
export function roomsOf({ bands, columns }: Layout, body: number, blocks: number): Box[] {
  const band = bands[body]!;
  if (blocks !== columns.length) return [band];
  return columns.map(({ x, width }) => ({ x: x + 2, y: band.y, width: width - 4, height: band.height - 2 }));
}

interface Props {
  stage: Stage;
  layout: Layout;
  runs: RunRecord[];
  run: RunRecord;
  body: number;
  month: number;
  vote?: ShownVote;
}

/** A counted body: a block for each region, or two at a vote. Before it first meets, its seats are empty. */
export function Delegates({ stage, layout, runs, run, body, month, vote }: Props) {
  const band = layout.bands[body]!;
  const perDot = membersPerDot(band.most);
  const dots = (followers: number[]) => followers.map((count) => Math.round(count / perDot));
  if (vote) {
    const sides = [dots(followersIn(stage, vote, "yes")), dots(followersIn(stage, vote, "no"))];
    const share = Math.min(0.9, Math.max(0.1, vote.yes / Math.max(1, vote.yes + vote.no)));
    const [first, second] = [share * (band.width - 24), (1 - share) * (band.width - 24)];
    const rooms = [
      { ...band, width: first },
      { ...band, x: band.x + first + 24, width: second },
    ];
    const pitch = Math.min(...rooms.map((room, side) => pitchFor(sum(sides[side]!), room, 12)));
    return <g key={`vote ${month}`}>{sides.map((side, at) => block(stage, side, rooms[at]!, pitch, stage.holder))}</g>;
  }

  const sitting = assemblyIn(run, body, month);
  const shown = sitting ?? run.assemblies.find((assembly) => assembly.body === body);
  if (!shown) return null;
  const rooms = roomsOf(layout, body, shown.blocks.length);
  const all = runs.flatMap((one) => one.assemblies).filter((one) => one.body === body && one.blocks.length === rooms.length);
  const pitch = Math.min(
    ...rooms.map((room, at) => pitchFor(Math.max(...all.map(({ blocks }) => sum(dots(blocks[at]!.followers)))), room, 12)),
  );
  const empty = (followers: number[]) => [...stage.leaders.map(() => 0), sum(followers)];
  const lowest = ({ boss, followers }: DelegateBlock) => (boss < 0 ? stage.holder : followers.indexOf(Math.max(...followers)));
  return (
    <g key={sitting && stage.regions.length > 0 ? sitting.from : -1} class={!sitting ? "unmet" : sitting.from === month ? "rising" : ""}>
      {shown.blocks.map((one, at) => block(stage, dots(sitting ? one.followers : empty(one.followers)), rooms[at]!, pitch, lowest(one)))}
    </g>
  );
}

// A dot is a line without length, whose cap gives its shape. So a thousand delegates take only a few elements.
function block(stage: Stage, followers: number[], room: Box, pitch: number, lowest: number) {
  const columns = Math.max(1, Math.floor(room.width / pitch));
  const left = room.x + (room.width - columns * pitch) / 2;
  const dot = (at: number) =>
    `M${(left + ((at % columns) + 0.5) * pitch).toFixed(1)} ${(room.y + room.height - (Math.floor(at / columns) + 0.5) * pitch).toFixed(1)}h.01`;
  const camps = [...new Set([lowest, stage.holder, ...followers.keys()])].filter((camp) => followers[camp]! > 0);
  return (
    <g class="delegates" style={{ "--pitch": `${pitch}px` }}>
      {camps.map((camp, place) => {
        const first = sum(camps.slice(0, place).map((earlier) => followers[earlier]!));
        return (
          <path key={camp} class={campOf(stage, camp)} d={Array.from({ length: followers[camp]! }, (_, at) => dot(first + at)).join("")} />
        );
      })}
    </g>
  );
}
