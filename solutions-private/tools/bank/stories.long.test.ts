/**
 * Tests the stories with whole programs: each exposes the mistake that it targets, and correct programs pass all of
 * them.
 */
import { currentCourse, useCourse } from "../../../tester/course/course";
import { findScenario, labPart, scenariosOf } from "../../../tester/course/registry";
import { parseToken } from "../../../tester/course/token";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { Randomness } from "../../../tester/engine/sim/random";
import { printEdits, type ContinuationAudit } from "../../../tester/engine/trace/edit";
import { reaches } from "../../../tester/laws/goals/goal";
import { IndexedRun } from "../../../tester/laws/goals/run-view";
import { describeAudit } from "../../../tester/report/audit-note";
import { QUICK_FOLLOW_UPS } from "../../../tester/run/child/child-messages";
import { Auditor } from "../../../tester/extra-runs/audits/auditor";
import { chooseContinuationAudit } from "../../../tester/extra-runs/audits/place";
import { withStartedStories } from "../../../tester/extra-runs/audits/takeover";
import { handleRequest } from "../../../tester/extra-runs/handle-request";
import { runOnce, type Run } from "../../../tester/run/run-once";
import { SearchBudget } from "../../../tester/extra-runs/search/budget";
import { shrinkRun } from "../../../tester/extra-runs/search/shrink/counterexample";
import { allMutants, bankOf, REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Change, Changed } from "../../programs/change";
import { inFile } from "../../programs/versioned/program";
import { shardedMutants } from "../../programs/versioned/sharded-mutants";
import { isStallStory } from "../../../tester/engine/trace/edit";
import { STORIES, storyNamed } from "../../../tester/extra-runs/audits/stories/library";
import { PROOFS } from "../../programs/story-proofs";
import { tryStory } from "./plan/story-trial";
import { selectChains } from "../../../tester/extra-runs/audits/chains";
import { simulate } from "../../../tester/extra-runs/kinds";

// Walks replace some of the stories, so this course has none.
const { parts, ...settings } = currentCourse();
const withoutWalks = Object.entries(parts).map(([lab, part]) => [lab, { ...part, walks: {} }] as const);
useCourse(() => ({ ...settings, parts: Object.fromEntries(withoutWalks) }));

const VR = bankOf("vr").variants[0];
const VERSIONED: Changed = { name: "versioned", elective: "versioned", changes: [] };

/** Returns the name of the first test of Lab 2B whose audits play a story. */
const testWith = (story: string) =>
  scenariosOf("2b").find((test) => selectChains(test, 1).flat().includes(story))!.name;

const changed = (program: Changed, change: Change): Changed => ({ ...program, changes: [change] });
const mutant = (name: string): Changed => allMutants.find((each) => each.name === name)!;

const DEAF_TO_HEARTBEATS = PROOFS["half-caught-up"].program;
const KEEPS_LOST_SHARDS = changed(
  VERSIONED,
  inFile(
    "shard-machine.ts",
    "({ state, num, data }) => ({ state, num, table: new Table(data) })",
    `({ state, num, data }, i) => state === "absent" && this.shards[i].table.rows().length > 0
      ? { ...this.shards[i], num } : { state, num, table: new Table(data) }`,
  ),
);
const TIRES_OF_A_GROUP = changed(
  VERSIONED,
  inFile("controller.ts", "if (reply !== undefined) return reply;", "return reply ?? new Promise(() => {});"),
);

/** Returns a program, its passing run of a test, and a function that continues that run in random ways. */
async function passing(source: Changed, test: string) {
  const [lab, name] = test.split("/");
  const program = new LoadedProgram(await buildProgram(source, labPart(lab).role));
  const scenario = findScenario(lab, name)!;
  const { outcome, trace } = await runOnce(program, scenario, 1, "");
  expect(outcome.verdict).toBe("pass");
  const rng = new Randomness(1).stream("sequels");
  const draw = (names: readonly string[]) => chooseContinuationAudit(trace.events, scenario, rng, names)!;
  const play = (names: readonly string[]) => runOnce(program, scenario, 1, printEdits([draw(names)]));
  return { program, play };
}

async function firstFailure(play: () => Promise<Run>): Promise<Run> {
  for (let i = 0; i < 40; i++) {
    const run = await play();
    if (run.outcome.verdict !== "pass") return run;
  }
  throw new Error("no draw fails");
}

/** The stories that need threads have their proofs in solutions-private/go/. */
const PLAIN = STORIES.filter(({ name, audits, stalls }) => !isStallStory(name) && (audits ?? !stalls));

