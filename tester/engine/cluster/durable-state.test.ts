import {
  apply,
  followPlans,
  playExactly,
  started,
  state,
  type Behaviour,
  type LoneCluster,
} from "./lone-cluster.fixture";
import { buildCrashEvents, buildDurableState } from "./durable-state";

/**
 * A server applies each command, and accepts all but 0. It saves each snapshot. A clerk sends one request per
 * operation.
 */
const behaviour: Behaviour =
  () =>
  ({ kind, fields }) => {
    const index = Number(fields[0]);
    if (kind === "start")
      return index === 0
        ? [started(0, 0, false), state(5, false)]
        : [started(index, 4), apply(index, index), state(4, true)];
    if (kind === "snapshot") return [["save", "state", fields[1]]];
    return kind === "operation" ? [["send", 1, 0, "KVServer.get", "1"]] : [];
  };

const OPTIONS = { role: "kv", servers: 2, snapshotEvery: 2 };

function beforePowerCut(): Promise<LoneCluster> {
  return playExactly(
    behaviour,
    async (cluster) => {
      cluster.crash(1);
      await cluster.restart(1);
      for (const [id, command] of [
        [0, 1],
        [1, 1],
        [0, 2],
        [1, 0],
      ])
        await cluster.start(id, command);
      for (let i = 0; i < 2; i++) void (await cluster.clerk()).get("k");
      await cluster.sleep(20);
      cluster.step("the power fails");
    },
    OPTIONS,
  );
}

test("disks and counts survive a power cut", async () => {
  const before = await beforePowerCut();
  const [{ snapshot }] = before.events("snapshot");
  const durable = buildDurableState(before.trace.events, 2);
  expect(durable).toMatchObject({ atUs: 20_000, clerks: 2, operations: 2, calls: 2 });
  expect(buildDurableState(before.trace.events.slice(0, 1), 2)).toMatchObject({
    clerks: 0,
    operations: 0,
    calls: 0,
    servers: [{ appliedBefore: 0 }, {}],
  });
  expect(durable.served.map(({ kind }) => kind)).toEqual(["apply", "apply", "apply", "snapshot"]);
  expect(durable.servers).toMatchObject([
    { isUp: false, incarnation: 1, applied: 0, appliedBefore: 2, disk: { state: "state", snapshot } },
    { isUp: false, incarnation: 2, applied: 0, appliedBefore: 1, termsLed: new Set([4]), disk: { state: undefined } },
  ]);
});

test("the next cluster continues the run, and boots only what the scenario boots", async () => {
  const durable = buildDurableState((await beforePowerCut()).trace.events, 2);
  const after = await playExactly(
    behaviour,
    async (cluster) => {
      await cluster.boot(0);
      void (await cluster.clerk()).get("k");
      await cluster.sleep(1);
      expect([cluster.commandAt(0, 1), cluster.commandAt(0, 2)]).toEqual(["1", "2"]);
    },
    { ...OPTIONS, durable },
  );
  expect(after.trace.events).toMatchObject([
    { kind: "boot", atUs: 20_000, server: 0, incarnation: 2 },
    { kind: "boot", server: 4 },
    { kind: "invoke", operation: 3 },
    { kind: "send", call: 3 },
  ]);
});

test.each([
  [0, ["S2 0/3", "S0 0/0", "S1 0/0"]],
  [1, ["S2 1/2", "S0 0/0", "S1 0/0"]],
  [2, ["S2 2/1", "S0 0/0", "S1 0/0"]],
  [3, ["S0 0/0", "S1 0/0", "S2 0/0"]],
])(
  "a power cut after %i of three effects crashes the running servers, an interrupted one first",
  async (kept, expected) => {
    const lone = await playExactly(
      followPlans({ 2: [[5, apply(1, "a"), apply(2, "b"), apply(3, "c")]] }),
      async (cluster) => {
        await cluster.clerk();
        for (const id of [0, 3]) cluster.crash(id);
        await cluster.restart(0);
        await cluster.sleep(9);
      },
      { servers: 4, role: "kv" },
    );
    const crashes = buildCrashEvents(lone.trace.events, lone.events("fire")[0].n + kept, 4);
    expect(crashes.map((each) => each.kind === "crash" && `S${each.server} ${each.kept}/${each.cut}`)).toEqual(
      expected,
    );
    expect(crashes).toContainEqual(expect.objectContaining({ server: 0, incarnation: 2 }));
    expect(buildCrashEvents(lone.trace.events, 0, 4)).toMatchObject([{ server: 0, incarnation: 1 }]);
  },
);

test("a power cut keeps the highest index ever applied, and tells calls, operations and clerks apart", async () => {
  const lone = await playExactly(
    followPlans({ 0: [[1, apply(2, "b"), apply(1, "a"), ["send", 1, 1, "Raft.x", "1"]]] }),
    async (cluster) => {
      for (let i = 0; i < 2; i++) await cluster.clerk();
      await cluster.sleep(9);
    },
    { role: "kv" },
  );
  const durable = buildDurableState(lone.trace.events, 3);
  expect(durable.servers[0].appliedBefore).toBe(2);
  const after = await playExactly(
    behaviour,
    async (cluster) => {
      void (await cluster.clerk()).get("k");
      await cluster.sleep(1);
    },
    { role: "kv", durable },
  );
  expect(after.trace.events).toMatchObject([{ server: 5 }, { operation: 1 }, { call: 2 }]);
});
