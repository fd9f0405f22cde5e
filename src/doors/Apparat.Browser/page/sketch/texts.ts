import { sourceFrom } from "../by-laws/sources";
import { bytesOf } from "../organisation/content";

/** What typed or pasted rules are called as a file. */
export const pastedName = "Pasted text";

export const sketchOf = (text: string) => sourceFrom([{ name: pastedName, bytes: bytesOf(text) }]);

/**
 * Texts to start from. The party's sizes are those of May 1924, with their sources in the scenario of that case.
 * It has no terms, so that nobody takes its years for those of the real Stalin.
 */
export const starters = [
  {
    name: "a chair",
    text: "The board has nine directors, who serve three-year terms. One third retire each year. The chair appoints the directors. Each year the board elects the chair.",
  },
  {
    name: "Stalin’s party",
    text: "The General Secretary appoints the 83 provincial secretaries. The provincial secretaries pick the Congress of 748 delegates. The Congress elects the Central Committee of 53 members. The Central Committee elects the General Secretary.",
  },
  {
    name: "the pope",
    text: "The Pope appoints the 120 cardinals, who serve for life. When the Pope dies, the cardinals elect a new Pope by a two-thirds majority.",
  },
];
