import type { CheckView, ClauseView, QuotedClause, ReviewPointView, RulesSheetLineView } from "../engine/calls";

export type Margin = Map<ClauseView, { points: ReviewPointView[]; facts: RulesSheetLineView[] }>;

/** Puts each weak point and each rule beside the first clause of the document that it quotes. */
export function marginOf({ clauses, points, rules }: CheckView): Margin {
  const margin: Margin = new Map(clauses.map((clause) => [clause, { points: [], facts: [] }]));
  const bySentence = new Map(clauses.flatMap((clause) => clause.sentences.map(({ id }) => [id, margin.get(clause)!])));
  const beside = (quoted: QuotedClause[]) => quoted.map(({ id }) => bySentence.get(id)).find(Boolean);
  for (const point of points) beside(point.clauses)?.points.push(point);
  for (const fact of rules.sections.flatMap(({ facts }) => facts)) if (fact.citation) beside(fact.clauses)?.facts.push(fact);
  return margin;
}
