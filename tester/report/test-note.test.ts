import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { everyTestOf, findScenario, labNames } from "../course/registry";
import { scenario } from "../course/scenario";
import { FAILED } from "../run/result.fixture";
import { findTestFile, pathInProject, describeTest } from "./test-note";

test("every public test has a file, and a reused test has its original's", () => {
  const tests = labNames().flatMap(everyTestOf);
  expect(
    tests.filter((each) => !each.isHidden && !findTestFile(each)).map(({ lab, name }) => `${lab}/${name}`),
  ).toEqual([]);
  expect(findTestFile(findScenario("px-1", "re-election")!)).toBe("labs/2a/scenarios/re-election.ts");
});

test("every built-in test has a summary of one short sentence", () => {
  const tests = labNames().flatMap(everyTestOf);
  const lacking = tests.filter(
    ({ summary = "", isAdded }) => !isAdded && !/^(?!.*\. )The test's plan: (?!The test).{3,112}\.$/.test(summary),
  );
  expect(lacking.map(({ lab, name }) => `${lab}/${name}`)).toEqual([]);
});

test("every plan has become a summary, which only scenario() does", () => {
  const tests = labNames().flatMap(everyTestOf);
  expect(tests.filter((each) => "plan" in each).map(({ lab, name }) => `${lab}/${name}`)).toEqual([]);
});

test.each(["Cut off the leader.", "cut off the leader.", "The test's plan: cut off the leader."])(
  "a course's summary %j stays as it is, also in a test that is based on a built-in one",
  (summary) => {
    const builtIn = findScenario("2a", "re-election")!;
    for (const base of [{ points: 1, servers: 3, shows: [] }, builtIn])
      expect(scenario("ours", { ...base, summary }, builtIn.body).summary).toBe(summary);
  },
);

test("a hidden test has no file, and a student's test has its own", () => {
  const definition = findScenario("2a", "re-election")!;
  expect(findTestFile({ ...definition, isHidden: true })).toBeUndefined();
  expect(findTestFile({ ...definition, script: { file: "my-tests/2a/x.ts", code: "", map: "" } })).toBe(
    "my-tests/2a/x.ts",
  );
});

test("a walk doesn't claim to follow the test's script", () => {
  expect(describeTest({ ...FAILED, edits: "g3.1" })).toMatch(/^This is an extra run/);
});

test("in a course, a built-in test's path leads into the installed kit, unless the course replaces the test", () => {
  const course = mkdtempSync(join(tmpdir(), "raftlab-note-"));
  for (const path of ["labs/a", "node_modules/raftlab/labs/a", "node_modules/raftlab/labs/b"])
    mkdirSync(join(course, path), { recursive: true });
  const paths = ["labs/a", "labs/b"].map((file) => pathInProject(file, course));
  rmSync(course, { recursive: true });
  expect(paths).toEqual(["labs/a", "node_modules/raftlab/labs/b"]);
});
