/**
 * Runs the tests as an editor does: with the command in .vscode/settings.json and the arguments that the jest extension
 * adds.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";

const folder = mkdtempSync(join(tmpdir(), "explorer-"));
afterAll(() => rmSync(folder, { recursive: true }));

const readKitFile = (file: string): string => readFileSync(join(kitRoot(), file), "utf8");

test("an editor can run a single test, and gets its failure", () => {
  const settings = JSON.parse(readKitFile(".vscode/settings.json")) as Record<string, string>;
  const output = join(folder, "results.json");
  const words = [
    "--testLocationInResults",
    "--json",
    "--useStderr",
    "--outputFile",
    output,
    "--testNamePattern",
    '"^lab 2a initial election$"',
    join(kitRoot(), "labs", "2a", "2a.test.ts"),
    "--no-coverage",
    "--reporters",
    "default",
  ];
  const command = [settings["jest.jestCommandLine"], ...words].join(" ");
  // Skips the script's first step, which would rebuild the kit while other suites are using it.
  const env = { ...process.env, SEED: "1", npm_config_ignore_scripts: "true" };
  spawnSync(command, { cwd: kitRoot(), shell: true, env });
  const { testResults } = JSON.parse(readFileSync(output, "utf8")) as {
    testResults: { assertionResults: { title: string; status: string; failureMessages: string[] }[] }[];
  };
  const all = testResults.flatMap(({ assertionResults }) => assertionResults);
  expect(all.length).toBeGreaterThan(10);
  const run = all.filter(({ status }) => status !== "pending");
  expect(run.map(({ title, status }) => [title, status])).toEqual([["initial election", "failed"]]);
  expect(run[0].failureMessages[0]).toContain("you still have to write the constructor of Raft");
});
