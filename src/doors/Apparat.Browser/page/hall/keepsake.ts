// What a player takes away, as a link: "#page=hall&kept=1." and then all that it shows. So it outlives any change of the chapters.
import type { ChapterSummary, HallSummary } from "../engine/calls";
import { damaged, longestLink, pack, tooNew, unpack } from "../shell/packed";

const format = "1";

export const longestReason = 400;
export const longestName = 40;

// A game has far less. The limits are for a link that somebody made by hand.
const mostItems = 12;
const mostLetters = 1000;
const mostDots = 2000;

export interface Keepsake extends HallSummary {
  name?: string;
  why?: string;
}

export const packed = async (keepsake: Keepsake) => `${format}.${await pack(keepsake)}`;

export async function keepsakeIn(kept: string): Promise<Keepsake> {
  const [, version, contents = ""] = /^(\d+)\.(.*)$/s.exec(kept) ?? [];
  if (version && version !== format) throw new Error(tooNew);
  const found = kept.length <= longestLink && ((await unpack(contents).catch(() => undefined)) as Keepsake | undefined);
  if (!found || !isKeepsake(found)) throw new Error(damaged);
  return found;
}

const isText = (text: unknown) => typeof text === "string" && text.length <= mostLetters;
const isCount = (dots: number) => Number.isInteger(dots) && dots >= 0 && dots <= mostDots;
const isListOf = <T>(list: T[], isItem: (item: T) => boolean) => Array.isArray(list) && list.length <= mostItems && list.every(isItem);

const isChapter = (chapter?: ChapterSummary) =>
  !!chapter &&
  [chapter.when, chapter.room].every(isText) &&
  [chapter.for, chapter.against].every(isCount) &&
  isListOf(chapter.moves, isText);

const isKeepsake = ({ title, you, chapters, question = "", verdict = "", name = "", why = "" }: Keepsake) =>
  [title, you, question, verdict, name, why].every(isText) && isListOf(chapters, isChapter);
