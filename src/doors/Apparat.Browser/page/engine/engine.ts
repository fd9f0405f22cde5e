import type { Call, VisitorImportChoices, Reply, SentDocument } from "./calls";
import { inBrowser } from "./in-browser";
import { native } from "./native";
import type { Request, Watch } from "./transport";

/** A document as the visitor gave it. */
export interface Source {
  /** The same for the same files. */
  id: string;
  name: string;
  bytes: ArrayBuffer;
  /** Further files of the same set of rules. */
  others?: Source[];
}

export interface Choices extends VisitorImportChoices {
  /** The file of answers, with those that were given on the motions that are being tried. */
  trialAnswers?: string;
}

/** A document and what the visitor has decided about it. */
export interface Version {
  source: Source;
  choices: Choices;
}

/** From build.mjs: the calls of scenarios/site.json, each with its reply. */
declare const PREPARED: [Call, Reply][];

type Name = Call["call"] & keyof Reply;
export type Details<N extends Name> = Omit<Extract<Call, { call: N }>, "call" | "document" | "choices" | "today">;

/** Whether `apparat open` serves this page and does its work. */
export const isNative = document.querySelector<HTMLMetaElement>("meta[name=apparat-engine]")?.content === "native";

/** The engine has answered, and said no. Any other failure may pass. */
export class Refusal extends Error {}

let queue: Promise<unknown> | undefined;

export const hasBeenAsked = () => !!queue;

/** For work that nobody watches or cancels. */
export const unwatched: Watch = { signal: new AbortController().signal, progress() {} };

/** Asks the engine about a document, after all earlier calls. The message of a failure is meant for the visitor. */
export const ask = <N extends Name>(call: N, version: Version, details: Details<N>, watch: Watch) =>
  inTurn(call, () => sendWith(version, { call, today: today(), ...details }, watch));

/** The same for a call about the scenario that is drafted from a document, starting on some day. */
export const askDraft = <N extends Name>(call: N, version: Version, from: string, details: Omit<Details<N>, "scenario">, watch: Watch) =>
  inTurn(call, () => sendWith(version, { call: "draft", today: from, inner: { call, scenario: "", ...details } }, watch));

/** The same for a list whose terms and appointers the document gives. */
export const askSeatsWithRules = (version: Version, list: Details<"seats">, watch: Watch) =>
  inTurn("seats", () => sendWith(version, { call: "seatsWithRules", today: today(), list }, watch));

/** The same for a proposal, which is read together with the current rules. Without those, it must hold both versions. */
export const askChanges = (current: Version | undefined, proposed: Version, watch: Watch) =>
  inTurn("changes", async () => {
    const earlier = { current: current && (await withBytes(current.source)), currentChoices: (current ?? proposed).choices };
    const document = await withBytes(proposed.source);
    return send({ call: "changes", today: today(), document, choices: proposed.choices, ...earlier }, watch);
  });

/** The same for a call that needs no document. */
export async function askShipped<N extends Name>(call: N, details: Details<N>, watch: Watch) {
  const request = { call, ...details };
  return PREPARED.find(([known]) => keyOf(known) === keyOf(request))?.[1][call] ?? inTurn(call, () => send(request, watch));
}

/** The reply that the site was built with. */
export const prepared = <N extends Name>(call: N) => allPrepared(call)[0]!;

export const allPrepared = <N extends Name>(call: N) => PREPARED.filter(([known]) => known.call === call).map(([, reply]) => reply[call]!);

const keyOf = (request: object) => JSON.stringify(Object.fromEntries(Object.entries(request).sort()));

/** The calls for which tried motions count as passed. */
const callsOfTrial = ["check", "motions", "draft"];

async function sendWith(
  { source, choices: { trialAnswers, ...own } }: Version,
  call: { call: string; [detail: string]: unknown },
  watch: Watch,
) {
  const choices = callsOfTrial.includes(call.call) ? { ...own, answers: trialAnswers ?? own.answers } : own;
  const request = { ...call, document: { id: source.id, name: source.name }, choices };
  const reply = await send(request, watch);
  if (!reply.needsBytes) return reply;
  // A browser speeds WebAssembly up only between calls, so reading the file is a call of its own.
  const document = await withBytes(source);
  const read = await send({ call: "read", today: today(), document, choices }, watch);
  const again = read.problem ? read : await send(request, watch);
  // The engine may have started again meanwhile, to load another part.
  return again.needsBytes ? send({ ...request, document }, watch) : again;
}

async function withBytes({ id, name, bytes, others = [] }: Source): Promise<SentDocument> {
  return { id, name, bytes: await base64(bytes), others: await Promise.all(others.map(withBytes)) };
}

async function send(request: object, watch: Watch): Promise<Reply> {
  watch.signal.throwIfAborted();
  return JSON.parse(await (isNative ? native : inBrowser)(request as Request, watch));
}

function inTurn<N extends Name>(call: N, work: () => Promise<Reply>) {
  const answer = Promise.resolve(queue)
    .then(work)
    .then((reply) => {
      if (reply.problem) throw new Refusal(reply.problem);
      return reply[call]!;
    });
  queue = answer.catch(() => {});
  return answer;
}

export function today() {
  const now = new Date();
  return new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}

// A FileReader does it off the page's thread.
export const base64 = (bytes: ArrayBuffer) =>
  new Promise<string>((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).split(",")[1] ?? "");
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(new Blob([bytes]));
  });
