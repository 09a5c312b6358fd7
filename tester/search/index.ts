/** The entry of `search/`: shrinking a run, checking a fix, and exploring. */
export { firstFailureComparer } from "./compare-failure";
export { exploreProgram, type ExploredRuns, type SearchSpace } from "./explorer";
export type { FixFinding, NoAnswer } from "./fixed/fix-check";
export { passesWithoutItsStalls } from "./fixed/missed-stalls";
export { checkEdit } from "./fixed/with-programs";
export { searchGuided, type GuidedResult } from "./guided";
export { describeRunSize, remainingSteps } from "./shrink/describe-run";
export { shrinkRun, type Shrunk } from "./shrink/shrinker";
export type { Suspicion } from "./suspicions";
