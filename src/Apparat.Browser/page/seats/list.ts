import { mostBytes } from "../engine/calls";
import { askShipped, base64 } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { linkTo } from "../shell/address";

/** A file with its bytes in Base64, or the name of a shipped example. */
export interface List {
  name: string;
  bytes?: string;
}

/** A list that came to another page, until the page of seats takes it. */
export const handedOver: List[] = [];

export async function listIn(file: File) {
  if (file.size > mostBytes) throw new Error(`That is too large. Choose up to ${mostBytes >> 20} MB.`);
  return { name: file.name, bytes: await base64(await file.arrayBuffer()) };
}

/** By-laws must not wait for the part of the engine that reads tables. */
async function mayBeTable(file: File) {
  if (file.name.includes(".")) return /\.(csv|tsv|ods|xls[xm]?)$/i.test(file.name);
  const lines = (await file.slice(0, 5000).text()).trim().split("\n").slice(0, 3);
  return lines.length === 3 && ["\t", ",", ";", "|"].some((sign) => lines.every((line) => line.includes(sign)));
}

/** Opens the page of seats if the files are one list of members, and says whether they were. */
export async function sendToSeats([file, ...others]: File[], watch: Watch) {
  if (!file || others.length > 0 || !(await mayBeTable(file))) return false;
  const list = await listIn(file);
  if (!(await askShipped("isSeatList", list, watch)) || watch.signal.aborted) return false;
  handedOver.push(list);
  location.hash = linkTo({ page: "seats" });
  return true;
}
