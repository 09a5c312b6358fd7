import type { ClusterEngine } from "./cluster";
import { apply, LoneCluster, silent, started, state, type Behaviour, type LoneOptions } from "./lone-cluster.fixture";

/** S0 leads, and applies each command at once. After a restart, S1 applies the first command `afterMs` later, or never. */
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
async function restarted(behaviour: Behaviour, options: LoneOptions = {}, before?: (cluster: ClusterEngine) => void) {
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
  const { crashes, unmet } = await restarted(recovering(9_000));
  expect(unmet).toEqual([]);
  expect(crashes.map(({ server }) => server)).toEqual([1, 2]);
  expect(crashes[1].atUs - crashes[0].atUs).toBeGreaterThanOrEqual(9_000_000);
});

test("a server that never recovers gets a verdict of its own", async () => {
  const { crashes, unmet } = await restarted(recovering());
  expect(crashes).toHaveLength(1);
  expect(unmet).toMatchObject([
    {
      demand: "recovery",
      expected: "S1 catches up with S0 (index 1) within 10000 ms",
      got: "S1 applied up to index 0",
    },
  ]);
});

test("if the other servers have no leader, they are blamed instead of the recovering server", async () => {
  const { unmet } = await restarted(silent);
  expect(unmet).toMatchObject([{ demand: "leader", servers: [0, 2], got: "none, so S1 can't recover" }]);
});

test("under a service, a server with nothing to apply counts as recovered after the time limit", async () => {
  const { crashes, unmet } = await restarted(recovering(), { role: "kv" });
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
    const { unmet } = await restarted(behaviour, { role: "kv" });
    expect(unmet).toHaveLength(hasOne ? 0 : 1);
  },
);

test.each<[string, (cluster: ClusterEngine) => void]>([
  ["its messages are held", (cluster) => void cluster.hold({ from: 1, where: () => true })],
  ["it reaches too few others", (cluster) => cluster.disconnect(2)],
  ["the leader is paused", (cluster) => cluster.pause(0)],
  ["messages are lost", (cluster) => cluster.become({ ...cluster.network.profile, losePpm: 1 })],
])("a server isn't required to recover, and doesn't count as recovered, while %s", async (_, before) => {
  const { crashes, unmet } = await restarted(recovering(), {}, before);
  expect([crashes.length, unmet.length]).toEqual([1, 0]);
});