test.each(PLAIN.map(({ name }) => name))("%s exposes a bug that its test misses", async (name) => {
  const { lab, program: source } = PROOFS[name];
  const program = new LoadedProgram(await buildProgram(source, labPart(lab).role));
  expect((await tryStory(program, lab, storyNamed(name), 24)).failure).toBeDefined();
  // The story must do the harm itself, and not only the one that follows it.
  if (storyNamed(name).family !== undefined)
    expect((await tryStory(program, lab, storyNamed("silence"), 1)).failure).toBeUndefined();
});

test.each<[string[], string, Changed, string]>([
  [["caught-up", "silence"], "2b/no-majority", mutant("commit-runs-past-the-batch"), "same-command-same-index"],
  [
    ["caught-up", "old-requests", "silence"],
    "5a/delete",
    KEEPS_LOST_SHARDS,
    "a-group-refuses-old-numbers-and-only-those",
  ],
])("%j after %s exposes a bug that the test misses", async (names, test, source, law) => {
  const { play } = await passing(source, test);
  const { outcome } = await firstFailure(() => play(names));
  expect(outcome).toMatchObject({ verdict: "fail", violation: { law } });
});

test.each([
  ["2a/re-election", REFERENCE],
  ["2d/snapshot-basic", REFERENCE],
  ["vr-2/servers-restart", VR],
  ["px-1/basic-agreement", bankOf("px").variants[0]],
  ["4a/basic", VERSIONED],
])("a correct program passes every story after %s", async (test, source) => {
  const { play } = await passing(source, test);
  const all = STORIES.filter(({ family }) => family !== "heavy loads").map(({ name }) => name);
  for (const names of [0, 1, 2, 3].map((part) => all.filter((_, i) => i % 4 === part))) {
    const { outcome, trace, edited } = await play([...names, "silence"]);
    expect(outcome.verdict).toBe("pass");
    expect(withStartedStories(trace.events, edited.last("continuation") as ContinuationAudit).names).toEqual([
      ...names,
      "silence",
    ]);
  }
});

test("a test reports the goals of its audits", async () => {
  const { program } = await passing(REFERENCE, "2b/basic-agreement");
  const run = {
    lab: "2b",
    scenario: testWith("second-reign"),
    seed: 1,
    edits: "",
    trace: "never",
    followUpPlan: QUICK_FOLLOW_UPS,
  } as const;
  const { auditGoals } = (await handleRequest(program, run)).outcome;
  expect(auditGoals).toContainEqual({
    name: "the leader changes twice in a row",
    isReached: true,
  });
});

test.each([
  ["late-refusal", "2b/basic-agreement"],
  ["staggered-followers", "2b/no-majority"],
  ["many-clerks", "3a/any-key-and-value"],
])("the goal of %s is reached by its story, and not by a quiet cluster", async (name, test) => {
  const { play } = await passing(REFERENCE, test);
  const isReachedBy = async (story: string): Promise<boolean> => {
    const { trace, edited } = await play([story]);
    const { n } = edited.last("continuation")!;
    return reaches(new IndexedRun([trace.events[0], ...trace.events.slice(n)]), storyNamed(name).goals![0]);
  };
  expect([await isReachedBy(name), await isReachedBy("silence")]).toEqual([true, false]);
});

test("a run with groups demands progress", async () => {
  const leadsOnlyOnce = changed(VERSIONED, {
    file: "raft.ts",
    find: "  private startElection(): void {",
    replace: "  private startElection(): void {\n    if (this.lastLogIndex() > 0) return;",
  });
  const { play } = await passing(leadsOnlyOnce, "5a/delete");
  expect((await play(["loss"])).outcome.violation?.law).toBe("leader");
});

