import type { CheckView, RulesSheetLineView } from "../engine/calls";

/** Puts each rule beside the first clause of the document that it quotes. */
export function marginOf({ clauses, rules }: CheckView) {
  const margin = new Map(clauses.map((clause) => [clause, [] as RulesSheetLineView[]]));
  const bySentence = new Map(clauses.flatMap((clause) => clause.sentences.map(({ id }) => [id, margin.get(clause)!])));
  const cited = rules.sections.flatMap(({ facts }) => facts).filter(({ citation }) => citation);
  for (const fact of cited)
    (fact.topic?.clauses.map(({ words }) => words) ?? fact.clauses)
      .map(({ id }) => bySentence.get(id))
      .find(Boolean)
      ?.push(fact);
  return margin;
}
