/** Tests when a demand doesn't apply: after shrinking, after an election, or in a protocol that differs from Raft. */
import { unmet, type DemandScript } from "./demands.fixture";
import { apply, skippableSteps, started, state, type ScriptedEffects, type Plans } from "./lone-cluster.fixture";

const LEADS: ScriptedEffects = [[1, state(1, true)]];
const DEPOSED: ScriptedEffects = [...LEADS, [50, state(2, false)]];
const APPLIES: ScriptedEffects = [[1, apply(1, "a")]];

describe("in an edited run", () => {
  const ALL = "f1 c1 w1 s3";
  test.each<[string, string, ScriptedEffects, DemandScript]>([
    ["calm", "c1 w1", LEADS, (demands) => demands.calm(9)],
    ["keeps", "c1 w1", [], (demands) => demands.keeps(0, 9)],
    ["applied", "c1", [], (demands) => demands.applied(1)],
    ["holds", "c1", [], (demands) => demands.holds(1, "a")],
    ["notApplied", ALL, APPLIES, (demands) => demands.notApplied(["a"], 9)],
    ["at", ALL, [], (demands) => demands.at(2, 1)],
    ["that", ALL, [], (demands) => demands.that(false, "")],
    ["atMost", ALL, [], (demands) => demands.atMost(1, 2, "", "")],
    ["atLeast", ALL, [], (demands) => demands.atLeast(2, 1, "", "")],
    ["smallState", ALL, [], (demands) => demands.smallState(-1, "")],
  ])("%s is waived only by the edits %s", async (_, expected, plan, demand) => {
    const script: DemandScript = (demands, cluster) => skippableSteps(cluster).then(() => demand(demands, cluster));
    const waiving = [];
    for (const edits of ["m", ...ALL.split(" ")])
      if (!(await unmet({ 0: plan }, script, { edits }))) waiving.push(edits);
    expect(waiving.join(" ")).toBe(expected);
  });

  test("a skipped agree submits nothing, and returns the number of accepted commands", async () => {
    const script: DemandScript = async (demands) => {
      await demands.tryAt(0, "a");
      expect(await demands.agree("b")).toBe(1);
    };
    expect(await unmet({}, script, { edits: "c2", onStart: () => [started(1, 1)] })).toBeUndefined();
  });

  test.each<[string, DemandScript]>([
    ["a hold", (_, cluster) => cluster.hold({}).close()],
    ["a planned crash", (_, cluster) => cluster.crashWithin(1, () => undefined)],
  ])("no progress can be demanded while %s is pending", async (_, plan) => {
    const script: DemandScript = async (demands, cluster) => {
      const leader = await demands.leader();
      plan(demands, cluster);
      await demands.keeps(leader, 9);
      if (!cluster.edits.changesScenario) demands.owing();
    };
    expect(await unmet({ 0: LEADS }, script)).toBeUndefined();
    await expect(unmet({ 0: LEADS }, script, { edits: "w9" })).rejects.toThrow(
      "held back or a planned crash is pending",
    );
  });

  test.each([
    ["f1", undefined],
    ["w9", "no-leader-without-majority"],
  ])("noLeader applies only if all of the servers are still cut off: %s", async (edits, demand) => {
    const script: DemandScript = (demands, cluster) => {
      cluster.disconnect(0);
      cluster.disconnect(1);
      return demands.noLeader([0, 1], 9);
    };
    expect((await unmet({ 0: LEADS }, script, { edits }))?.demand).toBe(demand);
  });
});

