/**
 * The child process that `raftlab mutants` starts (tester/cli/instructor/mutants.ts). It receives the options as a
 * message.
 */
import "../../../tester/load-course";
import { writeUserFile } from "../../../tester/base/user-path";
import { statSync } from "node:fs";
import { join } from "node:path";
import { GivenUp } from "../../../tester/base/fault";
import { reportError, watchOutput } from "../../../tester/cli/ending";
import { interruptSignal } from "../../../tester/cli/interrupt";
import type { MutantsOptions, MutantsRequest } from "../../../tester/cli/instructor/mutants";
import { writeJson } from "../../../tester/cli/output";
import { EXIT } from "../../../tester/run/outcome";
import { writeProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";
import { diagnoseBank, diagnoseFolder } from "../mutate/diagnose-options";
import { chooseFakes, faking } from "./faking";
import { comparisonText, readMatrix } from "./comparison";
import { measure, type MeasureOptions } from "./matrix/measurement";
import { matrixPage } from "./matrix/page";
import type { Matrix } from "./matrix/matrix";
import { OtherCheckout } from "./other-checkout";
import { matrixText } from "./matrix/table";
import { typeErrorsOf } from "../../programs/type-errors";
import { creditsOf, weightsText } from "./points/weights";
import { parseSelection, type BankSelection } from "./selection";
import { paintOfOutput } from "../../../tester/cli/say";
import { say } from "../commands";
import { chooseScenarios } from "../../../tester/course/choose-tests";

function writeAll(programs: readonly Changed[], folder: string): number {
  for (const changed of programs) writeProgram(join(folder, changed.name), changed);
  say(`${programs.length} programs written to ${folder}.`);
  return EXIT.pass;
}

async function checkTypes(programs: readonly Changed[]): Promise<number> {
  const found = await typeErrorsOf(programs);
  for (const { name, text } of found) say(`${name}: ${text}`);
  say(`${found.length} type errors.`);
  return found.length > 0 ? EXIT.fail : EXIT.pass;
}

async function run({ names, options }: MutantsRequest): Promise<number> {
  const selection = options.fakes ? undefined : parseSelection(names, options);
  const programs =
    selection === undefined ? chooseFakes(names, options) : [...selection.variants, ...selection.mutants];
  if (options.write !== undefined) return writeAll(programs, options.write);
  if (options.types) return checkTypes(programs);
  if (selection === undefined) return faking(names, options, interruptSignal());
  if (options.diagnoseFolder !== undefined) return diagnoseFolder(options.diagnoseFolder, selection);
  if (options.diagnose !== undefined) return diagnoseBank(names, selection, options);
  return measureAll(selection, options);
}

/** Runs the programs. With `--against`, also compares the results with another checkout or an earlier matrix. */
async function measureAll(selection: BankSelection, options: MutantsOptions): Promise<number> {
  const { fresh: isFresh = false, canaries: withCanaries = false } = options;
  const circumstances = { isFresh, withCanaries, signal: interruptSignal() };
  if (isFolder(options.against)) return compare(selection, options.against, options, circumstances);
  const before = options.against === undefined ? undefined : readMatrix(options.against);
  const matrix = await measure(selection, circumstances);
  if (matrix === undefined) return EXIT.unknown;
  const code = printMatrix(matrix, options);
  if (before !== undefined) say(`\n${comparisonText(before, matrix)}`);
  return code;
}

function isFolder(path: string | undefined): path is string {
  return path !== undefined && statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

/** Runs the programs and tests that the two checkouts have in common, once in each, and prints the differences. */
async function compare(
  selection: BankSelection,
  folder: string,
  options: MutantsOptions,
  circumstances: MeasureOptions,
): Promise<number> {
  const other = new OtherCheckout(folder);
  const shared = await other.share(selection);
  say(`${shared.names.length} programs and ${shared.tests.length} tests are in both checkouts.`);
  if (shared.names.length === 0) return EXIT.fail;
  const before = await other.measure(shared, options.lab, circumstances.signal);
  const after = before && (await measure(shared.selection, circumstances));
  if (before === undefined || after === undefined) return EXIT.unknown;
  if (options.json !== undefined) writeJson(options.json, after);
  say(comparisonText(before, after));
  return after.exitCode;
}

function printMatrix(matrix: Matrix, options: MutantsOptions): number {
  say(matrixText(matrix, paintOfOutput()));
  if (options.json !== undefined) writeJson(options.json, matrix);
  if (options.html !== undefined)
    writeUserFile(options.html, matrixPage(matrix, new Date().toISOString().slice(0, 10)));
  if (options.weights === undefined) return matrix.exitCode;
  // With `--weights`, survivors don't fail the command: each mutant ran only in its own lab part, and a later part may
  // catch it.
  weigh(matrix, options.weights);
  return matrix.totals.faults > 0 ? EXIT.testerError : EXIT.pass;
}

function weigh(matrix: Matrix, file: string): void {
  const credits = creditsOf(matrix);
  say(`\n${weightsText(credits, (name) => chooseScenarios([name])[0].points)}`);
  const { seeds } = matrix;
  writeJson(file, { format: "raftlab/credits/1", seeds, credits });
}

// The parent process has exited, so stop. The finished runs are in the journal.
process.on("disconnect", () => process.exit(EXIT.unknown));
watchOutput(() => true);
process.once("message", (request: MutantsRequest) => {
  run(request)
    .catch((error: unknown) => (error instanceof GivenUp ? EXIT.unknown : reportError(error)))
    .then((code) => process.exit(code));
});
