const radius = 74;
const lineHeight = 16;

/** Who chooses whom, clockwise from the top. Each station has its name, and what it does to the next. */
export function Ring({ stations }: { stations: [name: string, does: string][] }) {
  const degrees = (step: number) => (360 * step) / stations.length;
  const place = (step: number, distance = radius) => `rotate(${degrees(step)}) translate(0 ${-distance}) rotate(${-degrees(step)})`;
  const told = stations.map(([name, does], i) => `${name} ${does} ${stations[(i + 1) % stations.length]![0]}.`);
  return (
    <svg class="ring" viewBox="-122 -96 244 196" role="img" aria-label={told.join(" ")}>
      <circle r={radius} />
      {stations.map(([name, does], i) => (
        <g key={name} class={i === 0 ? "first" : undefined}>
          <path d={`M-6 ${-radius - 7}l13 7-13 7z`} transform={`rotate(${degrees(i + 0.5)})`} />
          <text class="does" transform={place(i + 0.5, stations.length > 2 ? radius + 36 : radius - 40)}>
            {does}
          </text>
          <g transform={place(i)}>
            <Station lines={name.length > 10 ? name.split(" ") : [name]} />
          </g>
        </g>
      ))}
    </svg>
  );
}

const Station = ({ lines }: { lines: string[] }) => (
  <>
    <rect x="-45" y="-20" width="90" height="40" rx="9" />
    {lines.map((line, i) => (
      <text y={lineHeight * (i - (lines.length - 1) / 2)}>{line}</text>
    ))}
  </>
);
