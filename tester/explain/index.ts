/** The entry of the diagnosis. Other modules import only this file, and pictures.ts for what they draw. */
export { waitText, type Broken, type Diagnosis } from "./diagnosis";
export { explain, withRunReport, withRunReports, type ExplainedResult, type ExplainedSuite } from "./explain";
export { brokenRules, diagnose } from "./explainers";
export { firstAmong, firstToFix } from "./first-to-fix";
export { wordsOfLaw } from "./law-words";
export { findCode, type FoundCode, type InspectedResult } from "./locate/find-code";
export type { Site } from "./locate/site";
export { traceOf } from "./parsed-trace";
export type { RuleName } from "./raft/rule";
export { savedAt, withSavedLogs } from "./raft/saved-logs";
export { linesOfFailure } from "./replay/failure-lines";
export { LINE_BREAK, RunLines, type RanLine } from "./replay/lines-that-ran";
export type { LoggedTurn } from "./replay/logged-turns";
export { changedField } from "./replay/names";
export type { ProbedValue } from "./replay/probed";
export { conditionNote, isSameFunction } from "./replay/ran-line";
export { runReportOf, withSource, type Failure, type RunReport } from "./run-report";
export { folded } from "./story";
