import type { TableAnswerView, TableQuestionView } from "../engine/calls";

/** What the reader of a list must know, with a button for each answer. */
export const TableQuestion = ({ text, answers, onAnswer }: TableQuestionView & { onAnswer(answer: TableAnswerView): void }) => (
  <div class={answers.length > 0 ? "notice table-question" : "notice table-question problem"} role="alert">
    <p>{text}</p>
    <div class="actions">
      {answers.map((answer) => (
        <button type="button" key={answer.option + answer.value} onClick={() => onAnswer(answer)}>
          {answer.label || answer.value}
        </button>
      ))}
    </div>
  </div>
);
