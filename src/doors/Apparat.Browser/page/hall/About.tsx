import { useContext } from "preact/hooks";
import { Dialog } from "../shell/Dialog";
import { Game } from "./parts";

/** The rules, and for each person what is sourced and what is assumed. */
export function About({ onClose }: { onClose(): void }) {
  const game = useContext(Game);
  return (
    <Dialog title="Rules and sources" onClose={onClose}>
      <ol>
        {game.rules.map((rule) => (
          <li key={rule}>{rule}</li>
        ))}
      </ol>
      <p>{game.invented} So is the idea that a past tie decides a vote.</p>
      <p>An AI checked the facts against extracts of the sources. No historian has checked its work.</p>
      <dl class="hall-people">
        {game.people.map(({ name, source, assumed }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>
              {assumed && <mark>Assumed: {assumed}</mark>} {source && `Sources: ${source}.`}
            </dd>
          </div>
        ))}
      </dl>
      <div class="actions">
        <button onClick={onClose}>Back to the game</button>
      </div>
    </Dialog>
  );
}
