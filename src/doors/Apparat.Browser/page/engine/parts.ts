// The engine comes in parts, so that a visitor downloads only what their task needs.
import type { Request } from "./transport";

export type Part = "core" | "formats" | "pdf" | "history" | "explanation";
type Files = Record<string, Blob>;

/** From build.mjs: the scripts that hold each compressed part, and the name and length of each file in it. */
declare const ENGINE: Record<Part, { scripts: string[]; files: [string, number][] }>;

/** From build.mjs: the script of workers/unpack.ts. */
declare const UNPACKER: string;

const loads = new Map<Part, Promise<Files>>();
const arrived = new Set<string>();

/** Tells of each script that has arrived. */
export const downloads = { onProgress() {} };

/** The names of the scripts change with their content. */
export const engineVersion = () => allParts().map((part) => ENGINE[part].scripts[0]);

export const allParts = () => Object.keys(ENGINE) as Part[];

export const partsInUse = () => [...loads.keys()];

export const partsAtHand = () => partsInUse().filter((part) => shareArrived([part]) === 1);

export const partWith = (file: string) => allParts().find((part) => ENGINE[part].files.some(([name]) => name === file));

/** The parts that a call is likely to need. A file's name may mislead: the engine then says what it lacks. */
export function partsFor({ call, document, name, files, list }: Request): Part[] {
  const names = [
    name,
    list?.name,
    document?.name,
    ...(document?.others ?? []).map((other) => other.name),
    ...Object.keys(files ?? {}),
  ].join("\n");
  const parts: Part[] = ["core"];
  if (!document || list || call === "draft") parts.push("history");
  if (/\.(pdf|docx|od[ts]|rtf|html?|xlsx?)$/im.test(names)) parts.push("formats");
  if (/\.pdf$/im.test(names)) parts.push("pdf");
  return parts;
}

/** How much of some parts has arrived, from 0 to 1. */
export function shareArrived(parts: Part[]) {
  const scripts = parts.flatMap((part) => ENGINE[part].scripts);
  return scripts.filter((name) => arrived.has(name)).length / scripts.length;
}

/** The files of a part, which is downloaded once. */
export function load(part: Part): Promise<Files> {
  const files =
    loads.get(part) ??
    unpack(part).catch(() => {
      loads.delete(part);
      throw new Error("Apparat could not be loaded. Check your connection and try again, or close this page and reopen it.");
    });
  loads.set(part, files);
  return files;
}

async function unpack(part: Part): Promise<Files> {
  const packed = new Blob(await Promise.all(ENGINE[part].scripts.map(bytesIn)));
  const whole = await decompressed(await packed.arrayBuffer());
  let at = 0;
  return Object.fromEntries(ENGINE[part].files.map(([name, length]) => [name, whole.slice(at, (at += length), "text/javascript")]));
}

async function decompressed(packed: ArrayBuffer) {
  const worker = new Worker(URL.createObjectURL(new Blob([UNPACKER], { type: "text/javascript" })));
  worker.postMessage(packed, [packed]);
  const reply = new Promise<MessageEvent<Blob>>((onmessage, onerror) => Object.assign(worker, { onmessage, onerror }));
  return (await reply.finally(() => worker.terminate())).data;
}

async function bytesIn(name: string) {
  const script = Object.assign(document.createElement("script"), { src: name, base64: "" });
  await new Promise((onload, onerror) => document.head.append(Object.assign(script, { onload, onerror }))).finally(() => script.remove());
  arrived.add(name);
  downloads.onProgress();
  const text = atob(script.base64);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}
