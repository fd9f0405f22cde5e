import { useLayoutEffect, useState } from "preact/hooks";
import type { VisitorImportChoices, SettingsView, SizeView } from "../engine/calls";
import { DraftInput } from "../shell/DraftInput";
import { quotes } from "./Quote";
import { withEntry, type Session } from "./session";

interface Props {
  settings: SettingsView;
  choices: VisitorImportChoices;
  choose: Session["choose"];
  isBusy: boolean;
}

export function Settings({ settings, choices, choose, isBusy }: Props) {
  const [law, setLaw] = useState(settings.law);
  // Back to the law in use if the change was cancelled, refused or undone.
  useLayoutEffect(() => void (isBusy || setLaw(settings.law)), [isBusy, settings.law]);

  function chooseLaw(law: string) {
    setLaw(law);
    choose(() => ({ law }));
  }

  const size = ({ body, value, isMembership }: SizeView) => (
    <NumberField
      key={body}
      label={isMembership ? `${body}: how many?` : `${body}: how many seats?`}
      assumed={`${value} assumed`}
      most={10_000_000}
      value={choices.sizes[body]}
      onChange={(n) => choose(({ sizes }) => ({ sizes: withEntry(sizes, body, n) }))}
    />
  );
  const [first, ...others] = settings.sizes;
  return (
    <details class="settings">
      <summary>Your law and your numbers</summary>
      <div>
        <label class="whole">
          Which law are you under? Choose only an exact match.
          <select value={law} onChange={(e) => chooseLaw(e.currentTarget.value)}>
            {settings.laws.map(({ id, name }) => (
              <option value={id}>{name}</option>
            ))}
          </select>
          {settings.lawReason && <span class="hint">{settings.lawReason}</span>}
        </label>
        {first && size(first)}
        {first?.isMembership && (
          <NumberField
            label="What % come to meetings?"
            assumed={choices.turnout || !settings.turnout ? "" : `${Math.round(settings.turnout * 100)} assumed`}
            most={100}
            value={choices.turnout && Math.round(choices.turnout * 100)}
            onChange={(percent) => choose(() => ({ turnout: percent && percent / 100 }))}
          />
        )}
        {settings.addedByLaw.length > 0 && (
          <details class="whole added-by-law">
            <summary>What this law adds or overrides</summary>
            {quotes(settings.addedByLaw)}
          </details>
        )}
        {others.length > 0 && (
          <details class="whole">
            <summary>Other sizes that your rules leave open</summary>
            {others.map(size)}
          </details>
        )}
      </div>
    </details>
  );
}

interface FieldProps {
  label: string;
  assumed: string;
  most: number;
  value?: number;
  onChange(value?: number): Promise<boolean>;
}

// What is typed stays until the engine has dealt with it. After that the field shows the value in use.
const NumberField = ({ label, assumed, most, value, onChange }: FieldProps) => (
  <label>
    {label}
    <DraftInput
      name={label}
      type="number"
      min={1}
      max={most}
      placeholder={assumed}
      value={`${value ?? ""}`}
      onEnter={(text) => onChange(text ? Number(text) : undefined)}
    />
  </label>
);
