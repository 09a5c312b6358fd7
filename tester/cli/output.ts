/**
 * Sets up the output of the commands that run tests: the terminal report with everything that it needs to know about
 * the course, and the files that options such as `--json` request.
 */
import { renderMarksTable } from "../report/terminal/marks";
import { readPageParts } from "../report/page-parts";
import { createProgress } from "../report/terminal/progress";
import { buildResults } from "../report/results";
import { countRows } from "../report/terminal/rows";
import { exitCodeOf, verdictOf } from "../run/verdict";
import { kitIdentity, labHashes } from "../run/kit-identity";
import type { SuiteResult } from "../run/result";
import { formatJsonFile } from "../base/text/json";
import { line, shown, type Shown } from "../base/text/shown";
import { describeMachineError } from "../base/machine-error";
import { writeUserFile } from "../base/user-path";
import {
  allLabsAbout,
  electiveLabs,
  isInPlayground,
  labsAbout,
  hiddenTestPoints,
  protocolOfLab,
  scenariosOf,
  testsOutsideScope,
} from "../course/registry";
import { isInEdition, editionLabNumbers } from "../course/editions";
import { formatSeeds, type SeedChoice } from "../course/tiers";
import { paintOfOutput, print, rowsLeft, sayToStderr, takeStderrLines, widthOfOutput } from "./say";
import { findFirstGap, findGapBehind } from "./student-suite/unwritten";
import type { CourseEdition } from "../submission/language";
import { detectEdition } from "./course-numbers";
import { SuiteOutput, type SuiteOutputOptions } from "./suite-output";
import { withRunReports, type ExplainedResult } from "../explain/explain";
import { traceOf } from "../explain/parsed-trace";
import { isWorthShrinking } from "../extra-runs/search/shrink/worth-shrinking";
import { failuresFolder } from "./saved-failure";
import { rehearsalOffer, submitOffer } from "./rehearsal-offer";
import { passedParts, takeReminder } from "./reminder";
import type { Rerun } from "./rerun";
import { hasHint } from "./student/failure/hints";
import { saveLastShown } from "./student/failure/last-shown";
import { areHintsAllowed } from "./student/failure/taken-hints";
import { missesRate } from "../run/outcome";

/** Describes the other output that must fit on the screen together with a failure message. */
export interface Screen {
  /** The text printed after the report. Defaults to make's error line. */
  footer?: Shown | undefined;
  /** The number of lab parts that run. Each part after the first needs one more row, for its points. */
  parts: number;
  /** Whether saved runs from earlier failures are replayed. One that fails needs a row that says so. */
  hasSavedRuns?: boolean;
  /** Set with `--beyond`, where even a graded test runs only for the extra runs that the course leaves out. */
  isBeyond?: boolean | undefined;
  /** The protocol that runs. A `todo` in its files may be mentioned above the failure. */
  protocol: string;
}

const MAKE_ERROR_LINE = line`make: *** [Makefile:56: test-2a] Error 1`;

/** Returns the number of terminal rows that the other output takes, which a failure message must leave free. */
function rowsAfter({ footer = MAKE_ERROR_LINE, parts, hasSavedRuns }: Screen, width: number): number {
  return countRows([footer], width) + parts - 1 + (hasSavedRuns ? 1 : 0);
}

