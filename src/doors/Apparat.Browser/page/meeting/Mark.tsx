import type { CheckMark } from "../engine/calls";

/** Whether a decision holds, fails or is not checked, and by which rule it was counted. */
export const Mark = ({ mark, onChange }: { mark: CheckMark; onChange?(): void }) => (
  <p class={`check-mark ${mark.kind}`}>
    <b>{mark.text}</b> {mark.rule}{" "}
    {onChange && (
      <button class="link" onClick={onChange}>
        Count by another rule
      </button>
    )}
  </p>
);
