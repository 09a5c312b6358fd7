/** Checks how `npm run jest:kit` selects, splits and orders suites. */
import { execSync } from "node:child_process";
import { relative } from "node:path";
import { kitRoot } from "../base/kit-root";
import { readJson } from "../base/read-text";
import { sumBy } from "../base/sum";

/** Lists suites in the order in which a fresh clone would run them. */
function listed(args: string): string[] {
  const command = `npm run --silent jest:kit -- ${args} --listTests --json --no-cache`;
  const files = JSON.parse(execSync(command, { cwd: kitRoot(), encoding: "utf8", stdio: "pipe" })) as string[];
  return files.map((file) => relative(kitRoot(), file).replaceAll("\\", "/"));
}

const stored = new Map(Object.entries(readJson(kitRoot(), ".ci", "suite-times.json") as Record<string, number>));
const storedTimesOf = (paths: readonly string[]): number[] => paths.flatMap((path) => stored.get(path) ?? []);

const all = listed("--selectProjects slow");
const shards = [1, 2].map((shard) => listed(`--selectProjects slow --shard=${shard}/2`));

test("a first argument selects files, as the make targets expect, and never a student's suites", () =>
  expect(listed("dev/sequencer my-tests/scenarios labs/2a")).toEqual(["tester/dev/sequencer.slow.test.ts"]));

test("each suite is in exactly one shard", () => expect(shards.flat().sort()).toEqual(all.toSorted()));

test("the shards take about the same time", () => {
  const [first, second] = shards.map((shard) => sumBy(storedTimesOf(shard), Number));
  expect(Math.abs(first - second)).toBeLessThan((first + second) / 20);
});

test("the longest suites start first", () => {
  const times = storedTimesOf(all);
  expect(times).toEqual(times.toSorted((a, b) => b - a));
});