describe("under a service, applied", () => {
  const ELECTED: ScriptedEffects = [[9_999, state(2, true)]];
  const KNOWING = { 0: [...APPLIES, ...DEPOSED], 1: [...APPLIES, ...ELECTED] };
  const applied = (plans: Plans) => unmet(plans, (demands) => demands.applied(1), { role: "kv" });

  test.each<[string, Plans]>([
    ["a new leader may have lost the entry", { 0: DEPOSED, 1: ELECTED }],
    ["a leader is elected again", { 1: [...LEADS, ...ELECTED] }],
    ["a new leader may not know that the entry is committed", { ...KNOWING, 1: ELECTED }],
    [
      "a new leader has the entry only in a snapshot",
      { ...KNOWING, 1: [[1, ["applySnapshot", 1, 1, "s"]], ...ELECTED] },
    ],
    ["a follower catches up within a new time limit", { ...KNOWING, 2: [[19_999, apply(1, "a")]] }],
    ["a follower's snapshot may cover the entry", { ...KNOWING, 2: [[1, ["save", "", "s"]]] }],
    ["the new leader is elected again", { ...KNOWING, 1: [...KNOWING[1], [15_000, state(3, true)]] }],
    ["the new leader steps down too", { ...KNOWING, 1: [...KNOWING[1], [15_000, state(2, false)]] }],
  ])("doesn't fail if %s", async (_, plans) => {
    expect(await applied(plans)).toBeUndefined();
  });

  test.each<[string, Plans, number[]]>([
    ["there is no leader", {}, [0, 1, 2]],
    ["the only election is the first one", { 0: [[1, state(1, false)]], 1: [[9, state(2, true)]] }, [0, 1, 2]],
    ["the new leader has applied the entry, and a follower never does", KNOWING, [2]],
  ])("fails if %s", async (_, plans, servers) => {
    expect(await applied(plans)).toMatchObject({ servers, expected: expect.stringContaining("up to index 1") });
  });

  test("remembers a leader that crashed before the demand", async () => {
    const script: DemandScript = async (demands, cluster) => {
      cluster.crash(await demands.leader());
      await demands.applied(1);
    };
    expect(await unmet({ 0: LEADS, 1: ELECTED }, script, { role: "kv" })).toBeUndefined();
  });
});

test.each<[string, ScriptedEffects, boolean, string | undefined]>([
  ["keeps leading", LEADS, true, "agreement"],
  ["rejected the command", LEADS, false, undefined],
  ["steps down", [...LEADS, [50, state(1, false)]], true, undefined],
  ["is elected again", [...LEADS, [50, state(2, true)]], true, undefined],
])("appliedWhileLeading, if the leader %s", async (_, plan, accepts, demand) => {
  const script: DemandScript = async (demands) =>
    demands.appliedWhileLeading(await demands.leader(), await demands.tryAt(0, "a"));
  expect((await unmet({ 0: plan }, script, { onStart: () => [started(1, 1, accepts)] }))?.demand).toBe(demand);
});

test("with ownTerms, followers needn't share their leader's term", async () => {
  expect(
    await unmet({ 0: LEADS }, (demands) => demands.calm(9), { differences: { ownTerms: "by design" } }),
  ).toBeUndefined();
});

test("with noOps, indexes are free, and only the tester's commands count as committed", async () => {
  const script: DemandScript = async (demands) => {
    demands.at(1, 5);
    for (const command of ["a", "b"]) await demands.tryAt(0, command);
    await demands.notCommitted(1, 9);
  };
  const options = { differences: { noOps: "by design" }, onStart: () => [started(1, 1)] };
  expect(await unmet({ 0: [[1, apply(1, null)]] }, script, options)).toBeUndefined();
  expect(await unmet({ 0: APPLIES }, script, options)).toMatchObject({ demand: "no-commit-without-majority" });
});

describe("a minority that has most of the votes must make progress", () => {
  /** S0 has three votes, and only S0 and S1 are connected. */
  function playWeighted(servers: number, demand: DemandScript, plans: Plans = {}) {
    const script: DemandScript = (demands, cluster) => {
      cluster.disconnect(...cluster.except(0, 1));
      return demand(demands, cluster);
    };
    return unmet(plans, script, {
      servers,
      voting: { votes: (id) => (id === 0 ? 3 : 1) },
      onStart: () => [started(1, 1)],
    });
  }

  test.each([
    [4, "half of the cluster", true],
    [5, "S0, S1", undefined],
  ])("among %i servers, it is called %s", async (servers, name, isTie) => {
    expect(await playWeighted(servers, (demands) => demands.noLeader([0], 9))).toMatchObject({
      expected: `a leader of ${name} within 5000 ms`,
      isTie,
    });
    expect(await playWeighted(servers, (demands) => demands.notApplied([], 9))).toMatchObject({
      expected: `S0, S1 apply "by ${name} 1" within 10000 ms`,
      isTie,
    });
    expect(await playWeighted(servers, (demands) => demands.noLeader([2], 9))).toBeUndefined();
  });

  test("a failure isn't due to a tie if one server has applied the command", async () => {
    const script: DemandScript = (demands) => demands.agree("a", { command: "a", by: "majority" });
    expect(await playWeighted(4, script, { 0: [...APPLIES, ...LEADS] })).toMatchObject({
      servers: [1],
      isTie: undefined,
    });
    expect(await playWeighted(4, script, { 0: [...APPLIES, ...LEADS], 1: APPLIES })).toBeUndefined();
  });
});
