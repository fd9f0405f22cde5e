import type { MarkedClause, OpenTopic } from "../engine/calls";
import { Quote } from "./Quote";

export const notConfirmed = "not confirmed";

/** What stands below the question of a rule that nobody has given: its clauses with their numbers marked, and the sums on those. */
export const Clauses = ({ topic: { clauses, told } }: { topic: OpenTopic }) => (
  <div class="open-topic">
    {clauses.map((clause) => (
      <Marked {...clause} />
    ))}
    {clauses.length === 0 && <p class="hint">Not answered yet.</p>}
    {told && <p class="sums">{told}</p>}
  </div>
);

export const Topic = ({ topic }: { topic: OpenTopic }) => (
  <>
    <h3>
      {topic.question} <span class="badge Warning">{notConfirmed}</span>
    </h3>
    <Clauses topic={topic} />
  </>
);

const Marked = ({ words: { id, place }, parts, sums }: MarkedClause) => (
  <>
    <Quote id={id} citation={place} shown={<>“{parts.map((part, at) => (at % 2 === 0 ? part : <mark>{part}</mark>))}”</>} />
    {sums.map(({ text }) => (
      <p class="sums">{text}</p>
    ))}
  </>
);
