interface Field {
  label: string;
  value: string;
  onChange(value: string): void;
}

export const TextField = ({ label, value, onChange, ...more }: Field & { placeholder?: string; list?: string }) => (
  <label>
    {label}
    <input type="text" value={value} spellcheck={false} autocomplete="off" onInput={(e) => onChange(e.currentTarget.value)} {...more} />
  </label>
);

/** Each choice is a value, or a value with the words for it. */
export const ChoiceField = ({ label, value, onChange, choices }: Field & { choices: (string | [string, string])[] }) => (
  <label>
    {label}
    <select value={value} onChange={(e) => onChange(e.currentTarget.value)}>
      {choices.map((choice) => {
        const [key, words] = typeof choice === "string" ? [choice, choice] : choice;
        return (
          <option key={key} value={key}>
            {words}
          </option>
        );
      })}
    </select>
  </label>
);
