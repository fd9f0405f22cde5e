import { useLayoutEffect, useRef } from "preact/hooks";
import { mostBytes, type EssayCall, type EssayView } from "../engine/calls";
import { askShipped, base64, unwatched } from "../engine/engine";
import { readDraft, writeDraft } from "../organisation/drafts";
import { otherWork as folder } from "../organisation/organisation";
import { keepResult, keptResult } from "../organisation/results";
import { readText, useStore, write } from "../organisation/store";
import { linkTo } from "../shell/address";
import { useDrop } from "../shell/files";
import { ModelExchange } from "../shell/ModelExchange";
import { FloatingStatus, useTask } from "../shell/task";
import { EssayMarks } from "./EssayMarks";
import { scenario } from "./explanation";

/** The marks, with the call that gave them and the text that the editor had then. */
interface Result {
  call: EssayCall;
  text: string;
  view: EssayView;
}

const setText = (text: string) => write(folder, { "essay.txt": text || undefined });
const setResult = (result?: Result) => keepResult(folder, "marks", scenario, result);

/** A model's reply outlasts the marks, which go with each new version of the site. */
function replyTo(text?: string) {
  const kept = readDraft<{ text: string; replyText: string }>(folder, "reply");
  return kept?.text === text ? kept?.replyText : undefined;
}

const mayReplace = (what: string) => !readText(folder, "essay.txt")?.trim() || confirm(`Check ${what} in place of your last essay?`);

const phrasesOf = (text: string) => (text.match(/\S+/g) ?? []).map((_, i, words) => words.slice(i, i + 3).join(" "));

/** Marks stay while their essay is being corrected. Another essay, even on the same question, has few of its phrases. */
function isRevisionOf(checked: string, text: string) {
  const [before, now] = [phrasesOf(checked), new Set(phrasesOf(text))];
  return 3 * before.filter((phrase) => now.has(phrase)).length >= before.length;
}

let isWaiting = false;

/** Opens this part with a text that was too long for the search box. */
export function checkAsEssay(text: string) {
  if (!mayReplace("this text")) return;
  setText(text);
  setResult();
  isWaiting = true;
  location.hash = linkTo({ page: "explain", part: "essay" });
}

// The engine reads the record while the visitor looks for their text. A browser speeds WebAssembly up only between calls,
// so an empty text has the record opened, and a second one has a sentence compared.
function warmUp() {
  for (const text of ["", "He lost in 1926."])
    askShipped("essay", { scenario, name: "warm-up.txt", bytes: btoa(text) }, unwatched).catch(() => {});
}

export function Essay() {
  const task = useTask();
  const picker = useRef<HTMLInputElement>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  useStore();
  const text = readText(folder, "essay.txt") ?? "";
  const last = keptResult<Result>(folder, "marks", scenario);
  const result = last && isRevisionOf(last.text, text) ? last : undefined;
  const isOver = useDrop(check);
  useLayoutEffect(() => heading.current?.focus(), [last]);
  useLayoutEffect(() => {
    if (isWaiting) checkText();
    else if (!result) warmUp();
    isWaiting = false;
  }, []);

  function checkText() {
    check([new File([text], "Pasted text")], text);
  }

  function check(files: File[], typed?: string) {
    task.run("Checking the essay", async (watch) => {
      const [file, another] = files;
      if (!file || another) throw new Error("Choose one essay at a time.");
      if (file.size > mostBytes) throw new Error(`${file.name} is too large. Choose up to ${mostBytes >> 20} MB.`);
      const call = { scenario, name: file.name, bytes: await base64(await file.arrayBuffer()) };
      const view = await askShipped("essay", { ...call, replyText: replyTo(typed) }, watch);
      if (watch.signal.aborted) return;
      if (typed === undefined && view.text !== readText(folder, "essay.txt")) {
        if (!mayReplace(file.name)) return;
        setText(view.text);
      }
      setResult({ call, text: typed ?? view.text, view });
    });
  }

  function takeReply(checked: Result, replyText: string) {
    task.run("Reading the reply", async (watch) => {
      const view = await askShipped("essay", { ...checked.call, replyText }, watch);
      if (watch.signal.aborted) return;
      writeDraft(folder, "reply", { text: checked.text, replyText });
      setResult({ ...checked, view });
    });
  }

  function picked(input: HTMLInputElement) {
    if (input.files?.length) check([...input.files]);
    // So that the same file can be chosen again after it has been edited.
    input.value = "";
  }

  return (
    <div class={result ? "essay has-marks" : "essay"}>
      <div class={isOver ? "essay-input over" : "essay-input"}>
        <label>
          {result ? "Edit your essay, or drop another file here" : "Paste your essay, or drop its file here"}
          {/* Some browsers check spelling on a server. */}
          <textarea rows={10} value={text} spellcheck={false} autocomplete="off" onInput={(e) => setText(e.currentTarget.value)} />
        </label>
        <p>
          <button class="primary" disabled={!text.trim() || text === result?.text} onClick={checkText}>
            Check this text
          </button>
          <button onClick={() => picker.current!.click()}>Choose a file</button>
          <span class="hint">Word, OpenDocument, PDF, web page or text. This site sends it nowhere.</span>
        </p>
        <input ref={picker} type="file" hidden onChange={(e) => picked(e.currentTarget)} />
      </div>
      <FloatingStatus task={task} />
      {result && (
        <div class="essay-marks">
          <h2 ref={heading} tabIndex={-1}>
            How it was read
          </h2>
          <p class="essay-summary">{result.view.summary}</p>
          <details key={result.view.summary + result.text} class="essay-model">
            <summary>
              {result.view.isReadByModel ? "Ask a language model again" : "A language model can mark errors: ask one by copy and paste"}
            </summary>
            <ModelExchange
              what="essay"
              fileName="essay-request.txt"
              request={async () => result.view.request}
              onReply={(reply) => takeReply(result, reply)}
            />
          </details>
          <EssayMarks {...result.view} />
        </div>
      )}
    </div>
  );
}
