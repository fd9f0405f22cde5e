import { useState } from "preact/hooks";

export function CopyButton({ text, label }: { text: string; label: string }) {
  const [outcome, setOutcome] = useState<string>();
  const copy = () =>
    navigator.clipboard.writeText(text).then(
      () => setOutcome("Copied"),
      () => setOutcome("Could not copy"),
    );
  // Browsers offer the clipboard to secure pages only.
  return isSecureContext ? (
    <button aria-live="polite" onClick={copy}>
      {outcome ?? label}
    </button>
  ) : null;
}
