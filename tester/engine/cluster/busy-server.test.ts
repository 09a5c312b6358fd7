import { STORM_PER_SECOND } from "./budget";
import { LoneCluster, type Behaviour } from "./lone-cluster.fixture";
import { stormIn } from "./busy-server";

/** Server 1 sets a new 1 ms timer whenever its timer fires. The other servers do nothing. */
const ticking: Behaviour = ({ me }) => {
  let timer = 0;
  return ({ kind }) => {
    if (kind === "start") return [["started", 1, 1, true]];
    return me === 1 && (kind === "boot" || kind === "fire") ? [["arm", ++timer, 1_000]] : [];
  };
};

test("a server that sets timers nonstop is reported, with its last busy second", async () => {
  const lone = new LoneCluster(ticking, { servers: 3 });
  await lone.play(async (cluster) => {
    await cluster.sleep(2_900);
    const { storm } = cluster;
    expect(storm).toMatchObject({ server: 1, second: 2, calls: 0, frames: [] });
    expect(storm!.timers).toBeGreaterThan(STORM_PER_SECOND);
  });
});

test("an idle, quiet server isn't reported as busy", async () => {
  const lone = new LoneCluster(() => () => [], { servers: 3 });
  await lone.play(async (cluster) => {
    await cluster.sleep(2_900);
    expect(cluster.storm).toBeUndefined();
  });
});

test("a busy second counts only if no command was given in it or just before", () => {
  const busy = [[], [3, 4, 5].map((second) => ({ second, timers: 0, calls: 600 }))];
  expect(stormIn(busy, new Set([4]))).toEqual({ server: 1, second: 3, timers: 0, calls: 600 });
  expect(stormIn(busy, new Set([2, 3, 4]))).toBeUndefined();
});
