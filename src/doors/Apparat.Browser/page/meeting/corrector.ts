import type { ClauseView, RuleForm } from "../engine/calls";
import type { Task } from "../shell/task";

/** What a rule needs to be confirmed or corrected. */
export interface Corrector {
  clauses: ClauseView[];
  forms: RuleForm[];
  task: Task;
  confirm(id: string, words?: string, clause?: string): Promise<boolean>;
}
