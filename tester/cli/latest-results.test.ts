import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { FAILED_RESULT, suiteWith } from "../run/result.fixture";
import { keepLatest, LATEST_FILE, latestResults } from "./latest-results";

const project = mkdtempSync(join(tmpdir(), "project-"));
afterAll(() => rmSync(project, { recursive: true }));

test("a results file truncated by a full disk doesn't prevent running tests", () => {
  const file = join(project, LATEST_FILE);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, '{"format":"raftlab/latest/1","resu');
  expect(latestResults(project, project)).toEqual({});

  keepLatest(suiteWith([FAILED_RESULT], { impl: project }), project);
  expect(Object.values(latestResults(project, project))).toMatchObject([{ verdict: "fail" }]);
});
