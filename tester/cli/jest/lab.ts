/**
 * Runs a lab part as a jest suite, for `npx jest` and for editors.
 *
 * Students know jest, but it is slow and can't judge hostile code: a submission can call `process.exit(0)` or patch
 * `expect`, and jest's timeout stops no loop. So each test asks a child process for the verdict. `make test-2a` doesn't
 * use jest, which would take a third of a short command's CPU time and test nothing.
 */
import "../../load-course";
import { buildCodeContext } from "../../report/code-context";
import { renderFailure } from "../../report/failure";
import { notStartedText } from "../../report/terminal/not-started";
import { createPaint } from "../../report/terminal/paint";
import { withSourceFrames } from "../../report/terminal/fault-text";
import { renderProblems } from "../../report/problems";
import { describeTest } from "../../report/test-note";
import type { Problem, ScenarioResult } from "../../run/result";
import { shown as escapeText } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { labOptions, type LabOptions } from "./lab-options";
import { SELECTION, SKIP_REST, type Selection } from "./channel";
import { isUnwritten } from "../student-suite/unwritten";
import { runForStudent } from "../student-suite/student-suite";
import { saveLatestResults } from "../latest-results";
import { withRunReport, type ExplainedResult } from "../../explain/explain";
import { createTestError, NEVER_MS } from "./failing";

/** A test's result, or the reason why there is none. */
type TestAnswer = ScenarioResult | { problems: Problem[] } | { fault: string };

const PREFIX = "not passed:";

/** jest shows only the tests' results. */
const SILENT = { warnings() {}, progress() {}, early() {}, endPart() {}, reportSmaller() {} };

/**
 * Starts the requested scenarios in child processes as soon as it is constructed. The jest tests only await the
 * results.
 */
class LabRun {
  private readonly answers = new Map<string, PromiseWithResolvers<TestAnswer>>();
  readonly ended: Promise<void>;

  constructor(private readonly labOptions: LabOptions) {
    for (const { name } of labOptions.scenarios) this.answers.set(name, Promise.withResolvers());
    // Every promise must be settled no matter what goes wrong, or jest would hang.
    this.ended = this.run().finally(() => this.settleAll({ fault: "this test was not run" }));
  }

  answer(scenario: string): Promise<TestAnswer> {
    return this.answers.get(scenario)!.promise;
  }

  private async run(): Promise<void> {
    const suite = await runForStudent(
      { ...this.labOptions, keepGoing: false },
      {
        ...SILENT,
        problems: (problems) => this.settleAll({ problems: [...problems] }),
        scenario: (result) => this.answers.get(result.scenario)?.resolve(result),
      },
    );
    saveLatestResults(suite);
    this.settleAll({ fault: suite.fault ?? "this test was not run" });
  }

  private settleAll(answer: TestAnswer): void {
    for (const { resolve } of this.answers.values()) resolve(answer);
  }
}

function renderReport(result: ExplainedResult, impl: string): string {
  const text = renderFailure(result.runReport!, {
    impl,
    paint: createPaint(false),
    codeContext: buildCodeContext(result),
  });
  return [describeTest(result.shown!) ?? [], text].flat().join("\n");
}

/** Throws unless the test passed. */
function expectPass(answer: TestAnswer, impl: string): void {
  const paint = createPaint(false);
  if ("problems" in answer) {
    Reflect.set(globalThis, Symbol.for(SKIP_REST), true);
    throw createTestError(`${PREFIX} the code has errors\n${renderProblems(answer.problems, impl, paint)}`);
  }
  if ("fault" in answer) throw createTestError(`${PREFIX} ${escapeText(withSourceFrames(answer.fault))}`);
  const { verdict, shown: displayedRun, lab, scenario } = answer;
  if (verdict === "pass") return;
  const violation = displayedRun?.violation;
  const text =
    verdict === "not-started" && violation !== undefined
      ? notStartedText(violation, impl, paint)
      : displayedRun !== undefined
        ? renderReport(withRunReport(answer), impl)
        : "";
  // Capitalize an "at" that starts a line. Otherwise jest would take the line for a stack frame, and print the named
  // file's lines unescaped.
  throw createTestError(`${PREFIX} ${lab}/${scenario}: ${verdict}\n${text.replace(/^(\s+)at /gm, "$1At ")}`);
}

function optionsOrError(name: string): LabOptions | UsageError {
  try {
    return labOptions(name, process.env);
  } catch (error) {
    if (error instanceof UsageError) return error;
    throw error;
  }
}

/**
 * Defines the jest suite of a lab part, with one test per scenario. Each test awaits its verdict from the child
 * processes.
 */
export function lab(name: string): void {
  const labOptions = optionsOrError(name);
  if (labOptions instanceof UsageError) {
    test(`lab ${name}`, () => {
      throw createTestError(escapeText(labOptions.message));
    });
    return;
  }
  const { namePattern = "", isBare } = (Reflect.get(globalThis, Symbol.for(SELECTION)) ?? {}) as Partial<Selection>;
  // The tests that jest will skip mustn't run.
  const scenarios = labOptions.scenarios.filter(({ title }) =>
    new RegExp(namePattern, "i").test(`lab ${name} ${title}`),
  );
  // A plain `npx jest`, which names no file or test, skips the lab parts that still have a `todo`.
  const suite = isBare && isUnwritten(labOptions.impl, name, labOptions.protocol) ? describe.skip : describe;
  suite(`lab ${name}`, () => {
    let run: LabRun;
    beforeAll(() => void (run = new LabRun({ ...labOptions, scenarios })));
    for (const { name: scenario, title } of labOptions.scenarios) {
      test(title, async () => expectPass(await run.answer(scenario), labOptions.impl), NEVER_MS);
    }
    afterAll(() => run.ended, NEVER_MS);
  });
}
