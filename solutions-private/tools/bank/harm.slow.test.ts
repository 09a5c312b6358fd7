/** Tests, with whole programs, that an audit or a walk costs points only for harm. */
import { findScenario } from "../../../tester/course/registry";
import { parseToken } from "../../../tester/course/token";
import { rulesOfScope } from "../../../tester/course/scope";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import type { CheckKind, Law } from "../../../tester/laws/law";
import { QUICK_FOLLOW_UPS, type FollowUpPlan, type RunRequest } from "../../../tester/run/child/child-messages";
import { runFollowUps } from "../../../tester/extra-runs/phases";
import { handleRequest } from "../../../tester/extra-runs/handle-request";
import { runOnce } from "../../../tester/run/run-once";
import type { Runner } from "../../../tester/run/runner";
import { SavedRuns } from "../../../tester/run/suite/saved-runs";
import { bankOf, REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Change } from "../../programs/change";
import { explainFailure } from "../../../tester/grade/execute/failure";
import { gradeOf, labWith, LOST_TEST } from "../../../tester/grade/grade.fixture";
import { describeRecordedResults } from "../../../tester/cli/instructor/graded-run/verdicts";
import type { ScenarioResult } from "../../../tester/run/result";
import { assessHarm } from "../../../tester/extra-runs/harm";
import { type Trace } from "../../../tester/engine/trace/trace";

const load = async (changes: Change[], role = "raft") =>
  new LoadedProgram(await buildProgram({ ...REFERENCE, changes }, role));

const after = (find: string, code: string): Change => ({ find, replace: `${find}\n${code}` });

const electsAfter = (ms: number) =>
  after("  private startElection(): void {", `if (performance.now() < ${ms}) return this.resetElectionTimer();`);

const floodsAt = (ms: number) =>
  after(
    "    this.readPersist();",
    `setTimeout(() => { for (let i = 0; i < 21_000; i++) clearTimeout(setTimeout(() => 0, 1)); }, ${ms});`,
  );

const BURST = 'for (let i = 0; i < 10_001; i++) void this.peers[1].call("Raft.requestVote", { term: -1 });';

const BURSTS_AND_THROWS = after(
  "    this.readPersist();",
  `if (this.me === 0) setTimeout(() => { ${BURST} setTimeout(() => { throw new Error("later"); }, 700); }, 200);`,
);

const clerkBeginsAfter = (ms: number): Change => ({
  file: "client.ts",
  find: "tries = 1; ; tries++",
  replace: `tries = 1; Date.now() > Date.UTC(2020, 0) + ${ms} || (await sleep(${ms}), true); tries++`,
});

const START_NAMES_ANOTHER_TERM: Change = {
  find: "return { index: this.lastLogIndex(), term, isLeader: true };",
  replace: "return { index: this.lastLogIndex(), term: term + 1, isLeader: true };",
};

const THROWS_LATER = after("  getState(): RaftState {", 'if (this.lastApplied > 0) throw new Error("later");');

const FLOODS_FOR_GOOD = after(
  "  private resetElectionTimer(): void {",
  "if (performance.now() > 45_000) for (let i = 0; i < 101_000; i++) setTimeout(() => 0, 1);",
);

const play = async (program: LoadedProgram, token: string, followUpPlan?: FollowUpPlan) =>
  (await handleRequest(program, { ...parseToken(token)!, trace: "never", isShared: true, followUpPlan })).outcome;

const ELECTIONS = "2a/random-faults/1+g3.1v15";
const COMMANDS = "2b/random-faults/1+g3.1v15";
const OPERATIONS = "3a/random-faults/1+g3.1v15";
const PROMISE = "start-keeps-its-promise";

