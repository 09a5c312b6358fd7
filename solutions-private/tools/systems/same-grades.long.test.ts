/** A small class gets the same grades in every sandbox, and with the code paths for other operating systems. */
import { execFile } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { builtPath } from "../../../tester/base/outputs";
import type { GradesFile } from "../../../tester/grade/result";
import { kitRoot } from "../../../tester/base/kit-root";
import { findStrictSandbox } from "../../../tester/run/sandbox/self-test";
import { testIf } from "../../../tester/dev/skip.fixture";

const folder = mkdtempSync(join(tmpdir(), "same-grades-"));
afterAll(() => rmSync(folder, { recursive: true }));
cpSync(join(kitRoot(), "solutions-private", "reference"), join(folder, "class", "right"), { recursive: true });
cpSync(join(kitRoot(), "starter", "raft.ts"), join(folder, "class", "unfinished", "raft.ts"));

async function gradesWith(sandbox: string, system = ""): Promise<GradesFile["grades"]> {
  const out = mkdtempSync(join(folder, "grades-"));
  const little = ["--labs", "2a/re-election", "--seeds", "2", "--jobs", "1", "--timelines", "none"];
  const args = [builtPath("cli.js"), "grade", join(folder, "class"), "--out", out, "--sandbox", sandbox, ...little];
  await promisify(execFile)(process.execPath, args, {
    cwd: kitRoot(),
    env: { ...process.env, RAFTLAB_SYSTEM: system },
  });
  return (JSON.parse(readFileSync(join(out, "grades.json"), "utf8")) as GradesFile).grades;
}

/** Verdicts, and the hashes of the traces. */
const testsIn = (grades: GradesFile["grades"]) =>
  grades.map(({ labs }) => labs[0].tests.map(({ verdict, hash }) => ({ verdict, hash })));

let expected: ReturnType<typeof testsIn>;
beforeAll(async () => (expected = testsIn(await gradesWith("none"))));

test("without a sandbox, the correct program passes", () => {
  expect(expected).toMatchObject([[{ verdict: "pass" }], [{ verdict: "not-started" }]]);
});

const hasStrict = "sandbox" in findStrictSandbox();

test("the process sandbox gives the same test results", async () => {
  expect(testsIn(await gradesWith("process"))).toEqual(expected);
});

testIf(hasStrict, "no strict sandbox")("the strict sandbox gives the same test results", async () => {
  expect(testsIn(await gradesWith("strict"))).toEqual(expected);
});

test.each(["win32", "darwin"])("the code paths for %s give the same test results", async (system) => {
  expect(testsIn(await gradesWith("auto", system))).toEqual(expected);
});
