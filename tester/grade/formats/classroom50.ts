/** Classroom 50's result.json (`classroom50/result/v1`; see "Advanced Autograding" in its wiki). */
import { type Grade } from "../result";
import { itemsOf, type ScoreItem } from "./item";
import { formatJsonFile } from "../../base/text/json";
import { shown } from "../../base/text/shown";
import { roundPoints } from "../../score/round-points";
import { sheetOf, sheetLines } from "../sheet";

/**
 * If weights make the maximum small or fractional, rounding to integers would distort the score, so it is given out of
 * 100.
 */
const PERCENT = 100;

/**
 * Identifies the submission from the environment. Classroom 50 later overwrites `owner`, `assignment_type` and
 * `datetime`.
 */
export function classroom50Context(env: NodeJS.ProcessEnv) {
  const { CLASSROOM = "-", ASSIGNMENT = "-", USERNAME = "-", SUBMISSION_TAG = "submit/-", COMMIT_URL = "-" } = env;
  return {
    classroom: CLASSROOM,
    assignment: ASSIGNMENT,
    assignment_type: env.MODE === "group" ? "group" : "individual",
    owner: USERNAME,
    submission: SUBMISSION_TAG,
    commit: COMMIT_URL,
    release: env.RELEASE_URL ?? "-",
    review: env.REVIEW_URL ?? COMMIT_URL,
    datetime: `${new Date().toISOString().slice(0, 19)}Z`,
  };
}

export type Classroom50Context = ReturnType<typeof classroom50Context>;

/**
 * Returns result.json. The collector accepts only integers, so points are rounded down. It doesn't compare the score
 * with the tests, which therefore keep their unweighted points.
 */
export function formatClassroom50(grade: Grade, context: Classroom50Context): string {
  const sheet = sheetOf(grade);
  const items = itemsOf(grade);
  const passed = items.every(({ status }) => status === "passed");
  const isWeighted = sheet.parts.some(({ weight }) => weight !== 1);
  const remarks = isWeighted ? sheetLines(grade) : sheet.corrections.map(({ reason }) => reason);
  const tests = [...items.map(itemAsTest), ...remarks.map((sentence) => remarkAsTest(sentence.trim(), passed))];
  const maxScore = isWeighted && (sheet.points < PERCENT || !Number.isInteger(sheet.points)) ? PERCENT : sheet.points;
  const score = Math.min(
    maxScore,
    Math.floor(maxScore === sheet.points ? sheet.earned : roundPoints(sheet.share * maxScore)),
  );
  return formatJsonFile({ schema: "classroom50/result/v1", ...context, score, "max-score": maxScore, tests });
}

/**
 * The format has no field for remarks, so a remark becomes a zero-point test. It passes only if all real tests pass.
 */
function remarkAsTest(sentence: string, passed: boolean): ReturnType<typeof itemAsTest> {
  return { "test-name": shown(sentence), passed, score: 0, "max-score": 0, message: shown(sentence) };
}

function itemAsTest({ name, status, earned, points, message }: ScoreItem) {
  const score = Math.max(0, Math.min(Math.floor(earned), points));
  return { "test-name": name, passed: status === "passed", score, "max-score": points, message };
}
