/**
 * Tests that a law which a course doesn't check costs once, and hides no other bug. The programs are model-written
 * forms of the TypeScript reference, which is cheap to build, with the list of the Go skeletons.
 */
import { findScenario } from "../../tester/course/registry";
import type { Program } from "../../tester/engine/runtime/program";
import { LoadedProgram } from "../../tester/engine/runtime/realm";
import { QUICK_FOLLOW_UPS } from "../../tester/run/child/child-messages";
import { workOf, type RunOutcome } from "../../tester/run/outcome";
import { handleRequest } from "../../tester/extra-runs/handle-request";
import { runOnce } from "../../tester/run/run-once";
import { scorePart } from "../../tester/score/part-score";
import { scoreTest } from "../../tester/score/test-score";
import { UNCHECKED_AT_MIT } from "../../tester/go/skeletons/skeleton";
import { SKELETONS } from "../../tester/go/skeletons/skeletons";
import { buildProgram } from "../programs/build";
import type { Change } from "../programs/change";

const SEND = "      this.applyCh.send(msg);\n";
const TWICE: Change = { find: SEND, replace: SEND + SEND };
const FIRST_AGAIN: Change = {
  find: SEND,
  replace: `${SEND}this.applyCh.send({ index: 1, command: this.entryAt(1).command });`,
};
const TWICE_THEN_GAP: Change = {
  find: SEND,
  replace: `${SEND}${SEND}this.applyCh.send({ ...msg, index: index + 2 });`,
};
const TWICE_THEN_STUCK: Change = { find: SEND, replace: `if (index < 2) { ${SEND}${SEND} }` };
const WRONG_TERM: Change = { find: "term, isLeader: true }", replace: "term: 0, isLeader: true }" };
const WRONG_INDEX: Change = { find: "{ index: this.lastLogIndex(),", replace: "{ index: 1," };
const GOES_BACK: Change = {
  find: SEND,
  replace: `${SEND}if (index === 15 && this.lastIncludedIndex === 10 && !again.has(this)) {
    again.add(this);
    this.lastApplied = 10;
    this.applyCh.send({ snapshot: this.persister.readSnapshot()!, snapshotIndex: 10, snapshotTerm: this.lastIncludedTerm });
  }`,
};
const FALLS_BACK: Change = {
  find: "return { term: this.currentTerm, isLeader:",
  replace: "return { term: this.currentTerm - Number(this.lastApplied === 1 && this.role !== 'leader'), isLeader:",
};
const FORGETS_TERM: Change = {
  find: "this.currentTerm = saved.currentTerm;",
  replace: "this.currentTerm = Math.max(0, saved.currentTerm - 1);",
};
const MISCOUNTS: Change = {
  find: "this.matchIndex[peer], prevLogIndex + args.entries.length);",
  replace:
    "this.matchIndex[peer], prevLogIndex + args.entries.length); this.commitIndex = this.lastLogIndex(); this.apply();",
};
const COUNTS_NOBODY: Change = { find: "(a, b) => b - a)[majority];", replace: "(a, b) => b - a)[0];" };
const RESUMES: Change[] = [
  { find: "JSON.stringify({ currentTerm,", replace: "JSON.stringify({ role: this.role, currentTerm," },
  { find: '    this.role = "leader";\n', replace: 'this.role = "leader"; this.persist();' },
  {
    find: "    this.readPersist();\n    this.resetElectionTimer();\n",
    replace: `this.readPersist(); this.resetElectionTimer();
      if (JSON.parse(persister.readRaftState() ?? "{}").role === "leader") this.becomeLeader();`,
  },
];
const FORGETS_COMMANDS: Change = {
  find: "    this.log.push({ term, command });\n    this.persist();\n",
  replace: "this.log.push({ term, command });",
};
const NO_OP: Change = {
  find: "    this.matchIndex[this.me] = this.lastLogIndex();\n    clearTimeout(this.electionTimer);\n",
  replace: "this.start(null); clearTimeout(this.electionTimer);",
};
const GARBLES: Change = { find: "this.log.push({ term, command });", replace: "this.log.push({ term, command: 0 });" };
const AGAIN: Change = { find: "export class Raft {", replace: "const again = new Set();\nexport class Raft {" };

async function programWith(changes: Change[], role = "raft"): Promise<Program> {
  return { ...(await buildProgram({ name: "unchecked", changes }, role)), unchecked: UNCHECKED_AT_MIT };
}

async function outcomeOf(program: Program, test: string, followsUp?: true): Promise<RunOutcome> {
  const [lab, scenario] = test.split("/");
  const request = {
    lab,
    scenario,
    seed: 1,
    edits: "",
    trace: "never",
    followUpPlan: followsUp && QUICK_FOLLOW_UPS,
  } as const;
  return (await handleRequest(new LoadedProgram(program), request)).outcome;
}

/** Returns the score of a lab part whose only test has this run. */
function scoreOf(run: RunOutcome): number {
  return scorePart([scoreTest({ points: 100, runs: [run], seedsPlanned: 1 })], true).earned;
}

