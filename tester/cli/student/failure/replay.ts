/**
 * `raftlab replay`: repeats the run that a token names, or a live cluster's recording. It prints the result, can write
 * the run's log, trace or timeline, and can pause a debugger at an event.
 */
import { writeUserFile } from "../../../base/user-path";
import { OLD_AUDIT_TOKEN_NOTE } from "../../../extra-runs/versions";
import { filterEdits, parseEdits } from "../../../engine/trace/edit";
import { traceOf } from "../../../explain/parsed-trace";
import { withRunReport } from "../../../explain/explain";
import { renderLog } from "../../../report/log";
import { renderRunPage } from "../../../report/timeline/run-page";
import { readPageParts } from "../../../report/page-parts";
import { renderSuiteWarnings } from "../../../report/run-warnings";
import { EXIT } from "../../../run/outcome";
import { exitCodeOf } from "../../../run/verdict";
import { kitIdentity, labHashes } from "../../../run/kit-identity";
import type { SuiteResult } from "../../../run/result";
import { line, paragraph, shown, shownLine } from "../../../base/text/shown";
import { rerunInChild, rerunInThisProcess, seedsOf, type Rerun } from "../../rerun";
import { chooseRun, type ChosenRun } from "../../choose";
import { describeMismatches, readExpected, type Identity } from "./expect";
import { printRuns, writeResults } from "../../output";
import { debugLive, isLiveRecord, replayLive } from "../../live/replay";
import { paintOfOutput, print, say, sayToStderr, sayWrapped, widthOfOutput } from "../../say";
import { parseBreakpoint } from "./breakpoint-choice";
import { submissionFolder, withSubmissionHash, type SubmissionOptions } from "../../submission";
import { detectLanguage } from "../../../submission/sources";
import { describeVersionMismatch } from "../../../submission/course-version";
import { passesWithoutItsStalls } from "../../../extra-runs/search/fixed/missed-stalls";
import { describeMissedStalls } from "./fixed-answer";
import { adjustAuditForPrints } from "./moved-audits";
import { mayReadVariables, runWithVariables, parseVariables } from "./with-variables";

/** The raw command-line options of `raftlab replay`. */
interface ReplayOptions extends SubmissionOptions {
  trace?: string;
  log?: boolean;
  html?: string;
  json?: string;
  expect?: string[];
  verbose?: boolean;
  env?: string[];
  inProcess?: boolean;
  break?: string;
}

export async function replay(token: string, options: ReplayOptions): Promise<number> {
  if (isLiveRecord(token)) return replayRecord(token, options);
  const named = chooseRun(token);
  const { run } = named;
  const impl = submissionFolder(options, run.protocol);
  // A replay that is compared with an earlier one must take its token literally.
  const chosen = (options.grades ?? options.expect) === undefined ? await adjustAuditForPrints(named, impl) : named;
  const expected = readExpected(options.expect ?? [], token);
  const choose = options.break === undefined ? undefined : parseBreakpoint(options.break);
  // --grades compares the version with that of the grading instead.
  if (options.grades === undefined) await warnOfOtherVersion(impl);
  const isInProcess = options.inProcess || choose !== undefined;
  const ran = await (isInProcess ? rerunInThisProcess(chosen, impl, choose) : replayInChild(chosen, impl, options));
  const suite = withSubmissionHash(ran);
  const exitCode = printResult(suite, options);
  for (const text of renderSuiteWarnings(suite, impl, widthOfOutput())) say(line`\n${paintOfOutput().doubt(text)}`);
  writeRun(suite, options);
  printHashes(suite, expected, options.verbose ?? false);
  options.compareWithGrade?.(suite.scenarios);
  if (options.json !== undefined) writeResults(options.json, suite, seedsOf(chosen), run.seed);
  return exitCode;
}

/** Returns the exit code. */
function printResult(suite: Rerun, { verbose }: ReplayOptions): number {
  const { shown: run, trace } = suite.scenarios[0] ?? {};
  // The token lists stalls (injected delays of one thread) that didn't happen, so this pass isn't the run that failed.
  if (run !== undefined && passesWithoutItsStalls(run, trace)) {
    sayWrapped(describeMissedStalls(run.token));
    return EXIT.unknown;
  }
  printRuns(suite, verbose);
  // A "continuation" edit is an audit that plays scripted sequences of faults.
  if (run?.verdict === "pass" && filterEdits(parseEdits(run.edits), "continuation").length > 0)
    sayWrapped(shown(OLD_AUDIT_TOKEN_NOTE));
  return exitCodeOf(suite);
}

