import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { Excerpt, QuotedClause } from "../engine/calls";

/** The sentences of the open document by their ids, and the way to one of them. */
export const OpenText = createContext({ sentences: new Map<string, QuotedClause>(), show(_id: string) {} });

/** A clause, with a link to its place in the document if it has one. */
export function Quote({ id, citation, shown }: QuotedClause) {
  const { sentences, show } = useContext(OpenText);
  return (
    <blockquote>
      {sentences.has(id) ? (
        <button class="link" title="Show it in the document" onClick={() => show(id)}>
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
  clauses.map(({ id, citation, quote }) => <Quote id={id} citation={citation} text={quote} isVerbatim shown={`“${quote}”`} />);

export const quotes = (clauses: QuotedClause[]) => clauses.map((clause) => <Quote {...clause} />);
