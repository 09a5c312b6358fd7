/** Tests both ends of each random delay. The ranges come from docs/students/interface.md. */
import { Priorities } from "../net/priorities";
import { Stream } from "../sim/random";
import { apply, LoneCluster, followPlans } from "./lone-cluster.fixture";

/** Runs `work` while each random integer is at one end of its range. */
function atExtreme<T>(extreme: (low: number, high: number) => number, work: () => Promise<T>): Promise<T> {
  const int = jest.spyOn(Stream.prototype, "int").mockImplementation(extreme);
  return work().finally(() => int.mockRestore());
}

test.each([
  [Math.min, { boot: 0, lateness: 0, message: 500, snapshot: 0, down: 500, crashed: 0, priority: 2_000 }],
  [
    Math.max,
    {
      boot: 100_000,
      lateness: 1_000,
      message: 2_000,
      snapshot: 4_999,
      down: 99_000,
      crashed: 99_000,
      priority: 29_999,
    },
  ],
])("at the %p, the delays in µs are %j", async (extreme, expected) => {
  const plans = followPlans({ 0: [[1, apply(1, "a"), ["send", 1, 1, "Raft.x", "1"], ["send", 2, 2, "Raft.x", "1"]]] });
  const lone = new LoneCluster(plans, { unreachableMaxMs: 99, snapshotEvery: 1 });
  await atExtreme(extreme, () =>
    lone.play(async (cluster) => {
      cluster.crash(1);
      await cluster.sleep(10);
      cluster.crash(2);
      await cluster.sleep(200);
    }),
  );
  const atUs = (kind: Parameters<LoneCluster["events"]>[0], i = 0): number => lone.events(kind)[i].atUs;
  expect({
    boot: atUs("boot"),
    lateness: atUs("fire") - atUs("arm") - 1_000,
    message: atUs("deliver") - atUs("send"),
    snapshot: atUs("snapshot") - atUs("apply"),
    down: atUs("noreply") - atUs("send"),
    crashed: atUs("noreply", 1) - atUs("crash", 1),
    priority: await atExtreme(extreme, async () => new Priorities({ draw: 1, depth: 1, within: 1 }).delayUs(0, 1)),
  }).toEqual(expected);
});
