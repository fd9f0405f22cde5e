// A sketch as a link: "#sketch=1." and then its text with its corrections, packed.
import { noChoices } from "../by-laws/sources";
import type { Version } from "../engine/engine";
import { textOf } from "../organisation/content";
import { linkTo } from "../shell/address";
import { damaged, longestLink, pack, tooNew, unpack } from "../shell/packed";
import { sketchOf } from "./texts";

const format = "1";

/** A sketch has far fewer. The limit is for a link that somebody made by hand. */
const mostLetters = 4000;

interface Contents {
  text: string;
  /** The file of answers. */
  answers?: string;
  sizes?: Record<string, number>;
}

const isTooLong = ({ text, answers = "" }: Contents) => text.length > mostLetters || answers.length > 10 * mostLetters;

export async function linkOf({ source, choices: { answers, sizes } }: Version) {
  const contents: Contents = { text: textOf(source.bytes), answers, sizes };
  const sketch = `${format}.${await pack(contents)}`;
  if (sketch.length > longestLink || isTooLong(contents))
    throw new Error("These rules and corrections are too long for a link. Choose “Save a copy”, and send that file.");
  return new URL(linkTo({ sketch }), location.href).href;
}

export async function versionIn(sketch: string): Promise<Version> {
  const [, version, packed] = /^(\d+)\.(.*)$/s.exec(sketch) ?? [];
  if (version && version !== format) throw new Error(tooNew);
  const tooLong = new Error("This link is too long for a sketch. Ask for the rules as a file, and drop that here.");
  if (sketch.length > longestLink) throw tooLong;
  const { text, answers, sizes = {} } = await contentsOf(packed ?? "").catch(() => Promise.reject(new Error(damaged)));
  if (isTooLong({ text, answers })) throw tooLong;
  return { source: sketchOf(text), choices: { ...noChoices, answers, sizes } };
}

async function contentsOf(packed: string): Promise<Contents> {
  const contents = (await unpack(packed)) as Record<keyof Contents, unknown>;
  const { text, answers = "", sizes = {} } = contents;
  const isSize = (size: unknown) => Number.isInteger(size) && (size as number) > 0 && (size as number) < 2 ** 31;
  if (typeof text !== "string" || typeof answers !== "string" || Array.isArray(sizes) || !Object.values(sizes as object).every(isSize))
    throw new TypeError(damaged);
  return { text, answers: answers || undefined, sizes: { ...(sizes as object) } };
}
