/**
 * Gradescope's results.json (gradescope-autograders.readthedocs.io, "Autograder Specifications"). It is built from
 * score items, one for each test or deduction. While the results are withheld, students see a preview on the public
 * seeds.
 */
import { escapeDeep } from "../../base/text/displayed";
import { formatJsonFile } from "../../base/text/json";
import { line, paragraph, type Shown } from "../../base/text/shown";
import { sumBy } from "../../base/sum";
import { type Grade, testsOf } from "../result";
import { sheetLines, sheetOf, type GradeSheet, type LabSheet } from "../sheet";
import { itemsOf, notesOf, partItems, type ScoreItem } from "./item";

export const VISIBILITIES = ["visible", "hidden", "after_due_date", "after_published"] as const;

export type Visibility = (typeof VISIBILITIES)[number];

export interface GradescopeOptions {
  executionSeconds?: number;
  /** When students may see the results of the salt's seeds. Absent without a salt. */
  hidden?: { visibility: Visibility };
  /** When students may see the points of hidden tests. The default is immediately. */
  hiddenTests?: Visibility;
  /** Whether the assignment has hidden tests, even in a lab part that didn't run for this submission. */
  hasHiddenTests?: boolean;
}

/** Returns when students may see the results that count. */
function visibilityOf(grade: Grade, { hidden, hiddenTests, hasHiddenTests = false }: GradescopeOptions): Visibility {
  const hasSecrets = hasHiddenTests || testsOf(grade).some((test) => test.hidden);
  return hidden?.visibility ?? (hasSecrets ? hiddenTests : undefined) ?? "visible";
}

/**
 * Returns results.json, with one Gradescope test for each item of the sheet, in weighted points. If results are
 * withheld, students first see tests without points, which show the results of the public seeds. The top-level score is
 * then omitted, so that Gradescope adds up the tests and shows the sum once they are visible.
 */
export function formatGradescope(grade: Grade, options: GradescopeOptions = {}): string {
  const sheet = sheetOf(grade);
  const { executionSeconds } = options;
  const visibility = visibilityOf(grade, options);
  const isWithheld = visibility !== "visible";
  const tests = sheet.parts.flatMap((part, i) => {
    const items = numberItems(partItems(part, grade.labs[i], grade.folder), i);
    if (!isWithheld) return items.map(([number, item]) => toGradescopeTest(number, item, part, visibility));
    const preview = itemsOf({ labs: grade.preview?.filter(({ lab }) => lab === part.lab) ?? [] });
    const publicTests = numberItems(preview, i)
      .filter(([, { status }]) => status !== "unjudged" && status !== "not-run")
      .map(([number, item]) => publicSeedsTest(number, item));
    return [...publicTests, ...items.map(([number, item]) => toDelayedTest(number, item, part, visibility))];
  });
  return formatJsonFile({
    score: isWithheld ? undefined : sheet.earned,
    execution_time: executionSeconds && Math.round(executionSeconds),
    output: formatSummary(grade, sheet, visibility),
    output_format: "text",
    visibility: "visible",
    tests: isWithheld ? [...tests, ...totalTest(grade, sheet, tests, visibility)] : tests,
    extra_data: { submissionHash: grade.submissionHash },
  });
}

type Numbered = [number: string, item: ScoreItem];

/** For example, `2.3` is the third item of the second lab part. */
function numberItems(items: readonly ScoreItem[], part: number): Numbered[] {
  return items.map((item, i) => [`${part + 1}.${i + 1}`, item]);
}

/**
 * Removes the noise of binary fractions. Points and weights have two decimals each, so this loses nothing that counts.
 */
function roundOffNoise(points: number): number {
  return Number(points.toFixed(6));
}

interface GradescopeTest {
  name: string;
  score: number;
}

function toGradescopeTest(
  number: string,
  item: ScoreItem,
  { weight }: LabSheet,
  visibility: Visibility,
): GradescopeTest & object {
  const { name, earned, points, status, message, lab, token, law } = item;
  const test = {
    name,
    number,
    score: roundOffNoise(earned * weight),
    max_score: roundOffNoise(points * weight),
    status: status === "passed" ? "passed" : "failed",
    output: message,
    output_format: "text",
    tags: [lab],
    extra_data: { status, token, law },
    visibility,
  };
  return test;
}

/** Whether the item also appears among the tests that students see at once. Hidden tests and deductions don't. */
function hasPublicCounterpart({ isHiddenTest, earned }: ScoreItem): boolean {
  return !isHiddenTest && earned >= 0;
}

/**
 * Returns the test whose points students see only later. It is numbered and named to follow the item's test for the
 * public seeds.
 */
function toDelayedTest(number: string, item: ScoreItem, part: LabSheet, visibility: Visibility): GradescopeTest {
  if (!hasPublicCounterpart(item)) return toGradescopeTest(number, item, part, visibility);
  return { ...toGradescopeTest(`${number}.2`, item, part, visibility), name: `${item.name} (all seeds)` };
}

function publicSeedsTest(number: string, { name, lab, status, message }: ScoreItem): GradescopeTest & object {
  const result =
    status === "passed" ? { status, output: "Passed with the public seeds." } : { status: "failed", output: message };
  // Without a top-level score, the specification requires a score on every test.
  const visibleFields = { score: 0, max_score: 0, output_format: "text", visibility: "visible", tags: [lab] };
  const test = { name: `${name} (public seeds)`, number: `${number}.1`, ...result, ...visibleFields };
  return test;
}

/** Gradescope adds up the tests, so whatever else changes the total must appear as a test too. */
function totalTest(
  grade: Grade,
  sheet: GradeSheet,
  tests: readonly GradescopeTest[],
  visibility: Visibility,
): object[] {
  const score = roundOffNoise(sheet.earned - sumBy(tests, (test) => test.score));
  if (score === 0 && sheet.parts.every(({ weight }) => weight === 1)) return [];
  const name = sheet.corrections.length > 0 ? "Late penalty and adjustments" : "Total";
  const output = paragraph(escapeDeep(sheetLines(grade)));
  return [
    { name, number: String(sheet.parts.length + 1), score, max_score: 0, output, output_format: "text", visibility },
  ];
}

function formatSummary(grade: Grade, sheet: GradeSheet, visibility: Visibility): Shown {
  const notes = escapeDeep(grade.notes);
  if (sheet.certainty !== "final")
    return paragraph([
      ...notes,
      line`Some tests have no verdict yet. They count as 0 until the submission is graded again.`,
    ]);
  if (visibility === "visible") return paragraph([...notesOf(grade), ...escapeDeep(sheetLines(grade))]);
  return paragraph([...notes, line`The total and the results of hidden seeds and hidden tests will be shown later.`]);
}
