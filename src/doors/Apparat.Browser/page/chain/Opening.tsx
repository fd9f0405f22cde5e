import type { ComponentChildren, Ref } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Settle } from "../by-laws/settle";
import { QuestionCard } from "../by-laws/Questions";
import { excerpts } from "../by-laws/Quote";
import type { Opened } from "../by-laws/session";
import { nameAfter } from "../by-laws/sources";
import type { AnswersChange, ChainView } from "../engine/calls";
import type { Version } from "../engine/engine";
import { linkTo } from "../shell/address";
import { download } from "../shell/files";
import { SketchText } from "../sketch/SketchText";
import { Arrows } from "./Arrows";
import { Clauses } from "./Clauses";

interface Props {
  opened: Opened;
  heading: Ref<HTMLHeadingElement>;
  settle: Settle;
  /** What the last change did, if it was made here. */
  outcome: ComponentChildren;
  onModel(): void;
  /** Takes the new text of a sketch. */
  onText(version: Version): Promise<boolean>;
  /** Warnings about the document. */
  children: ComponentChildren;
}

/** Where the chain of choosers ends: the verdict, its ring and sentences, the one open question, and what to do next. */
export function Opening({ opened: { id, view, version }, heading, settle, outcome, onModel, onText, children }: Props) {
  const { answer, ringFile, canBePlayed } = view.chain;
  const { headline, links, sentences, notes, caution, fix, basis, toCheck, asked, years } = answer;
  const question = toCheck.length === 0 ? asked[0] : undefined;
  const shown = [...links, ...asked.slice(0, 1)].flatMap(({ clauses }) => clauses.map(({ id }) => id));
  const [opening, hasAnswered] = [useRef<HTMLDivElement>(null), useRef(false)];

  function settleClause(change: AnswersChange) {
    hasAnswered.current = true;
    return settle(change);
  }

  // An answered question goes, so the focus moves on to the next one, or to the verdict.
  useLayoutEffect(() => {
    if (hasAnswered.current) opening.current!.querySelector<HTMLElement>(toCheck.length > 0 ? ".clauses-to-check h2" : "h1")!.focus();
    hasAnswered.current = false;
  }, [answer]);

  const questions = (
    <>
      {caution && <p class="caution">{caution}</p>}
      <div role="status" class="on-screen">
        {outcome}
      </div>
      {toCheck.length > 0 && !view.sketch?.example && <Clauses chain={view.chain} settle={settleClause} />}
      {question && (
        <section class="open-link on-screen" aria-label="The open question">
          <QuestionCard key={question.text} question={question} settle={settle} heading={<h2>{question.text}</h2>} />
        </section>
      )}
      {excerpts(sentences.filter(({ id }) => !shown.includes(id)))}
    </>
  );

  return (
    <div class={view.sketch ? "chain sketch" : "chain"} ref={opening}>
      <h1 ref={heading} tabIndex={-1}>
        {headline}
      </h1>
      {view.sketch && <SketchText sketch={view.sketch} version={version} onChange={onText} />}
      <div>
        <Arrows chain={view.chain} isSketch={!!view.sketch} settle={settle} questions={questions}>
          {notes
            .filter((note) => note !== years?.headline)
            .map((note) => (
              <p key={note}>{note}</p>
            ))}
          {fix && <p class="fix">{fix}</p>}
          {basis && <p class="hint">{basis}</p>}
        </Arrows>
        {children}
        <div class="actions further">
          <button class="link" onClick={onModel}>
            {view.isReadByModel ? "Let a chatbot read it again" : "Get a second reading from a chatbot"}
          </button>
          {ringFile && (
            <button class="link" onClick={() => download(nameAfter(version.source, "-ring.svg"), ringFile)}>
              Save the picture
            </button>
          )}
          {canBePlayed && <a href={linkTo({ page: "play", document: id })}>Play the game on these rules</a>}
        </div>
      </div>
    </div>
  );
}

/** The verdict after a change, close to where it was made. */
export function Outcome({ before, after, onUndo }: { before: ChainView; after: ChainView; onUndo?(): void }) {
  const [old, now] = [before.answer, after.answer];
  const news = old.headline !== now.headline ? now.headline : old.years?.headline !== now.years?.headline && now.years?.headline;
  const isUnseen = before.ring === after.ring && old.years?.basis === now.years?.basis;
  return (
    <p class="notice">
      <span>
        <b>{news ? "Now:" : "As before:"}</b> {news || now.headline}
        {isUnseen && " The picture has only the arrows that decide who sits on the governing body."}
      </span>
      {onUndo && <button onClick={onUndo}>Undo</button>}
    </p>
  );
}
