import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { HUNT_FILE } from "../../../tester/engine/runtime/entries";
import { runInProcess } from "../../../tester/run/debugger/in-process";
import type { ScenarioResult } from "../../../tester/run/result";
import { findScenario } from "../../../tester/course/registry";
import { allMutants, REFERENCE, sourcesOf } from "../../programs/bank";
import { drawFor } from "./deal";
import { disguised } from "./disguise";
import { explain } from "../../../tester/explain/explain";

const KEY = Buffer.from("a key");
const written = (name: string, student: string): Promise<string> => {
  const mutant = allMutants.find((each) => each.name === name) ?? REFERENCE;
  return disguised(sourcesOf(mutant)["raft.ts"], drawFor(KEY, student));
};

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "raftlab-disguise-"))));
afterEach(() => rmSync(folder, { recursive: true }));

async function run(text: string, lab: string, name: string): Promise<ScenarioResult> {
  writeFileSync(join(folder, "raft.ts"), text);
  return (await runInProcess(folder, findScenario(lab, name)!, 1, "")).scenarios[0];
}

test("a disguised program behaves identically, event by event", async () => {
  const plain = await run(sourcesOf(REFERENCE)["raft.ts"], "2c", "figure-8");
  for (const student of ["ada", "grace"]) {
    const other = await run(await written("reference", student), "2c", "figure-8");
    expect(other.shown!.traceHash).toBe(plain.shown!.traceHash);
  }
});

test("a disguise has no comments, is deterministic, and differs from others far beyond the buggy lines", async () => {
  const [ada, again, grace] = await Promise.all(
    ["ada", "ada", "grace"].map((each) => written("two-votes-a-term", each)),
  );
  expect(again).toBe(ada);
  expect(ada).not.toMatch(/\/\/|\/\*/);
  const lines = new Set(grace.split("\n"));
  expect(ada.split("\n").filter((line) => !lines.has(line)).length).toBeGreaterThan(50);
});

test("with the answer form present, the tester reports the failure but not the rule", async () => {
  const text = await written("two-votes-a-term", "ada");
  const open = await run(text, "2a", "duelling-candidates");
  expect(explain({ shown: open.shown!, trace: open.trace }).failure!.rule).toContain(
    "a server must vote for at most one candidate",
  );
  writeFileSync(join(folder, HUNT_FILE), "");
  const kept = await run(text, "2a", "duelling-candidates");
  expect(kept.shown!.violation!.what).toBe(open.shown!.violation!.what);
  const { diagnosis, failure } = explain({ shown: kept.shown!, trace: kept.trace });
  expect([diagnosis, failure!.rule, failure!.often, failure!.readAgain]).toEqual([undefined, "", "", ""]);
});
