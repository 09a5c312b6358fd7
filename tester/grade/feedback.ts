/** How the pages and the platforms present a graded failure to its author: its name, its rank and its paths. */
import { parseToken } from "../course/token";
import { DEFAULT_IMPL, implOption, WHERE_TO_RUN, withoutFetching } from "../report/run-commands";
import { LONG_EVENTS } from "../run/limits";
import { WALKS } from "../score/families";
import { breaksOnlyUnchecked } from "../score/run";
import { failedOnHiddenSeed, familyOfFailure } from "./hidden";
import type { Grade, LabGrade, TestGrade } from "./result";
import { keepsPoints } from "./sheet";

export const EXTRA_RUN_WORDS = "After a test's own run passes, the tester plays extra runs with other faults.";

/** Returns the name of a failed extra run, or undefined if the test's own run failed. */
export function extraRunName(test: TestGrade): string | undefined {
  if (test.failure === undefined) return undefined;
  const family = familyOfFailure(test.failure);
  if (family === undefined) return keepsPoints(test) && !breaksOnlyUnchecked(test) ? "an extra run" : undefined;
  return family === WALKS ? "an extra run with random faults" : `an extra run after "${test.title}"`;
}

/** Lists what makes a failure harder to learn from, the worst first. Like the terminal, it prefers seed 1. */
function drawbacksOf(test: TestGrade): boolean[] {
  const { failure, points } = test;
  if (failure === undefined) return [points === 0, true, true];
  const { violation, cause, counterexample } = failure;
  const cannotReplay = failedOnHiddenSeed(test) && counterexample === undefined;
  const isExtra = extraRunName(test) !== undefined;
  const isLaterSeed = parseToken(failure.token)?.seed !== 1;
  const lacksError = violation.frames.length === 0;
  const lacksCause = lacksError && cause === violation.title;
  return [points === 0, cannotReplay, isExtra, isLaterSeed, lacksError, lacksCause, violation.n >= LONG_EVENTS];
}

function byExplanation(a: TestGrade, b: TestGrade): number {
  const others = drawbacksOf(b);
  const differences = drawbacksOf(a).map((has, i) => Number(has) - Number(others[i] ?? true));
  return differences.find((each) => each !== 0) ?? 0;
}

function isUnexplained({ failure }: TestGrade): boolean {
  return /^ {2}(No diagnosis:|The tester found no earlier mistake)/m.test(failure?.message ?? "");
}

/** Returns the terminal's likely choice. If its report explains nothing, a public failure of the same law stands in. */
export function bestExplained(tests: readonly TestGrade[]): TestGrade | undefined {
  const [first, ...others] = tests.toSorted(byExplanation);
  if (first === undefined || !isUnexplained(first)) return first;
  const alike = others.filter(({ failure, points }) => points > 0 && failure?.cause === first.failure!.cause);
  return alike.find((test) => !isUnexplained(test) && !failedOnHiddenSeed(test)) ?? first;
}

export function ownPath(folder: string, file: string): string {
  return ["", "."].includes(folder) ? file : `${folder}/${file}`;
}

/** Equal programs share their stored texts, which therefore put all files in starter/. This moves them to `folder`. */
export function inFolder(text: string, folder = DEFAULT_IMPL): string {
  return withoutFetching(text)
    .replace(/(?<=^|[\s(])starter\/(?=\S+:\d)/g, () => ownPath(folder, ""))
    .replace(
      /^ {2}Replay: +npx --no-install raftlab replay.*(\n {8,}\S+$)*/m,
      (command) => command + implOption(folder),
    );
}

function withWhereToRun(message: string): string {
  return message.replace(/^ {2}Replay:/m, `  ${WHERE_TO_RUN}\n$&`);
}

export function withOwnPaths(grade: Grade): Grade {
  const ownTest = ({ failure, ...test }: TestGrade): TestGrade => ({
    ...test,
    failure: failure && { ...failure, message: inFolder(withWhereToRun(failure.message), grade.folder) },
  });
  const ownLab = (lab: LabGrade): LabGrade => ({ ...lab, tests: lab.tests.map(ownTest) });
  return { ...grade, labs: grade.labs.map(ownLab), preview: grade.preview?.map(ownLab) };
}