/** Creates a report on standard output, with a progress line on a terminal. A failure is sized to fit `screen`. */
export function createTerminalReport(
  impl: string,
  choice: Pick<SuiteOutputOptions, "verbose" | "printsAll" | "guide" | "hasTimelineKey"> = { verbose: false },
  screen?: Screen,
): SuiteOutput {
  const width = widthOfOutput();
  const edition = detectEdition(impl);
  return new SuiteOutput({
    write: print,
    impl,
    ...choice,
    paint: paintOfOutput(),
    width,
    height: rowsLeft(),
    ...(screen && {
      rowsTaken: () => countRows(takeStderrLines(), width) + rowsAfter(screen, width),
      // The advice after a pass: try other seeds with `rehearse`, and submit if this was the last lab part.
      rehearsal: (labs) => [
        rehearsalOffer(labs, impl, screen.protocol),
        ...labs.slice(-1).flatMap((lab) => (nextLab(lab, edition) === undefined ? submitOffer(lab, impl) : [])),
      ],
      reminders: (suite) => takeReminder(impl, passedParts(suite)),
      // A gap is a `todo` call that is still in the student's code.
      gapIn: (lab) => findFirstGap(impl, lab, screen.protocol),
      gapBehind: (failure) => findGapBehind(impl, failure, screen.protocol),
    }),
    testCount: (lab) => scenariosOf(lab).length,
    after: (lab) => nextLab(lab, edition),
    // For a submission written for another course: that course's numbers for our lab parts.
    numbers: editionLabNumbers(edition),
    hiddenPoints: hiddenTestPoints,
    // The optional tests that go beyond what the course requires.
    beyond: (lab) => [...testsOutsideScope(lab), ...(screen?.isBeyond ? scenariosOf(lab) : [])].map(({ name }) => name),
    isOnline: isInPlayground,
    onFirstFailure: (failure) => saveLastShown({ token: failure.shown!.token, impl }),
    hasHint: offersHint,
    canShrink,
    progress: createProgress(process.stderr),
    failures: failureFiles(),
  });
}

export function offersHint(failure: ExplainedResult): boolean {
  return areHintsAllowed() && hasHint(failure);
}

/** Whether to suggest `raftlab shrink`, which searches for a shorter run that fails in the same way. */
export function canShrink({ shown: run, trace }: ExplainedResult): boolean {
  return trace !== undefined && !missesRate(run!) && isWorthShrinking(traceOf(run!, trace).events, run!.violation!);
}

/** Returns where and how the timeline page and the log of a failed run are written. */
export function failureFiles(): SuiteOutputOptions["failures"] {
  return {
    folder: failuresFolder(),
    parts: () => readPageParts("timeline-page"),
    width: widthOfOutput(),
    onWriteError: warnUnwritable,
  };
}

/** Prints a finished suite's results in full, without a summary. */
export function printRuns(suite: Rerun, verbose = false): void {
  const report = createTerminalReport(suite.impl, { verbose, printsAll: true });
  report.warnings(suite.warnings ?? []);
  report.all(suite);
  report.endPart();
  if (suite.fault !== undefined) report.fault(suite.fault, suite.faultCause);
}

/** Prints the table of `--marks`: how often each test reached what it aims for. */
export function printMarks({ scenarios }: SuiteResult): void {
  if (scenarios.length === 0) return;
  print(line`\n${renderMarksTable(scenarios, paintOfOutput(), widthOfOutput())}\n`);
}

/** Returns the next lab part of the same protocol that the course edition supports. */
function nextLab(lab: string, edition: CourseEdition | undefined): string | undefined {
  const protocolLabs = (electiveLabs().includes(lab) ? allLabsAbout : labsAbout)(protocolOfLab(lab));
  return protocolLabs.slice(protocolLabs.indexOf(lab) + 1).find((each) => isInEdition(edition, each));
}

/** Warns that a failure's page couldn't be written. A write error must not affect the verdict. */
function warnUnwritable(error: unknown): void {
  const sentence = describeMachineError(error);
  if (sentence === undefined) throw error;
  sayToStderr(line`raftlab: Couldn't write this failure's timeline. ${shown(sentence)}`);
}

/** Writes the file that an option such as --json names, if it was given. */
export function writeJson(file: string | undefined, value: unknown): void {
  if (file !== undefined) writeUserFile(file, formatJsonFile(value));
}

/** Writes the results in the format of docs/reference/json.md. */
export function writeResults(file: string, suite: SuiteResult, seeds: SeedChoice, base: number): void {
  const results = buildResults(withRunReports(suite), {
    kit: { ...kitIdentity(), labs: labHashes("open") },
    seeds: { choice: formatSeeds(seeds), base },
    verdict: verdictOf(suite),
    exitCode: exitCodeOf(suite),
  });
  writeJson(file, results);
}
