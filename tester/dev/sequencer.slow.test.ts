/** Checks how `npm run jest:kit` splits and orders the slow suites. */
import { execSync } from "node:child_process";
import { relative } from "node:path";
import { kitRoot } from "../base/kit-root";
import { readJson } from "../base/read-text";
import { sumBy } from "../base/sum";

/** Lists the slow suites in the order in which a fresh clone would run them. */
function listed(options = ""): string[] {
  const command = `npm run --silent jest:kit -- --selectProjects slow --listTests --json --no-cache ${options}`;
  const files = JSON.parse(execSync(command, { cwd: kitRoot(), encoding: "utf8", stdio: "pipe" })) as string[];
  return files.map((file) => relative(kitRoot(), file).replaceAll("\\", "/"));
}

const stored = new Map(Object.entries(readJson(kitRoot(), ".ci", "suite-times.json") as Record<string, number>));
const storedTimesOf = (paths: readonly string[]): number[] => paths.flatMap((path) => stored.get(path) ?? []);

const all = listed();
const shards = [listed("--shard=1/2"), listed("--shard=2/2")];

test("each suite is in exactly one shard", () => expect(shards.flat().sort()).toEqual(all.toSorted()));

test("the shards take about the same time", () => {
  const [first, second] = shards.map((shard) => sumBy(storedTimesOf(shard), Number));
  expect(Math.abs(first - second)).toBeLessThan((first + second) / 20);
});

test("the longest suites start first", () => {
  const times = storedTimesOf(all);
  expect(times).toEqual(times.toSorted((a, b) => b - a));
});
