// Where the bodies of the picture lie. Both sides share one layout, so that they can be compared at a glance.
import type { RunRecord, Stage, WatchView } from "../engine/calls";
import { sum } from "./seats";

export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

/** The room for a body's members. Its heading stands above that, or below for the bosses. */
export interface Band extends Box {
  headingY: number;
  /** Where the figures of a real vote stand: in the heading, or on a line of their own below it. */
  tallyY: number;
  /** The most members that it ever has. */
  most: number;
  hasFaces: boolean;
}

export interface Layout {
  width: number;
  height: number;
  isNarrow: boolean;
  bands: Band[];
  /** For each region, the column that holds its delegates above its bosses. */
  columns: { x: number; width: number }[];
  /** The body that the office fills first, and where the office itself stands. */
  filled: number;
  office: { x: number; y: number };
}

const mostFaces = 16;
const headingHeight = 17;
const tallyHeight = 15;
export const linkHeight = 14;

export function layOut({ stage, real }: WatchView, runs: RunRecord[], width: number, height: number): Layout {
  const isNarrow = width < 430;
  const x = isNarrow ? 52 : 80;
  const inner = width - x - 2;
  const most = stage.bodies.map((_, body) => Math.max(1, ...runs.flatMap((run) => run.months.map((month) => month.counts[body]!.members))));
  const hasFaces = stage.bodies.map(({ kind }, body) => kind === "Seated" && most[body]! <= mostFaces);
  const hasBosses = stage.bodies.some(({ kind }) => kind === "Bosses");

  const wanted = stage.bodies.map(({ kind }, body) =>
    kind === "Counted" ? (isNarrow ? 85 : 100) : kind === "Bosses" ? (isNarrow ? 51 : 43) : hasFaces[body] ? 56 : 36,
  );
  const links = stage.bodies.length - (hasBosses ? 2 : 1);
  const tallyLines = stage.bodies.map((_, body) =>
    inner < 470 && real.some((event) => event.tally && event.body === body) ? tallyHeight : 0,
  );
  const room = height - stage.bodies.length * headingHeight - links * linkHeight - sum(tallyLines) - 2;
  // The names of the regions cannot shrink.
  const forBosses = sum(wanted.filter((_, body) => stage.bodies[body]!.kind === "Bosses")) * Math.max(1, room / sum(wanted));
  const scale = (room - forBosses) / sum(wanted.filter((_, body) => stage.bodies[body]!.kind !== "Bosses"));
  const bands: Band[] = [];
  let y = 0;
  for (let body = stage.bodies.length - 1; body >= 0; body--) {
    const isBosses = stage.bodies[body]!.kind === "Bosses";
    const own = isBosses ? forBosses : wanted[body]! * scale;
    if (!isBosses) y += headingHeight + (bands.length > 0 ? linkHeight : 0);
    const headingY = isBosses ? y + own + 14 : y - 5;
    y += tallyLines[body]!;
    bands.unshift({
      x,
      y,
      width: inner,
      height: own,
      headingY,
      tallyY: headingY + tallyLines[body]!,
      most: most[body]!,
      hasFaces: hasFaces[body]!,
    });
    y += own + (isBosses ? headingHeight : 0);
  }

  const filled = Math.max(
    0,
    stage.bodies.findIndex(({ officeDoes }) => officeDoes),
  );
  const [low, high] = [bands[filled]!, bands[stage.officeChosenBy ?? filled]!];
  const office = { x: x / 2 - 3, y: (high.y + high.height / 2 + low.y + low.height / 2) / 2 - 12 };
  return { width, height, isNarrow, bands, columns: columnsOf(stage, runs, x, inner), filled, office };
}

// A small region still needs room for its name.
function columnsOf(stage: Stage, runs: RunRecord[], left: number, width: number) {
  const blocks = runs.flatMap((run) => run.assemblies).find(({ blocks }) => blocks.length === stage.regions.length)?.blocks;
  const sizes = stage.regions.map(({ branches }, region) => (blocks ? sum(blocks[region]!.followers) : branches.length));
  const weights = sizes.map((size) => Math.min(0.4, Math.max(size / Math.max(1, sum(sizes)), 0.08)));
  return weights.map((weight, region) => ({
    x: left + (width * sum(weights.slice(0, region))) / sum(weights),
    width: (width * weight) / sum(weights),
  }));
}

/** The widest spacing at which some dots fit into a box. */
export function pitchFor(count: number, { width, height }: Pick<Box, "width" | "height">, widest: number) {
  let pitch = Math.min(widest, Math.sqrt((width * height) / Math.max(1, count)));
  while (pitch > 0.5 && Math.floor(width / pitch) * Math.floor(height / pitch) < count) pitch *= 0.98;
  return pitch;
}

/** The middles of some dots, column by column, so that a share reads like a bar. `align` runs from 0 at the left to 1 at the right. */
export function inColumns(count: number, box: Box, pitch: number, align: number) {
  const rows = Math.max(1, Math.min(Math.floor(box.height / pitch), Math.ceil(count / 8)));
  const left = box.x + align * (box.width - Math.ceil(count / rows) * pitch);
  const top = box.y + (box.height - rows * pitch) / 2;
  return (at: number) => ({ x: left + (Math.floor(at / rows) + 0.5) * pitch, y: top + ((at % rows) + 0.5) * pitch });
}
