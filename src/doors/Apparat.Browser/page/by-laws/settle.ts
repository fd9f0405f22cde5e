import type { AnswersChange } from "../engine/calls";

/** Makes a change to the answers, and says whether it was accepted. */
export type Settle<Change = AnswersChange> = (change: Change) => Promise<boolean>;
