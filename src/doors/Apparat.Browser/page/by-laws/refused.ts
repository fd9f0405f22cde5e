// The way on when the engine refuses kept settings or answers, such as those of a copy that was edited by hand.
import { Refusal, type Version } from "../engine/engine";
import type { Watch } from "../engine/transport";
import { indexName } from "../organisation/organisation";
import { freeName, read, write } from "../organisation/store";
import { answersName, historyOf, keyOf, reviewOf, saveReviewed } from "./history";
import { noChoices } from "./sources";

export const hasChoices = (version: Version) => keyOf(version) !== keyOf({ ...version, choices: noChoices });

/** Goes without the settings, or else the answers, or else both. Their files stay, under other names. */
export async function setAsideRefused(id: string, watch: Watch) {
  const { source, choices: kept } = historyOf(id)!.version;
  const { answers, trialAnswers: _, ...settings } = kept;
  const tries = [
    { choices: { ...noChoices, answers }, refused: [indexName] },
    { choices: settings, refused: [answersName(source)] },
    { choices: noChoices, refused: [indexName, answersName(source)] },
  ];
  for (const { choices, refused } of tries) {
    try {
      const review = await reviewOf({ source, choices }, watch);
      void write(id, Object.fromEntries(refused.map((name) => [freeName(id, `refused-${name}`), read(id, name)])));
      return await saveReviewed(id, { undo: [], version: { source, choices }, redo: [] }, review);
    } catch (failure) {
      if (!(failure instanceof Refusal) || choices === noChoices) throw failure;
    }
  }
}
