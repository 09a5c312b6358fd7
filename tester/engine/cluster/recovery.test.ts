import type { ClusterEngine } from "./cluster";
import {
  apply,
  asIfReal,
  LoneCluster,
  followPlans,
  playExactly,
  silent,
  started,
  state,
  type Behaviour,
  type LoneOptions,
  type ScriptedEffects,
  type Plans,
  type LoneScript,
} from "./lone-cluster.fixture";

/**
 * S0 leads, and applies each command at once. After a restart, S1 applies the first command `afterMs` later, or never.
 */
function recovering(afterMs?: number): Behaviour {
  let boots = 0;
  return ({ me }) =>
    ({ kind, fields }) => {
      if (kind === "boot" && me === 0) return [state(0, true)];
      if (kind === "boot" && me === 1 && ++boots > 1 && afterMs !== undefined) return [["arm", 1, afterMs * 1_000]];
      if (kind === "fire") return [apply(1, "set restart_seq 1")];
      return kind === "start" ? [started(1, 0), apply(1, JSON.parse(fields[0]))] : [];
    };
}

/** Restarts S1, and then tries to crash S2. */
async function playRestart(behaviour: Behaviour, options: LoneOptions = {}, before?: (cluster: ClusterEngine) => void) {
  const lone = new LoneCluster(behaviour, { ...options, differences: { forgets: "in this test" } });
  await lone.play(async (cluster) => {
    before?.(cluster);
    cluster.crash(1);
    await cluster.restart(1);
    cluster.crash(2);
  });
  return { crashes: lone.events("crash"), unmet: lone.events("unmet") };
}

test("the next server crashes only after a slow one has shown its recovery", async () => {
  const { crashes, unmet } = await playRestart(recovering(9_000));
  expect(unmet).toEqual([]);
  expect(crashes.map(({ server }) => server)).toEqual([1, 2]);
  expect(crashes[1].atUs - crashes[0].atUs).toBeGreaterThanOrEqual(9_000_000);
});

test("a server that never recovers gets a verdict of its own", async () => {
  const { crashes, unmet } = await playRestart(recovering());
  expect(crashes).toHaveLength(1);
  expect(unmet).toMatchObject([
    {
      demand: "recovery",
      expected: "S1 catches up with S0 (index 1) within 10000 ms",
      got: "S0 leads term 0; S0 applied up to index 1; S1, S2 applied up to index 0",
    },
  ]);
});

test("if the other servers have no leader, they are blamed instead of the recovering server", async () => {
  const { unmet } = await playRestart(silent);
  expect(unmet).toMatchObject([
    { demand: "leader", servers: [0, 2], got: "none, so S1 can't recover; S0, S1, S2 are in term 0" },
  ]);
});

test("under a service, a server with nothing to apply counts as recovered after the time limit", async () => {
  const { crashes, unmet } = await playRestart(recovering(), { role: "kv" });
  expect(unmet).toEqual([]);
  expect(crashes[1].atUs - crashes[0].atUs).toBeGreaterThan(10_000_000);
});

test.each([true, false])(
  "under a service, a snapshot on the disk may cover all that there is to apply: %s",
  async (hasOne) => {
    let boots = 0;
    const behaviour: Behaviour = ({ me }) => {
      const isFirstLife = ++boots <= 3;
      const effects = [apply(1, "x"), ...(hasOne ? [["save", "state", "snapshot"]] : []), state(0, me === 0)];
      return ({ kind }) => (kind === "boot" && isFirstLife ? effects : []);
    };
    const { unmet } = await playRestart(behaviour, { role: "kv" });
    expect(unmet).toHaveLength(hasOne ? 0 : 1);
  },
);

test.each<[string, (cluster: ClusterEngine) => void]>([
  ["its messages are held", (cluster) => void cluster.hold({ from: 1, where: () => true })],
  ["it reaches too few others", (cluster) => cluster.disconnect(2)],
  ["the leader is paused", (cluster) => cluster.pause(0)],
  ["messages are lost", (cluster) => cluster.become({ ...cluster.network.profile, losePpm: 1 })],
  ["messages are reordered", (cluster) => cluster.become({ ...cluster.network.profile, longPpm: 1 })],
  ["messages are slow", (cluster) => cluster.become({ ...cluster.network.profile, maxUs: 2_001 })],
  ["links differ", (cluster) => cluster.become({ ...cluster.network.profile, links: {} })],
  ["it is cut off", (cluster) => cluster.disconnect(1)],
])("a server isn't required to recover, and doesn't count as recovered, while %s", async (_, before) => {
  const { crashes, unmet } = await playRestart(recovering(), {}, before);
  expect([crashes.length, unmet.length]).toEqual([1, 0]);
});

