import { useState } from "preact/hooks";
import { useDraft } from "./draft";
import { download } from "./files";

const preparing = "Preparing the request. Please stay on this page…";

interface Props {
  /** What the model reads, as it follows "your": "essay" or "by-laws". */
  what: string;
  /** The name of the request as a download. */
  fileName: string;
  request: () => Promise<string>;
  onReply: (text: string) => void;
}

/** Hands out a request for a language model, and takes its reply. The visitor carries both: the site sends nothing. */
export function ModelExchange({ what, fileName, request, onReply }: Props) {
  const [status, setStatus] = useState("");
  const [reply, setReply] = useDraft("pasted reply");
  // Browsers offer the clipboard to secure pages only.
  const canCopy = typeof ClipboardItem !== "undefined" && isSecureContext;

  function copy() {
    setStatus(preparing);
    // Safari lets a page copy only during the click, so the clipboard is given the promise.
    const text = request().then((words) => new Blob([words], { type: "text/plain" }));
    navigator.clipboard.write([new ClipboardItem({ "text/plain": text })]).then(
      () => setStatus("Copied. Paste it into a new chat. If the chat says that it is too long, download it and attach the file."),
      () => setStatus("Could not copy. Download the request instead."),
    );
  }

  async function save() {
    setStatus(preparing);
    try {
      download(fileName, await request());
      setStatus(`Attach ${fileName} to a new chat, and ask the chatbot to follow it.`);
    } catch (failure) {
      setStatus((failure as Error).message);
    }
  }

  return (
    <ol class="model-exchange">
      <li>
        <p>Give the request to a chatbot that you use. Its provider will see your {what}; this site sends nothing.</p>
        <div class="actions">
          {canCopy && <button onClick={copy}>Copy the request</button>}
          <button onClick={save}>Download the request</button>
        </div>
        <p class="hint" aria-live="polite">
          {status}
        </p>
      </li>
      <li>
        <label>
          Paste its whole reply
          {/* Some browsers check spelling on a server. */}
          <textarea
            rows={4}
            value={reply}
            spellcheck={false}
            autocomplete="off"
            onFocus={(e) => e.currentTarget.select()}
            onInput={(e) => setReply(e.currentTarget.value)}
          />
        </label>
        <p>
          <button class="primary" disabled={!reply.trim()} onClick={() => onReply(reply)}>
            Use this reply
          </button>
        </p>
      </li>
    </ol>
  );
}
