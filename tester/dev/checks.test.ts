/** Checks that a suite's file name decides which commands run it. */
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { kitManifest } from "../build/runtime-lock";
import { MODULES, sourcesUnder } from "./import-rules";

const { jestOptions } = createRequire(__filename)("./checks.cjs") as { jestOptions: (task: string) => string[] };
const readKitFile = (path: string): string => readFileSync(join(kitRoot(), path), "utf8");

test.each([
  ["check", ["a"]],
  ["test", ["a", "a.e2e"]],
  ["test-all", ["a", "a.e2e", "a.slow"]],
  ["slow", ["a.slow"]],
  ["long", ["a.long", "a.whole.long"]],
])("the task %s runs %j", (task, expected) => {
  const [, ignored] = /^--testPathIgnorePatterns=(.*)$/m.exec(jestOptions(task).join("\n"))!;
  const names = ["a", "a.e2e", "a.slow", "a.long", "a.whole.long"];
  expect(names.filter((name) => !new RegExp(ignored).test(`tester/${name}.test.ts`))).toEqual(expected);
});

test.each(["check", "test"])("make and npm give %s the same task", (name) => {
  expect(kitManifest(kitRoot()).scripts[name]).toBe(`node tester/dev/checks.cjs ${name}`);
  expect(readKitFile("tester/kit.mk")).toMatch(new RegExp(`^${name}:.*\\n\\t@\\$\\(CHECKS\\) \\$@$`, "m"));
});

test("make check-judge takes the suites of every module from the score to the run", () => {
  const [, pattern] = /^check-judge:.*\n.*? '(.*?)'/m.exec(readKitFile("tester/kit.mk"))!;
  const modules = Object.keys(MODULES);
  const judging = modules.slice(modules.indexOf("score/"), modules.indexOf("run/") + 1);
  expect(judging).toContain("submission/");
  expect(judging.filter((name) => !new RegExp(pattern).test(`tester/${name}`))).toEqual([]);
});

const sampled = ["tester", "solutions-private"]
  .flatMap((folder) => sourcesUnder(kitRoot(), folder))
  .filter((path) => /(?<!\.long)\.test\.ts$/.test(path) && /\/sample\.fixture";/.test(readKitFile(path)));

test("no suite takes a sample that longTest would keep its whole form from running", () => {
  const isMixed = (text: string): boolean =>
    /\blongTests?\b/.test(text) && /\b(sampleOf|shareOf|extraTest)\b/.test(text);
  expect(sampled.filter((path) => isMixed(readKitFile(path)))).toEqual([]);
});

test("every suite that runs a sample has a whole form", () => {
  const wholeFormOf = (path: string): string => path.replace(/(\.e2e|\.slow)?\.test\.ts$/, ".whole.long.test.ts");
  expect(sampled.length).toBeGreaterThan(0);
  expect(sampled.map(wholeFormOf).filter((path) => !existsSync(join(kitRoot(), path)))).toEqual([]);
});
