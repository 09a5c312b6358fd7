import { LoneCluster, followPlans, playExactly } from "./lone-cluster.fixture";
import { findStorm } from "./busy-server";

test.each([
  ["raft", 500, 0, { server: 1, second: 2, timers: 5_000, calls: 500, frames: ["at tick"] }],
  ["raft", 499, 0, undefined],
  ["raft", 500, 1_000, undefined],
  ["kv", 500, 0, undefined],
])(
  "a %s server that sets 5,000 timers and sends %i RPCs at 2 s, after a command at %i ms, is reported as %j",
  async (role, count, atMs, storm) => {
    const timers = Array.from({ length: 5_000 }, (_, i) => ["arm", i + 2, 9_000_000]);
    const calls = Array.from({ length: count }, (_, i) => ["send", i + 1, 0, "Raft.requestVote", "{}"]);
    const { cluster } = await playExactly(
      followPlans({ 1: [[2_000, ...timers, ...calls]] }),
      async (cluster) => {
        await cluster.sleep(atMs);
        await cluster.start(0, "x");
        await cluster.sleep(2_001);
      },
      { role, mailbox: { busyFrames: () => ["at tick"] } },
    );
    expect(cluster.storm).toEqual(storm);
  },
);

test("an idle, quiet server isn't reported as busy", async () => {
  const lone = new LoneCluster(() => () => [], { servers: 3 });
  await lone.play(async (cluster) => {
    await cluster.sleep(2_900);
    cluster.crash(1);
    expect([cluster.storm, cluster.busyFrames(0), cluster.busyFrames(1)]).toEqual([undefined, [], []]);
  });
});

test("a busy second counts only if no command was given in it or just before", () => {
  const busy = [[], [3, 4, 5].map((second) => ({ second, timers: 0, calls: 600 }))];
  expect(findStorm(busy, new Set([4]))).toEqual({ server: 1, second: 3, timers: 0, calls: 600 });
  expect(findStorm(busy, new Set([2, 3, 4]))).toBeUndefined();
});

test("the server with the most RPCs is reported with its last busy second, and the first server wins a tie", () => {
  const loads = [
    [900, 500],
    [300, 600],
    [0, 600],
    [0, 550],
  ];
  const busy = loads.map(([timers, calls]) => [1, 2, 3].map((second) => ({ second, timers, calls })));
  expect(findStorm(busy, new Set())).toEqual({ server: 1, second: 3, timers: 300, calls: 600 });
});
