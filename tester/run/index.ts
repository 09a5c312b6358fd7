/** The entry of `run/`: checking a submission, running one test or a suite, and their results. */
export { NEVER } from "./branch-log";
export { InvalidMessage, messageFrom, positionReportFrom } from "./child/checked-answer";
export type { FromChild, RunReply, RunRequest } from "./child/child-messages";
export { Pool } from "./child/pool";
export { isEndedFromOutside, isTimedOut } from "./child/runaway";
export { SpareChildren } from "./child/spare-children";
export { withPool, type PoolOptions } from "./child/with-pool";
export type { Choice } from "./choices";
export { CONTROL_FILES, CONTROL_PROTOCOL, CONTROL_TRACE_HASH } from "./control/program";
export { CONTROL_REQUEST } from "./control/scenario";
export { withCoverage, type Coverage } from "./coverage";
export { Stop } from "./debugger/breakpoint";
export { deliveryOf, type DeliveredEvent } from "./debugger/deliveries";
export { debuggable, runInProcess, type ChooseDelivery } from "./debugger/in-process";
export { freshRuns, type FreshRuns } from "./fresh-runs";
export { changedFilesFault, checksumOf, fileNamesUnder, verifyChecksum } from "./gate/checksum";
export { buildInOtherLanguage, compileIn } from "./gate/compile-in-child";
export { compile, HUNT_FILE, interfaceOf } from "./gate/compile";
export { compiledHash } from "./gate/compiled-hash";
export { GATE_CPU_LIMIT_MS } from "./gate/gate-child";
export { gapInLab, gate, type Gated } from "./gate/gate";
export { checkCommand, Typecheck } from "./gate/typecheck";
export { WarmChecker } from "./gate/warm-checker";
export { chooseJobs, JOBS_DEFAULT_MAX, JOBS_MAX } from "./jobs";
export { builtFile, builtFilePath, kitHashes, kitIdentity, kitVersion, labHashes } from "./kit-identity";
export { describeLastEvents, printedBefore, withoutKitWarnings } from "./last-events";
export { useLibrary, type ClassOptions, type Library, type RunResult, type SubmissionGrade } from "./library";
export {
  COMPARE_TRACE_MAX,
  CONTRAST_SHARE,
  FURTHER_TRACE_MAX,
  GRADED_TRACE_MAX,
  limitsOf,
  LONG_EVENTS,
  MEMORY_LIMIT_MB,
  REPLAY_TRACE_MAX,
  SHRINK_WITHIN_S,
} from "./limits";
export type { EarlyRun } from "./order/early-runs";
export { endOf, isOutOfControl, isStuck } from "./order/early-stop";
export type { Candidates, Chooser } from "./order/first-failure";
export { notExercisedIn } from "./order/schedule";
export { bySimplicity, isOwnError } from "./order/simplicity";
export { SLOW_US, stuckClerk } from "./order/stuck-clerk";
export type { PlannedScenario } from "./order/tally";
export { outcomeSchema, verdictSchema, violationSchema } from "./outcome-schema";
export { EXIT, firstOfEachLine, warningsIn, workOf, worstExitCode, type RunOutcome, type Verdict } from "./outcome";
export { loadOwnTest } from "./own/own-test";
export { BUSY, DROPPED } from "./own/script";
export { perform } from "./perform";
export { play } from "./play";
export { firstEvent, unreachableMaxMs, type MailboxWrapper } from "./playthrough";
export { inQuickJS } from "./quickjs";
export type {
  Compared,
  Contrast,
  Divergence,
  KitIdentity,
  Problem,
  ScenarioResult,
  Smaller,
  SuiteResult,
  Violation,
} from "./result";
export type { RunSize } from "./run-size";
export { runOnce } from "./run";
export type { Runner } from "./runner";
export { SearchBudget } from "./search/budget";
export { batchesOf, search, type SearchPlan, type Strategy } from "./search/search";
export { drawWalk, walkEventsOf } from "./search/walks";
export type { Situation } from "./situations";
export { runSuite, WarmProcesses } from "./suite-in-children";
export type { Comparer, SuiteListener, SuiteOptions } from "./suite/options";
export { faultText, runSuiteWith } from "./suite/suite";
export { thoroughnessOf, thoroughnessOfTests, unseenText, type Thoroughness } from "./thoroughness";
export { exitCodeOf, judgeRuns, verdictOf, verdictOfLawResult } from "./verdict";
