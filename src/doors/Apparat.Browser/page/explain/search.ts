import type { RecordEntry } from "../engine/calls";

const filler = new Set(
  "a about an and as at by did do for from had happened he his how in into is it of on s the to was were what when who why with".split(" "),
);

const wordsOf = (text: string) =>
  (
    text
      .toLowerCase()
      .replace(/\b(die[sd]?|dead)\b/g, "death")
      .match(/[\p{L}\p{N}]+/gu) ?? []
  ).filter((word) => !filler.has(word));

/** The entries that have most of the typed words. Only the start of a word counts, so "expel" finds "expelled". */
export function matching<Entry extends Pick<RecordEntry, "fact" | "otherWords">>(entries: Entry[], typed: string) {
  const starts = [...new Set(wordsOf(typed).map((word) => word.replace(/(?<=.{4})(ed|ing|s)$/, "").slice(0, 6)))];
  const scores = entries.map(({ fact, otherWords }) => {
    const words = wordsOf(`${fact.lead} ${fact.text} ${otherWords}`);
    return starts.filter((start) => words.some((word) => word.startsWith(start))).length;
  });
  const best = Math.max(1, ...scores);
  return { found: entries.filter((_, i) => scores[i] === best), hasAllWords: best === starts.length };
}
