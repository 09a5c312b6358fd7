import { apply, LoneCluster, followPlans, playExactly, type ScriptedEffects } from "./lone-cluster.fixture";

/** Returns a plan that applies entries 1 to `count`. */
function applies(count: number): ScriptedEffects {
  return [[1, ...Array.from({ length: count }, (_, i) => apply(i + 1, `x${i + 1}`))]];
}

const texts = (lone: LoneCluster): [number, string][] =>
  lone.events("snapshot").map(({ index, snapshot }) => [index, snapshot]);

test("a server gets a snapshot at each interval, as a separate event within 5 ms of the entry", async () => {
  const lone = new LoneCluster(followPlans({ 0: applies(7) }), { servers: 1, snapshotEvery: 3 });
  await lone.play((cluster) => cluster.sleep(20));
  expect(
    texts(lone)
      .map(([index]) => index)
      .sort(),
  ).toEqual([3, 6]);
  const [last] = lone.events("apply").slice(-1);
  for (const { atUs, n } of lone.events("snapshot")) {
    expect(n).toBeGreaterThan(last.n);
    expect(atUs - last.atUs).toBeLessThanOrEqual(5_000);
  }
  expect(lone.heardBy(0, "snapshot").map(({ fields }) => Number(fields[0]))).toEqual(
    texts(lone).map(([index]) => index),
  );
});

test("snapshots at one index are equal across servers, and differ if the applied commands differ", async () => {
  const lone = new LoneCluster(followPlans({ 0: applies(3), 1: applies(3) }), { servers: 2, snapshotEvery: 3 });
  await lone.play((cluster) => cluster.sleep(20));
  expect(texts(lone)).toHaveLength(2);
  expect(texts(lone)[0]).toEqual(texts(lone)[1]);
  const other = new LoneCluster(followPlans({ 0: [[1, apply(1, "y"), apply(2, "x2"), apply(3, "x3")]] }), {
    servers: 1,
    snapshotEvery: 3,
  });
  await other.play((cluster) => cluster.sleep(20));
  expect(texts(other)[0][1]).not.toBe(texts(lone)[0][1]);
});

test("a server gets no stale snapshot after a pause, a restart or a leader's snapshot that covers it", async () => {
  const still = new LoneCluster(followPlans({ 0: applies(3) }), { servers: 1, snapshotEvery: 3 });
  await still.play(async (cluster) => {
    await cluster.until(() => cluster.server(0).applied === 3, 100);
    cluster.crash(0);
    await cluster.sleep(20);
  });
  expect(texts(still)).toEqual([]);
  const covered = new LoneCluster(
    followPlans({
      0: [[1, ...(applies(3)[0].slice(1) as ReturnType<typeof apply>[]), ["applySnapshot", 9, 1, "s"]]],
    }),
    { servers: 1, snapshotEvery: 3 },
  );
  await covered.play((cluster) => cluster.sleep(20));
  expect(texts(covered)).toEqual([]);
});

test("after a restart, a server's state is that of its saved snapshot", async () => {
  const lone = new LoneCluster(
    ({ snapshot }) =>
      ({ kind, fields }) =>
        kind === "boot" && snapshot === undefined
          ? [apply(1, "a"), apply(2, "b")]
          : kind === "snapshot"
            ? [["save", "", fields[1]]]
            : [],
    { servers: 1, snapshotEvery: 2 },
  );
  await lone.play(async (cluster) => {
    await cluster.sleep(20);
    cluster.crash(0);
    expect(cluster.server(0).applied).toBe(0);
    await cluster.restart(0);
    expect(cluster.server(0)).toMatchObject({ applied: 2, restored: 2 });
    expect(cluster.commandAt(0, 1)).toBe('"a"');
    expect(cluster.commandAt(0, 3)).toBeUndefined();
  });
});

test("a snapshot comes 0–5 ms after its entry", async () => {
  const lone = await playExactly(followPlans({ 0: applies(30) }), (cluster) => cluster.sleep(20), { snapshotEvery: 1 });
  const delaysMs = lone.events("snapshot").map(({ atUs }) => Math.floor(atUs / 1_000) - 1);
  expect(new Set(delaysMs)).toEqual(new Set([0, 1, 2, 3, 4]));
});