test.each<[string, Change[], string, string, string]>([
  ["a late leader", [electsAfter(45_000)], ELECTIONS, "leader", "none"],
  ["no leader after four times the limit", [electsAfter(90_000)], ELECTIONS, "leader", "stuck"],
  ["no leader until a budget ends the run", [electsAfter(Infinity), FLOODS_FOR_GOOD], ELECTIONS, "leader", "stuck"],
  ["a late answer", [clerkBeginsAfter(50_000)], OPERATIONS, "operation", "none"],
  ["no answer after four times the limit", [clerkBeginsAfter(200_000)], OPERATIONS, "operation", "stuck"],
  ["a broken inference", [START_NAMES_ANOTHER_TERM], COMMANDS, PROMISE, "none"],
  [
    "a broken inference, and then an error",
    [START_NAMES_ANOTHER_TERM, THROWS_LATER],
    COMMANDS,
    PROMISE,
    "wrong result",
  ],
  ["an exceeded budget", [floodsAt(200)], ELECTIONS, "budget", "none"],
  ["an exceeded budget, and then no leader", [floodsAt(200), electsAfter(Infinity)], ELECTIONS, "budget", "stuck"],
  ["a burst of RPCs, and then an error", [BURSTS_AND_THROWS], ELECTIONS, "budget", "wrong result"],
])("a walk's token shows %s", async (_, changes, token, law, harm) => {
  const program = await load(changes, token === OPERATIONS ? "kv" : "raft");
  expect(await play(program, token)).toMatchObject({ verdict: "fail", violation: { law }, harm });
});

/** Returns a run's harm, and by how many events each further trace is longer than its own. */
async function goOn(program: LoadedProgram, token: string) {
  const { lab, scenario, seed, edits } = parseToken(token)!;
  const played = findScenario(lab, scenario)!;
  const run = await runOnce(program, played, seed, edits);
  const traces = new Set<Trace>();
  const { outcome } = await assessHarm(program, played, run, {
    wrapMailbox: (realm, each) => (traces.add(each), realm),
  });
  return { harm: outcome.harm, added: [...traces].map(({ events }) => events.length - run.trace.events.length) };
}

test("a leader that retries a rejected request at once doesn't fill the memory", async () => {
  const source = bankOf("raft").mutants.find(({ name }) => name === "backup-stops-at-the-term")!;
  const program = new LoadedProgram(await buildProgram(source, "raft"));
  const { added } = await goOn(program, "2b/follower-failure/1+q63.543.half-caught-up.silence");
  expect(added[0]).toBeLessThan(500_000);
});

test("a very long run isn't played again", async () => {
  const call = 'void this.peers[(this.me + 1) % 3].call("Raft.requestVote", { term: -1 })';
  const flood = after("    this.readPersist();", `setInterval(() => { for (let i = 0; i < 6; i++) ${call}; }, 1);`);
  expect(await goOn(await load([flood, electsAfter(Infinity)]), ELECTIONS)).toEqual({ harm: "stuck", added: [] });
});

test("a test's own run fails on a late leader", async () => {
  const { verdict, violation, harm } = await play(await load([electsAfter(7_000)]), "2a/initial-election/1");
  expect([verdict, violation?.law, harm]).toEqual(["fail", "leader", undefined]);
});

test("a kept run that is only worth a warning doesn't fail the tests", async () => {
  const program = await load([electsAfter(45_000)]);
  const runner = { run: (request: RunRequest) => handleRequest(program, request) } as Runner;
  expect(await new SavedRuns([parseToken(ELECTIONS)!]).playRest(runner)).toEqual({ obsolete: [parseToken(ELECTIONS)] });
});

describe("a law that the first walks break", () => {
  const usual = findScenario("2a", "random-faults")!;

  async function follow(kind: CheckKind | undefined, walks: number, plan = QUICK_FOLLOW_UPS) {
    const broken = new Set<string>();
    const fold: Law["fold"] = ({ edits }) => {
      if (/^g[^,]*$/.test(edits) && broken.size < walks) broken.add(edits);
      return () => (broken.has(edits) ? { servers: [], what: "Broken.", expected: "", got: "" } : undefined);
    };
    const laws = [{ name: "rare", title: "Rarely true", source: "", kind, fold }];
    const abilities = { ...usual.abilities!, walkEvents: 3_000, scope: rulesOfScope("go-labs") };
    const test = { ...usual, laws, abilities, walkable: { ...usual.walkable!, abilities } };
    const program = await load([]);
    const options = { ...plan, isShared: true };
    return (await runFollowUps(program, test, await runOnce(program, test, 1, "", options), options)).outcome;
  }

  test("is one warning with a token, after two walks", async () => {
    const { verdict, failedFamilies, warnings } = await follow("other", 2);
    expect([verdict, failedFamilies]).toEqual(["pass", undefined]);
    expect(warnings).toEqual([
      { law: "rare", text: expect.stringContaining("Rarely true"), token: expect.stringContaining("+g") },
    ]);
  });

  test("costs points after three", async () => {
    const outcome = await follow("other", 3);
    expect(outcome).toMatchObject({ verdict: "fail", harm: "repeated", failedFamilies: ["random faults"] });
    expect(outcome.warnings).toBeUndefined();
    // Alone, that run replays as a warning, so the grade must say why it counted.
    const failure = explainFailure({ verdict: "fail", shown: outcome } as ScenarioResult, "starter");
    const grade = gradeOf("ada", [labWith([{ ...LOST_TEST, failure }], { lab: "2a" })]);
    expect(describeRecordedResults(grade, [{ lab: "2a", scenario: LOST_TEST.scenario }])[0]).toContain(
      "because 3 extra runs",
    );
  });

  test("costs points at once if it has no kind, like a course's own law", async () => {
    expect(await follow(undefined, 1)).toMatchObject({ verdict: "fail", failedFamilies: ["random faults"] });
  });

  test("brings a grade's walks to a student's command, but no more to a grade", async () => {
    const student = await follow("other", 1);
    const grade = await follow("other", 1, { audits: "all", walks: "quick" });
    expect(student.followUps).toBeGreaterThan(1.5 * grade.followUps!);
  });
});

