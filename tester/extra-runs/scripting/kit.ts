/** Re-exports what most stories need. */
export type { NodeId } from "../../engine/trace/event";
export { goal, type Goal } from "../../laws/goals/goal";
export * from "./odds";
export type { ScriptContext } from "./script-context";
export type { Story } from "../audits/stories/story";
export * from "./times";
