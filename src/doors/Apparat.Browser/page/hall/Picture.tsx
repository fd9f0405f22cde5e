// The picture is saved as a file, so it has its colours and fonts in itself.
import type { JSX, Ref, SVGAttributes } from "preact";
import type { ChapterSummary } from "../engine/calls";
import type { Keepsake } from "./keepsake";
import { dotsInWords } from "./parts";

const [width, margin] = [420, 22];
const [paper, ink, soft, red, edge] = ["#f7f4ed", "#22201c", "#5f594f", "#c8442e", "#ddd7c9"];
const [serif, sans] = ["Georgia, 'Liberation Serif', serif", "Arial, 'Liberation Sans', sans-serif"];
const dotStep = 11;
const dotsInARow = Math.floor((width - 2 * margin) / dotStep);
const caution = "A game. Its dots are invented, and are not historical counts.";

const movesOf = ({ moves, isCopied }: ChapterSummary) => `${moves.join("; ") || "No move"}${isCopied ? " (copied)" : ""}`;
const countOf = (chapter: ChapterSummary) => `${chapter.room}: ${dotsInWords(chapter.for)} to ${chapter.against}`;

/** SVG does not break lines. Few letters are wider than this share of their height. */
function lines(text: string, size: number) {
  const most = Math.floor((width - 2 * margin) / (size * 0.53));
  return text.replaceAll(/\s+/g, " ").match(new RegExp(String.raw`\S.{0,${most - 1}}(?= |$)|\S{${most}}`, "gu")) ?? [];
}

export function Picture({ keepsake, svg }: { keepsake: Keepsake; svg: Ref<SVGSVGElement> }) {
  const { title, you, name, chapters, question, verdict, why } = keepsake;
  const shapes: JSX.Element[] = [];
  let y = margin - 6;

  function write(text: string | undefined, size: number, fill: string, look: SVGAttributes<SVGTextElement> = {}) {
    for (const line of lines(text ?? "", size)) {
      y += size * 1.3;
      shapes.push(
        <text x={margin} y={y} font-size={size} fill={fill} {...look}>
          {line}
        </text>,
      );
    }
  }

  function drawDots(chapter: ChapterSummary) {
    const all = chapter.for + chapter.against;
    for (let at = 0; at < all; at++) {
      const isFor = at < chapter.for;
      const [left, top] = [margin + (at % dotsInARow) * dotStep, y + 7 + Math.floor(at / dotsInARow) * dotStep];
      shapes.push(<rect x={left} y={top} width={9} height={9} rx={isFor ? 4.5 : 0.5} fill={isFor ? red : ink} />);
    }
    y += 7 + Math.ceil(all / dotsInARow) * dotStep;
  }

  function rule() {
    shapes.push(<path d={`M${margin} ${(y += 10)}H${width - margin}`} stroke={edge} />);
    y += 3;
  }

  const who = name ? `${name} held ${you}’s office` : `I held ${you}’s office`;
  write(title, 23, paper, { "font-family": serif, "font-weight": 700 });
  write(who, 14, edge);
  const band = (y += 18);
  y += 8;
  for (const chapter of chapters) {
    write(`${chapter.when} · ${countOf(chapter)}`, 13, ink, { "font-weight": 700 });
    write(movesOf(chapter), 12.5, soft);
    drawDots(chapter);
    rule();
  }
  if (verdict || why) {
    write(question, 13, soft);
    write(verdict && `${verdict}.`, 22, red, { "font-family": serif, "font-weight": 700 });
    write(why, 14.5, ink, { "font-family": serif, "font-style": "italic" });
    rule();
  }
  write(caution, 11.5, soft);
  const height = Math.ceil(y + margin - 4);
  const told = [title, who, ...chapters.map((one) => `${one.when}: ${movesOf(one)}. ${countOf(one)}`), question, verdict, why, caution];

  return (
    <svg
      ref={svg}
      role="img"
      aria-label={told.filter(Boolean).join("\n")}
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      font-family={sans}
    >
      <rect width={width} height={height} fill={paper} />
      <rect width={width} height={band} fill={ink} />
      <rect y={band - 4} width={width} height={4} fill={red} />
      {shapes}
    </svg>
  );
}
