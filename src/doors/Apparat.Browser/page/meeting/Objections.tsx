import type { ItemProps } from "./Items";
import type { Agenda } from "./useAgenda";

/** Where the rules contradict what the chair declared. Only the secretary settles that. */
export const Objection = ({ agenda, at, text, onChange }: ItemProps & { text: string; onChange?(): void }) =>
  agenda.get(at, "stands") ? (
    <p class="hint">It stands in spite of this: {text}</p>
  ) : (
    <div class="meeting-result Lost objection">
      <b>{text}</b>
      <div class="actions">
        {onChange && <button onClick={onChange}>Correct it</button>}
        <button onClick={() => agenda.set(at, "stands", "yes")}>It stands as declared</button>
      </div>
    </div>
  );

/** A head count that has changed since votes were recorded. It counts nothing again by itself. */
export const HeadcountQuestion = ({ agenda }: { agenda: Agenda }) => (
  <div aria-live="polite">
    {agenda.view.headcountQuestion && (
      <div class="meeting-result Open">
        <b>{agenda.view.headcountQuestion}</b>
        <div class="actions">
          <button onClick={() => agenda.apply({ action: "CorrectHeadcount", item: 0 })}>It is a correction</button>
          <button onClick={() => agenda.apply({ action: "ComeAndGo", item: 0 })}>People came and went</button>
        </div>
      </div>
    )}
  </div>
);

/** The same for rules. */
export function ChangedSince({ agenda }: { agenda: Agenda }) {
  const { changedRules } = agenda.view;
  return (
    <div aria-live="polite">
      {changedRules.length > 0 && (
        <div class="meeting-result">
          {changedRules.map((sentence) => (
            <p>{sentence}</p>
          ))}
          <p>If today’s rules held on its day too, count it again. What the chair declared stays, and Undo takes the count back.</p>
          <button onClick={() => agenda.apply({ action: "Recount", item: 0 })}>Count again by today’s rules</button>
        </div>
      )}
    </div>
  );
}
