/** The folded list of all tests on a student's page, with their verdicts and seeds. */
import { counted } from "../../../base/text/counted";
import { escape, table } from "../../../report/markup";
import { hiddenTitle, isMasked } from "../../hidden";
import { type LabGrade, type TestGrade, isPending, testsOf } from "../../result";
import { keepsPoints } from "../../sheet";
import { labsInWords, markFor } from "./words";
import { SEEDS_MAX } from "../../../course/tiers";
import { breaksOnlyUnchecked } from "../../../score/run";
import { isOutOfControl } from "../../../run/order/early-stop";
import { cell, headCells, tableRow } from "../sections/section";

const HEAD = headCells(["Test", "Seeds", "Lab part", "Points"]);

/** Returns "" if no test ran. */
export function renderAllTests(labs: readonly LabGrade[]): string {
  const graded = labs.filter(({ status }) => status === "graded");
  const rows = graded.flatMap((lab) => lab.tests.map((test) => testRow(lab, test)));
  if (rows.length === 0) return "";
  const why = whySeedsDiffer(testsOf({ labs: graded }));
  return `<details class="all-tests"><summary class="foot">The results of ${counted(rows.length, "test")}</summary>
${table('class="rows"', HEAD, rows)}${why === undefined ? "" : `<p class="foot">${why}</p>`}
</details>`;
}

/** Returns markup. */
export function testTitle(lab: LabGrade, test: TestGrade): string {
  return escape(test.hidden && !isMasked(test) ? `${test.title} (${hiddenTitle(lab, test)})` : test.title);
}

function testRow(lab: LabGrade, test: TestGrade): string {
  const { mark, sign, word } = markFor(lab, test);
  return tableRow(
    `<th scope="row"><span class="swatch mark-${mark}">${sign}</span>${testTitle(lab, test)} <small>${word}</small></th>`,
    cell(escape(seedsInWords(test)), "faint"),
    cell(escape(labsInWords([lab]))),
    cell(`${isPending(test) ? "at least " : ""}${test.earned} of ${test.points}`),
  );
}

/** Says why the tests have different numbers of seeds, if the grader ran additional (spare) seeds after a failure. */
function whySeedsDiffer(tests: readonly TestGrade[]): string | undefined {
  // Only a test that may run spare seeds has `seedsMax` equal to SEEDS_MAX.
  if (!tests.some(({ verdict, seedsMax }) => verdict === "fail" && seedsMax === SEEDS_MAX)) return undefined;
  return "Each test earns the share of its seeds that pass. After a failure, the grader tries more seeds where the points are least certain.";
}

function whyPointsStay(test: TestGrade): string {
  return breaksOnlyUnchecked(test)
    ? "it breaks only laws that the course's own tests don't check"
    : "only an extra run failed";
}

/**
 * Describes how a test's seeds did, such as `all 20 passed`. In a grade from before 0.15, a test may have stopped at
 * its first failing seed.
 */
export function seedsInWords(test: TestGrade): string {
  const { verdict, earned, seedsRun, seedsPassed, seedsPlanned } = test;
  if (isMasked(test)) return "not shown";
  if (test.notExercised !== undefined) return `${seedsPassed} passed; not exercised: ${test.notExercised.join("; ")}`;
  if (verdict === "pass") return seedsPlanned === 1 ? "1 passed" : `all ${seedsPlanned} passed`;
  if (keepsPoints(test)) return `${seedsRun} run; the test keeps its points, because ${whyPointsStay(test)}`;
  if (seedsPassed === seedsRun) return `${seedsRun} of ${seedsPlanned} run`;
  if (earned === 0 && seedsPassed === seedsRun - 1 && seedsRun < seedsPlanned && test.seedsMax === undefined)
    return `stopped at seed ${seedsRun} of ${seedsPlanned}`;
  return shareInWords(test);
}

function shareInWords(test: TestGrade): string {
  const { verdict, seedsRun, seedsPassed, seedsPlanned } = test;
  if (test.seedsMax === SEEDS_MAX && seedsPassed === 0 && test.failure !== undefined && isOutOfControl(test.failure))
    return `0 of ${seedsPlanned} passed; a test stops after an endless loop or an exceeded limit`;
  const isShort = verdict !== "unknown" && seedsRun < seedsPlanned;
  const rest = isShort ? `; the ${seedsPlanned - seedsRun} that didn't run count as failed` : "";
  return `${seedsPassed} of ${seedsPlanned} passed${rest}`;
}
