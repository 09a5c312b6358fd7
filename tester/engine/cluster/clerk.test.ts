import { encodeAnswer } from "./clerk";
import { Clients } from "./clients";
import { COUNTER } from "./counter.fixture";
import { Demands } from "./demands";
import { LoneCluster, playExactly, type Behaviour, type LoneOptions, type LoneScript } from "./lone-cluster.fixture";

/** Clerks that complete each operation at once, with the text `7`. */
const seven: Behaviour =
  () =>
  ({ kind, fields }) =>
    kind === "ask" || kind === "operation" ? [["done", fields[0], "7"]] : [];

const play = (script: LoneScript, options?: LoneOptions) =>
  playExactly(seven, script, { role: "counter", service: COUNTER, ...options });

test("an operation on strings is passed as it is, and any other as JSON", async () => {
  const lone = await play(async (cluster) => {
    const clerk = await cluster.clerk();
    expect([await clerk.ask("get", "k"), await clerk.ask("add", "k", 2)]).toEqual(["7", 7]);
  });
  expect(lone.heard.slice(-2)).toMatchObject([
    { kind: "operation", fields: ["1", "get", "k", ""] },
    { kind: "ask", fields: ["2", "add", '["k",2]', "true"] },
  ]);
  expect(lone.events("invoke")).toMatchObject([{ key: "k" }, { key: "", args: '["k",2]', isWrite: true }]);
  expect(lone.events("ok")).toMatchObject([{ value: "7" }, { reply: "7" }]);
});

test.each([undefined, "{", "[\n]"])("the result %j isn't embedded in a trace as JSON", (text) => {
  expect(encodeAnswer(true, text)).toStrictEqual({ value: text });
});

test.each<[string, LoneScript, LoneOptions]>([
  [
    'calls toString, but the service "counter" has no such operation',
    async (cluster) => (await cluster.clerk()).ask("toString"),
    {},
  ],
  [
    'calls add(key, amount) with the wrong number of arguments: ["k"]',
    async (cluster) => (await cluster.clerk()).ask("add", "k"),
    {},
  ],
  ["starts a clerk, but its lab part has no service", (cluster) => cluster.clerk(), { service: undefined }],
  [
    `starts a "guest", which isn't one of the service's otherClients`,
    (cluster) => cluster.clerk("guest"),
    { service: { ...COUNTER, otherClients: undefined } },
  ],
])("it is an error if a scenario %s", async (message, script, options) => {
  await expect(play(script, options)).rejects.toThrow(`this scenario ${message}`);
});

test("another kind of client boots with its class, after the clerk", async () => {
  const lone = await play(async (cluster) => {
    const clerk = await cluster.clerk();
    const admin = await new Clients(cluster, new Demands(cluster)).other("admin");
    expect([await clerk.get("k"), await admin.ask("total")]).toEqual(["7", 7]);
  });
  expect(lone.events("boot").slice(4)).toMatchObject([{ server: 4, runs: "admin" }]);
  expect(JSON.parse(lone.heardBy(-1, "boot")[1].fields[0])).toMatchObject({
    role: "clerk",
    client: 1,
    earlier: [""],
    serial: 5,
    maxRaftState: -1,
    runs: "admin",
  });
});

test("a crashed clerk starts no operation", async () => {
  const lone = await play(async (cluster) => {
    const clerk = await cluster.clerk();
    cluster.crash(clerk.id);
    void clerk.get("k");
    await cluster.sleep(1);
  });
  expect([lone.events("crash", 3).length, lone.events("invoke").length]).toEqual([1, 0]);
});

test("an abandoned scenario gets no results", async () => {
  const goesOn = jest.fn();
  const lone = await play(async (cluster) => {
    const clerk = await cluster.clerk();
    const waits = [clerk.get("k"), cluster.clerk(), cluster.sleep(1), cluster.waitUpTo(1, () => false)];
    void Promise.race(waits).then(goesOn);
    cluster.abandonScenario();
    await cluster.sleep(2);
  });
  expect(lone.events("ok")).toHaveLength(1);
  expect(goesOn).not.toHaveBeenCalled();
});

test("the service and the scenario tell the network what it must never duplicate", () => {
  const network = (options: LoneOptions) => new LoneCluster(seven, options).cluster.network;
  expect(network({ service: COUNTER })).toMatchObject({ neverTwice: ["Counter.add"], neverTwiceFrom: Infinity });
  expect(network({ role: "kv", asksOnce: true })).toMatchObject({ neverTwice: [], neverTwiceFrom: 3 });
});

test("a clerk may use timers, print and throw", async () => {
  const effects = [
    ["arm", 1, 1_000],
    ["disarm", 1],
    ["log", "log", "a"],
    ["throw", "throw", "own", "", undefined, undefined],
  ];
  const lone = await playExactly(
    ({ role }) =>
      () =>
        role === "clerk" ? effects : [],
    (cluster) => cluster.clerk(),
    { role: "kv" },
  );
  expect(lone.trace.events.slice(-4)).toMatchObject([
    { kind: "arm" },
    { kind: "disarm" },
    { kind: "log" },
    { error: { text: "own" } },
  ]);
});
