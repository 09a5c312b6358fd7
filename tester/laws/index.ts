/** The entry of `laws/`: violations, the laws that other modules name, and the tools to write a law or a goal. */
export { answeredByTheService } from "./answered-by-the-service";
export { BEHAVIORS, type Behavior, type BehaviorCheck } from "./behaviors";
export { budgets } from "./budgets";
export { DEMANDS, demands } from "./demands";
export { endlessEvent } from "./endless-event";
export { goal, type Goal } from "./goals/goal";
export type { Delivery, RunView } from "./goals/run-view";
export type { HappenedBefore } from "./happened-before";
export { judge, type Judgment, type Law, type ViolationDetails } from "./law";
export { LAWS_OF_ANY_CODE, lawsWith } from "./laws";
export { onlyStartedCommandsOr } from "./only-started-commands";
export { showsBehaviors, showsItsPoint } from "./shows-its-point";
export { errorKey } from "./submission-errors";
export { stepBack } from "./terms-never-go-back";
export type { LawResult, Violation } from "./violation";
