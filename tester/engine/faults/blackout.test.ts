import { LoneCluster, followPlans, playExactly, silent } from "../cluster/lone-cluster.fixture";
import { blackouts } from "./blackout";

test("after a blackout, every server has crashed once and restarted", async () => {
  const lone = new LoneCluster(followPlans({}), { seed: 7, servers: 3 });
  let owing: number[] | undefined;
  await lone.play(async (cluster) => {
    await blackouts(cluster, 2);
    owing = cluster.healthy();
  });
  expect(owing).toEqual([0, 1, 2]);
  for (const server of [0, 1, 2]) expect(lone.events("crash", server)).toHaveLength(2);
});

test.each([
  [Math.min, 400, 0],
  [Math.max, 1_200, 800],
])("at the %p, servers are up for %i ms and down for %i ms", async (extreme, upMs, downMs) => {
  const lone = await playExactly(silent, (cluster) => {
    jest.spyOn(cluster.rng, "int").mockImplementation(extreme);
    cluster.crash(1);
    cluster.crashWithin(1, () => 0);
    return blackouts(cluster, 1);
  });
  expect([lone.events("crash", 0)[0].atUs, lone.events("boot", 0)[1].atUs]).toEqual([
    upMs * 1_000,
    (upMs + downMs) * 1_000,
  ]);
  expect(lone.cluster.server(1).crashPlan).toBeUndefined();
});
