import { createContext, type ComponentChildren } from "preact";
import { useContext } from "preact/hooks";
import type { Excerpt, QuotedClause } from "../engine/calls";

/** The sentences of the open document by their ids, and the way to one of them. */
export const OpenText = createContext({ sentences: new Map<string, QuotedClause>(), show(_id: string) {} });

/** A clause, with a link to its place in the document if it has one. */
export function Quote({ id, citation, shown }: { id: string; citation: string; shown: ComponentChildren }) {
  const { sentences, show } = useContext(OpenText);
  return (
    <blockquote>
      {sentences.has(id) ? (
        <button type="button" class="link" title="Show it in the document" onClick={() => show(id)}>
          {citation}
        </button>
      ) : (
        <b>{citation}</b>
      )}{" "}
      {shown}
    </blockquote>
  );
}

export const excerpts = (clauses: Excerpt[]) =>
  clauses.map(({ id, citation, quote }) => <Quote id={id} citation={citation} shown={`“${quote}”`} />);

/** The sentences of a section, clause by clause. One of several may be marked as the likely answer. */
export function Section({ clauses, likely }: { clauses: Excerpt[]; likely: string }) {
  const marked = ({ id, quote }: Excerpt) => (id === likely && clauses.length > 1 ? <mark>{quote}</mark> : quote);
  return [...new Set(clauses.map(({ citation }) => citation))].map((citation) => {
    const sentences = clauses.filter((sentence) => sentence.citation === citation);
    return <Quote id={sentences[0]!.id} citation={citation} shown={<>“{sentences.map((one, i) => [i > 0 && " ", marked(one)])}”</>} />;
  });
}

export const quotes = (clauses: QuotedClause[]) => clauses.map((clause) => <Quote {...clause} />);
