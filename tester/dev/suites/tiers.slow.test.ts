import { execFileSync } from "node:child_process";
import { kitRoot } from "../../base/kit-root";
import tasks from "./everyday.json";

function suitesOf(config: string): string[] {
  const args = ["node_modules/jest/bin/jest.js", "--config", config, "--watchman=false", "--listTests", "--json"];
  return JSON.parse(execFileSync(process.execPath, args, { cwd: kitRoot(), encoding: "utf8" }));
}

test("the two tiers run every suite exactly once, and each everyday task has its suite", () => {
  const [everyday, rest] = ["everyday", "rest"].map((tier) => suitesOf(`tester/dev/suites/${tier}.config.cjs`));
  expect([...everyday, ...rest].sort()).toEqual(suitesOf("tester/jest.config.json").sort());
  expect(everyday.filter((path) => path.endsWith(".slow.test.ts"))).toHaveLength(Object.keys(tasks).length);
});