describe("a flood in every walk", () => {
  const usual = findScenario("2a", "random-faults")!;

  /** Returns the outcome, and the edits of each run that began. */
  async function follow(change: Change, walkEvents: number, plan = QUICK_FOLLOW_UPS) {
    const abilities = {
      ...usual.abilities!,
      walkEvents,
      isAudited: false,
      scope: rulesOfScope("go-labs"),
      servers: [3, 4, 5],
    };
    const test = { ...usual, abilities, walkable: { ...usual.walkable!, abilities } };
    const begun: string[] = [];
    const options = { ...plan, begins: (edits: string) => void begun.push(edits) };
    const { outcome } = await runFollowUps(
      await load([change]),
      test,
      await runOnce(await load([]), test, 1, ""),
      options,
    );
    return { outcome, begun };
  }

  test("costs points in the third, and none is played twice", async () => {
    const { outcome, begun } = await follow(floodsAt(200), 1_000_000);
    expect(outcome).toMatchObject({ verdict: "fail", violation: { law: "budget" }, harm: "repeated" });
    expect(begun.slice(2)).toEqual([outcome.edits]);
    const replay = await runOnce(await load([floodsAt(200)]), usual, 1, outcome.edits);
    expect(replay.outcome).toMatchObject({ traceHash: outcome.traceHash, violation: outcome.violation });
  });

  test("is played on at once in a grade, so that a later hang can't hide its harm", async () => {
    const { outcome, begun } = await follow(BURSTS_AND_THROWS, 1_000_000, { audits: "all", walks: "quick" });
    expect(outcome.harm).toBe("wrong result");
    expect(new Set(begun).size).toBe(1);
  });

  test("is an exception: a walk that throws is repeated", async () => {
    const throws = after("    this.readPersist();", 'setTimeout(() => { throw new Error("no"); }, 200);');
    const { outcome, begun } = await follow(throws, 1);
    expect(begun).toEqual([outcome.edits, outcome.edits]);
  });

  test("is a warning if there is only one walk", async () => {
    const { outcome } = await follow(floodsAt(200), 1);
    expect(outcome).toMatchObject({ verdict: "pass", warnings: [{ law: "budget" }] });
  });

  test("isn't walked again when a grade's walks follow the warning", async () => {
    const { begun } = await follow(floodsAt(200), 1, { ...QUICK_FOLLOW_UPS, checksWarnings: false });
    expect((await follow(floodsAt(200), 1)).begun).toEqual(begun);
  });

  test("costs points in a single walk if a wrong result follows", async () => {
    const { outcome } = await follow(BURSTS_AND_THROWS, 1);
    expect(outcome).toMatchObject({ verdict: "fail", violation: { law: "budget" }, harm: "wrong result" });
  });
});

test("a story is played again until it has broken the same law three times", async () => {
  const source = bankOf("raft").mutants.find(({ name }) => name === "older-term-in-reply-adopted")!;
  const program = new LoadedProgram(await buildProgram(source, "raft"));
  const outcome = await play(program, "2a/initial-election/1", QUICK_FOLLOW_UPS);
  expect(outcome).toMatchObject({ edits: expect.stringMatching(/^q/), harm: "repeated" });
});
