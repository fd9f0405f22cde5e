// The questions that decide a chain, one at a time. Answers are given as `--confirm` takes them.
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Settle } from "../by-laws/settle";
import { excerpts } from "../by-laws/Quote";
import type { ChainView, ControlChoice, ControlQuestion, Excerpt } from "../engine/calls";
import { NameForm, SeatsForm } from "./forms";

/** The answers that need a name, each with its follow-up. */
const nameTitles: Record<string, string> = {
  other: "Who is that?",
  approved: "Who names or approves them?",
  none: "Then who chooses the governing body?",
};

/** More would push the buttons off the second screen of a phone. The other sentences follow the buttons. */
const mostLettersBeforeButtons = 600;

export function Clauses({ chain, settle }: { chain: ChainView; settle: Settle }) {
  const [skipped, setSkipped] = useState<string[]>([]);
  const section = useRef<HTMLElement>(null);
  const open = chain.answer.toCheck.toSorted((a, b) => skipped.lastIndexOf(a.id) - skipped.lastIndexOf(b.id));
  const question = open[0]!;
  useLayoutEffect(() => {
    if (skipped.length > 0) section.current!.querySelector("h2")!.focus();
  }, [skipped]);

  return (
    <section ref={section} class="clauses-to-check" aria-label="The clauses to check">
      <Question key={question.id} question={question} chain={chain} settle={settle}>
        {open.length > 1 && (
          <button class="link" onClick={() => setSkipped([...skipped, question.id])}>
            Skip this question
          </button>
        )}
      </Question>
    </section>
  );
}

/** The best sentences, as many as fit before the buttons, and then the others. */
function split({ clauses }: ControlQuestion, best: Excerpt[]) {
  const rankOf = ({ id }: Excerpt) => [...best, ...clauses].findIndex((one) => one.id === id);
  let letters = 0;
  const ranked = clauses.toSorted((a, b) => rankOf(a) - rankOf(b));
  const first = ranked.filter(({ quote }, at) => (letters += quote.length) <= mostLettersBeforeButtons || at === 0);
  return [first, ranked.slice(first.length)] as const;
}

interface QuestionProps {
  question: ControlQuestion;
  chain: ChainView;
  settle: Settle;
  /** A further button beside the answers. */
  children: ComponentChildren;
}

function Question({ question, chain, settle, children }: QuestionProps) {
  const { id, text, reading, clauses, choices } = question;
  const [picked, setPicked] = useState<string>();
  const [isDenied, setDenied] = useState(false);
  const [followUp, setFollowUp] = useState<{ word: string; choice: ControlChoice; opener: HTMLElement }>();
  const save = (answers: string[]) => settle({ rows: answers.map((answer) => (picked ? `${answer}@${picked}` : answer)) });
  const proposed = clauses.length === 0 ? undefined : choices.find(({ isLikely, rules }) => isLikely && rules[0] !== `${id}=silent`);
  const [first, others] = split(question, chain.answer.sentences);

  function choose(choice: ControlChoice, opener: HTMLElement) {
    const word = choice.rules[0]!.slice(`${id}=`.length);
    if (word === "several" || word in nameTitles) setFollowUp({ word, choice, opener });
    else void save(choice.rules);
  }

  function close() {
    followUp!.opener.focus();
    setFollowUp(undefined);
  }

  // Members who do not exist elect nobody, so that name answers the first question.
  const form = { id: followUp?.word === "none" ? "who-chooses" : id, bodies: chain.answer.bodies, onSave: save, onClose: close };
  return (
    <div class="card" role="group" aria-label={text}>
      <h2 tabIndex={-1}>{text}</h2>
      {excerpts(first)}
      <p>
        {reading}. {proposed && <b class="on-screen">Is this right?</b>}
      </p>
      <div class="answers on-screen">
        {proposed && (
          <>
            {/* The second half of a double click would answer the next question unseen. */}
            <button class="primary" onClick={({ detail }) => detail <= 1 && save(proposed.rules)}>
              Yes
            </button>
            <button aria-expanded={isDenied} onClick={() => setDenied(!isDenied)}>
              No
            </button>
          </>
        )}
        {(!proposed || isDenied) &&
          choices
            .filter((choice) => choice !== proposed || choice.body)
            .map((choice) => (
              <button key={choice.label} onClick={(event) => choose(choice, event.currentTarget)}>
                {choice.label}
              </button>
            ))}
        {children}
      </div>
      {followUp &&
        (followUp.word === "several" ? (
          <SeatsForm {...form} />
        ) : (
          <NameForm title={nameTitles[followUp.word]!} read={followUp.choice.body} {...form} />
        ))}
      {excerpts(others)}
      <Sections name={id} sentences={chain.sections[id] ?? []} quoted={clauses} picked={picked} onPick={setPicked} />
    </div>
  );
}

interface SectionsProps {
  name: string;
  sentences: Excerpt[];
  quoted: Excerpt[];
  picked?: string;
  onPick(id: string): void;
}

/** The sections around the quoted clauses. A sentence that is picked there is saved with the answer. */
const Sections = ({ name, sentences, quoted, picked, onPick }: SectionsProps) =>
  sentences.length > 0 ? (
    <details class="on-screen">
      <summary>Read the whole section, or pick another sentence</summary>
      <fieldset>
        <legend>The sentence that your answer rests on</legend>
        {sentences.map(({ id, citation, quote }) => (
          <label key={id}>
            <input type="radio" name={name} checked={id === picked} onChange={() => onPick(id)} />
            <span>
              <cite>{citation}</cite> {quoted.some((clause) => clause.id === id) ? <mark>{quote}</mark> : quote}
            </span>
          </label>
        ))}
      </fieldset>
    </details>
  ) : null;
