import type { CureChoices, CureDraft } from "../engine/calls";

/** The value of `fix` in the address that opens the worksheet. */
export const worksheetKey = "chain";

/** As in CureChoices. */
export const transitionKey = "(transition)";

export const freshWork = (cure = ""): CureChoices => ({ cure, slots: {}, strikes: {}, texts: {}, added: [] });

/** The work on each document, by its id. To close the worksheet loses nothing. */
export const keptWork = new Map<string, CureChoices>();

export const without = <T>(all: Record<string, T>, key: string) => Object.fromEntries(Object.entries(all).filter(([own]) => own !== key));

/** The slots and strikes that the visitor has not decided yet. To rewrite a section by hand decides its strikes. */
export function undecided({ slots, sections }: CureDraft, work: CureChoices) {
  const sentences = sections.filter(({ key }) => !(key in work.texts)).flatMap((section) => section.sentences);
  return {
    slots: slots.filter(({ name }) => !(name in work.slots)).length,
    strikes: sentences.filter(({ id, isProposed }) => isProposed && !(id in work.strikes)).length,
  };
}
