/** The entry of `report/`: results as text, pages and JSON. */
export { lcovOf } from "./branches/lcov";
export { sourceBranches } from "./branches/source-branches";
export { unrunText } from "./branches/unrun";
export { briefBackground, briefEnding } from "./brief-failure";
export { condense } from "./cluster-view/condense";
export { Film } from "./cluster-view/film";
export { momentOf, type Cursor, type Moment, type ServerLook } from "./cluster-view/moment";
export type { PlayerStep } from "./cluster-view/player";
export type { SpriteTarget } from "./cluster-view/sprite";
export { codeContextOf, type CodeContext } from "./code-context";
export { codeSection, failureText, itemLine, logSection, replayLine } from "./failure";
export { labScore, type LabScore } from "./lab-scores";
export { logText, type LogLayout } from "./log";
export { documentOf, escape, escapeLines, isolate, table, type PageParts } from "./markup";
export { pageParts } from "./page-parts";
export { perfettoOf } from "./perfetto";
export { clickableLine, problemLine, problemsText, warningsText } from "./problems";
export { redactedText, redactViolation } from "./redaction";
export { deductionSchema, problemSchema, resultsSchema, thoroughnessSchema, violationSchema } from "./results-schema";
export { resultsOf } from "./results";
export {
  DEFAULT_IMPL,
  exportCommand,
  FAILURES,
  linkCommand,
  quoteArgument,
  replayCommand,
  TOKEN_FILE,
  tokenFile,
} from "./run-commands";
export { runWarnings } from "./run-warnings";
export { faultLine } from "./terminal/fault-text";
export { marksText } from "./terminal/marks";
export { notStartedText, type ReachedGap } from "./terminal/not-started";
export { isColoured, paintFor, topicPaint, type Paint } from "./terminal/paint";
export { noProgress, progressOn, type Progress } from "./terminal/progress";
export { rowsOf, SCREEN_ROWS } from "./terminal/rows";
export { printedIn } from "./terminal/server-logs";
export { hiddenLines, HOW_TO_BE_EXACT, summaryText } from "./terminal/summary";
export { TerminalReport, type TerminalOptions } from "./terminal/terminal";
export { labName, labTitle, type LabNumbers } from "./terminal/test-lines";
export { WIDTH, widthOf } from "./terminal/width";
export { fitToWidth, wrapHanging } from "./terminal/wrap";
export { testNote } from "./test-note";
export type { DrawnRun } from "./timeline/page-content";
export { pageOfRun } from "./timeline/run-page";
export { svgOfRun, type Between } from "./timeline/run-svg";
export { TOPIC_NAMES, type Topic } from "./topics";
