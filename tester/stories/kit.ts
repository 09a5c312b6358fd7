/** What most stories need. */
export type { NodeId } from "../engine/trace/index";
export { goal, type Goal } from "../laws/index";
export * from "./odds";
export type { Stage } from "./stage";
export type { Story } from "./story";
export * from "./times";
