// Where the holder of each seat is drawn.
import type { RunRecord, SeatSpell, ShownVote, Stage } from "../engine/calls";
import { inColumns, pitchFor, type Band, type Layout } from "./layout";
import { ballotsOf, byCamp, leaderOf, seatsIn, type Ballot } from "./seats";

export interface Dot {
  body: number;
  person: number;
  follows: number;
  /** A voter who has left by the end of the month, or who belongs to another body of a joint meeting, has none. */
  seat?: SeatSpell;
  x: number;
  y: number;
  size: number;
  /** Whether a leader is drawn with their portrait. */
  isLarge?: boolean;
  /** How far below the middle the name stands, and how wide it may be. */
  label?: { y: number; room: number };
}

type Member = Pick<Dot, "body" | "person" | "follows" | "seat">;

export function dotsOf(stage: Stage, layout: Layout, run: RunRecord, body: number, month: number, vote?: ShownVote): Dot[] {
  const [band, kind] = [layout.bands[body]!, stage.bodies[body]!.kind];
  if (kind === "Counted") return [];
  const seats = seatsIn(run, body, month);
  if (kind === "Bosses" && stage.regions.length > 0) return bosses(stage, layout, band, seats);
  const member = ({ person, follows }: SeatSpell | Ballot) => ({
    body,
    person,
    follows,
    seat: seats.find((s) => s.person === person),
  });
  const voters = (side: "yes" | "no") => ballotsOf(vote!).filter((ballot) => ballot[side] > 0);
  const groups = vote
    ? [byCamp(stage, voters("yes")).map(member), byCamp(stage, voters("no")).map(member)]
    : [byCamp(stage, seats).map(member)];
  return band.hasFaces && groups.flat().length <= band.most ? faces(stage, band, groups) : crowd(band, groups);
}

function faces(stage: Stage, band: Band, groups: Member[][]): Dot[] {
  const slot = Math.min(96, band.width / (band.most + (groups.length - 1) * 0.7));
  const isTight = stage.leaders.some(({ person }) => 6.1 * stage.people[person]!.length > slot);
  const size = Math.min(slot - 3, band.height - (isTight ? 23 : 15), 64);
  const y = band.y + (band.height - (isTight ? 21 : 13)) / 2;
  return groups.flatMap((group, side) => {
    const left = band.x + (groups.length === 1 ? 0.5 : side) * (band.width - group.length * slot);
    return group.map((one, at) => {
      const isLeader = leaderOf(stage, one.person) >= 0;
      const hasName = isLeader || slot >= 27;
      const label = hasName ? { y: size / 2 + 11 + (isTight ? 10 * (at % 2) : 0), room: (isTight ? 2 : 1) * slot - 3 } : undefined;
      return { ...one, x: left + (at + 0.5) * slot, y, size: isLeader ? size : 0.6 * size, isLarge: true, label };
    });
  });
}

function crowd(band: Band, groups: Member[][]): Dot[] {
  const gap = groups.length > 1 ? 50 : 0;
  const pitch = pitchFor(Math.max(band.most, groups.flat().length), { ...band, width: band.width - gap }, 17);
  return groups.flatMap((group, side) => {
    const place = inColumns(group.length, band, pitch, groups.length === 1 ? 0.5 : side);
    return group.map((one, at) => ({ ...one, ...place(at), size: 0.8 * pitch }));
  });
}

// Each boss keeps the place of their branch, right below its delegates.
function bosses(stage: Stage, layout: Layout, band: Band, seats: SeatSpell[]): Dot[] {
  const places = new Map(
    stage.regions.flatMap(({ branches }, region): [number, Pick<Dot, "x" | "y" | "size" | "isLarge">][] => {
      const { x, width } = layout.columns[region]!;
      if (branches.length === 1)
        return [[branches[0]!, { x: x + width / 2, y: band.y + 10, size: Math.min(16, width - 7), isLarge: true }]];
      // The name of the region before them needs room.
      const inset = region > 0 ? 16 : 2;
      const box = { x: x + inset, y: band.y + 1, width: width - inset - 2, height: band.height - 13 };
      const pitch = pitchFor(branches.length, box, 14);
      const place = inColumns(branches.length, box, pitch, 0.5);
      return branches.map((branch, at) => [branch, { ...place(at), size: 0.78 * pitch }]);
    }),
  );
  return seats.flatMap((seat) => {
    const place = places.get(seat.seat);
    return place ? [{ body: seat.body, person: seat.person, follows: seat.follows, seat, ...place }] : [];
  });
}
