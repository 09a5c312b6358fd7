import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { scenariosOf } from "../course/registry";
import { scoreLab } from "../report/lab-scores";
import { FAILED, FAILED_RESULT, outcomeWith, resultWith, suiteWith } from "../run/result.fixture";
import { saveLatestResults, LATEST_FILE, latestResults, storedScore } from "./latest-results";

const project = mkdtempSync(join(tmpdir(), "project-"));
afterAll(() => rmSync(project, { recursive: true }));

test("a results file truncated by a full disk doesn't prevent running tests", () => {
  const file = join(project, LATEST_FILE);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, '{"format":"raftlab/latest/1","resu');
  expect(latestResults(project, project)).toEqual({});

  saveLatestResults(suiteWith([FAILED_RESULT], { impl: project }), project);
  expect(Object.values(latestResults(project, project))).toMatchObject([{ verdict: "fail" }]);
});

test("a failure stands until its seed passes or the code changes", () => {
  const { scenario } = FAILED_RESULT;
  const verdictAfter = (result: typeof FAILED_RESULT) => {
    saveLatestResults(suiteWith([result], { impl: project }), project);
    return latestResults(project, project)[`${result.lab}/${result.scenario}`].verdict;
  };
  const passing = (first: number) =>
    resultWith(
      Array.from({ length: 5 }, (_, i) => outcomeWith({ seed: first + i })),
      { scenario },
    );
  const others = passing(FAILED.seed + 1);
  const same = passing(FAILED.seed);
  expect([FAILED_RESULT, others, same, FAILED_RESULT].map(verdictAfter)).toEqual(["fail", "fail", "pass", "fail"]);
  writeFileSync(join(project, "raft.ts"), "export {};");
  expect(verdictAfter(others)).toBe("pass");
});

test("stored results give the suite's final score, until a test runs again on its own", () => {
  const results = scenariosOf("2a").map(({ name: scenario, points }) => ({
    ...FAILED_RESULT,
    scenario,
    points,
    earned: points / 4,
    failedFamilies: ["crashes" as const],
  }));
  const scoreAfter = (kept: typeof results) => {
    saveLatestResults(suiteWith(kept, { impl: project }), project);
    const latest = latestResults(project, project);
    return scoreLab(
      "2a",
      results.map(({ scenario, points }) => storedScore(latest[`2a/${scenario}`], points)),
    );
  };
  expect(scoreAfter(results)).toEqual({
    lab: "2a",
    points: 100,
    pointsRun: 100,
    earned: 24,
    deductions: [expect.anything(), expect.anything()],
  });
  expect(scoreAfter(results.slice(0, 1)).isEstimate).toBe(true);
});
