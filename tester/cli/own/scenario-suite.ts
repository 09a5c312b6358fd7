/** Shows the student's own scenarios as jest tests, for an editor's test view. */
import { spawnSync } from "node:child_process";
import { isUsageError } from "../../base/usage-error";
import { projectRoot } from "../../base/kit-root";
import { fullName, type ListedScenario } from "../../course/choose-tests";
import { loadOwnScenarios } from "./own-files";
import { createTestError, NEVER_MS } from "../jest/failing";
import { builtFilePath } from "../../run/kit-identity";

/** Rewords the lines that start with "at", because jest would treat them as stack frames. */
function fail(message: string): never {
  throw createTestError(message.replace(/^(\s+)at /gm, "$1in "));
}

function expectPass(scenario: ListedScenario): void {
  const args = [builtFilePath("cli.js"), "test", fullName(scenario), "--variables"];
  const env = { ...process.env, TEST: "", NO_COLOR: "1", FORCE_COLOR: undefined };
  const options = { cwd: projectRoot(), env, encoding: "utf8", maxBuffer: Infinity } as const;
  const { status, stdout, stderr, error } = spawnSync(process.execPath, args, options);
  if (error !== undefined) throw error;
  if (status !== 0) fail(`${stdout}${stderr}`);
}

export function testMyScenarios(): void {
  let scenarios: ListedScenario[];
  try {
    scenarios = loadOwnScenarios();
  } catch (error) {
    if (!isUsageError(error)) throw error;
    return test("my scenarios", () => fail(error.message));
  }
  if (scenarios.length === 0) test.todo("write a scenario, as docs/students/own-tests.md shows");
  for (const scenario of scenarios)
    test(`${fullName(scenario)}: ${scenario.title}`, () => expectPass(scenario), NEVER_MS);
}