async function warnOfOtherVersion(impl: string): Promise<void> {
  const language = detectLanguage(impl);
  // If the compiler is missing, the build reports that.
  const version = await language?.version().catch(() => undefined);
  const difference = version && describeVersionMismatch(language!, version);
  if (difference) sayToStderr(line`tester: ${shown(difference)}`);
}

function replayInChild(chosen: ChosenRun, impl: string, { html, env }: ReplayOptions): Promise<Rerun> {
  const inspects = html === undefined ? "failed" : "all";
  const variables = env && parseVariables(env);
  if (variables === undefined || !mayReadVariables(impl)) return rerunInChild(chosen, impl, inspects);
  return runWithVariables(chosen, impl, inspects, variables);
}

/** Replays a live cluster's recording that was given instead of a token. */
function replayRecord(file: string, options: ReplayOptions): Promise<number> {
  const { impl } = options;
  if (options.break !== undefined) return debugLive(file, impl, parseBreakpoint(options.break));
  const isWritten = options.log || (options.trace ?? options.html ?? options.json) !== undefined;
  const write = (suite: SuiteResult): void => {
    writeRun(suite, options);
    if (options.json !== undefined) writeResults(options.json, suite, { kind: "count", count: 1 }, 0);
  };
  say(line`This replay runs the code stored in the recording, not your current code.`);
  return replayLive(file, impl, isWritten ? write : undefined);
}

function writeRun(suite: Rerun, options: ReplayOptions): void {
  writeTrace(suite, options);
  if (options.html !== undefined) writePage(suite, options.html);
}

function writeTrace({ scenarios }: SuiteResult, options: ReplayOptions): void {
  const { shown: run, trace } = scenarios[0] ?? {};
  if (run === undefined) return;
  if (trace === undefined) {
    const isRequested = options.log || (options.trace ?? options.html) !== undefined;
    if (isRequested && run.traceHash !== "") print(line`This run's trace is too large to print or write.\n`);
    return;
  }
  if (options.log) print(line`\n${renderLog(traceOf(run, trace).events, [run.token], { width: widthOfOutput() })}`);
  if (options.trace !== undefined) writeUserFile(options.trace, trace);
}

function writePage({ scenarios, impl, warnings }: Rerun, file: string): void {
  const [result] = scenarios;
  const page = result && renderRunPage({ ...withRunReport(result), warnings }, impl, readPageParts("timeline-page"));
  if (page !== undefined) writeUserFile(file, page);
}

/** Prints the hashes of the run's inputs and trace, for --verbose or --expect. Equal hashes mean identical replays. */
function printHashes(
  { scenarios, submissionHash }: SuiteResult,
  expected: Partial<Identity>,
  isVerbose: boolean,
): void {
  const run = scenarios[0]?.shown;
  if (run === undefined || submissionHash === undefined) return;
  const { hash, version, nodeMajor } = kitIdentity();
  const { lab } = scenarios[0];
  const labHash = labHashes("open")[lab];
  const identity = { kit: hash, submission: submissionHash, trace: run.traceHash, node: String(nodeMajor) };
  const paint = paintOfOutput();
  const lines = [
    line`kit         ${shownLine(hash)} (raftlab ${shownLine(version)})`,
    line`lab part    ${shownLine(labHash)} (${shownLine(lab)})`,
    line`submission  ${shownLine(submissionHash)}`,
    line`trace       ${run.traceHash === "" ? "none: the run didn't end" : shownLine(run.traceHash)}`,
    line`node        ${nodeMajor}`,
  ];
  const differing = describeMismatches(expected, identity, labHash).map((each) => paint.doubt(shown(each)));
  const hashes = isVerbose || Object.keys(expected).length > 0 ? lines.map((each) => paint.faint(each)) : [];
  if (hashes.length > 0) say(paragraph([line``, ...hashes, ...differing]));
}
