import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../tester/base/kit-root";
import { findScenario } from "../../tester/course/registry";
import { LoadedProgram } from "../../tester/engine/runtime/realm";
import { hasChromium } from "../../tester/report/chromium";
import { REFERENCE } from "../programs/bank";
import { buildProgram } from "../programs/build";
import { benchJson } from "./bench-json";
import { drawingRatio, partsOf } from "./bench-parts";
import type { TimedRun } from "./timer";

const run = (cpuMs: number) =>
  ({ cpuMs, wallMs: 10, verdict: "pass", stats: { virtualUs: 3_000_000, rpcs: 60, events: 400 } }) as TimedRun;

/** Returns the paths of all fields that have a value, with 0 for every array index. */
function fieldsOf(value: unknown, path = ""): string[] {
  if (typeof value !== "object") return [path];
  const entries = Object.entries(value ?? {}).slice(0, Array.isArray(value) ? 1 : undefined);
  return entries.flatMap(([key, each]) => fieldsOf(each, `${path}/${key}`));
}

test("the file has the fields of version 0.1, each with a number", async () => {
  const released = JSON.parse(readFileSync(join(kitRoot(), "tester/released/files/0.1/bench.json"), "utf8")) as {
    scenarios: object[];
  };
  const raft = new LoadedProgram(await buildProgram(REFERENCE, "raft"));
  const test = findScenario("2a", "initial-election")!;
  const measured = { test, runs: [9, 1, 4].map(run), drawing: await drawingRatio(raft, test) };
  const json = benchJson("ada", [measured], await partsOf(raft, [1, 2], 1));
  const wanted = fieldsOf(released).filter((path) => hasChromium || !path.startsWith("/page/"));
  expect(fieldsOf(JSON.parse(JSON.stringify(json)))).toEqual(expect.arrayContaining(wanted));
  expect(json).toMatchObject({
    format: "raftlab/bench/1",
    speed: { runsPerSecond: { median: 100 } },
    targets: [{ lab: "2a", cpuMs: { median: 4, count: 1 } }],
    scenarios: [{ scenario: "initial-election", passed: 3, cpuMs: { min: 1, median: 4, max: 9 }, virtualMs: 3_000 }],
  });
  expect(Object.keys((json as typeof released).scenarios[0])).toEqual(Object.keys(released.scenarios[0]));
});
