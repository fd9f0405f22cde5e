// The worksheet belongs to the organisation. It outlasts a new version of the by-laws, and a look at another cure.
// Each version has a draft of its own, and the one that was opened last stands last.
import { useLayoutEffect, useMemo } from "preact/hooks";
import { reviewOf } from "../by-laws/history";
import type { Opened } from "../by-laws/session";
import type { CureChoices } from "../engine/calls";
import type { Watch } from "../engine/transport";
import { draftNamesIn, readDraft, writeDraft } from "../organisation/drafts";
import { useDraft } from "../shell/draft";
import type { Task } from "../shell/task";
import { carriedOver, choicesIn, namedIn, withPlaces, type Kept } from "./versions";
import { freshWork, without } from "./work";

const prefix = "cure:";

export function useWork({ id, version, view, undo, redo }: Opened, task: Task) {
  const name = prefix + version.source.id;
  const [kept, setKept] = useDraft<Kept>(name, freshWork());
  const update = (next: (before: Kept) => Kept) => setKept((before) => withPlaces(next(before), view));

  function takeUp(latest: Kept) {
    const next = carriedOver(latest, view, readDraft<Kept>(id, name));
    writeDraft(id, name, undefined);
    writeDraft(id, name, next);
  }

  useLayoutEffect(() => {
    const last = draftNamesIn(id).findLast((other) => other.startsWith(prefix));
    if (!last || last === name) return;
    const latest = readDraft<Kept>(id, last)!;
    // Version 0.10 kept no words, so they are looked up in the by-laws that the work was done on.
    const lacksWords = !latest.words && namedIn(latest).length > 0;
    const earlier = lacksWords && [...undo, ...redo].find(({ source }) => prefix + source.id === last);
    if (!earlier) return takeUp(latest);
    const lookUp = async (watch: Watch) => takeUp(withPlaces(latest, (await reviewOf(earlier, watch)).view));
    void task.run("Opening your worksheet", lookUp);
  }, [name]);

  return {
    work: useMemo(() => choicesIn(kept), [kept]),
    lapsed: kept.lapsed ?? [],
    change: (part: Partial<CureChoices>) => update((before) => ({ ...before, ...part })),
    forgetLapsed: () => update((before) => ({ ...before, lapsed: undefined })),
    /** Puts the work on the cure that is shown aside, and takes up that on another. */
    choose: (cure: string, shown?: string) =>
      update((before) => {
        const all = { ...before.otherCures, ...(shown && { [shown]: { ...choicesIn(before), cure: shown } }) };
        return { ...(all[cure] ?? freshWork(cure)), otherCures: without(all, cure), lapsed: before.lapsed };
      }),
  };
}
