// How a worksheet passes from one version of the by-laws to another. A decision stays only with the same sentence in the same place.
import type { CheckView, CureChoices } from "../engine/calls";
import { decisionOn, without } from "./work";

export interface Kept extends CureChoices {
  /** The work on the cures that are not shown, by their ids. */
  otherCures?: Record<string, CureChoices>;
  /** The words of each sentence that the work names, by its id. Version 0.10 did not keep them. */
  words?: Record<string, string>;
  /** For those that stand more than once, the words above them. A number alone may have passed to another copy. */
  under?: Record<string, string>;
  /** The decisions on sentences that a new version no longer has. */
  lapsed?: string[];
}

export const choicesIn = ({ otherCures: _others, words: _words, under: _under, lapsed: _lapsed, ...choices }: Kept): CureChoices => choices;

const decidedIn = ({ strikes, rewordings, replaces }: CureChoices) => [
  ...new Set([...Object.keys({ ...strikes, ...rewordings }), ...(replaces ? [replaces] : [])]),
];

const allCures = (kept: Kept) => [kept, ...Object.values(kept.otherCures ?? {})];

export const namedIn = (kept: Kept) =>
  allCures(kept).flatMap((work) => [...decidedIn(work), ...work.added, ...(work.addsTo ? [work.addsTo] : [])]);

function placesOf(ids: string[], { clauses }: CheckView) {
  const all = clauses.flatMap(({ headings, sentences }) =>
    sentences.map(({ id, text }) => ({ id, text, above: [headings.at(-1), sentences[0]!.text].join(" ") })),
  );
  const named = all.filter(({ id }) => ids.includes(id));
  const repeated = named.filter((one) => all.some((other) => other !== one && other.text === one.text));
  return {
    words: named.length > 0 ? Object.fromEntries(named.map(({ id, text }) => [id, text])) : undefined,
    under: repeated.length > 0 ? Object.fromEntries(repeated.map(({ id, above }) => [id, above])) : undefined,
  };
}

/** The work, with what it takes to know its sentences in another version. */
export const withPlaces = (kept: Kept, view: CheckView): Kept => ({ ...kept, ...placesOf(namedIn(kept), view) });

function inWords(id: string, work: CureChoices, text?: string) {
  const rewording = work.rewordings?.[id];
  return `${decisionOn({ id }, work) ?? "Replace"} ${text ? `“${text}”` : `sentence ${id}`}${rewording ? ` as “${rewording}”` : ""}`;
}

const decisionsIn = (kept: Kept, isMeant: (id: string) => boolean = () => true) =>
  allCures(kept).flatMap((work) =>
    decidedIn(work)
      .filter(isMeant)
      .map((id) => inWords(id, work, kept.words?.[id])),
  );

/** The latest work for another version. If that version had work before, as after Undo, the decisions that had lapsed come back. */
export function carriedOver(kept: Kept, view: CheckView, before?: Kept): Kept {
  const now = placesOf(namedIn(kept), view);
  const fits = (id: string) => !!kept.words?.[id] && kept.words[id] === now.words?.[id] && kept.under?.[id] === now.under?.[id];
  const fitting = <T>(all: Record<string, T>) => Object.fromEntries(Object.entries(all).filter(([id]) => fits(id)));

  function carried(work: CureChoices): CureChoices {
    const own = before && allCures(before).find(({ cure }) => cure === work.cure || (!cure && work === kept));
    const strikes = fitting(work.strikes);
    const ownRewordings = Object.keys(strikes).reduce(without<string>, own?.rewordings ?? {});
    return {
      ...work,
      strikes: { ...own?.strikes, ...strikes },
      rewordings: work.rewordings && { ...ownRewordings, ...fitting(work.rewordings) },
      added: [...new Set([...(own?.added ?? []), ...work.added.filter(fits)])],
      replaces: work.replaces && fits(work.replaces) ? work.replaces : own?.replaces,
      addsTo: work.addsTo && fits(work.addsTo) ? work.addsTo : own?.addsTo,
    };
  }

  const otherCures = Object.fromEntries(Object.entries(kept.otherCures ?? {}).map(([cure, work]) => [cure, carried(work)]));
  const next = withPlaces({ ...carried(kept), otherCures }, view);
  const standing = decisionsIn(next);
  const stillLapsed = (kept.lapsed ?? []).filter((decision) => !standing.includes(decision));
  return { ...next, lapsed: [...new Set([...stillLapsed, ...decisionsIn(kept, (id) => !fits(id))])] };
}
