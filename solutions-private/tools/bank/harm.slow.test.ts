/** Tests, with whole programs, that an audit or a walk costs points only for harm. */
import { law } from "../../../tester/course/lab-law";
import { findScenario } from "../../../tester/course/registry";
import { parseToken } from "../../../tester/course/token";
import { LoadedProgram } from "../../../tester/engine/realm/realm";
import { QUICK_FOLLOW_UPS } from "../../../tester/run/child/child-messages";
import { perform } from "../../../tester/run/perform";
import type { Runner } from "../../../tester/run/runner";
import { searchByWalks } from "../../../tester/run/search/walks";
import { playKept } from "../../../tester/run/suite/kept-runs";
import { Suspicions } from "../../../tester/run/suspicions";
import { bankOf, REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Change } from "../../programs/change";

const load = async (...changes: Change[]) => new LoadedProgram(await buildProgram({ ...REFERENCE, changes }, "raft"));

const after = (find: string, code: string): Change => ({ find, replace: `${find}\n${code}` });

/** Each seed has one walk on seven servers, so these bugs show in a single extra run. */
const ON_SEVEN = "this.peers.length === 7";

const electsAfter = (ms: number) =>
  after(
    "  private startElection(): void {",
    `if (${ON_SEVEN} && performance.now() < ${ms}) return this.resetElectionTimer();`,
  );

const startNamesAnotherTerm = (when: string): Change => ({
  find: "return { index: this.lastLogIndex(), term, isLeader: true };",
  replace: `return { index: this.lastLogIndex(), term: term + Number(${when}), isLeader: true };`,
});

const THROWS_LATER = after(
  "  getState(): RaftState {",
  `if (${ON_SEVEN} && this.lastApplied > 0) throw new Error("later");`,
);

const play = async (program: LoadedProgram, token: string, followsUp = true) => {
  const followUpPlan = followsUp ? QUICK_FOLLOW_UPS : undefined;
  return (await perform(program, { ...parseToken(token)!, trace: "never", isShared: true, followUpPlan })).outcome;
};

test("a leader that comes late is a warning, whose token shows the violation and isn't kept", async () => {
  const program = await load(electsAfter(18_000));
  const { verdict, warnings, failedFamilies } = await play(program, "2a/random-faults/1");
  expect([verdict, failedFamilies]).toEqual(["pass", undefined]);
  expect(warnings).toEqual([
    { law: "leader", text: expect.stringContaining("elects a leader"), token: expect.stringContaining("+g7.") },
  ]);

  const token = warnings![0].token!;
  expect(await play(program, token, false)).toMatchObject({
    verdict: "fail",
    violation: { law: "leader" },
    harm: "none",
  });
  const runner = { run: (request: Parameters<typeof perform>[1]) => perform(program, request), close: () => undefined };
  expect(await playKept([parseToken(token)!], runner as Runner)).toEqual({ spent: [parseToken(token)] });
});

test("a cluster that is still stuck after four times the limit costs points", async () => {
  expect(await play(await load(electsAfter(40_000)), "2a/random-faults/1")).toMatchObject({
    verdict: "fail",
    violation: { law: "leader", expected: "a leader within 5000 ms" },
    harm: "stuck",
    failedFamilies: ["random faults"],
  });
});

test("a cluster that exceeds a budget during its extra time is stuck", async () => {
  const floods = `if (${ON_SEVEN} && performance.now() > 17_000) for (let i = 0; i < 30_000; i++) setTimeout(() => 0, 1);`;
  const program = await load(electsAfter(Infinity), after("  private resetElectionTimer(): void {", floods));
  expect(await play(program, "2a/random-faults/1")).toMatchObject({ violation: { law: "leader" }, harm: "stuck" });
});

test("a test's own run fails on a leader that comes late", async () => {
  const outcome = await play(await load(electsAfter(7_000)), "2a/many-elections/1");
  expect([outcome.verdict, outcome.violation?.law, outcome.harm]).toEqual(["fail", "leader", undefined]);
});

describe("an inferred law", () => {
  const LAW = "start-keeps-its-promise";
  const test2b = findScenario("2b", "random-faults")!;
  const walked = { ...test2b, abilities: { ...test2b.abilities!, walkEvents: 1_000, hasWideWalks: false } };

  async function walk(program: LoadedProgram, test = walked) {
    const suspicions = new Suspicions(program, test, 1, { isShared: true });
    const { failed } = await searchByWalks(program, test, 1, { walks: "quick", isShared: true, suspicions });
    return { ...failed?.outcome, warned: suspicions.warnings.map((each) => each.law), count: suspicions.count };
  }

  test("is a warning if nothing follows", async () => {
    expect(await walk(await load(startNamesAnotherTerm(ON_SEVEN)))).toEqual({ warned: [LAW], count: 2 });
  });

  test("costs points if a wrong result follows", async () => {
    const found = await walk(await load(startNamesAnotherTerm(ON_SEVEN), THROWS_LATER));
    expect(found).toMatchObject({ violation: { law: LAW }, harm: "wrong result", warned: [] });
  });

  test("costs points in the third walk that breaks it", async () => {
    const found = await walk(await load(startNamesAnotherTerm("true")));
    expect(found).toMatchObject({ violation: { law: LAW }, harm: "repeated", warned: [], count: 3 });
  });

  test.each([
    [undefined, "fail"],
    ["other" as const, undefined],
  ])("of a course, with the kind %s, gives the verdict %s", async (kind, verdict) => {
    const own = law("Not seven", { ...(kind && { kind }) }, ({ servers }) => ({
      end: () => (servers === 7 ? "Seven." : undefined),
    }));
    expect((await walk(await load(), { ...walked, laws: [own] })).verdict).toBe(verdict);
  });
});

test("a story is played again until it has broken the same law three times", async () => {
  const source = bankOf("raft").mutants.find(({ name }) => name === "older-term-in-reply-adopted")!;
  const outcome = await play(new LoadedProgram(await buildProgram(source, "raft")), "2a/initial-election/1");
  expect(outcome).toMatchObject({ edits: expect.stringMatching(/^q/), harm: "repeated" });
});
