// While motions are being tried, the findings are about rules that do not exist yet. An answer on them ends with that trial.
import type { AnswersChange } from "../engine/calls";
import { ask, type Choices, type Version } from "../engine/engine";
import type { Watch } from "../engine/transport";

/** The choices with some changed. A trial's answers go when it ends, and when the others are replaced. */
export function withChoices({ trialAnswers, ...choices }: Choices, changed: Partial<Choices>): Choices {
  const goesOn = trialAnswers !== undefined && changed.motions?.length !== 0 && !("answers" in changed);
  return { ...choices, ...changed, ...(goesOn && { trialAnswers }) };
}

/** The version with an answer, or the question that must be settled first. One on the rules as they are counts in a trial too. */
export async function withAnswer(version: Version, change: AnswersChange, watch: Watch, isOnFindings = false) {
  const { source, choices } = version;
  const addTo = (answers?: string) => ask("answers", { source, choices: { ...choices, answers } }, { change }, watch);
  const isOfTrial = isOnFindings && choices.motions.length > 0;
  const { file, question } = await addTo(isOfTrial ? (choices.trialAnswers ?? choices.answers) : choices.answers);
  if (question) return { version, question };
  if (isOfTrial) return { version: { source, choices: { ...choices, trialAnswers: file } } };
  const inTrial = choices.trialAnswers !== undefined && { trialAnswers: (await addTo(choices.trialAnswers)).file };
  return { version: { source, choices: { ...choices, answers: file, ...inTrial } } };
}
