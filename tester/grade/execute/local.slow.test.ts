/** Checks that a program is graded only once, with the real compiler, real runs and the journal. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { LONE, THREE, toyRaft } from "../../run/toy.fixture";
import { stageSubmission } from "../candidate/stage";
import { planLabs } from "../plan";
import { doneSchema, type Unit } from "../result";
import { gradeAll } from "./grader";
import { GradeJournal } from "./journal";
import { LocalExecutor } from "./local";
import { planFailingRuns, withMessages } from "./reuse";

const folder = mkdtempSync(join(tmpdir(), "same-program-"));
const { signal } = new AbortController();
const executor = new LocalExecutor({ jobs: 1, timeoutMs: 600_000, confinement: UNCONFINED, signal });
afterAll(() => {
  executor.close();
  rmSync(folder, { recursive: true });
});

/** A Raft that leads a cluster of one, and throws in a larger cluster. */
const RAFT = toyRaft(`if (peers.length > 1) throw new Error("too many"); // a secret of Ada's`).replace(
  "{ term: 0, isLeader: false };",
  "{ term: 1, isLeader: true };",
);

/** Submits the files and grades them, using the named journal. */
async function gradeFiles(
  journal: string,
  name: string,
  files: Record<string, string>,
  tests = [LONE, THREE],
): Promise<Unit> {
  const path = join(mkdtempSync(join(folder, "hand-in-")), name);
  mkdirSync(path);
  for (const [file, text] of Object.entries(files)) writeFileSync(join(path, file), text);
  let unit!: Unit;
  await gradeAll(
    [stageSubmission(name, path, `${path}-staged`)],
    { labs: planLabs(tests, { count: 1, key: Buffer.from("a salt") }), runsAll: true },
    {
      kit: { version: "1", hash: "k1", nodeMajor: 20, labs: {}, explanations: "" },
      journal: new GradeJournal(join(folder, `${journal}.jsonl`)),
      atOnce: 1,
      signal,
      counts: () => true,
      execute: (staged, lab, earlier) => executor.execute(staged, lab, earlier),
      done: (done) => (unit = done),
    },
  );
  return unit;
}

test("a changed server.ts reruns no tests, a moved line is requoted, and the gate still runs", async () => {
  const first = await gradeFiles("ada", "ada", { "raft.ts": RAFT });
  expect(first.result.tests.map(({ verdict }) => verdict)).toEqual(["pass", "fail"]);
  expect(first.result.tests[1].failure!.message).toMatch(/raft\.ts:5:[^]*a secret/);

  const served = await gradeFiles("ada", "ada", { "raft.ts": RAFT, "server.ts": "export class KVServer {}\n" });
  expect(served).toMatchObject({ result: first.result, cost: { cpuMs: 0 } });

  const files = { "raft.ts": `// Two\n// lines.\n${RAFT.replace("a secret of Ada's", "his own")}` };
  const moved = await gradeFiles("ada", "bob", files);
  expect(moved.program!.compiled).toBe(first.program!.compiled);
  expect(moved.result.tests[1].failure!.message).toMatch(/raft\.ts:7:[^]*his own/);
  expect(moved.result).toEqual((await gradeFiles("alone", "bob", files)).result);

  expect(moved.result.tests[1].failure!.token).toBe(first.result.tests[1].failure!.token);

  const edited = await gradeFiles("ada", "ada", { "raft.ts": RAFT.replace("too many", "too much") });
  expect(edited.result.tests[1].failure!.token).not.toBe(first.result.tests[1].failure!.token);

  const mistyped = await gradeFiles("ada", "ada", { "raft.ts": RAFT.replace("me: number", "me: string") });
  expect(mistyped.result.status).toBe("rejected");
});

test("a program that prints a stack runs again when its lines move", async () => {
  const raft = RAFT.replace("if (peers", `console.log(new Error("here"));\nif (peers`);
  const first = await gradeFiles("stack", "ada", { "raft.ts": raft }, [LONE]);
  const moved = await gradeFiles("stack", "ada", { "raft.ts": `\n${raft}` }, [LONE]);
  expect(moved.program!.compiled).toBe(first.program!.compiled);
  expect(moved.result.tests[0].verdict).toBe("pass");
  expect(moved.cost.cpuMs).toBeGreaterThan(0);
});

test("a lab part that the kit can't test in the submission's language is marked as unsupported", async () => {
  const { result } = await gradeFiles("go", "ada", { "raft.go": "package raft\n" }, [{ ...LONE, lab: "px-1" }]);
  expect(result).toMatchObject({ status: "fault", isUnsupported: true });
});

test("new messages come from the run that failed, whose seed isn't derived a second time", async () => {
  const path = mkdtempSync(join(folder, "hand-in-"));
  writeFileSync(join(path, "raft.ts"), RAFT);
  const staged = stageSubmission("ada", path, `${path}-staged`);
  const [lab] = planLabs([THREE], { count: 1, key: Buffer.from("a salt") });
  const { result } = doneSchema.parse(await executor.execute(staged, lab));
  const [test] = result.tests;
  const outdated = { ...result, tests: [{ ...test, failure: { ...test.failure!, message: "old words" } }] };
  const again = await executor.execute(staged, planFailingRuns(outdated, lab));
  expect(withMessages(outdated, again!.result)).toEqual(result);
});
