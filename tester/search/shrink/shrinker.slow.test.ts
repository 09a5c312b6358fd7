import { ofKind, parseEdits, printEdits } from "../../engine/trace/edit";
import { Edits } from "../../engine/trace/edits";
import { GivenUp, KitFault } from "../../base/fault";
import type { RunReply, RunRequest } from "../../run/child/child-messages";
import { useScope } from "../../course/registry";
import type { RunName } from "../../course/run-name";
import { SearchBudget } from "../../run/search/budget";
import type { SearchPlan } from "../../run/search/search";
import { shrinkRun, type Shrunk } from "./shrinker";

const NAME: RunName = { lab: "2c", scenario: "a-story", seed: 7, edits: "" };
const FAULTS = 40;
const COMMANDS = 60;

/** Simulates a run of 40 faults and 60 commands, which violates a law if all of `needed` remain. */
function runOf(needed: readonly string[], edits: string, law = "a-law"): RunReply {
  const read = new Edits(parseEdits(edits));
  for (let i = 0; i < FAULTS; i++) read.next("fault");
  for (let i = 0; i < COMMANDS; i++) read.next("command");
  const { dispensable } = read;
  const [faults, commands] = (["fault", "command"] as const).map((kind) => ofKind(dispensable, kind).length);
  const texts = printEdits(dispensable).split(",");
  const fails = needed.every((each) => texts.includes(each));
  const outcome = {
    token: "",
    ...NAME,
    edits,
    verdict: fails ? "fail" : "pass",
    story: [],
    logs: [],
    traceHash: "",
    cpuMs: 100,
    stats: {},
    violation: fails ? { law, frames: [] } : undefined,
  } as unknown as RunReply["outcome"];
  const runSize = {
    servers: read.last("size")?.servers ?? 5,
    faults,
    commands,
    delivered: 10 * commands,
    lengthUs: 0,
    dispensable,
    halvable: read.halvable,
  };
  return { outcome, runSize };
}

/** Runs finish after varying delays, as they do in child processes. */
function searchIn(
  run: (edits: string, seed: number) => RunReply,
  over: Partial<SearchPlan> = {},
): SearchPlan & { asked: string[] } {
  const asked: string[] = [];
  let slow = 0;
  const make = async ({ edits, seed }: RunRequest): Promise<RunReply> => {
    asked.push(`${seed}+${edits}`);
    slow = (slow * 7 + 3) % 11;
    for (let i = slow; i > 0; i--) await Promise.resolve();
    const reply = run(edits, seed);
    return { ...reply, outcome: { ...reply.outcome, seed } };
  };
  return { run: make, asked, ...over };
}

const shrink = async (name: RunName, plan: SearchPlan): Promise<Shrunk> => (await shrinkRun(name, plan))!;
const leftOf = (best: Shrunk["best"]): string[] => printEdits(best!.runSize.dispensable).split(",");

test("keeps only the steps that the failure needs, and encodes them in the token", async () => {
  const needed = ["f7", "f31", "c3", "c44"];
  const search = searchIn((edits) => runOf(needed, edits));
  const { token, best, first, isComplete, runs } = await shrink(NAME, search);
  expect([first!.runSize.faults, first!.runSize.commands]).toEqual([FAULTS, COMMANDS]);
  expect(leftOf(best)).toEqual(needed);
  expect(token).toBe("2c/a-story/7+s1,c1-2,c4-43,c45-60,f1-6,f8-30,f32-40");
  expect(isComplete).toBe(true);
  expect(runs).toBe(search.asked.length);
  expect(new Set(search.asked).size).toBe(runs);
});

test("switches to a seed with a smaller matching failure, unless the token has edits", async () => {
  const run = (edits: string, seed: number): RunReply => {
    const reply = runOf(["f7", "c3"], edits);
    return { ...reply, runSize: { ...reply.runSize!, lengthUs: seed === 4 ? 1_000_000 : 9_000_000 } };
  };
  expect((await shrink(NAME, searchIn(run))).token).toMatch(/^2c\/a-story\/4\+/);
  const edited = { ...NAME, edits: "f1" };
  expect((await shrink(edited, searchIn(run))).token).toMatch(/^2c\/a-story\/7\+/);
});

test("a seed that breaks a different law isn't used", async () => {
  const run = (edits: string, seed: number): RunReply => {
    const reply = runOf(["f7"], edits, seed === 7 ? "a-law" : "another-law");
    return { ...reply, runSize: { ...reply.runSize!, lengthUs: seed } };
  };
  expect((await shrink(NAME, searchIn(run))).token).toMatch(/^2c\/a-story\/7\+/);
});

