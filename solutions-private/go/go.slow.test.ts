import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { raftlab } from "../../tester/cli/command.fixture";
import { findScenario, inScope, labPart } from "../../tester/course/registry";
import { recordedVersion } from "../../tester/go/recorded-version";
import { loadProgram } from "../../tester/submission/load";
import type { Bootable } from "../../tester/engine/runtime/mailbox";
import type { Inspected } from "../../tester/engine/trace/inspected";
import { compileIn } from "../../tester/run/gate/compile-in-child";
import { runOnce, type Run } from "../../tester/run/run-once";
import { changedReference, GO_REFERENCE, HAS_GO, writeEdition, writeForm } from "./forms.fixture";
import { WRONG_FORMS, type GoChange } from "./wrong-forms";
import { sampled } from "../../tester/dev/sample.fixture";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");
if (!HAS_GO) process.stdout.write("skipped: no Go\n");

const scratch = mkdtempSync(join(tmpdir(), "raftlab-go-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));
const newFolder = (): string => mkdtempSync(join(scratch, "form-"));

async function loaded(folder: string, lab: string): Promise<Bootable> {
  const compiled = await compileIn({ kind: "none" }, folder, labPart(lab).role);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  return loadProgram(compiled.program);
}

async function run(folder: string, test: string): Promise<Run> {
  const [lab, name] = test.split("/");
  return runOnce(await loaded(folder, lab), findScenario(lab, name)!, 1, "");
}

const changesOf = (name: string): readonly GoChange[] => WRONG_FORMS.find((form) => form.name === name)!.changes;

test("every mutant's patch applies to the reference", () => {
  expect(new Set(WRONG_FORMS.map(({ changes }) => JSON.stringify(changedReference(changes)))).size).toBe(30);
});

test("a Go submission gets a one-line error if Go isn't installed", async () => {
  const { stdout, stderr, code } = await raftlab(["test", "2a", "--impl", GO_REFERENCE], { env: { PATH: scratch } });
  expect((stdout + stderr).replace(/\s+/g, " ")).toContain(
    `Code in Go needs the go command: install Go ${recordedVersion()} from`,
  );
  expect(code).toBe(3);
});

withGo("a run is identical in a reused instance, under inspection, and in another process", async () => {
  const program = await loaded(GO_REFERENCE, "2d");
  const scenario = findScenario("2d", "install-after-crash")!;
  const states: Inspected[] = [];
  const first = await runOnce(program, scenario, 1, "");
  const other = await runOnce(program, scenario, 2, "");
  const again = await runOnce(program, scenario, 1, "", { states });
  expect([first.outcome.verdict, again.outcome.traceHash]).toEqual(["pass", first.outcome.traceHash]);
  expect(other.outcome.stats).not.toEqual(first.outcome.stats);
  expect(states.map(({ fields }) => fields).join()).toMatch(/"role":"leader".*"log":\[\d+,\{"term":\d+,"command":"/);
  const save = first.trace.events.find((event) => event.kind === "save")!;
  expect(Object.keys(JSON.parse(save.state) as object)).toEqual([
    "currentTerm",
    "votedFor",
    "lastIncludedIndex",
    "log",
  ]);
  const { stdout } = await raftlab(["replay", first.outcome.token, "--impl", GO_REFERENCE, "--verbose"]);
  expect(stdout).toContain(first.outcome.traceHash.slice(0, 12));
});

withGo.each([
  [2022, "2d/install-after-crash"],
  [2025, "2b/any-json-command"],
] as const)("the %d edition passes %s", async (year, test) => {
  const { outcome } = await run(writeEdition(year, newFolder()), test);
  expect([outcome.verdict, outcome.violation]).toEqual(["pass", undefined]);
});

withGo("a slow service catches a Raft that holds its lock to deliver a snapshot; the reference passes", async () => {
  const underTheLock: GoChange = [
    "raft/raft.go",
    "\t\trf.mu.Unlock()\n\t\trf.applyCh <- message\n",
    "if message.SnapshotValid { rf.applyCh <- message; continue }\nrf.mu.Unlock()\nrf.applyCh <- message\n",
  ];
  const right = await loaded(GO_REFERENCE, "2d");
  const wrong = await loaded(writeForm([underTheLock], newFolder()), "2d");
  const scenario = findScenario("2d", "snapshot-basic")!;
  for (let draw = 1; ; draw++) {
    expect(draw).toBeLessThan(40);
    const edits = `q60.${draw}.slow-service.silence`;
    const { violation } = (await runOnce(wrong, scenario, 1, edits)).outcome;
    if (violation === undefined) continue;
    expect(violation.what).toContain("deadlocked");
    return expect((await runOnce(right, scenario, 1, edits)).outcome.verdict).toBe("pass");
  }
});

withGo("without snapshots, a Raft may hold its lock while a slow service keeps it waiting", async () => {
  const program = await loaded(writeForm(changesOf("applies-under-the-lock"), newFolder()), "2b");
  for (let draw = 1; draw <= 3; draw++) {
    const edits = `q60.${draw}.slow-service.silence`;
    const { outcome } = await runOnce(program, findScenario("2b", "basic-agreement")!, 1, edits);
    expect(outcome.verdict).toBe("pass");
  }
});

withGo("a loop that spins until the clock advances isn't reported as infinite", async () => {
  const spins: GoChange = [
    "raft/election.go",
    "time.Sleep(pause)",
    "for from := time.Now(); time.Since(from) < pause; {\n}",
  ];
  expect((await run(writeForm([spins], newFolder()), "2a/initial-election")).outcome.verdict).toBe("pass");
});

withGo("a program that prints too much on every boot still passes", async () => {
  const talks: GoChange = [
    "raft/raft.go",
    "\tgo rf.ticker()\n",
    "go rf.ticker()\nfor i := 0; me == 0 && i < 6000; i++ { println(i) }\n",
  ];
  const { outcome, trace } = await run(writeForm([talks], newFolder()), "2c/servers-restart");
  expect([outcome.verdict, outcome.violation?.what]).toEqual(["pass", undefined]);
  expect(trace.events).toContainEqual(expect.objectContaining({ text: expect.stringContaining("too much output") }));
});

withGo("a term increase during GetState is recorded in the same event", async () => {
  const slowly: GoChange = [
    "raft/raft.go",
    "GetState() (int, bool) {",
    "GetState() (int, bool) {\ndefer func() { go rf.lateCandidacy() }()",
  ];
  const late: GoChange = [
    "raft/election.go",
    "func (rf *Raft) askForVote",
    "func (rf *Raft) lateCandidacy() { if rf.me == 0 && rf.currentTerm == 0 { rf.currentTerm = 7; rf.persist() } }\nfunc (rf *Raft) askForVote",
  ];
  const { trace } = await run(writeForm([slowly, late], newFolder()), "2a/initial-election");
  expect(trace.events.find((event) => event.kind === "state" && event.server === 0)).toMatchObject({ term: 7 });
});

withGo("a candidate may hold its lock while waiting for votes, and Start may block", async () => {
  const waits: GoChange = [
    "raft/election.go",
    "\t\t}\n\t}\n}\n\nfunc (rf *Raft) askForVote",
    "}}\ntime.Sleep(20 * time.Millisecond)\n}\nfunc (rf *Raft) askForVote",
  ];
  const slow: GoChange = [
    "raft/raft.go",
    "\trf.advanceCommitIndex()\n",
    "rf.advanceCommitIndex()\ntime.Sleep(3 * time.Millisecond)\n",
  ];
  const { violation } = (await run(writeForm([waits, slow], newFolder()), "2b/concurrent-starts")).outcome;
  expect(violation?.what).toBeUndefined();
});

sampled(withGo, 2).each([
  ["lower-case-field", "2a/initial-election", /The field voteGranted of raft\.RequestVoteReply is lost/],
  [
    "locks-twice",
    "2a/initial-election",
    /is deadlocked[^]*waits for a lock at Raft\.GetState \(raft\/raft\.go:\d+\)\n +called by Raft\.lead /,
  ],
  ["applies-under-the-lock", "2d/snapshot-basic", /waits to send on a channel at Raft\.applier \(raft\/raft\.go:\d+\)/],
  [
    "index-out-of-range",
    "2b/backup",
    /panic: runtime error: index out of range[^]*at Raft\.AppendEntries \(raft\/replication\.go:\d+\)/,
  ],
  ["endless-loop", "2b/backup", /is stuck in a loop at raft\/replication\.go:\d+: for index > /],
])("the message for %s names its cause", async (name, test, message) => {
  const { violation } = (await run(writeForm(changesOf(name), newFolder()), test)).outcome;
  expect([violation?.what, ...(violation?.frames ?? [])].join("\n")).toMatch(message);
});

withGo("a deadlock's report begins with the goroutine that waits for a reply while it holds the lock", async () => {
  const asks: GoChange = [
    "raft/raft.go",
    "\trf.advanceCommitIndex()\n",
    'rf.advanceCommitIndex()\nfor rf.peers[(rf.me+1)%len(rf.peers)].Call("Raft.RequestVote", &RequestVoteArgs{}, &RequestVoteReply{}) || true {}\n',
  ];
  const { violation } = (await run(writeForm([asks], newFolder()), "2b/basic-agreement")).outcome;
  expect(violation?.frames[0]).toMatch(/^a goroutine waits for a reply at Raft\.Start /);
});

withGo("a class may mix Go and TypeScript, and a compile error has its original line and column", async () => {
  const submissions = newFolder();
  const grades = join(newFolder(), "grades");
  cpSync(join(GO_REFERENCE, "..", "..", "reference"), join(submissions, "typescript"), { recursive: true });
  writeEdition(2022, join(submissions, "go"));
  writeForm([["raft/election.go", "for !rf.killed {", "for !rf.killed { nothing()"]], join(submissions, "broken"));
  const { code, stderr } = await raftlab([
    "grade",
    submissions,
    "--out",
    grades,
    "--labs",
    "2a/re-election",
    "--seeds",
    "1",
    "--jobs",
    "1",
  ]);
  expect([code, stderr]).toEqual([0, expect.anything()]);
  const rows = readFileSync(join(grades, "grades.csv"), "utf8");
  const pointsUnder = (scope: string): number => inScope(scope, () => findScenario("2a", "re-election")!.points);
  const [inGo, typed] = ["go-labs", "all"].map(pointsUnder);
  expect(rows).toMatch(new RegExp(`^broken,\\w+,0,.*\r?\ngo,graded,${inGo},.*\r?\ntypescript,graded,${typed},`, "m"));
  expect(readFileSync(join(grades, "grades.json"), "utf8")).toMatch(/"column": 19,\s+"text": "undefined: nothing"/);
});
