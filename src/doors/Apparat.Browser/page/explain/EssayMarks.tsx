import type { EssayCauseCoverage, EssayParagraph, EssaySentence, EssayView } from "../engine/calls";
import { Passages } from "./Passages";

/** The dates and numbers to check, the next steps, the text with its marks, and the causes. */
export const EssayMarks = ({ nextSteps, paragraphs, causes }: EssayView) => (
  <>
    <Differences of={paragraphs.flatMap(({ sentences }) => sentences).filter(({ differences }) => differences.length > 0)} />
    {nextSteps.length > 0 && (
      <>
        <h2>Next steps</h2>
        <ol class="essay-steps">
          {nextSteps.map((step) => (
            <li key={step}>{step}</li>
          ))}
        </ol>
      </>
    )}
    <h2>Your text</h2>
    {paragraphs.map((paragraph) => (
      <Paragraph key={paragraph.sentences[0]!.number} {...paragraph} />
    ))}
    {causes.length > 0 && (
      <details class="essay-causes">
        <summary>The causes, with evidence to use</summary>
        {causes.map((cause) => (
          <Cause key={cause.name} {...cause} />
        ))}
      </details>
    )}
  </>
);

const Differences = ({ of }: { of: EssaySentence[] }) =>
  of.length === 0 ? null : (
    <>
      <h2>Dates and numbers to check</h2>
      {of.map(({ number, text, differences, pronouns, facts }) => (
        <div key={number} class="essay-difference">
          <q>{text}</q>
          {differences.map(({ written, recorded, question }) => (
            <p key={written}>
              Your essay has <mark>{written}</mark>. The record has <mark>{recorded}</mark>. {question}
            </p>
          ))}
          {pronouns.length > 0 && <p>{pronouns.join(" ")}</p>}
          <Passages of={facts} />
        </div>
      ))}
    </>
  );

function Paragraph({ sentences }: EssayParagraph) {
  const confirmed = sentences.filter(({ mark }) => mark === "Supported");
  return (
    <div class="essay-paragraph">
      <p>
        {sentences.map((sentence) => (
          <>
            {sentence.sign ? (
              <span class={`marked ${sentence.mark}`}>
                <sup role="img" aria-label={`Sentence ${sentence.number}, ${sentence.heading}:`}>
                  {sentence.sign}
                  {sentence.number}
                </sup>
                {sentence.text}
              </span>
            ) : (
              sentence.text
            )}{" "}
          </>
        ))}
      </p>
      <div>
        {sentences.filter(({ sign, mark }) => sign && mark !== "Supported").map(Note)}
        {confirmed.length > 0 && (
          <details>
            <summary>The facts behind {confirmed.map(({ number }) => number).join(", ")}</summary>
            {confirmed.map(Note)}
          </details>
        )}
      </div>
    </div>
  );
}

const Note = ({ number, mark, sign, heading, notes, facts }: EssaySentence) => (
  <div key={number} class={`essay-note ${mark}`}>
    <p>
      <strong>
        {sign}
        {number} {heading}.
      </strong>{" "}
      {notes.join(" ")}
    </p>
    <Passages of={facts} />
  </div>
);

const Cause = ({ name, use, status, material }: EssayCauseCoverage) => (
  <div class={`card ${use}`}>
    <h3>{name}</h3>
    <p class="status">{status}</p>
    <Passages of={material} />
  </div>
);