test("required waits are shortened as far as the failure allows", async () => {
  const run = (edits: string): RunReply => {
    const reply = runOf([], edits);
    const read = new Edits(parseEdits(edits));
    const waitedMs = read.nextWaitMs(1_000);
    const isFailing = waitedMs >= 100;
    const { runSize, outcome } = reply;
    Object.assign(runSize!, { halvable: read.halvable, lengthUs: waitedMs * 1_000 });
    return { runSize, outcome: { ...outcome, verdict: isFailing ? "fail" : "pass" } };
  };
  const { token } = await shrink(NAME, searchIn(run));
  expect(token).toContain(",w1.125,");
});

test("the token doesn't depend on which run finishes first", async () => {
  const tokens = new Set<string>();
  for (let wait = 0; wait < 5; wait++) {
    const late = searchIn((edits) => runOf(["f20", "c10"], edits));
    const run = late.run;
    let asked = 0;
    const search = {
      ...late,
      run: async (request: RunRequest) => {
        for (let i = (asked++ % 2) * wait * 10; i > 0; i--) await Promise.resolve();
        return run(request);
      },
    };
    tokens.add((await shrink(NAME, search)).token);
  }
  expect(tokens.size).toBe(1);
});

test("a run that breaks a different law doesn't count", async () => {
  // Without its tenth command, the run violates a different law, which needs fewer steps.
  const run = (edits: string): RunReply => {
    const reply = runOf(["f20", "c10"], edits);
    return reply.outcome.verdict === "fail" ? reply : runOf([], edits, "another-law");
  };
  const { best } = await shrink(NAME, searchIn(run));
  expect(leftOf(best)).toEqual(["f20", "c10"]);
  expect(best!.reply.outcome.violation!.law).toBe("a-law");
});

test("unneeded edits are removed from the original token", async () => {
  const search = searchIn((edits) => runOf(["f7"], edits));
  const { token } = await shrink({ ...NAME, edits: "e0.5,f1-6,x1.3" }, search);
  expect(token).not.toMatch(/[ex]\d/);
});

test("when the budget runs out, the best run so far is returned and marked incomplete", async () => {
  const search = searchIn((edits) => runOf(["f7", "f31", "c3"], edits), {
    budgets: [new SearchBudget(12, { costOf: () => 1 })],
  });
  const { best, first, isComplete, runs } = await shrink(NAME, search);
  expect(isComplete).toBe(false);
  expect(runs).toBeLessThan(16);
  expect(best!.runSize.commands).toBeLessThanOrEqual(first!.runSize.commands);
  expect(leftOf(best)).toEqual(expect.arrayContaining(["f7", "f31", "c3"]));
});

test("a passing run isn't shrunk", async () => {
  const { first, best, runs } = await shrink(
    NAME,
    searchIn((edits) => runOf(["f99"], edits)),
  );
  expect([first, best, runs]).toEqual([undefined, undefined, 1]);
});

test("when interrupted, it returns the best run so far", async () => {
  const { run, ...search } = searchIn((edits) => runOf(["f7"], edits));
  let left = 20;
  const interrupted = (request: RunRequest): Promise<RunReply> =>
    left-- > 0 ? run(request) : Promise.reject(new GivenUp());
  const { best, isComplete, token } = await shrink(NAME, { ...search, run: interrupted });
  expect(isComplete).toBe(false);
  expect(best!.runSize.dispensable.length).toBeLessThan(FAULTS + COMMANDS);
  expect(token).not.toBe("2c/a-story/7");
  expect(await shrinkRun(NAME, { ...search, run: interrupted })).toBeUndefined();
});

test("a candidate run that causes a KitFault is discarded", async () => {
  const { run, ...search } = searchIn((edits) => runOf(["f7"], edits));
  const throwing = (request: RunRequest): Promise<RunReply> =>
    request.edits.includes("s1") ? Promise.reject(new KitFault("the scenario threw")) : run(request);
  const { best } = await shrink(NAME, { ...search, run: throwing });
  expect([best!.runSize.servers, leftOf(best)]).toEqual([2, ["f7"]]);
});

test("a shrunk run keeps a cluster size that the scope allows", async () => {
  useScope("go-labs");
  const { best } = await shrink(
    NAME,
    searchIn((edits) => runOf(["f3"], edits)),
  );
  useScope(undefined);
  expect(best?.runSize.servers).toBe(3);
});