test.each([
  ["each entry twice", [TWICE], "2b/basic-agreement", "applied-in-order", 88],
  ["the first entry again and again", [FIRST_AGAIN], "2b/basic-agreement", "applied-in-order", 88],
  ["a wrong term from start", [WRONG_TERM], "2b/basic-agreement", "start-keeps-its-promise", 88],
  ["two unchecked bugs", [TWICE, WRONG_TERM], "2b/basic-agreement", "start-keeps-its-promise", 88],
  ["a term that goes back", [FALLS_BACK], "2b/basic-agreement", "terms-never-go-back", 88],
  ["the same, with restarts", [FALLS_BACK], "2c/servers-restart", "terms-never-go-back", 88],
  ["a term that a restart loses", [FORGETS_TERM], "2c/term-outlives-crash", "terms-never-go-back", 0],
  ["a reply that counts for later entries", [MISCOUNTS], "2b/concurrent-starts", "committed-by-a-majority", 88],
  ["an old snapshot", [AGAIN, GOES_BACK], "2d/snapshot-basic", "applied-in-order", 88],
  ["a leader that resumes after a restart", RESUMES, "2c/servers-restart", "begins-as-follower", 88],
  ["the same, with snapshots", RESUMES, "2d/everyone-crashes", "begins-as-follower", 88],
  ["the same, with lost entries", [...RESUMES, FORGETS_COMMANDS], "2c/everyone-crashes", "same-command-same-index", 0],
  ["a no-op", [NO_OP], "2a/initial-election", "only-started-commands", 88],
  ["a no-op where the course expects index 1", [NO_OP], "2b/basic-agreement", "index-of-start", 0],
  ["another command than the started one", [GARBLES], "2b/follower-failure", "start-keeps-its-promise", 0],
  ["a commit without any reply", [COUNTS_NOBODY], "2b/no-majority", "committed-by-a-majority", 0],
  ["each entry twice, with snapshots", [TWICE], "2d/snapshot-basic", "applied-in-order", 0],
  ["a repeat, and then a gap", [TWICE_THEN_GAP], "2b/basic-agreement", "applied-in-order", 0],
  ["two unchecked bugs, and then no progress", [TWICE_THEN_STUCK, WRONG_TERM], "2b/basic-agreement", "agreement", 0],
  ["a wrong term and a wrong index", [WRONG_TERM, WRONG_INDEX], "2b/basic-agreement", "start-keeps-its-promise", 0],
])("%s", async (_, changes, test, law, score) => {
  const run = await outcomeOf(await programWith(changes), test);
  expect([run.verdict, run.violation?.law, scoreOf(run)]).toEqual(["fail", law, score]);
});

test.each([
  ["repeats, which it drops", [TWICE], "3a/basic"],
  ["a term that goes back", [FALLS_BACK], "3a/basic"],
  ["a leader that resumes after a restart", RESUMES, "3b/restarted-from-snapshot"],
])("a store keeps its points despite %s", async (_, changes, test) => {
  expect(scoreOf(await outcomeOf(await programWith(changes, "kv"), test))).toBe(88);
});

test("under a service, an index that no server has reached ends the run", async () => {
  const far: Change = { find: SEND, replace: `${SEND}this.applyCh.send({ ...msg, index: 1_000_000 });` };
  const run = await outcomeOf(await programWith([far], "kv"), "3a/basic");
  expect([run.violation?.got, run.stats.commits, scoreOf(run)]).toEqual(["index 1000000", 1_000_000, 0]);
});

test("prints after an unchecked violation add no work", async () => {
  const printing: Change = { find: SEND, replace: `${SEND}${SEND}console.log(index);` };
  const quiet = await outcomeOf(await programWith([TWICE]), "2b/basic-agreement");
  expect(workOf(await outcomeOf(await programWith([printing]), "2b/basic-agreement"))).toBe(workOf(quiet));
});

test("the failure is the one that a course without the list gets, where it costs the test", async () => {
  const program = await programWith([TWICE]);
  const lenient = await outcomeOf(program, "2b/basic-agreement");
  const strict = await outcomeOf({ ...program, unchecked: undefined }, "2b/basic-agreement");
  expect([lenient.violation, lenient.traceHash, scoreOf(strict)]).toEqual([strict.violation, strict.traceHash, 0]);
});

test("a run that breaks an unchecked law gets the same audits as a correct program's", async () => {
  const right = await outcomeOf(await programWith([]), "2b/follower-failure", true);
  const wrong = await outcomeOf(await programWith([WRONG_TERM]), "2b/follower-failure", true);
  expect(right.followUps).toBeGreaterThan(0);
  expect(wrong).toMatchObject({ edits: "", followUps: right.followUps, failedFamilies: ["unchecked laws"] });
});

test("a wrong term doesn't excuse a leader from committing", async () => {
  const base = findScenario("2b", "basic-agreement")!;
  const stuck: Change = { find: SEND, replace: "" };
  const body: typeof base.body = async ({ cluster, demands }) => {
    const leader = await demands.leader();
    await demands.appliedWhileLeading(leader, await demands.tryAt(leader, cluster.command("set a")));
  };
  const { outcome } = await runOnce(
    new LoadedProgram(await programWith([WRONG_TERM, stuck])),
    { ...base, body },
    1,
    "",
  );
  expect(outcome.violation?.law).toBe("agreement");
});

test("no skeleton is more lenient than another", () => {
  for (const { unchecked } of SKELETONS) expect(unchecked).toEqual(UNCHECKED_AT_MIT);
});
