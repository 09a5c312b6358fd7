/**
 * A small class gets the same grades in every Node version and sandbox, and with the code paths for other operating
 * systems.
 */
import { execFile } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { builtPath } from "../../../tester/base/outputs";
import type { GradesFile } from "../../../tester/grade/result";
import { kitRoot } from "../../../tester/base/kit-root";
import { otherNode } from "../../../tester/run/rerun.fixture";
import { findStrictSandbox } from "../../../tester/run/sandbox/self-test";
import { sampleOf, shareOf } from "../../../tester/dev/sample.fixture";
import { testIf } from "../../../tester/dev/skip.fixture";

const folder = mkdtempSync(join(tmpdir(), "nodes-"));
afterAll(() => rmSync(folder, { recursive: true }));
cpSync(join(kitRoot(), "solutions-private", "reference"), join(folder, "class", "right"), { recursive: true });
cpSync(join(kitRoot(), "starter", "raft.ts"), join(folder, "class", "unfinished", "raft.ts"));

async function gradesWith(node: string, sandbox: string, system = ""): Promise<GradesFile["grades"]> {
  const out = mkdtempSync(join(folder, "grades-"));
  const little = ["--labs", "2a/re-election", "--seeds", `${shareOf(2, 2)}`, "--jobs", "1", "--timelines", "none"];
  const args = [builtPath("cli.js"), "grade", join(folder, "class"), "--out", out, "--sandbox", sandbox, ...little];
  await promisify(execFile)(node, args, { cwd: kitRoot(), env: { ...process.env, RAFTLAB_SYSTEM: system } });
  return (JSON.parse(readFileSync(join(out, "grades.json"), "utf8")) as GradesFile).grades;
}

/** Verdicts, and the hashes of the traces. */
const testsIn = (grades: GradesFile["grades"]) =>
  grades.map(({ labs }) => labs[0].tests.map(({ verdict, hash }) => ({ verdict, hash })));

let expected: ReturnType<typeof testsIn>;
beforeAll(async () => (expected = testsIn(await gradesWith(process.execPath, "none"))));

test("with this Node and no sandbox, the correct program passes", () => {
  expect(expected).toMatchObject([[{ verdict: "pass" }], [{ verdict: "not-started" }]]);
});

const hasStrict = "sandbox" in findStrictSandbox();

// Skipped unless `npm run nodes` has installed that Node version.
for (const major of sampleOf([26, 22, 24, 20], 3)) {
  const isThis = process.versions.node.startsWith(`${major}.`);
  const node = isThis ? process.execPath : otherNode(major);
  for (const sandbox of isThis
    ? sampleOf(["process", "strict"], 2)
    : sampleOf([...(hasStrict ? ["strict"] : []), "process", "none"], 3)) {
    const canRun = existsSync(node) && (sandbox !== "strict" || hasStrict);
    testIf(canRun, "no such version of Node, or no such sandbox")(`Node ${major}, sandbox ${sandbox}`, async () => {
      expect(testsIn(await gradesWith(node, sandbox))).toEqual(expected);
    });
  }
}

test.each(sampleOf(["win32", "darwin"], 2))("the code paths for %s give the same test results", async (system) => {
  expect(testsIn(await gradesWith(process.execPath, "auto", system))).toEqual(expected);
});

testIf(existsSync(otherNode(20)), "no Node 20")(
  "the code that makes up for Node 20's gaps passes its tests there",
  async () => {
    const suites = ["tester/engine/runtime/inside/es2024.test.ts", "tester/base/text/decode.slow.test.ts"];
    const args = ["node_modules/jest/bin/jest.js", "--runInBand", "--json", ...suites];
    const { stdout } = await promisify(execFile)(otherNode(20), args, { cwd: kitRoot() });
    expect(JSON.parse(stdout)).toMatchObject({ success: true, numPassedTestSuites: suites.length });
  },
);
