import type { ComponentChildren } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { Opening, Outcome } from "../chain/Opening";
import { worksheetKey } from "../cure/work";
import { Worksheet } from "../cure/Worksheet";
import type { AnswersChange, ClauseView, MotionView, QuotedClause } from "../engine/calls";
import type { Version } from "../engine/engine";
import { Rename } from "../organisation/Rename";
import { amendAddress, type Address } from "../shell/address";
import { useDrop } from "../shell/files";
import { KeptSince } from "../shell/KeptSince";
import { Ask } from "./Ask";
import { BringAnswers } from "./BringAnswers";
import { Compare } from "./Compare";
import { Difference } from "./Difference";
import { DocumentPane } from "./DocumentPane";
import { Downloads } from "./Downloads";
import { Findings, OtherFindings } from "./Findings";
import { ModelReading } from "./ModelReading";
import { Motions, TriedMotions } from "./Motions";
import { Questions } from "./Questions";
import { OpenText } from "./Quote";
import { ChangedDocument, RuleChoices } from "./RuleQuestions";
import type { Opened, Session } from "./session";
import { Settings } from "./Settings";
import type { Settle } from "./settle";
import { Sheet } from "./Sheet";
import { Story } from "./Story";
import { fileNames } from "./sources";

interface Props {
  opened: Opened;
  session: Session;
  at: Address;
  isBusy: boolean;
}

