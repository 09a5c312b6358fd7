import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { kitRoot } from "../../tester/base/kit-root";
import { raftlab } from "../../tester/cli/command.fixture";
import { findScenario, inScope, labPart } from "../../tester/course/registry";
import { readGradesFile } from "../../tester/grade/folder/grades-file";
import type { LabGrade } from "../../tester/grade/result";
import { loadProgram } from "../../tester/submission/load";
import { compileIn } from "../../tester/run/gate/compile-in-child";
import { runOnce } from "../../tester/run/run-once";
import { HAS_GO, writeForm } from "./forms.fixture";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");

const scratch = mkdtempSync(join(tmpdir(), "raftlab-scope-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

/** Half of the servers, rounded up, is a majority only if their number is odd. */
const impl = writeForm(
  [["raft/raft.go", "count > len(rf.peers)/2", "count >= (len(rf.peers)+1)/2"]],
  join(scratch, "class", "odd"),
);
const on = (...words: string[]) => raftlab([...words, "--impl", impl]);

withGo("a Raft for odd cluster sizes gets full points in its scope, and --beyond runs the other tests", async () => {
  const tested = await on("test", "2a", "--jobs", "1", "--seeds", "1");
  expect(tested.stdout).toMatch(/^Lab 2A: 100 of 100 points\nNot run: 5 tests beyond your course/m);
  expect(tested.code).toBe(0);
  expect((await on("progress")).stdout).toMatch(/^2A +\[=+\] 100 /m);
  const beyond = await on("test", "2a", "--beyond", "--jobs", "1", "--no-shrink");
  expect(beyond.stdout).toMatch(/^Beyond your course: 4 of 6 passed$/m);
  expect(beyond.stdout).not.toMatch(/^(Fix|Lab 2A:) /m);
});

withGo("by default, a class gets each language's own tests, and Go has no walks with four servers", async () => {
  const out = join(scratch, "grades");
  cpSync(join(kitRoot(), "solutions-private", "reference"), join(dirname(impl), "typed"), { recursive: true });
  const options = ["--labs", "2a/random-faults,2a/four-servers", "--seeds", "1", "--jobs", "1", "--sandbox", "none"];
  const { stdout, stderr } = await raftlab(["grade", dirname(impl), "--out", out, ...options]);
  expect(stdout + stderr).not.toContain("set scope");
  const [odd, typed] = readGradesFile(out).grades.map(({ labs }) => labs[0]);
  const pointsUnder = (scope: string, { tests }: LabGrade): number[] =>
    inScope(scope, () => tests.map(({ scenario }) => findScenario("2a", scenario)!.points));
  const earned = [odd, typed].map(({ tests }) => tests.map((test) => test.earned));
  expect(earned).toEqual([pointsUnder("go-labs", odd), pointsUnder("all", typed)]);
});

withGo("a server that remembers only a clerk's latest request passes if the network never duplicates", async () => {
  const latest = writeForm(
    [["kvraft/server.go", "op.Sequence <= kv.sequences", "op.Sequence == kv.sequences"]],
    join(scratch, "latest"),
  );
  const compiled = await compileIn({ kind: "none" }, latest, labPart("3a").role);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  expect(compiled.program.unchecked?.service).toContain("gap");
  const program = loadProgram(compiled.program);
  const late = findScenario("3a", "late-requests")!;
  const { asksOnce } = findScenario("3a", "random-faults-asked-once")!;
  expect((await runOnce(program, late, 1, "")).outcome.violation?.law).toBe("linearizable");
  expect((await runOnce(program, { ...late, asksOnce }, 1, "")).outcome.verdict).toBe("pass");
});

withGo("a Raft may rely on the order of Snapshot calls and on SnapshotSize", async () => {
  const head = "func (rf *Raft) Snapshot(index int, snapshot []byte) {";
  const checks = `if index <= last { panic("order") }
    last = index
    saved := MakePersister()
    saved.Save(nil, rf.persister.ReadRaftState())
    if saved.SnapshotSize() != len(saved.ReadSnapshot()) { panic("size") }`;
  const trusting = writeForm(
    [["raft/snapshot.go", head, `var last int\n${head}\n${checks}`]],
    join(scratch, "trusting"),
  );
  const { stdout, code } = await raftlab(["test", "2d/random-faults", "--impl", trusting, "--jobs", "1"]);
  expect([/panic: \w+/.exec(stdout)?.[0], code]).toEqual([undefined, 0]);
});
