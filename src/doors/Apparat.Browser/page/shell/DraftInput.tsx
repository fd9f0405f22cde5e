import type { InputHTMLAttributes } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { useDraft } from "./draft";

interface Props extends Pick<InputHTMLAttributes, "min" | "max" | "placeholder" | "aria-label"> {
  /** The name of its draft. */
  name: string;
  type?: "text" | "number" | "date";
  list?: string;
  /** What counts at present. */
  value: string;
  onEnter(text: string): unknown;
}

/** A field that takes effect when it is left. A visitor who closes the page in the middle of it has left it too. */
export function DraftInput({ name, type = "text", value, onEnter, ...more }: Props) {
  const [text, setText, forget] = useDraft(name, value);
  const input = useRef<HTMLInputElement>(null);

  async function enter(mayComplain: boolean) {
    const typed = input.current!.value;
    if (!(mayComplain ? input.current!.reportValidity() : input.current!.checkValidity())) return;
    await onEnter(typed.trim());
    forget(typed);
  }

  useEffect(() => void (input.current!.value !== value && enter(false)), []);
  return (
    <input
      ref={input}
      type={type as "text"}
      value={text}
      spellcheck={false}
      autocomplete="off"
      onInput={(e) => setText(e.currentTarget.value)}
      // A date is entered at each digit of its year, so it gets no complaint.
      onChange={() => enter(type !== "date")}
      {...more}
    />
  );
}