/** The verdict with its ring and its question, and the weak points. The document and all else are folded away. */
export function Workspace({ opened, session, at, isBusy }: Props) {
  const { day, undo, redo, version, view, before } = opened;
  const showsRules = at.part === "rules" && !at.sentence;
  const [dialog, setDialog] = useState<"compare" | "download" | "answers" | "model">();
  const [dismissed, setDismissed] = useState<Opened>();
  // Where the visitor is at work. The note on a change keeps clear of it, so that it covers nothing that is in use.
  const [place, setPlace] = useState<"opening" | "review" | "document">("review");
  const isInOpening = place === "opening";
  const titleBar = useRef<HTMLDivElement>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  const left = useRef<HTMLElement | undefined>(undefined);
  const sentences = useMemo(() => quotable(view.clauses), [view]);
  const [shown, fixed] = [at.show, at.fix].map((key) => view.findings.find((f) => f.key === key));
  const isCuring = at.fix === worksheetKey && view.chain.hasWorksheet;
  const [canUndo, canRedo] = [undo.length > 0, redo.length > 0];
  const isJustChanged = !!before && dismissed !== opened && !isBusy && !session.question;

  useDrop((files) => dialog !== "compare" && session.take(files));
  useUndoKeys(canUndo ? session.undo : undefined, canRedo ? session.redo : undefined);
  // The note on the last change goes when the visitor moves on.
  useLayoutEffect(() => setDismissed(opened), [at, dialog]);
  // Keyboard users would be lost when what they pressed is gone: the start page, or a finding that is fixed.
  useLayoutEffect(() => {
    if (document.activeElement === document.body) heading.current!.focus({ preventScroll: !isInOpening });
  }, [view]);
  useLayoutEffect(() => {
    if (showsRules) titleBar.current!.scrollIntoView();
    else if (!at.sentence) scrollTo(0, 0);
  }, []);
  // The way back from a sentence ends where the visitor left.
  useLayoutEffect(() => {
    if (at.sentence) return;
    left.current?.focus();
    left.current = undefined;
  }, [at.sentence]);

  // An answer that is given while the last one is at work may be meant for a question that is about to go.
  const settle: Settle = async (change) => !isBusy && session.settle(change);
  const settleFinding: Settle = async (change) => !isBusy && session.settle(change, true);

  function settleInOpening(change: AnswersChange) {
    setPlace("opening");
    return settleFinding(change);
  }

  function replaceSketch(next: Version) {
    setPlace("opening");
    return session.replace(next);
  }

  function askModelInOpening() {
    setPlace("opening");
    setDialog("model");
  }

  function enterPane({ target }: FocusEvent) {
    setPlace((target as Element).closest(".review") ? "review" : "document");
  }

  function close() {
    setDialog(undefined);
    amendAddress({ show: undefined, fix: undefined });
  }

  function showSentence(sentence: string) {
    left.current = document.activeElement as HTMLElement;
    amendAddress({ sentence });
  }

  function turnTo(part?: "rules") {
    left.current = undefined;
    amendAddress({ part, sentence: undefined });
  }

  function tryMotion(motion: MotionView) {
    if (isCuring) setPlace("opening");
    close();
    session.choose(({ motions }) => ({ motions: [...motions, motion] }));
  }

  return (
    <div class="workspace" data-view={showsRules ? "rules" : "document"}>
      <OpenText.Provider value={{ sentences, show: showSentence }}>
        <Opening
          {...{ opened, heading }}
          settle={settleInOpening}
          outcome={
            isJustChanged && isInOpening && <Outcome before={before.chain} after={view.chain} onUndo={canUndo ? session.undo : undefined} />
          }
          onModel={askModelInOpening}
          onText={replaceSketch}
        >
          {view.alerts.map((alert) => (
            <p key={alert} class="notice problem">
              {alert}
            </p>
          ))}
          <ChangedDocument change={view.rules.change} session={session} />
        </Opening>
        <div class="shown-points" onFocusIn={() => setPlace("review")}>
          <Findings view={view} settle={settleFinding}>
            <TriedMotions version={version} onStop={() => session.choose(() => ({ motions: [] }))} />
          </Findings>
        </div>
        <div ref={titleBar} class="title-bar">
          <div>
            <h2>{view.title}</h2>
            <span class="hint">
              {fileNames(version.source)}
              <KeptSince day={day} done="reviewed" again="Review it again" onAgain={session.reviewAgain} />
            </span>{" "}
            <Rename id={opened.id} />
          </div>
          <div class="actions">
            <button disabled={!canUndo} onClick={session.undo}>
              Undo
            </button>
            <button disabled={!canRedo} onClick={session.redo}>
              Redo
            </button>
            <button onClick={() => setDialog("compare")}>Compare</button>
            <button onClick={() => setDialog("download")}>Download</button>
          </div>
        </div>
        <Fold isWanted={!!(at.part ?? at.sentence)}>
          <div class="panes" onClick={() => setDismissed(opened)} onFocusIn={enterPane}>
            <div class="pane-head">
              <div class="pane-switch">
                <button aria-pressed={!showsRules} onClick={() => turnTo()}>
                  Your document
                </button>
                <button aria-pressed={showsRules} onClick={() => turnTo("rules")}>
                  Rules on one page
                </button>
              </div>
              <Ask version={version} />
            </div>
            <div class="review">
              <OtherFindings view={view} settle={settleFinding} />
              <Questions interview={view.interview} settle={settleFinding} />
              <Settings settings={view.settings} choices={version.choices} choose={session.choose} isBusy={isBusy} />
            </div>
            {showsRules ? (
              <Sheet view={view} settle={settle}>
                <button class="link" onClick={() => print()}>
                  Print the rules and the review
                </button>
                <button class="link" onClick={() => setDialog("answers")}>
                  Bring in answers
                </button>
              </Sheet>
            ) : (
              <DocumentPane
                {...{ opened, settle }}
                choose={session.choose}
                selected={at.sentence}
                onBack={left.current && (() => amendAddress({ sentence: undefined }))}
              />
            )}
          </div>
        </Fold>
      </OpenText.Provider>
      <div class={place === "review" ? "floating" : "floating left"} role="status">
        {isJustChanged && !isInOpening && (
          <div class="notice effect" tabIndex={0}>
            {view.isReadByModel && !before.isReadByModel ? (
              <p class="difference">The review now follows the reply.</p>
            ) : (
              <Difference before={before} after={view} />
            )}
            {canUndo && <button onClick={session.undo}>Undo</button>}
            <button onClick={() => setDismissed(opened)}>OK</button>
          </div>
        )}
      </div>
      <RuleChoices session={session} />
      {shown && <Story key={shown.key} finding={shown} onClose={close} />}
      {fixed && <Motions key={`fix ${fixed.key}`} finding={fixed} opened={opened} onTry={tryMotion} onClose={close} />}
      {isCuring && <Worksheet opened={opened} onTry={tryMotion} onClose={close} />}
      {dialog === "download" && <Downloads version={version} onClose={close} />}
      {dialog === "answers" && <BringAnswers version={version} choose={session.choose} onClose={close} />}
      {dialog === "model" && <ModelReading version={version} choose={session.choose} onClose={close} />}
      {dialog === "compare" && <Compare version={version} onAdopt={session.replace} onClose={close} />}
    </div>
  );
}

function Fold({ isWanted, children }: { isWanted: boolean; children: ComponentChildren }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="folded-review" open={isOpen || isWanted} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>Your document, the rules on one page, and the rest of the review</summary>
      {children}
    </details>
  );
}

function quotable(clauses: ClauseView[]) {
  const all = clauses.flatMap(({ number, headings, sentences }) =>
    sentences.map(({ id, text }): QuotedClause => ({
      id,
      citation: number || (headings.at(-1) ?? ""),
      text,
      isVerbatim: true,
      shown: `“${text}”`,
    })),
  );
  return new Map(all.map((sentence) => [sentence.id, sentence]));
}

function useUndoKeys(undo?: () => void, redo?: () => void) {
  useLayoutEffect(() => {
    const press = (event: KeyboardEvent) => {
      if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== "z") return;
      if (document.querySelector("input:focus, textarea:focus, dialog")) return;
      event.preventDefault();
      (event.shiftKey ? redo : undo)?.();
    };
    addEventListener("keydown", press);
    return () => removeEventListener("keydown", press);
  }, [undo, redo]);
}
