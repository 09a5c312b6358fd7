/** Test helper that follows docs/students/own-tests.md in a handout, as a student would. */
import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { follow, parseRecipe } from "../../dev/docs/recipe";
import { V8_OPTIONS } from "../command.fixture";

/** A scenario that throws in a promise that it never awaits. */
const STRAY = `import { myScenario } from "raftlab/kit";
export default myScenario("stray", { servers: 1, seeds: [4] }, async ({ cluster }) => {
  void cluster.sleep(1).then(() => JSON.parse("{"));
  await cluster.sleep(5);
});
`;

/** To a server's types, timers are numbers, so the last line has a type error only with Node's types. */
const HALF = `export function half(n: number): number {
  if (n < 0) throw new Error("negative");
  return n / 2;
}
export const later = (): number => setTimeout(() => undefined, 1);
`;

/** Returns a unit test beside the student's code, which calls `half` with this argument. */
function unitTest(argument: string): string {
  return `import { half } from "./half.ts";\ntest("beside", () => expect(half(${argument})).toBe(2));\n`;
}

/** @param cli the path of the handout's command, relative to the handout */
export function expectOwnTests(handout: string, cli: string): void {
  const node = (...words: string[]) =>
    spawnSync(process.execPath, [...V8_OPTIONS, ...words], { cwd: handout, encoding: "utf8", env });
  const env = { ...process.env, NO_COLOR: "1", FORCE_COLOR: undefined };
  const recipe = parseRecipe(readFileSync(join(handout, "docs/students/own-tests.md"), "utf8"));
  follow(handout, recipe);
  cpSync(join(kitRoot(), "solutions-private/reference"), join(handout, "starter"), { recursive: true });
  writeFileSync(join(handout, "my-tests/2b/stray.ts"), STRAY);
  writeFileSync(join(handout, "starter/half.ts"), HALF);
  writeFileSync(join(handout, "starter/half.test.ts"), unitTest("4"));
  const { stdout, status } = node(cli, "test", "mine", "--jobs", "1");
  expect(stdout).toContain("Passed  a follower is away for a while");
  expect(stdout).toContain("Unknown: my-tests/2b/stray.ts:3: ");
  expect(stdout).toContain("Your scenarios: 2 of 3 passed");
  expect(stdout).toMatch(/2b\/my-slow-links\/5 printed:\n  S\d leads term \d+ after \d+ ms\n/);
  expect(stdout).toMatch(/Tests: +2 passed, 2 total/);
  expect(status).toBe(2);
  const none = node(cli, "test", "mine", "--name", "no such test");
  expect([none.status, none.stdout]).toEqual([1, expect.stringContaining("raftlab: None of your tests matches")]);
  const tsc = join(kitRoot(), "node_modules/typescript-native/bin/tsc");
  for (const project of ["starter", "my-tests"]) expect(node(tsc, "-p", project).stdout).toBe("");
  const { scripts } = JSON.parse(readFileSync(join(handout, "package.json"), "utf8")) as {
    scripts: { explorer: string };
  };
  const words = [...scripts.explorer.split(" ").slice(1), "--json", "-t", "my-follower|^lab 2a initial election$"];
  const { stdout: json, stderr } = node(
    "node_modules/jest/bin/jest.js",
    ...words,
    "--testPathPatterns",
    "scenarios.test|2a.test",
  );
  expect(stderr).not.toContain("Warning");
  expect(JSON.parse(json)).toMatchObject({ numPassedTests: 2, success: true });

  // This call would give the right result, so only a type check can fail it.
  writeFileSync(join(handout, "starter/wrong.test.ts"), unitTest('"4"'));
  const covered = node("node_modules/jest/bin/jest.js", "--coverage", "--testPathPatterns", "(half|wrong).test");
  expect(covered.stderr).toMatch(/wrong\.test\.ts.*TS2345/);
  expect(covered.stderr).toMatch(/Test Suites: +1 failed, 1 passed/);
  expect(covered.stderr).not.toContain("WARN");
  expect(covered.stdout).toMatch(/half\.ts .*\| 2 +\n/);

  // A student who installs only a newer tester keeps the configuration of 0.5, which doesn't name starter/.
  const file = join(handout, "my-tests/jest.config.json");
  const older = { roots: ["<rootDir>/my-tests"], testMatch: ["<rootDir>/my-tests/**/*.(test|spec).ts"] };
  writeFileSync(file, JSON.stringify({ ...(JSON.parse(readFileSync(file, "utf8")) as object), ...older }));
  rmSync(join(handout, "starter/wrong.test.ts"));
  writeFileSync(join(handout, "starter/odd.Test.ts"), unitTest("5"));
  const failing = node(cli, "test", "mine", "--name", "beside");
  expect([failing.status, failing.stdout]).toEqual([1, expect.stringContaining("Received: 2.5")]);
}
