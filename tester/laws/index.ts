/** The entry of `laws/`: violations, and the laws that other modules treat specially. */
export { budgets } from "./budgets";
export { DEMANDS } from "./demands";
export { endlessEvent } from "./endless-event";
export type { Law } from "./law";
export { showsItsPoint } from "./shows-its-point";
export { errorKey } from "./submission-errors";
export type { LawResult, Violation } from "./violation";
