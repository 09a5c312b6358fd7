/** Re-exports what most stories (scripted sequences of faults) need. */
export type { NodeId } from "../../../engine/trace/event";
export { goal, type Goal } from "../../../laws/goals/goal";
export * from "../../scripting/odds";
export type { StoryContext } from "../../scripting/story-context";
export type { Story } from "./story";
export * from "../../scripting/times";
