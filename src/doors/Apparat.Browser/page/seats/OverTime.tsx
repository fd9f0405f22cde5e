import { useState } from "preact/hooks";
import type { SeatsOverTime } from "../engine/calls";
import { Markup } from "../shell/Markup";

const keySteps: Record<string, number> = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 };

interface Props {
  rules: SeatsOverTime[];
  heading?: string;
  /** The words of a remedy. With any others, the rules stay as they are. */
  chosen: string;
  onChoose(remedy: string): void;
}

/** The chart with a day to move along it, and the rules that redraw both. */
export function OverTime({ rules, heading, chosen, onChoose }: Props) {
  const rule = rules.find((one) => one.rule === chosen) ?? rules[0]!;
  const [moved, setMoved] = useState({ rule, at: rule.first });
  const at = moved.rule === rule ? moved.at : rule.first;
  const day = rule.days[at]!;
  const moveTo = (place: number) => setMoved({ rule, at: Math.max(0, Math.min(rule.days.length - 1, place)) });

  function slide(x: number) {
    const distances = rule.days.map((other) => Math.abs(other.x - x));
    moveTo(distances.indexOf(Math.min(...distances)));
  }

  function press(event: KeyboardEvent) {
    const step = keySteps[event.key];
    if (!step) return;
    event.preventDefault();
    moveTo(at + step);
  }

  return (
    <figure class="over-time">
      <Markup html={rule.key} />
      <div class="movable">
        <Markup html={rule.chart} />
        <svg class="cursor" aria-hidden="true">
          <line x1={`${day.x}%`} x2={`${day.x}%`} y2="100%" />
        </svg>
        <input
          type="range"
          aria-label="Day"
          aria-valuetext={day.date}
          step="any"
          value={day.x}
          onInput={(e) => slide(e.currentTarget.valueAsNumber)}
          onKeyDown={press}
        />
      </div>
      <div class="day">
        <button aria-label="Earlier change" disabled={at === 0} onClick={() => moveTo(at - 1)}>
          ‹
        </button>
        <p aria-live="polite">
          <b>{day.date}</b> {day.text}
        </p>
        <button aria-label="Later change" disabled={at === rule.days.length - 1} onClick={() => moveTo(at + 1)}>
          ›
        </button>
      </div>
      <Markup html={day.dots} name="day-dots" />
      {rules.length > 1 && (
        <fieldset>
          <legend>{heading}</legend>
          {rules.map((one) => (
            <label key={one.rule}>
              <input type="radio" name="rule" checked={one === rule} onChange={() => onChoose(one === rules[0] ? "" : one.rule)} />
              <span>
                {one.rule}: <b>{one.result}</b>
              </span>
            </label>
          ))}
        </fieldset>
      )}
    </figure>
  );
}
