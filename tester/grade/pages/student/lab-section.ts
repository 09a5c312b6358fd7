/** The section of a student's page that leads from a lab part's tests to its score. */
import { escape, isolate } from "../../../report/markup";
import { hiddenTitle, isMasked } from "../../hidden";
import { type LabGrade, type TestGrade, isAwaited } from "../../result";
import { type LabSheet, keepsPoints } from "../../sheet";
import { sumTable, type SumRow, amountWith } from "./total-table";
import { labAnchor, labsInWords, markFor, NO_GRADE_ANCHOR, testAnchor } from "./words";
import { SEEDS_MAX } from "../../../course/tiers";
import { breaksOnlyUnchecked } from "../../../score/run";
import { isOutOfControl } from "../../../run/order/early-stop";
import { section } from "../markup";

/** Returns nothing for a lab part in which no test ran. */
export function labSection(lab: LabGrade, part: LabSheet): string[] {
  if (lab.status !== "graded") return [];
  const rows = [...part.tests.map((test) => testRow(lab, test)), ...closingRows(part)];
  const why = whySeedsDiffer(part.tests);
  const remark = why === undefined ? [] : [`<p>${why}</p>`];
  return [
    section(
      escape(labAnchor(lab.lab)),
      escape(labsInWords([lab])),
      sumTable("tests", ["test", "seeds"], rows),
      ...remark,
    ),
  ];
}

function testRow(lab: LabGrade, test: TestGrade): SumRow {
  const title = escape(test.hidden && !isMasked(test) ? `${test.title} (${hiddenTitle(lab, test)})` : test.title);
  const anchor = isAwaited(test) ? NO_GRADE_ANCHOR : testAnchor(lab.lab, test);
  const name = test.verdict === "pass" ? title : `<a href="#${escape(anchor)}">${title}</a>`;
  const { mark, sign, word } = markFor(lab, test);
  return {
    kind: "term",
    label: `<span class="verdict"><span class="swatch mark-${mark}">${sign}</span><span>${word}</span></span> <span>${name}</span>`,
    detail: escape(seedsInWords(test)),
    points: test.earned,
    isBound: isAwaited(test),
    of: test.points,
  };
}

function closingRows({ tested, deductions, earned, points: of, certainty }: LabSheet): SumRow[] {
  const score: SumRow = { kind: "sum", label: "Score", ...amountWith(certainty, earned), of };
  if (deductions.length === 0) return [score];
  const changes = deductions.map(({ name, reason, points }): SumRow => ({
    kind: "change",
    label: `<b class="deduction">${escape(name)}:</b> ${isolate(reason)}`,
    points: -points,
  }));
  return [{ kind: "sum", label: "Sum of the tests", points: tested, of }, ...changes, score];
}

/** Says why the tests have different numbers of seeds, if the scale gave them spare ones. */
function whySeedsDiffer(tests: readonly TestGrade[]): string | undefined {
  if (!tests.some(({ verdict, seedsMax }) => verdict === "fail" && seedsMax === SEEDS_MAX)) return undefined;
  return "Each test earns the share of its seeds that pass. After a failure, the grader tries more seeds where the points are least certain.";
}

function whyPointsStay(test: TestGrade): string {
  return breaksOnlyUnchecked(test)
    ? "it breaks only laws that the course's own tests don't check"
    : "only an extra run failed";
}

/** A test stops at the first failing seed, unless each seed earns a share of the points. */
export function seedsInWords(test: TestGrade): string {
  const { verdict, earned, seedsRun, seedsPassed, seedsPlanned } = test;
  if (isMasked(test)) return "not shown";
  if (test.notExercised !== undefined) return `${seedsPassed} passed; not exercised: ${test.notExercised.join("; ")}`;
  if (verdict === "pass") return seedsPlanned === 1 ? "1 passed" : `all ${seedsPlanned} passed`;
  if (keepsPoints(test)) return `${seedsRun} run; the test keeps its points, because ${whyPointsStay(test)}`;
  if (seedsPassed === seedsRun) return `${seedsRun} of ${seedsPlanned} run`;
  if (earned === 0 && seedsPassed === seedsRun - 1 && test.seedsMax === undefined)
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
