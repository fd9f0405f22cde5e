import { useState } from "preact/hooks";
import { hasChoices } from "../by-laws/refused";
import { noChoices } from "../by-laws/sources";
import type { SketchView } from "../engine/calls";
import { isNative, type Version } from "../engine/engine";
import { textOf } from "../organisation/content";
import { useDraft } from "../shell/draft";
import { download } from "../shell/files";
import { linkOf } from "./link";
import { Starters } from "./Starters";
import { sketchOf } from "./texts";

const longestSketch = 1200;

// The sections of a file of answers begin at the margin.
const nameInAnswers = /^title:.*(\r?\n +\S.*)*/m;
const otherAnswers = /^(?!format:|title:)\w/m;

interface Props {
  sketch: SketchView;
  version: Version;
  /** Says whether it was accepted. */
  onChange(version: Version): Promise<boolean>;
}

/** The few sentences of a sketch, to go on typing. */
export function SketchText({ sketch: { example }, version, onChange }: Props) {
  const saved = textOf(version.source.bytes);
  const [text, setText, forget] = useDraft(`sketch ${version.source.id}`, saved);
  const isChanged = text !== saved && !!text.trim();

  // A correction was made for the old words, and would overrule the new ones. The name belongs to the organisation.
  const { answers = "" } = version.choices;
  const name = answers.match(nameInAnswers)?.[0] ?? "";
  const onlyName = { ...noChoices, answers: name ? `format: 2\n${name}\n` : undefined };
  const hasCorrections = hasChoices({ ...version, choices: { ...version.choices, answers: "" } }) || otherAnswers.test(answers);
  const draw = async (words: string) => (await onChange({ source: sketchOf(words), choices: onlyName })) && forget();

  function submit(event: Event) {
    event.preventDefault();
    if (isChanged) draw(text);
  }

  return (
    <form class="sketch-text" aria-label="Your sketch" onSubmit={submit}>
      <label>
        Your rules
        <textarea
          rows={8}
          value={text}
          spellcheck={false}
          autocomplete="off"
          onInput={(event) => setText(event.currentTarget.value)}
          onKeyDown={(event) => event.key === "Enter" && (event.ctrlKey || event.metaKey) && submit(event)}
        />
      </label>
      {example && <p class="notice">Apparat found no rule in these words. Please {example}.</p>}
      {text.length > longestSketch && <p class="hint">A text of this length opens as by-laws, without this box.</p>}
      {hasCorrections && <p class="hint">Your corrections count too. A changed text starts without them.</p>}
      <div class="actions on-screen">
        <button class={isChanged ? "primary" : undefined} aria-disabled={!isChanged}>
          Draw it again
        </button>
        {isNative ? <SaveText text={text} /> : <CopyLink version={version} isChanged={isChanged} />}
      </div>
      <Starters onText={draw} />
    </form>
  );
}

/** The address of `apparat open` holds its secret, and leads nowhere on another computer. */
const SaveText = ({ text }: { text: string }) => (
  <>
    <button type="button" onClick={() => download("rules.txt", text)}>
      Save the text
    </button>
    <span class="hint made-link">
      This page runs on your computer, so others cannot open a link to it. Send them the text or the picture.
    </span>
  </>
);

/** Nothing goes into an address until the visitor asks for it. */
function CopyLink({ version, isChanged }: { version: Version; isChanged: boolean }) {
  const [made, setMade] = useState<{ of: Version; link?: string; says: string }>();
  const shown = made?.of === version && !isChanged ? made : undefined;

  const leftOut = version.choices.motions.length > 0 ? " It leaves out the motions that you are trying." : "";

  async function copy() {
    try {
      const link = await linkOf(version);
      // Browsers offer the clipboard to secure pages only.
      const isCopied =
        isSecureContext &&
        (await navigator.clipboard.writeText(link).then(
          () => true,
          () => false,
        ));
      setMade({
        of: version,
        link,
        says: `${isCopied ? "Copied." : "Copy this link."} Anyone who has it can read your text and your corrections.${leftOut}`,
      });
    } catch (failure) {
      setMade({ of: version, says: (failure as Error).message });
    }
  }

  return (
    <>
      <button type="button" disabled={isChanged} onClick={copy}>
        Copy a link
      </button>
      <div class="made-link" role="status">
        {shown?.link && <input readOnly aria-label="The link" value={shown.link} onFocus={(event) => event.currentTarget.select()} />}
        {shown && <span class="hint">{shown.says}</span>}
      </div>
    </>
  );
}
