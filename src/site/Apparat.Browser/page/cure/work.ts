import { useEffect, useState } from "preact/hooks";
import type { CureChoices, CureDraft } from "../engine/calls";
import { useDraft } from "../shell/draft";

/** The value of `fix` in the address that opens the worksheet. */
export const worksheetKey = "chain";

/** As in CureChoices. */
export const transitionKey = "(transition)";

export const freshWork = (cure = ""): CureChoices => ({ cure, slots: {}, strikes: {}, texts: {}, added: [] });

/** The work on a document. Neither closing the worksheet nor a reload of this tab loses it. */
export function useWork(document: string) {
  const [kept, keep] = useDraft(`cure:${document}`);
  const [work, setWork] = useState(() => (kept ? (JSON.parse(kept) as CureChoices) : freshWork()));
  useEffect(() => keep(JSON.stringify(work)), [work]);
  return [work, setWork] as const;
}

export const without = <T>(all: Record<string, T>, key: string) => Object.fromEntries(Object.entries(all).filter(([own]) => own !== key));

/** The slots and strikes that the visitor has not decided yet. To rewrite a section by hand decides its strikes. */
export function undecided({ slots, sections }: CureDraft, work: CureChoices) {
  const sentences = sections.filter(({ key }) => !(key in work.texts)).flatMap((section) => section.sentences);
  return {
    slots: slots.filter(({ name }) => !(name in work.slots)).length,
    strikes: sentences.filter(({ id, isProposed }) => isProposed && !(id in work.strikes)).length,
  };
}
