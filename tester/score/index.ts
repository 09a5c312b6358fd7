/** The entry of `score/`: the arithmetic from runs to a test's points, a lab part's score and a score sheet. */
export { adjustmentInWords, latenessInWords, type Adjustment, type Correction, type Lateness } from "./corrections";
export { FAMILIES, type Family } from "./families";
export {
  areAuditsMoot,
  capDeductions,
  scorePart,
  type Deduction,
  type NamedTestScore,
  type PartScore,
} from "./part-score";
export { roundedTogether, roundPoints } from "./round-points";
export { LAB_POINTS, partRulesOf, type PartRules } from "./rules";
export { breaksOnlyUnchecked, isFailedFollowUp } from "./run";
export { isRounding, SAFETY } from "./scale";
export { scoreSheet, type Certainty, type PartResult, type PartSheet, type Sheet } from "./sheet";
export { earnedBySeeds, seedsPassedIn, type PenalizedRun, type TestScore } from "./test-score";
