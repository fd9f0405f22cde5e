import { starters } from "./texts";

export const Starters = ({ onText }: { onText(text: string): void }) => (
  <div class="filters starters" role="group" aria-label="Texts to start from">
    <span class="hint">Start from</span>
    {starters.map(({ name, text }) => (
      <button key={name} type="button" onClick={() => onText(text)}>
        {name}
      </button>
    ))}
  </div>
);
