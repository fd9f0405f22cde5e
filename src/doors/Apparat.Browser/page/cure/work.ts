import type { CureChoices, ListedSentence } from "../engine/calls";

/** The value of `fix` in the address that opens the worksheet. */
export const worksheetKey = "chain";

// As in CureChoices.
export const wordingKey = "(wording)";
export const transitionKey = "(transition)";

/** What every part of the worksheet needs to show the visitor's choices, and to change them. */
export interface Editing {
  work: CureChoices;
  onChange(part: Partial<CureChoices>): void;
}

export const freshWork = (cure = ""): CureChoices => ({ cure, slots: {}, strikes: {}, texts: {}, added: [], rewordings: {} });

export const without = <T>(all: Record<string, T>, key: string) => Object.fromEntries(Object.entries(all).filter(([own]) => own !== key));

/** What the visitor has decided on a sentence; undefined if nothing yet. */
export function decisionOn({ id }: Pick<ListedSentence, "id">, { strikes, rewordings = {} }: CureChoices) {
  if (id in rewordings) return "Reword";
  if (id in strikes) return strikes[id] ? "Strike" : "Keep";
  return undefined;
}
