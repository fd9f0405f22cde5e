// Where the rules of a game come from: a shipped scenario, the visitor's by-laws, or scenario files of their own.
import { useEffect, useState } from "preact/hooks";
import { exampleVersion, noChoices } from "../by-laws/sources";
import { historyOf } from "../by-laws/history";
import { mostBytes, type Reply } from "../engine/calls";
import { askDraft, askShipped, base64, unwatched, type Details } from "../engine/engine";
import type { Address } from "../shell/address";

type Name = "lobby" | "game" | "rehearsal" | "replays" | "otherwise" | "voters";
export type Origin = <N extends Name>(call: N, details: Omit<Details<N>, "scenario">) => Promise<NonNullable<Reply[N]>>;

/** Stands in the address for the visitor's own files, which are kept only while the page is open. */
export const ownFiles = "own";
let own: { scenario: string; files: Record<string, string> } | undefined;

export async function takeFiles(files: File[]) {
  if (files.reduce((sum, file) => sum + file.size, 0) > mostBytes) throw new Error("These files are too large for a scenario.");
  const entries = await Promise.all(files.map(async (file) => [file.name, await base64(await file.arrayBuffer())]));
  own = { scenario: `${ownFiles} ${Math.random()}`, files: Object.fromEntries(entries) };
}

export const shelf = () => askShipped("shelf", {}, unwatched);

// Calls of a game are short. They are never cancelled, since that would restart the engine.
export async function originAt({ scenario, document, year }: Address): Promise<Origin> {
  if (document) {
    const example = exampleVersion(document);
    const version = historyOf(document)?.version ?? (example && { ...example, choices: noChoices });
    if (!version) throw new Error("This game is played on by-laws that are not saved in this browser.");
    const from = `${/^2\d{3}$/.test(year ?? "") ? year : new Date().getFullYear() + 1}-01-01`;
    return (call, details) => askDraft(call, version, from, details, unwatched);
  }
  const rules = scenario === ownFiles ? own : { scenario: scenario ?? (await shelf())[0]!.scenario };
  if (!rules) throw new Error("This game is played on a scenario of your own. Choose its files again to carry on.");
  return (call, details) => askShipped(call, { ...rules, ...details } as Details<typeof call>, unwatched);
}

/** The latest answer to some work that is done again whenever its key changes. */
export function useAnswer<T>(key: string, work: () => Promise<T>) {
  const [last, setLast] = useState<{ key?: string; value?: T; problem?: string }>({});
  useEffect(() => {
    let isWanted = true;
    work().then(
      (value) => isWanted && setLast({ key, value }),
      (failure: Error) => isWanted && setLast({ key, problem: failure.message }),
    );
    return () => void (isWanted = false);
  }, [key]);
  return { ...last, isFresh: last.key === key };
}
