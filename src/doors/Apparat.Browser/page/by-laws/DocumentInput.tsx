import { useRef } from "preact/hooks";
import { useDraft } from "../shell/draft";
import { useDrop } from "../shell/files";
import { Starters } from "../sketch/Starters";
import { pastedName } from "../sketch/texts";

export const twoSentences = "For example: The chair appoints the board. The board elects the chair.";

/** Says in the end whether it has taken them. */
export type TakeFiles = (files: File[]) => Promise<boolean>;

interface Props {
  invitation: string;
  hint?: string;
  pasting?: { label: string; action: string };
  /** Stands in the empty field. */
  sample?: string;
  /** Whether it offers rules to start from. */
  hasStarters?: boolean;
  /** Whether a pasted text stays in the field, because nothing else keeps it. */
  keepsText?: boolean;
  onFiles: TakeFiles;
}

/** Takes a document that is dropped, chosen or pasted. */
export function DocumentInput({
  invitation,
  hint = "Word, OpenDocument, PDF, web page or text. Other languages than English need a chatbot. Several files are read as one set of rules.",
  pasting = { label: "Or paste the text", action: "Check this text" },
  sample,
  hasStarters,
  keepsText,
  onFiles,
}: Props) {
  const picker = useRef<HTMLInputElement>(null);
  const [text, setText, forget] = useDraft(pasting.label);
  const isOver = useDrop(onFiles);

  async function pasted() {
    if ((await onFiles([new File([text], pastedName)])) && !keepsText) forget(text);
  }

  function picked(input: HTMLInputElement) {
    if (input.files?.length) onFiles([...input.files]);
    // So that the same file can be chosen again after it has been edited.
    input.value = "";
  }

  return (
    <div class="document-input">
      <div class={isOver ? "drop over" : "drop"}>
        <strong>{invitation}</strong>
        <button class="primary" onClick={() => picker.current!.click()}>
          Choose a file
        </button>
        <span class="hint">{hint}</span>
        <input ref={picker} type="file" multiple hidden onChange={(e) => picked(e.currentTarget)} />
      </div>
      <div class="paste">
        <label>
          {pasting.label}
          {/* Some browsers check spelling on a server. */}
          <textarea
            rows={5}
            value={text}
            placeholder={sample}
            spellcheck={false}
            autocomplete="off"
            onInput={(e) => setText(e.currentTarget.value)}
          />
        </label>
        <button class={text.trim() && "primary"} disabled={!text.trim()} onClick={pasted}>
          {pasting.action}
        </button>
        {hasStarters && <Starters onText={(starter) => onFiles([new File([starter], pastedName)])} />}
      </div>
    </div>
  );
}
