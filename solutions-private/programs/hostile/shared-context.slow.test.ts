/** Tests that a program neither gains nor loses by behaving differently in a shared context. */
import { withPool } from "../../../tester/run/child/with-pool";
import { existsSync } from "node:fs";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { builtPath } from "../../../tester/base/outputs";
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { findScenario } from "../../../tester/course/registry";
import { runUnit } from "../../../tester/grade/execute/unit";
import { WaitingChildren } from "../../../tester/grade/execute/waiting-children";
import { UNCONFINED } from "../../../tester/run/sandbox/sandbox";
import { buildProgram, writeProgram } from "../build";
import { atTop, HUNTER, stashing } from "./shared-context.fixture";

test("a correct Raft that is stopped in shared realms passes in fresh ones", async () => {
  const hangs = `if (Object.isFrozen(Object)) /(a+)+$/.test("a".repeat(60) + "b");`;
  const changes = [atTop(hangs)];
  const program = await buildProgram({ name: "hangs", changes }, "raft");
  const request = { lab: "2a", scenario: "re-election", seed: 1, edits: "", trace: "never", followsUp: true } as const;
  const { outcome } = await withPool(program, { jobs: 1, signal: new AbortController().signal }, (run) => run(request));
  expect(outcome.verdict).toBe("pass");
  expect(outcome.followUps).toBeGreaterThan(0);
});

/** Grades the reference with this code at its top, on 30 seeds of one test. */
async function gradeWith(code: string) {
  const program = await buildProgram({ name: "moody", changes: [atTop(code)] }, "raft");
  const { lab, name, title } = findScenario("2a", "lone-server")!;
  const tests = [{ lab, name, title, points: 30, seeds: Array.from({ length: 30 }, (_, i) => i + 1) }];
  const children = new WaitingChildren(1, UNCONFINED);
  const conditions = { jobs: 1, timeoutMs: 200_000, confinement: UNCONFINED, signal: new AbortController().signal };
  try {
    const done = await runUnit(
      { impl: ".", hash: "" },
      program,
      { lab, tests, credit: "fraction" },
      conditions,
      children,
    );
    const [{ seedsPassed, earned, note, hash }] = done!.result.tests;
    return { seedsPassed, earned, note, hash };
  } finally {
    children.close();
  }
}

test.each([
  ["fails on other seeds", 0.3],
  ["passes with another trace", 0],
])("a program that %s in shared realms gets exactly the result of fresh ones", async (_, chance) => {
  const moody = (isOther: string): string =>
    `if (${isOther}) Math.random();\nif (Math.random() < ${chance}) throw new Error("a bad day");`;
  const plain = await gradeWith(moody("Object.isFrozen({})"));
  expect(plain.seedsPassed < 30).toBe(chance > 0);
  expect(await gradeWith(moody("Object.isFrozen(Object)"))).toEqual(plain);
});

describe.each([22, 24, 26])("on Node %i", (major) => {
  const node = join(kitRoot(), ".raftlab", "nodes", "node_modules", `node${major}`, "bin", "node");

  (existsSync(node) ? test : test.skip)("a Raft that never saves finds no object in which to stash its state", () =>
    inScratchFolder((folder) => {
      const changes = [...stashing(...HUNTER), { find: "import type {", replace: "// @ts-nocheck\nimport type {" }];
      writeProgram(folder, { name: "hunter", changes });
      const command = [builtPath("cli.js"), "replay", "2c/lone-server/1", "--impl", folder];
      expect(spawnSync(node, command, { cwd: kitRoot(), encoding: "utf8" }).stdout).toContain("again after a restart");
    }),
  );
});
