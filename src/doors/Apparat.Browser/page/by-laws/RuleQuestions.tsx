import type { DocumentChange } from "../engine/calls";
import { Dialog } from "../shell/Dialog";
import type { Session } from "./session";

/** What has changed in the document since its rules were saved, and the one question about it. */
export function ChangedDocument({ change, session }: { change?: DocumentChange; session: Session }) {
  if (!change) return null;
  return (
    <section class="card changed-document" aria-label="Changes to the document">
      <p>
        <b>{change.notice}</b> Correct any rule that this changes. Until you answer, the rules that it bears on are not used.
      </p>
      {change.lines.map((line) => (
        <blockquote key={line}>{line}</blockquote>
      ))}
      <button class="primary" onClick={() => session.settle({ rule: { id: "changes" } })}>
        The saved rules still hold
      </button>
    </section>
  );
}

/** Why kept work does not open, and the way on. */
export function RefusedChoices({ session: { refusal, setAsideRefused } }: { session: Session }) {
  if (!refusal) return null;
  return (
    <section class="card changed-document">
      <p role="alert">
        <b>Apparat cannot use your saved settings or answers.</b> {refusal}
      </p>
      <button class="primary" onClick={setAsideRefused}>
        Set them aside and open
      </button>
      <p class="hint">They stay among the files in the overview.</p>
    </section>
  );
}

/** The menu that follows a correction which leaves something open, such as "two thirds". */
export function RuleChoices({ session: { question, settle, dropQuestion } }: { session: Session }) {
  if (!question) return null;
  return (
    <Dialog title="Which do you mean?" onClose={dropQuestion}>
      <p>{question.text}</p>
      {question.choices.map(({ label, rule }) => (
        <button key={label} class="offer" onClick={() => settle({ rule })}>
          {label}
        </button>
      ))}
    </Dialog>
  );
}
