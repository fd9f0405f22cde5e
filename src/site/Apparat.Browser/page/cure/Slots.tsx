import type { CureSlot } from "../engine/calls";
import { without } from "./work";

interface Props {
  slots: CureSlot[];
  /** The values that the visitor has typed or confirmed. */
  given: Record<string, string>;
  onChange(given: Record<string, string>): void;
}

/** The names and figures of a cure. To type one confirms it. */
export const Slots = ({ slots, given, onChange }: Props) => (
  <div class="slots">
    {slots.map(({ name, label, value }) => (
      <div key={name}>
        <label>
          {label[0]!.toUpperCase() + label.slice(1)} <code>{`{${name}}`}</code>
          <input value={given[name] ?? value} onInput={(event) => onChange({ ...given, [name]: event.currentTarget.value })} />
        </label>
        <label class="confirm">
          <input
            type="checkbox"
            aria-label={`Confirm: ${label}`}
            checked={name in given}
            onChange={() => onChange(name in given ? without(given, name) : { ...given, [name]: value })}
          />
          {(given[name] ?? value) ? "Confirm" : "Confirm, and leave it blank"}
        </label>
      </div>
    ))}
  </div>
);
