/** The entry of `protocols/`: finding a protocol or a dialect, and judging a run by its laws. */
export { familyOf } from "./family";
export { isLawOfReplicas, judgeRun } from "./judge-run";
export { dialects, lawsOf, majorityIn, protocolIn, protocolOf, protocols } from "./protocols";
export type { Dialect } from "./raft/dialects/dialect";
