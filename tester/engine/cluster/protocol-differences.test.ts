/** Tests that the cluster doesn't require what a protocol doesn't guarantee. */
import type { ClusterEngine } from "./cluster";
import { Demands, PreconditionError } from "./demands";
import { apply, LoneCluster, followPlans, playExactly } from "./lone-cluster.fixture";

/** Each server applies one entry, 100 ms after each boot. */
const applying = followPlans({ 0: [[100, apply(1, "x")]], 1: [[100, apply(1, "x")]], 2: [[100, apply(1, "x")]] });

async function crashes(
  forgets: string | undefined,
  script: (cluster: ClusterEngine) => Promise<void>,
): Promise<number[]> {
  const lone = new LoneCluster(applying, { differences: { forgets } });
  await lone.play(async (cluster) => {
    await cluster.sleep(250);
    await script(cluster);
  });
  return lone.events("crash").map(({ server }) => server);
}

const allAtOnce = async (cluster: ClusterEngine): Promise<void> => {
  for (const id of cluster.servers) cluster.crash(id);
};

test("if the log isn't persisted, only a minority of servers can crash at once", async () => {
  expect(await crashes(undefined, allAtOnce)).toEqual([0, 1, 2]);
  expect(await crashes("by design", allAtOnce)).toEqual([0]);
});

test("a server has recovered once it reapplies its entries, and then the next one may crash", async () => {
  const inTurn = async (cluster: ClusterEngine): Promise<void> => {
    for (const group of cluster.crashGroups) {
      for (const id of group) cluster.crash(id);
      await cluster.restart(...group);
      expect(cluster.remembers(group[0])).toBe(true);
    }
  };
  expect(await crashes("by design", inTurn)).toEqual([0, 1, 2]);
});

test("edits crash no more servers than can safely lose their state", async () => {
  const crashed = async (forgets: string | undefined): Promise<number> => {
    const lone = new LoneCluster(applying, { differences: { forgets }, edits: "x0.1,x1.1,x2.1" });
    await lone.play((cluster) => cluster.sleep(250));
    return lone.events("crash").length;
  };
  expect([await crashed(undefined), await crashed("by design")]).toEqual([3, 1]);
});

test("with rotating leaders, the election bound allows one timeout per server that may be down", async () => {
  const lone = new LoneCluster(followPlans({}), { differences: { takesTurns: "by design" }, servers: 5 });
  await lone.play((cluster) => new Demands(cluster).leader().then(() => undefined));
  expect(lone.events("unmet")[0]).toMatchObject({ expected: "a leader within 15000 ms" });
});

test("while a server lacks its log, no other crashes, and a majority that needs it owes no progress", async () => {
  const lone = await playExactly(
    applying,
    async (cluster) => {
      cluster.crash(0);
      cluster.crash(1);
      cluster.crashWithin(2, () => 0);
      await cluster.sleep(101);
      await cluster.boot(0);
      cluster.disconnect(2);
      expect(() => new Demands(cluster).owing()).toThrow(PreconditionError);
      expect(() => new Demands(cluster).owing()).toThrow("too few healthy servers remember the log");
    },
    { differences: { forgets: "by design" } },
  );
  expect(lone.events("crash")).toHaveLength(1);
  expect(lone.events("step")).toMatchObject([
    { text: "S1 isn't crashed, because too few servers would still have the log" },
  ]);
});
