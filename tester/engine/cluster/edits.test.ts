/** Tests the effect of each edit in a token, and that the rest of the run is unchanged. */
import {
  LoneCluster,
  followPlans,
  playExactly,
  silent,
  type Behaviour,
  type EffectFields,
} from "./lone-cluster.fixture";

/** S0 sends S1 three requests, 10 ms apart, and S1 replies. Every server saves when it boots. */
const behaviour: Behaviour =
  ({ me }) =>
  ({ kind, fields }): EffectFields[] => {
    if (kind === "boot" && me === 0) {
      return [["save", "s", undefined], ...[1, 2, 3].map((i): EffectFields => ["arm", i, 100_000 + i * 10_000])];
    }
    if (kind === "fire") return [["send", Number(fields[0]), 1, "Raft.x", fields[0]]];
    return kind === "request" ? [["answer", Number(fields[0]), "null"]] : [];
  };

async function play(edits: string): Promise<LoneCluster> {
  const lone = new LoneCluster(behaviour, { servers: 2, edits });
  await lone.play((cluster) => cluster.sleep(2_000));
  return lone;
}

/** Returns the requests that S1 handled, in order. */
const listHandled = (lone: LoneCluster): string =>
  lone
    .heardBy(1, "request")
    .map(({ fields }) => fields[2])
    .join(" ");

test("dropping a message fails its call and doesn't change when other messages arrive", async () => {
  const plain = await play("");
  const edited = await play("l0-1.1");
  expect([listHandled(plain), listHandled(edited)]).toEqual(["1 2 3", "1 3"]);
  const instants = (lone: LoneCluster): number[] => lone.events("deliver").map(({ atUs }) => atUs);
  expect(instants(edited)).toEqual([instants(plain)[0], instants(plain)[2]]);
  expect(edited.events("noreply")).toHaveLength(1);
});

test("when a reply is dropped, the request is still handled", async () => {
  const lone = await play("l1-0.0");
  expect(listHandled(lone)).toBe("1 2 3");
  expect(lone.events("return")).toHaveLength(2);
});

test("an edit can delay a message past later ones or duplicate it", async () => {
  expect(listHandled(await play("h0-1.0"))).toBe("2 3 1");
  expect(listHandled(await play("d0-1.1"))).toBe("1 2 3 2");
});

test("an edit crashes a server before a given effect, and the server restarts automatically", async () => {
  const lone = await play("x0.2");
  expect(lone.events("crash", 0)).toMatchObject([{ kept: 0, cut: 1 }]);
  expect(lone.events("boot", 0)).toHaveLength(2);
  expect(lone.events("boot", 0)[1].atUs - lone.events("crash", 0)[0].atUs).toBe(50_000);
  expect(listHandled(lone)).toBe("1 2 3");
  const first = await play("x0.1");
  expect(first.events("save", 0)).toHaveLength(1);
  expect((await play("x0.1,x0.1")).events("crash", 0)).toHaveLength(2);
});

test("a timer expires at once, after those that are due before it", async () => {
  const boot = (lone: LoneCluster) => lone.events("boot", 0)[0].atUs;
  const fires = await play("e0.3");
  expect(fires.events("fire").map(({ timer }) => timer)).toEqual([1, 2, 3]);
  expect(fires.events("fire")[2].atUs - boot(fires)).toBeLessThanOrEqual(2_000);
});

test.each([
  ["raft", 0],
  ["kv", 99_000],
])("an early timer moves its server's clock, and in the role %s moves the others by %i µs", async (role, othersUs) => {
  const lone = await playExactly(followPlans({ 0: [[100]], 1: [[5]] }), (cluster) => cluster.sleep(9), {
    role,
    edits: "e0.1",
  });
  expect(lone.events("fire").map(({ atUs }) => atUs)).toEqual([1_000, 5_000]);
  expect([0, 1].map((id) => lone.heardBy(id, "fire")[0].nowUs)).toEqual([100_000, 5_000 + othersUs]);
});

test("a timer that is cleared at once doesn't move the clock", async () => {
  const lone = await playExactly(
    followPlans({ 0: [[1, ["arm", 2, 9_000], ["disarm", 2]]] }),
    (cluster) => cluster.sleep(9),
    { edits: "e0.2" },
  );
  expect(lone.cluster.server(0).aheadUs).toBe(0);
});

test("a redraw changes the scenario's choices from its fault on", () => {
  const [plain, edited] = ["", "r2.7"].map((edits) => new LoneCluster(silent, { edits }).cluster);
  const areSame = [1, 2, 3].map(() => {
    edited.beginRandomFault();
    return plain.rng.int(0, 1e9) === edited.rng.int(0, 1e9);
  });
  expect(areSame).toEqual([true, false, false]);
});

test("a slow service and a server that is down share the jump of the clocks", async () => {
  const lone = await playExactly(
    followPlans({ 0: [[100]] }),
    async (cluster) => {
      cluster.slowDown(0, 5);
      cluster.crash(1);
      await cluster.sleep(2);
      await cluster.restart(1);
    },
    { role: "kv", edits: "e0.1" },
  );
  expect([lone.heardBy(0, "slow")[0].nowUs, lone.heardBy(1, "boot")[1].nowUs]).toEqual([100_000, 101_000]);
});