test("a controller call must return, unless the service needn't tolerate faults", async () => {
  const { program, play } = await passing(TIRES_OF_A_GROUP, "5a/join");
  const { outcome } = await firstFailure(() => play(["loss"]));
  expect(outcome.violation?.what).toMatch(/changeConfigTo didn't return/);
  const join = findScenario("5a", "join")!;
  const modest = { ...join, abilities: { ...join.abilities!, outlastsFaults: false, repeatsRequests: false } };
  expect((await runOnce(program, modest, 1, outcome.edits)).outcome.verdict).toBe("pass");
});

test("a controller that Lab 5B has cut off never comes back", async () => {
  const source = shardedMutants.find(({ name }) => name === "late-controller-publishes")!;
  const { play } = await passing(source, "5b/recover");
  for (let i = 0; i < 8; i++) expect((await play(["second-reign", "silence"])).outcome.verdict).toBe("pass");
});

test("after another continuation, the bare majority of a group can still elect", async () => {
  const { events } = (await (await passing(VERSIONED, "5a/join")).play(["second-reign", "loss"])).trace;
  const cut = events.findIndex((event) => event.kind === "step" && /^extra run: \S+ loses power/.test(event.text));
  const healed = events.findIndex((event, n) => n > cut && event.kind === "fault" && event.verb === "heal");
  const alone = events.slice(cut, healed);
  const members = alone.flatMap((event) => (event.kind === "boot" ? [event.server] : []));
  expect(alone.some((event) => event.kind === "state" && event.isLeader && members.includes(event.server))).toBe(true);
});

test("a group rejects a freeze that arrives after the delete", async () => {
  const source = changed(
    VERSIONED,
    inFile("shard-machine.ts", ` || held.state === "absent") return STALE`, ") return STALE"),
  );
  const program = new LoadedProgram(await buildProgram(source, labPart("5a").role));
  const { outcome } = await runOnce(program, findScenario("5a", "late-freeze")!, 1, "");
  expect(outcome.violation?.what).toMatch(/accepted the freeze .* but it had already deleted the shard/);
});

test("slow-service delays a student's service in reading the apply channel", async () => {
  const source = changed(REFERENCE, {
    file: "server.ts",
    find: "      this.apply(msg);",
    replace: "      console.log(msg.index);\n      this.apply(msg);",
  });
  const { events } = (await (await passing(source, "3a/any-key-and-value")).play(["slow-service", "silence"])).trace;
  const waitsUs = events.flatMap((read) => {
    if (read.kind !== "log") return [];
    const sent = events.find(
      (each) => each.kind === "apply" && each.server === read.server && `${each.index}` === read.text,
    );
    return [read.atUs - sent!.atUs];
  });
  expect(Math.max(...waitsUs)).toBeGreaterThan(1_000_000);
  expect(waitsUs.at(-1)).toBe(0);
});

test("a failure says what the tester did, and its token replays and shrinks", async () => {
  const { program, play } = await passing(DEAF_TO_HEARTBEATS, "2b/basic-agreement");
  const { outcome } = await firstFailure(() => play(["caught-up", "silence"]));
  expect(outcome.token).toMatch(/^2b\/basic-agreement\/1\+q\d+\.\d+\.caught-up(\.silence)?$/);
  expect(describeAudit(outcome)).toMatch(/the tester cut one server off and then let it start an election/);
  const again = await handleRequest(program, { ...parseToken(outcome.token)!, trace: "never" });
  expect(again.outcome.traceHash).toBe(outcome.traceHash);
  const budgets = [new SearchBudget(9, { costOf: () => 1 })];
  const { original, counterexample } = await shrinkRun(outcome, {
    run: (request) => handleRequest(program, request),
    budgets,
  });
  expect(counterexample!.messages).toBeLessThan(original.runSize!.delivered);
  const smaller = await handleRequest(program, { ...parseToken(counterexample!.reply.outcome.token)!, trace: "never" });
  expect(smaller.outcome.violation?.law).toBe("agreement");
});

test("a token names only the continuations that began before the failure", async () => {
  const { play } = await passing(DEAF_TO_HEARTBEATS, "2b/basic-agreement");
  const { trace, edited } = await firstFailure(() => play(["caught-up", "silence", "half-caught-up"]));
  const { names } = withStartedStories(trace.events, edited.last("continuation") as ContinuationAudit);
  expect([names[0], names.includes("half-caught-up")]).toEqual(["caught-up", false]);
});

test("a program gets the same audits if it prints", async () => {
  const printing = changed(REFERENCE, {
    find: "  requestVote(args: RequestVoteArgs): RequestVoteReply {",
    replace: "  requestVote(args: RequestVoteArgs): RequestVoteReply {\n    console.log(args.term);",
  });
  const auditsOf = async (program: Changed) => {
    const play = jest.spyOn(Auditor.prototype as unknown as { play: (audit: object) => unknown }, "play");
    const request = {
      lab: "2c",
      scenario: "servers-restart",
      seed: 1,
      edits: "",
      trace: "never",
      followUpPlan: QUICK_FOLLOW_UPS,
    } as const;
    await handleRequest(new LoadedProgram(await buildProgram(program, "raft")), request);
    const audits = play.mock.calls.map(([audit]) => ({ ...audit, n: 0 }));
    play.mockRestore();
    return audits;
  };
  const silent = await auditsOf(REFERENCE);
  expect(silent).not.toEqual([]);
  expect(await auditsOf(printing)).toEqual(silent);
});

test("a run earns CPU time by the size of its requests", async () => {
  const padded = changed(REFERENCE, {
    find: "      leaderCommit: this.commitIndex,",
    replace: '      leaderCommit: this.commitIndex,\n      pad: "x".repeat(3_000_000),',
  });
  const earnedBy = async (source: Changed) => {
    const onProgress = jest.fn();
    const program = new LoadedProgram(await buildProgram(source, "raft"));
    await simulate(program, findScenario("2b", "basic-agreement")!, 1, "", { onProgress });
    return onProgress.mock.calls.length > 0;
  };
  expect([await earnedBy(REFERENCE), await earnedBy(padded)]).toEqual([false, true]);
});
