import type { PowerCircleStepView } from "../engine/calls";
import { colourOf } from "./parts";

/** The bodies that choose one another, clockwise from the top, each with the supporters that it had. */
export function Circle({ stations }: { stations: PowerCircleStepView[] }) {
  const isClosed = !!stations.at(-1)!.does;
  const degrees = (step: number) => (360 * step) / stations.length;
  const place = (step: number) => ({ "--angle": `${degrees(step)}deg` });
  return (
    <div class="power-circle">
      <svg viewBox="-50 -50 100 100" aria-hidden="true">
        <circle
          r="35"
          transform="rotate(-90)"
          pathLength={stations.length}
          stroke-dasharray={isClosed ? undefined : `${stations.length - 1} 1`}
        />
        {stations.map(({ does }, i) => does && <path d="M-2-38l5 3-5 3z" transform={`rotate(${degrees(i + 0.5)})`} />)}
      </svg>
      {isClosed && <p>The circle of power</p>}
      <ol>
        {stations.map(({ body, does, piles, text }, i) => (
          <li>
            <div class="card" style={place(i)}>
              <strong>{body}</strong>
              <span class="share-bar">
                {piles.map((pile, person) => (
                  <i style={{ ...colourOf(person, piles.length - 1), flexGrow: pile }} />
                ))}
              </span>
              {text}
            </div>
            <em style={place(i + 0.5)}>{does}</em>
          </li>
        ))}
      </ol>
    </div>
  );
}
