import { LoneCluster, type Behaviour, type EffectFields } from "./lone-cluster.fixture";

/** A server that repeats one effect many times when it boots. */
const runaway =
  (times: number, effect: (i: number) => EffectFields): Behaviour =>
  () =>
  ({ kind }) =>
    kind === "boot" ? Array.from({ length: times }, (_, i) => effect(i)) : [];

/** A server that repeats one effect many times, each in a separate event, because a single event has its own limit. */
const spread =
  (times: number, effect: (i: number) => EffectFields): Behaviour =>
  () =>
  ({ kind, fields }) =>
    kind === "boot"
      ? Array.from({ length: times }, (_, i) => ["arm", i + 1, 1_000])
      : kind === "fire"
        ? [effect(Number(fields[0]) - 1)]
        : [];

test.each<[string, Behaviour]>([
  ["timers", runaway(20_001, (i) => ["arm", i + 1, 1_000])],
  ["calls", runaway(20_001, (i) => ["send", i + 1, 1, "Raft.x", "1"])],
  ["bytes", spread(3, (i) => ["send", i + 1, 1, "Raft.x", `"${"x".repeat(70_000_000)}"`])],
  ["effects", runaway(100_001, () => ["save", "", undefined])],
  ["logs", runaway(5_001, () => ["log", "log", "x"])],
  ["logBytes", runaway(5, () => ["log", "log", "x".repeat(900_000)])],
])("a runaway server ends the run: %s", async (name, behaviour) => {
  const lone = new LoneCluster(behaviour, { servers: 2 });
  await lone.play((cluster) => cluster.sleep(10));
  expect(lone.events("overrun")).toMatchObject([{ budget: name }]);
});

test("a server within its budgets isn't stopped", async () => {
  const lone = new LoneCluster(
    runaway(1_000, (i) => ["send", i + 1, 1, "Raft.x", "1"]),
    { servers: 2 },
  );
  await lone.play((cluster) => cluster.sleep(10));
  expect(lone.events("overrun")).toEqual([]);
});
