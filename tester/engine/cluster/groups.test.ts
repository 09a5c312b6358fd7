import type { Clerk } from "./clerk";
import type { ClusterEngine } from "./cluster";
import { COUNTER } from "./counter.fixture";
import { Demands } from "./demands";
import { Groups } from "./groups";
import { buildGroups } from "./layout";
import { LoneCluster, followPlans, playExactly, silent, state, type Plans } from "./lone-cluster.fixture";

const SETTING = {
  servers: 7,
  role: "counter",
  service: COUNTER,
  groups: [
    { name: "D", size: 1, runs: "directory" },
    { name: "G1", size: 3 },
    { name: "G2", size: 3 },
  ],
};

/** Runs a scenario in which a clerk has begun an operation. Clerks follow the plan of server −1. */
function play(plans: Plans, script: (groups: Groups, cluster: ClusterEngine, clerk: Clerk) => unknown, edits = "") {
  return playExactly(
    followPlans(plans),
    async (cluster) => {
      const clerk = await cluster.clerk();
      void clerk.get("k");
      await script(new Groups(cluster), cluster, clerk);
    },
    { ...SETTING, edits },
  );
}

test("each group's servers follow those of the previous group", () => {
  const groups = new Groups(new LoneCluster(silent, SETTING).cluster);
  expect(groups.all).toEqual([
    { name: "D", servers: [0], runs: "directory", isPlain: true },
    { name: "G1", servers: [1, 2, 3] },
    { name: "G2", servers: [4, 5, 6] },
  ]);
  expect(groups.serversOf("G2", "D")).toEqual([4, 5, 6, 0]);
  expect(() => groups.serversOf("G3")).toThrow("no group named G3");
});

test("by default, only servers without a replica form a group", () => {
  expect(new Groups(new LoneCluster(silent, { service: COUNTER }).cluster).all).toEqual([]);
  const service = { ...COUNTER, server: COUNTER.otherServers!.directory };
  expect(buildGroups({ servers: 2, service })).toEqual([{ name: "counter", servers: [0, 1], isPlain: true }]);
});

test.each([
  ["no service with hasGroups", undefined],
  ["its lab part has no service with hasGroups", { ...COUNTER, hasGroups: undefined }],
  ['the group D runs "directory", which', { ...COUNTER, otherServers: undefined }],
])("groups must fit the service: %s", (message, service) => {
  expect(() => buildGroups({ ...SETTING, service })).toThrow(message);
});

test("a server boots with its group, and a clerk with the first group", async () => {
  const lone = await play({}, (groups) => groups.assign("G1 gets a", { G1: ["a"] }));
  const first = { name: "D", first: 0, size: 1 };
  expect([0, 5, -1].map((me): unknown => JSON.parse(lone.heardBy(me, "boot")[0].fields[0]))).toMatchObject([
    { group: first, runs: "directory" },
    { group: { name: "G2", first: 4, size: 3 } },
    { group: first },
  ]);
  expect(lone.events("boot").filter((boot) => boot.runs !== undefined)).toEqual([]);
  expect(lone.events("step")).toMatchObject([{ text: "G1 gets a", owns: { G1: ["a"] } }]);
});

test("a demand must name a group, and concerns only that group", async () => {
  await expect(play({}, (_, cluster) => new Demands(cluster).leader())).rejects.toThrow("it must name one");
  const lone = await play({ 2: [[1, state(1, true)]] }, async (groups, cluster) => {
    cluster.disconnect(4);
    expect(await groups.demands("G1").leader()).toBe(2);
    await groups.demands("G2").leader();
  });
  expect(lone.events("unmet")).toMatchObject([{ servers: [5, 6], expected: "a leader within 5000 ms" }]);
});

test("an edit never crashes a server without a replica", async () => {
  const saves = [[1, ["save", "s", undefined]]] as const;
  const lone = await play({ 0: saves, 1: saves }, (_, cluster) => cluster.sleep(2), "x0.1,x1.1");
  expect(lone.events("crash")).toMatchObject([{ server: 1 }]);
});

describe("an answer", () => {
  test("is due within twice the limit of the slowest group", async () => {
    const lone = await play({ 2: [[1, state(1, true)]] }, async (groups, cluster, clerk) => {
      const other = await cluster.clerk();
      void other.get("l");
      cluster.crash(6);
      await groups.answer([clerk, other], { by: ["D", "G1", "G2"] });
    });
    expect(lone.events("unmet")).toMatchObject([
      {
        atUs: 58_000_000,
        withinMs: 58_000,
        demand: "operation",
        servers: [7, 8, 0, 1, 2, 3, 4, 5],
        expected: `an answer to C0's get("k"), C1's get("l") within 58000 ms`,
        got: "none; S2 leads G1; G2 has no leader",
      },
    ]);
  });

  test("gets another 44,000 ms after each step", async () => {
    const lone = await play({ 1: [[500, state(1, false)]] }, (groups, cluster, clerk) =>
      groups.answer([clerk], { by: ["G1"], steps: () => cluster.server(1).term }),
    );
    expect(lone.events("unmet")).toMatchObject([{ atUs: 44_500_000 }]);
  });

  test.each([undefined, 0])("ends the wait, and so does the clerk's crash: %p", async (kept) => {
    const lone = await play({ [-1]: [[500, ["done", 1, "v"]]] }, (groups, cluster, clerk) => {
      cluster.crashWithin(clerk.id, () => kept);
      return groups.answer([clerk], { by: ["G1"] });
    });
    expect([lone.cluster.nowMs, lone.events("unmet")]).toEqual([500, []]);
  });

  test.each([
    [7, 1],
    [1, 7],
  ])("can't be demanded while the link %i → %i is cut", async (from, to) => {
    const script = play({}, async (groups, cluster, clerk) => {
      cluster.cut(from, to);
      await groups.answer([clerk, await cluster.clerk()], { by: ["G1"] });
    });
    await expect(script).rejects.toThrow("can't reach the majority");
  });
});
