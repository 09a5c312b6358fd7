/** Tests the generator with whole programs: its walks catch wrong ones, and correct ones pass them. */
import { Pool } from "../../../tester/run/child/pool";
import { findScenario, labPart, scenariosOf } from "../../../tester/course/registry";
import { NEVER } from "../../../tester/run/branch-log";
import { runOnce } from "../../../tester/run/run-once";
import { SearchBudget } from "../../../tester/extra-runs/search/budget";
import { shrinkRun } from "../../../tester/extra-runs/search/shrink/counterexample";
import { bankOf, REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";
import { WALK_PROOFS } from "../../programs/story-proofs";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { searchByWalks } from "../../../tester/extra-runs/walks/walker";
import { simulate } from "../../../tester/extra-runs/kinds";
import { Suspicions } from "../../../tester/extra-runs/suspicions";
import { walkEventsOf, type Scenario } from "../../../tester/course/scenario";

async function search(
  program: LoadedProgram,
  test: Scenario,
  options: { walks: "quick" | "grade"; isShared?: true },
  seed = 1,
) {
  const suspicions = new Suspicions(program, test, seed, options);
  return { ...(await searchByWalks(program, test, seed, { ...options, suspicions })), warnings: suspicions.warnings };
}

/** Plays the walks of a lab part, with a student's budget or with that of a grade without a plan. */
async function walk(source: Changed, lab: string, walks: "quick" | "grade" = "quick", seed = 1) {
  const program = new LoadedProgram(await buildProgram(source, labPart(lab).role));
  const planned = scenariosOf(lab).find((each) => walkEventsOf(each) > 0)!;
  const test = { ...planned, abilities: { ...planned.abilities!, gradePlan: undefined } };
  return search(program, test, { walks, isShared: true }, seed);
}

const VERSIONED: Changed = { name: "versioned", elective: "versioned", changes: [] };

test.each([
  ["2d", REFERENCE],
  ["3b", REFERENCE],
  ["4c", VERSIONED],
  ["5a", VERSIONED],
  ["vr-2", bankOf("vr").variants[0]],
  ["px-2", bankOf("px").variants[0]],
])("the reference passes the walks of %s", async (lab, source) => {
  expect(await walk(source, lab)).toMatchObject({ failed: undefined, warnings: [] });
});

test.each(Object.keys(WALK_PROOFS))("the grader's walks catch a bug that needs faults like %s", async (name) => {
  const { lab, program } = WALK_PROOFS[name];
  const first = await walk(program, lab, "grade");
  // One seed may show the bug without its harm, which is only a warning.
  const { failed } = !first.failed && first.warnings.length > 0 ? await walk(program, lab, "grade", 2) : first;
  expect(failed?.outcome.verdict).toBe("fail");
});

test("the grader plays more walks than a student", async () => {
  const student = await walk(REFERENCE, "2a");
  const grader = await walk(REFERENCE, "2a", "grade");
  expect(grader.runs).toBeGreaterThan(student.runs + 8);
});

test("a walk demands a short log from a service that only gets reads", async () => {
  const change = {
    find: "if (this.maxRaftState !== -1 &&",
    replace: 'if (operation.op !== "get" && this.maxRaftState !== -1 &&',
  };
  const { failed, warnings } = await walk(
    { name: "reads-pile-up", changes: [{ file: "server.ts", ...change }] },
    "3b",
    "grade",
  );
  expect(failed?.outcome.violation?.law ?? warnings[0].law).toBe("state-size");
});

test("each operation of a burst has its own deadline", async () => {
  const change = { find: "tries = 1; ; tries++", replace: "tries = 1; tries > 1 || (await sleep(400), true); tries++" };
  const program = new LoadedProgram(
    await buildProgram({ name: "slow", changes: [{ file: "client.ts", ...change }] }, "kv"),
  );
  const { failed } = await search(program, findScenario("3a", "random-faults")!, {
    walks: "grade",
    isShared: true,
  });
  expect(failed?.outcome.violation).toBeUndefined();
});

test("the token of a walk that catches a stale read replays and shrinks", async () => {
  const pool = new Pool(await buildProgram(WALK_PROOFS["deposed-reader"].program, "kv"), 1);
  try {
    const name = { lab: "3a", scenario: "random-faults", seed: 1, edits: "" };
    const plain = await pool.run({ ...name, trace: "never", branches: true });
    expect(plain.branches).toEqual(expect.arrayContaining([NEVER, expect.any(Number)]));
    const { outcome } = (await walk(WALK_PROOFS["deposed-reader"].program, "3a", "grade")).failed!;
    expect(outcome).toMatchObject({ edits: expect.stringMatching(/^g/), violation: { law: "linearizable" } });
    const found = { ...name, edits: outcome.edits };
    expect((await pool.run({ ...found, trace: "never" })).outcome.traceHash).toBe(outcome.traceHash);
    const plan = { run: pool.run.bind(pool), budgets: [new SearchBudget(40, { costOf: () => 1 })] };
    const { original, counterexample } = await shrinkRun(found, plan);
    expect(counterexample!.messages).toBeLessThan(original.runSize!.delivered);
  } finally {
    pool.close();
  }
});

test.each([1, 2, 7])("the walks catch a clerk that fails only with %i servers", async (size) => {
  const change = {
    find: "tries = 1; ; tries++",
    replace: `tries = 1; this.servers.length !== ${size} || (await new Promise(() => 0)); tries++`,
  };
  const source: Changed = { name: "one-size", changes: [{ file: "client.ts", ...change }] };
  const program = new LoadedProgram(await buildProgram(source, "kv"));
  const test = findScenario("3a", "random-faults")!;
  const { failed } = await search(program, test, { walks: "quick" });
  expect(failed?.outcome).toMatchObject({
    edits: expect.stringMatching(`^g${size}`),
    violation: { law: "operation" },
  });
});

describe("under a backlog", () => {
  const test2b = findScenario("2b", "random-faults")!;
  const BACKLOG = "g3.1v15.backlog600";
  const load = async (find: string, replace: string) =>
    new LoadedProgram(await buildProgram({ ...REFERENCE, changes: [{ find, replace }] }, "raft"));

  test("a correct program that exceeds the budget for calls only gets a warning", async () => {
    const started = "    return { index: this.lastLogIndex(), term, isLeader: true };";
    const program = await load(started, `for (let i = 0; i < 60; i++) this.replicateToAll();\n${started}`);
    const { outcome } = await runOnce(program, test2b, 1, BACKLOG);
    expect(outcome).toMatchObject({
      verdict: "pass",
      warnings: [{ text: expect.stringContaining("exceeded a limit"), token: outcome.token }],
    });
  });

  test("the load stops growing for a program that sends its whole log", async () => {
    const field = "      leaderCommit: this.commitIndex,";
    const program = await load(field, `${field} whole: "x".repeat(1_000 * this.log.length),`);
    const played = await simulate(program, test2b, 1, BACKLOG);
    expect([played.violation, played.isCutShort]).toEqual([undefined, false]);
    expect(played.cluster.taken.length).toBeLessThan(600);
  });
});
