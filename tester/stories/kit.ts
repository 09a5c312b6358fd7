/** Re-exports what most stories (scripted sequences of faults) need. */
export type { NodeId } from "../engine/trace/event";
export { goal, type Goal } from "../laws/goals/goal";
export * from "./odds";
export type { StoryContext } from "./story-context";
export type { Story } from "./story";
export * from "./times";
