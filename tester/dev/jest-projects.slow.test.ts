/** Checks that a suite's file name decides which commands run it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { runNode } from "../cli/command.fixture";
import { MODULES, sourcesUnder } from "./import-rules";

const readKitFile = (path: string): string => readFileSync(join(kitRoot(), path), "utf8");

const suites = ["tester", "solutions-private"]
  .flatMap((folder) => sourcesUnder(kitRoot(), folder))
  .filter((path) => path.endsWith(".test.ts"));

test.each([
  ["fast", /(?<!\.(e2e|slow|long))\.test\.ts$/],
  ["e2e", /\.e2e\.test\.ts$/],
  ["slow", /\.slow\.test\.ts$/],
  ["long", /\.long\.test\.ts$/],
])("the project %s has exactly the suites that match %s", async (project, pattern) => {
  const args = ["node_modules/jest/bin/jest.js", "--listTests", "--json", `--selectProjects=${project}`];
  const { stdout } = await runNode(args, { env: { LONG_TESTS: "1" } });
  const expected = suites.filter((path) => pattern.test(path)).map((path) => join(kitRoot(), path));
  expect(JSON.parse(stdout).sort()).toEqual(expected.sort());
});

test("make check-judge takes the suites of every module from the score to the run", () => {
  const [, pattern] = /^check-judge:.*\n.*? '(.*?)'/m.exec(readKitFile("tester/kit.mk"))!;
  const modules = Object.keys(MODULES);
  const judging = modules.slice(modules.indexOf("score/"), modules.indexOf("run/") + 1);
  expect(judging).toContain("submission/");
  expect(judging.filter((name) => !new RegExp(pattern).test(`tester/${name}`))).toEqual([]);
});