describe("the wait for a recovery", () => {
  interface Case {
    /** The plans of the first boots, and S1's plan after its restart. */
    plans: Plans;
    again?: ScriptedEffects;
    /** Runs alongside the wait. */
    meanwhile?: LoneScript;
    options?: () => LoneOptions;
  }

  /** Restarts S1 at 10 ms. A leader accepts a command at index 2. */
  async function measureWait({ plans, again = [], meanwhile, options }: Case): Promise<[string, number]> {
    let current = plans;
    const lone = await playExactly(
      (boot) => followPlans(current, () => [started(2, 0)])(boot),
      async (cluster) => {
        await cluster.sleep(10);
        current = { 1: again };
        cluster.crash(1);
        meanwhile?.(cluster);
        await cluster.restart(1);
      },
      { differences: { forgets: "in this test" }, ...options?.() },
    );
    const [unmet] = lone.events("unmet");
    const standing = lone.cluster.remembers(1) ? "recovered" : "not recovered";
    return [unmet ? `${unmet.servers.join()}: ${unmet.expected}` : standing, lone.cluster.nowMs - 10];
  }

  const LEADS: ScriptedEffects = [[1, apply(1, "a"), state(0, true)]];
  const LATE = "1: S1 catches up with S0 (index 1) within 10000 ms";
  const views = (...atMs: number[]): Plans => ({
    0: [...LEADS, ...atMs.map((ms, i) => [10 + ms, state(i + 1, true)] as const)],
    2: atMs.map((ms, i) => [10 + ms, state(i + 1, false)]),
  });
  const cutsOff =
    (id: number): LoneScript =>
    (cluster) =>
      cluster.sleep(500).then(() => cluster.disconnect(id));

  test.each<[string, Case, string, number]>([
    ["ends at the first entry", { plans: { 0: LEADS }, again: [[100, apply(1, "a")]] }, "recovered", 100],
    ["ends without a leader too", { plans: {}, again: [[100, apply(1, "a")]] }, "recovered", 100],
    [
      "lasts until all old entries are back",
      {
        plans: { 0: LEADS, 1: [[1, apply(2, "b")]] },
        again: [
          [100, apply(1, "a")],
          [900, apply(2, "b")],
        ],
      },
      "recovered",
      900,
    ],
    [
      "doesn't end at a checkpoint",
      { plans: { 0: LEADS }, again: [[100, ["applySnapshot", 1, 0, "s"]]] },
      "recovered",
      10_300,
    ],
    ["takes 10 s from the probe", { plans: { 0: LEADS } }, LATE, 10_300],
    [
      "takes 30 s on real processes",
      { plans: { 0: LEADS }, options: asIfReal },
      LATE.replace("10000", "30000"),
      30_300,
    ],
    [
      "requires the probe, but nothing later",
      { plans: { 0: [...LEADS, [900, apply(3, "c")]] } },
      LATE.replace("index 1", "index 2"),
      10_300,
    ],
    [
      "ignores a replica's saved snapshot",
      { plans: { 0: LEADS, 1: [[1, apply(1, "a"), ["save", "", "s"]]] } },
      LATE,
      10_300,
    ],
    ["restarts with each view", { plans: views(100, 4_000) }, LATE, 14_300],
    [
      "restarts when another server drops out",
      { plans: { 0: [...LEADS, [610]] }, meanwhile: cutsOff(4), options: () => ({ servers: 5 }) },
      LATE,
      10_900,
    ],
    ["gives up if views keep changing", { plans: views(8_000, 15_000) }, "not recovered", 15_000],
    ["allows the usual time for an election", { plans: {} }, "0,2: a leader within 5000 ms", 5_000],
    ["blames nobody while views differ", { plans: { 0: LEADS, 2: [[1, state(1, false)]] } }, "not recovered", 5_000],
    ["blames no server that is cut off", { plans: { 0: LEADS }, meanwhile: cutsOff(1) }, "not recovered", 10_300],
    ["blames no majority that has broken up", { plans: {}, meanwhile: cutsOff(2) }, "not recovered", 5_000],
    [
      "gives the network 2 s to heal",
      { plans: {}, meanwhile: (cluster) => cluster.disconnect(1) },
      "not recovered",
      2_000,
    ],
    [
      "needs a majority of other servers that have the log",
      {
        plans: {},
        options: () => ({ servers: 5 }),
        meanwhile: (cluster) => {
          cluster.crash(2);
          cluster.disconnect(3);
          return cluster.boot(2);
        },
      },
      "not recovered",
      2_000,
    ],
  ])("%s", async (_, situation, outcome, afterMs) => {
    expect(await measureWait(situation)).toEqual([outcome, afterMs]);
  });
});

test("a server that has never booted has lost nothing", () => {
  expect(new LoneCluster(silent, { differences: { forgets: "in this test" } }).cluster.remembers(0)).toBe(true);
});