test.each(["pause", "crash"] as const)(
  "a %s cancels a snapshot, even if the server is up when it is due",
  async (verb) => {
    const lone = await playExactly(
      followPlans({ 0: [[10, apply(1, "a")]] }),
      async (cluster) => {
        await cluster.sleep(10);
        cluster[verb](0);
        await cluster.restart(0);
        await cluster.snapshot(0);
        await cluster.sleep(6);
      },
      { snapshotEvery: 1 },
    );
    expect([lone.events("apply").length, texts(lone)]).toEqual([1, []]);
  },
);

test("a snapshot must be of an applied index that no other snapshot covers", async () => {
  const plan: ScriptedEffects = [
    [1, apply(1, "a"), ["applySnapshot", 1, 1, "s"]],
    [10, apply(2, "b"), apply(3, "c")],
  ];
  const lone = await playExactly(
    followPlans({ 0: plan }),
    async (cluster) => {
      await cluster.sleep(10);
      for (const index of [1, 2, 4, undefined]) await cluster.snapshot(0, index);
    },
    { snapshotEvery: 1 },
  );
  expect(texts(lone).map(([index]) => index)).toEqual([2, 3]);
});

test("a server has the commands that its snapshot covers, and no others", async () => {
  const plans = followPlans({ 0: applies(1), 1: applies(3), 2: [[1, ["applySnapshot", 2, 1, "s"]]] });
  const { cluster } = await playExactly(plans, (cluster) => cluster.sleep(2), { snapshotEvery: 9 });
  expect([1, 2, 3].map((index) => cluster.commandAt(2, index))).toEqual(['"x1"', '"x2"', undefined]);
});

test("a slow service makes one snapshot, of its first entry, and hands it over when it has caught up", async () => {
  const lone = await playExactly(
    followPlans({ 0: [...applies(2), [50, apply(3, "c")], [60, apply(4, "d")]] }),
    (cluster) => {
      cluster.slowDown(0, 60);
      return cluster.sleep(70);
    },
    { snapshotEvery: 2 },
  );
  expect(lone.events("snapshot")).toMatchObject([{ index: 1, atUs: 60_000 }, { index: 4 }]);
  expect(lone.heardBy(0, "slow")).toMatchObject([
    { nowUs: 1_000, fields: ["59000"] },
    { nowUs: 50_000, fields: ["10000"] },
  ]);
  expect(lone.events("step")).toMatchObject([{ text: "the service on S0 is slow for 60 ms" }]);
});

test.each([
  [24, /^entries 1 to 1: [\da-f]{8}$/],
  [82, /^(entries 1 to 1: [\da-f]{8}), 1\. \1, 2\. \1$/],
])("a snapshot is padded to %i bytes with numbered copies of itself", async (snapshotBytes, form) => {
  const lone = await playExactly(followPlans({ 0: applies(1) }), (cluster) => cluster.sleep(9), {
    snapshotEvery: 1,
    snapshotBytes,
  });
  expect(texts(lone)[0][1]).toMatch(form);
});

test("a server can't boot from a snapshot that the tester didn't make", async () => {
  const lone = new LoneCluster(followPlans({}), { snapshotEvery: 1 });
  lone.cluster.server(0).disk.save("", "own");
  await expect(lone.play(() => undefined)).rejects.toThrow(`"own" isn't a snapshot that the tester made`);
});

test("a snapshot depends on each of its entries", async () => {
  const snapshots = new Set<string>();
  for (const [first, second] of ["aa", "ab", "ba"]) {
    const lone = await playExactly(
      followPlans({ 0: [[1, apply(1, first), apply(2, second)]] }),
      (cluster) => cluster.sleep(9),
      { snapshotEvery: 2 },
    );
    snapshots.add(texts(lone)[0][1]);
  }
  expect(snapshots.size).toBe(3);
});
