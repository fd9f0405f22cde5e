// A congress as a half circle: a wedge for each region, with its boss at the back and its delegates in front.
// Places are percentages of the room, for the style sheet, which uses them only on a wide screen.
import type { HallSeatView } from "../engine/calls";

const [inner, bosses, gap] = [0.3, 0.84, 0.007];
const rowRadii = [0.61, 0.53, 0.45, 0.37];

/** A region with more dots gets a wider wedge. */
const dotsInAWedge = 7;

function point(angle: number, radius: number) {
  return [`${(50 - 50 * radius * Math.cos(angle)).toFixed(2)}%`, `${(100 - 100 * radius * Math.sin(angle)).toFixed(2)}%`] as const;
}

function place(angle: number, radius: number) {
  const [x, y] = point(angle, radius);
  return { "--x": x, "--y": y };
}

export function wedges(seats: HallSeatView[]) {
  const widths = seats.map(({ dots }) => Math.ceil(dots / dotsInAWedge));
  const unit = Math.PI / widths.reduce((sum, width) => sum + width, 0);
  let next = 0;
  return seats.map(({ dots }, at) => {
    const [from, to] = [next, (next += unit * widths[at]!)];
    const middle = (from + to) / 2;
    const rim = (radius: number) =>
      Array.from({ length: 9 }, (_, step) => point(from + gap / radius + ((to - from - (2 * gap) / radius) * step) / 8, radius).join(" "));
    const inARow = Math.max(Math.ceil(dots / rowRadii.length), Math.min(dots, widths[at] === 1 ? 2 : 4));
    function dot(number: number) {
      const row = Math.floor(number / inARow);
      const beside = (number % inARow) - (Math.min(inARow, dots - row * inARow) - 1) / 2;
      return place(middle + (beside * 0.068) / rowRadii[row]!, rowRadii[row]!);
    }
    return { style: { ...place(middle, bosses), "--wedge": `polygon(${[...rim(1), ...rim(inner).toReversed()].join()})` }, dot };
  });
}
