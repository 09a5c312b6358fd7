/** Tests how the tester calls `start`, including one that blocks, as it may in Go. */
import { followPlans, playExactly, started, type ScriptedEffects } from "./lone-cluster.fixture";

const MAY_WAIT = { mailbox: { mayWait: true } } as const;

describe.each([{}, MAY_WAIT])("with the options %j", (options) => {
  const acceptsOdd = followPlans({}, (command) => [started(5, 2, Number(command) % 2 === 1)]);

  test("only an accepted command counts, and a rejected one is a miss", async () => {
    await playExactly(
      acceptsOdd,
      async (cluster) => {
        expect([(await cluster.start(0, 2))?.isLeader, cluster.hasJustMissed]).toEqual([false, true]);
        expect([(await cluster.start(1, 3))?.isLeader, cluster.hasJustMissed]).toEqual([true, false]);
        expect(cluster.taken).toEqual([{ server: 1, command: 3, index: 5, term: 2, isLeader: true }]);
        expect([cluster.taken.length, cluster.nowMs]).toEqual([1, 0]);
      },
      options,
    );
  });

  test("a server that is paused just before the call doesn't get it", async () => {
    const lone = await playExactly(
      acceptsOdd,
      async (cluster) => {
        const result = cluster.start(0, 1);
        cluster.pause(0);
        expect([await result, cluster.nowMs]).toEqual([undefined, 0]);
      },
      options,
    );
    expect(lone.events("start")).toEqual([]);
  });
});

test.each<[string, ScriptedEffects, (number | undefined)[], number[], number]>([
  [
    "never overlap",
    [
      [10, started(1, 1)],
      [20, started(2, 1)],
    ],
    [1, 2],
    [0, 10_000],
    20,
  ],
  ["are given up after 3 s", [], [undefined, undefined], [0], 3_000],
])("blocked calls %s", async (_, plan, indexes, calledAtUs, endsAtMs) => {
  const lone = await playExactly(
    followPlans({ 0: plan }),
    async (cluster) => {
      const results = await Promise.all([cluster.start(0, "a"), cluster.start(0, "b")]);
      expect([results.map((result) => result?.index), cluster.nowMs]).toEqual([indexes, endsAtMs]);
    },
    MAY_WAIT,
  );
  expect(lone.events("start").map(({ atUs }) => atUs)).toEqual(calledAtUs);
});
