import type { Boot } from "../runtime/mailbox";
import { Simulator } from "../sim/simulator";
import { Host, type HostOptions } from "./host";
import {
  apply,
  echoing,
  LoneCluster,
  followPlans,
  playExactly,
  silent,
  started,
  state,
  type Behaviour,
  type EffectFields,
} from "./lone-cluster.fixture";

test("servers boot a random 0–100 ms apart, and the scenario starts when all are up", async () => {
  const instants: number[] = [];
  for (let seed = 0; seed < 8; seed++) {
    const lone = new LoneCluster(silent, { seed, servers: 7 });
    await lone.play((cluster) => {
      expect(cluster.servers.every((id) => cluster.server(id).isUp)).toBe(true);
    });
    instants.push(...lone.events("boot").map(({ atUs }) => atUs));
  }
  expect(instants).toHaveLength(56);
  expect(Math.max(...instants)).toBeLessThanOrEqual(100_000);
  expect(Math.max(...instants)).toBeGreaterThan(95_000);
  expect(Math.min(...instants)).toBeLessThan(5_000);
});

test("timers fire a random 0–1 ms late, never early, and not after being canceled", async () => {
  const behaviour: Behaviour =
    () =>
    ({ kind }) =>
      kind !== "boot"
        ? []
        : [...Array.from({ length: 200 }, (_, i) => ["arm", i + 1, (i + 1) * 1_000]), ["disarm", 7], ["disarm", 999]];
  const lone = new LoneCluster(behaviour, { servers: 1 });
  await lone.play((cluster) => cluster.sleep(210));
  const [{ atUs }] = lone.events("boot");
  const afterUs = lone.events("fire").map((fire) => fire.atUs - atUs - (fire.timer - 1) * 1_000);
  expect(afterUs).toHaveLength(199);
  expect(Math.min(...afterUs)).toBeGreaterThanOrEqual(1_000);
  expect(Math.max(...afterUs)).toBeLessThanOrEqual(2_000);
  expect(new Set(afterUs).size).toBeGreaterThan(150);
  expect(lone.events("disarm")).toMatchObject([{ timer: 7 }]);
});

test("effects run in order and are traced, and the host tracks what a server reports", async () => {
  const effects: EffectFields[] = [
    ["save", "s", undefined],
    apply(1, { b: [1] }),
    ["log", "warn", "a\tb"],
    ["applySnapshot", 4, 2, "S"],
    ["save", "é", "snap"],
    state(3, true),
  ];
  const lone = new LoneCluster(followPlans({ 0: [[1, ...effects]] }), { servers: 1 });
  await lone.play(async (cluster) => {
    await cluster.sleep(10);
    expect(cluster.server(0)).toMatchObject({
      applied: 4,
      term: 3,
      isLeader: true,
      disk: { state: "é", snapshot: "snap" },
    });
    expect(cluster.commandAt(0, 1)).toBe('{"b":[1]}');
    expect(cluster.claimant()).toBe(0);
  });
  const after = lone.trace.events.slice(lone.events("fire")[0].n + 1).map(({ n, atUs, ...rest }) => rest);
  expect(after).toEqual([
    { kind: "save", server: 0, state: "s", sizeBytes: 1, snapshot: undefined, snapshotBytes: undefined },
    { kind: "apply", server: 0, index: 1, command: '{"b":[1]}' },
    { kind: "log", server: 0, level: "warn", text: "a\tb" },
    { kind: "applySnapshot", server: 0, index: 4, term: 2, snapshot: "S" },
    { kind: "save", server: 0, state: "é", sizeBytes: 2, snapshot: "snap", snapshotBytes: 4 },
    { kind: "state", server: 0, term: 3, isLeader: true },
  ]);
});

test("start is a separate event and returns the server's result", async () => {
  const lone = new LoneCluster(followPlans({}, () => [["save", "x", undefined], started(4, 2)]));
  await lone.play(async (cluster) => {
    expect(await cluster.start(1, { a: 1 })).toEqual({ index: 4, term: 2, isLeader: true });
  });
  expect(lone.heardBy(1, "start").map(({ fields }) => fields)).toEqual([['{"a":1}']]);
  const kinds = lone.trace.events.map(({ kind }) => kind);
  expect(kinds.slice(-3)).toEqual(["start", "save", "started"]);
});

test("start returns undefined if the server is down, is paused or crashes during the call", async () => {
  const lone = new LoneCluster(followPlans({}, () => [["save", "x", undefined], started(1, 1)]));
  await lone.play(async (cluster) => {
    cluster.crash(0);
    cluster.pause(1);
    cluster.crashWithin(2, () => 1);
    expect(await cluster.start(0, 1)).toBeUndefined();
    expect(await cluster.start(1, 1)).toBeUndefined();
    expect(await cluster.start(2, 1)).toBeUndefined();
    expect(cluster.server(2).disk.state).toBe("x");
  });
});

describe("crash", () => {
  const EFFECTS: EffectFields[] = [
    ["save", "one", undefined],
    ["send", 1, 1, "Raft.x", "1"],
    apply(1, "c"),
    ["save", "two", "snap"],
    ["send", 2, 1, "Raft.x", "2"],
    state(1, false),
  ];
  const SAVED = [undefined, "one", "one", "one", "two", "two", "two"];
  /** Server 0 causes all of these effects in one event, 200 ms after its first boot. Server 1 echoes requests. */
  const once = (): Behaviour => {
    let boots = 0;
    return (boot) => {
      if (boot.me === 1) return echoing(boot);
      return (boots++ === 0 ? followPlans({ 0: [[200, ...EFFECTS]] }) : silent)(boot);
    };
  };

  test.each([0, 1, 2, 3, 4, 5, 6])("within an event keeps its first %i effects, and no more", async (kept) => {
    const lone = new LoneCluster(once(), { servers: 2 });
    await lone.play(async (cluster) => {
      cluster.crashWithin(0, (effects) => (effects.length === EFFECTS.length ? kept : undefined));
      await cluster.sleep(400);
      expect(cluster.server(0)).toMatchObject({ isUp: false, applied: 0, term: 0 });
      cluster.restart(0);
      await cluster.sleep(8_000);
    });
    expect(lone.events("crash")).toMatchObject([{ server: 0, incarnation: 1, kept, cut: EFFECTS.length - kept }]);
    expect(lone.events("save", 0).map((save) => save.state)).toEqual(
      ["one", "two"].slice(0, kept < 1 ? 0 : kept < 4 ? 1 : 2),
    );
    // Requests sent before the crash still arrive, but their replies are lost.
    const sent = kept < 2 ? 0 : kept < 5 ? 1 : 2;
    expect(lone.heardBy(1, "request")).toHaveLength(sent);
    expect(lone.events("lose").map(({ part, why }) => `${part} ${why}`)).toEqual(Array(sent).fill("reply down"));
    expect(lone.heardBy(0, "reply")).toEqual([]);
    expect(lone.heardBy(0, "noreply")).toEqual([]);
    // The restarted server reads the state that it saved before the crash.
    const [, again] = lone.heardBy(0, "boot").map(({ fields }) => JSON.parse(fields[0]) as object);
    expect(again).toMatchObject(kept === 0 ? {} : { state: SAVED[kept], ...(kept >= 4 ? { snapshot: "snap" } : {}) });
    expect("state" in again).toBe(kept > 0);
    expect("snapshot" in again).toBe(kept >= 4);
  });

  test("never calls kill, and cancels the server's timers", async () => {
    const lone = new LoneCluster(followPlans({ 0: [[500, ["log", "log", "never"]]] }));
    await lone.play(async (cluster) => {
      cluster.crash(0);
      cluster.restart(0);
      await cluster.sleep(100);
      cluster.crash(0);
      await cluster.sleep(1_000);
    });
    expect(lone.heard.filter(({ kind }) => kind === "kill")).toEqual([]);
    expect(lone.events("fire")).toEqual([]);
    expect(lone.events("crash")[0]).toMatchObject({ kept: 0, cut: 0 });
    expect(lone.events("boot", 0).map(({ incarnation }) => incarnation)).toEqual([1, 2]);
  });

  test("is planned once: the next incarnation doesn't crash by itself", async () => {
    const lone = new LoneCluster(followPlans({ 0: [[10, ["log", "log", "fired"]]] }), { servers: 1 });
    await lone.play(async (cluster) => {
      cluster.crash(0);
      cluster.restart(0);
      cluster.crashWithin(0, () => 0);
      await cluster.sleep(1);
      cluster.restart(0);
      await cluster.sleep(100);
      expect(cluster.server(0).isUp).toBe(true);
    });
    expect(lone.events("crash")).toHaveLength(2);
  });

  test("a timer from before the crash never fires a new timer with the same id", async () => {
    const lone = new LoneCluster(followPlans({ 0: [[500, ["log", "log", "fired"]]] }), { servers: 1 });
    await lone.play(async (cluster) => {
      await cluster.sleep(300);
      cluster.crash(0);
      cluster.restart(0);
      await cluster.sleep(1_000);
    });
    const [, again] = lone.events("boot");
    const [fire, ...others] = lone.events("fire");
    expect(others).toEqual([]);
    expect(fire.atUs - again.atUs).toBeGreaterThanOrEqual(500_000);
  });

  test("each server and each restart gets different random numbers", async () => {
    const lone = new LoneCluster(silent);
    await lone.play(async (cluster) => {
      cluster.crash(0);
      cluster.restart(0);
      await cluster.sleep(1);
    });
    const dice = lone.heard.map(({ fields }) => (JSON.parse(fields[0]) as Boot).dice);
    expect(new Set(dice.map(({ key }) => key)).size).toBe(4);
  });

  test("a call to a server that crashes while handling it settles, and the restarted server serves calls", async () => {
    const behaviour: Behaviour = ({ me }) =>
      me === 1 ? () => [] : followPlans({ 0: [[200, ["send", 1, 1, "Raft.x", "1"]]] })({ me } as never);
    const lone = new LoneCluster(behaviour, { servers: 2 });
    await lone.play(async (cluster) => {
      await cluster.until(() => lone.heardBy(1, "request").length > 0, 1_000);
      cluster.crash(1);
      cluster.restart(1);
      await cluster.sleep(7_001);
    });
    const [{ atUs }] = lone.events("noreply", 0);
    expect(atUs).toBeLessThanOrEqual(lone.events("send")[0].atUs + 7_000_000);
    expect(lone.heardBy(0, "noreply").map(({ fields }) => fields)).toEqual([["1"]]);
  });
});

describe("pause", () => {
  /**
   * Server 0 has two timers and an RPC pending while it is paused. Server 1 replies after 20 ms, and sends server 0 two
   * requests.
   */
  const behaviour: Behaviour = (boot) => {
    if (boot.me === 0)
      return followPlans({
        0: [
          [
            200,
            ["arm", 8, 90_000],
            ["arm", 9, 60_000],
            ["send", 1, 2, "Raft.x", '"slow"'],
            ["send", 2, 1, "Raft.x", '"fast"'],
          ],
        ],
      })(boot);
    if (boot.me === 2) return () => [];
    return ({ kind, fields }) =>
      kind === "request"
        ? [
            ["send", 1, 0, "Raft.y", '"first"'],
            ["answer", Number(fields[0]), '"answer"'],
          ]
        : [];
  };

  async function playPause(forMs: number): Promise<LoneCluster> {
    const lone = new LoneCluster(behaviour);
    await lone.play(async (cluster) => {
      await cluster.until(() => lone.events("send", 0).length > 0, 1_000);
      cluster.pause(0);
      const before = lone.heard.length;
      await cluster.sleep(forMs);
      expect(lone.heard.slice(before).filter(({ server }) => server === 0)).toEqual([]);
      expect(cluster.claimant()).toBeUndefined();
      cluster.resume(0);
      await cluster.sleep(8_000);
    });
    return lone;
  }

  const heardAfter = (lone: LoneCluster): string[] =>
    lone.heard
      .filter(({ server, nowUs }) => server === 0 && nowUs >= lone.events("resume")[0].atUs)
      .map(({ kind, fields }) => (kind === "request" ? kind : `${kind} ${fields[0]}`));

  test("resume immediately delivers messages in arrival order, then fires overdue timers by due time", async () => {
    const lone = await playPause(100);
    const arrived = lone.trace.events.filter(({ kind }) => kind === "return" || kind === "deliver");
    const order = arrived
      .filter((event) => "server" in event && event.server === 0)
      .map(({ kind }) => (kind === "return" ? "reply 2" : "request"));
    expect(heardAfter(lone).slice(0, 4)).toEqual([...order, "fire 9", "fire 8"]);
    const [{ atUs }] = lone.events("resume");
    expect(
      lone
        .events("fire", 0)
        .slice(-2)
        .map((fire) => fire.atUs),
    ).toEqual([atUs, atUs]);
  });

  test("calls still time out, and the timeout is delivered with the messages on resume", async () => {
    const lone = await playPause(7_500);
    expect(heardAfter(lone)).toEqual([expect.any(String), expect.any(String), "noreply 1", "fire 9", "fire 8"]);
  });

  test("a timer that isn't due yet keeps its due time", async () => {
    const lone = await playPause(20);
    const [sent] = lone.events("send", 0);
    const [nine, eight] = lone.events("fire", 0).slice(-2);
    expect([nine.timer, eight.timer]).toEqual([9, 8]);
    expect(nine.atUs - sent.atUs).toBeGreaterThanOrEqual(60_000);
    expect(nine.atUs - sent.atUs).toBeLessThanOrEqual(61_000);
  });

  test("a timer canceled by a message delivered on resume doesn't fire", async () => {
    const behaviour: Behaviour = ({ me }) =>
      me === 0
        ? ({ kind }) => (kind === "boot" ? [["arm", 1, 150_000]] : kind === "request" ? [["disarm", 1]] : [])
        : ({ kind }) =>
            kind === "boot" ? [["arm", 1, 200_000]] : kind === "fire" ? [["send", 1, 0, "Raft.x", "1"]] : [];
    const lone = new LoneCluster(behaviour, { servers: 2 });
    await lone.play(async (cluster) => {
      cluster.pause(0);
      await cluster.sleep(500);
      cluster.resume(0);
      await cluster.sleep(10);
    });
    expect(lone.heardBy(0, "request")).toHaveLength(1);
    expect(lone.events("fire", 0)).toEqual([]);
  });

  test("a server that is resumed and immediately paused again keeps its queued events in order", async () => {
    const lone = new LoneCluster(behaviour);
    await lone.play(async (cluster) => {
      await cluster.until(() => lone.events("send", 0).length > 0, 1_000);
      cluster.pause(0);
      await cluster.sleep(100);
      cluster.resume(0);
      cluster.pause(0);
      await cluster.sleep(50);
      expect(lone.heardBy(0, "request")).toEqual([]);
      cluster.resume(0);
      await cluster.sleep(10);
    });
    expect(
      heardAfter(lone)
        .map((heard) => heard.split(" ")[0])
        .sort(),
    ).toEqual(["fire", "fire", "reply", "request"]);
    expect(heardAfter(lone).slice(-2)).toEqual(["fire 9", "fire 8"]);
  });
});

test("kill is called on running servers as an event", async () => {
  const lone = new LoneCluster(silent);
  await lone.play(async (cluster) => {
    cluster.crash(1);
    cluster.kill(...cluster.servers);
    await cluster.sleep(1);
  });
  expect(lone.events("kill").map(({ server }) => server)).toEqual([0, 2]);
  expect(lone.events("kill")[0].atUs).toBe(lone.events("crash")[0].atUs);
  expect([0, 1].map((id) => lone.cluster.server(id).killed)).toEqual([true, false]);
  expect(lone.heard.filter(({ kind }) => kind === "kill").map(({ server }) => server)).toEqual([0, 2]);
});

test("a scenario that is abandoned in the instant of its kill kills nobody", async () => {
  const lone = new LoneCluster(silent);
  await lone.play(async (cluster) => {
    cluster.kill(0);
    cluster.abandonScenario();
    cluster.kill(1);
    await cluster.sleep(1);
  });
  expect(lone.events("kill").map(({ server }) => server)).toEqual([1]);
});

describe("a turn that only sets a timer", () => {
  const polling = followPlans({ 0: [[200, ["arm", 2, 10_000]]] });
  const kindsAfterFire = (lone: LoneCluster): string[] =>
    lone.trace.events.slice(lone.events("fire")[0].n).map(({ kind }) => kind);

  test("keeps its events, because tokens count them", async () => {
    const lone = new LoneCluster(polling, { servers: 1 });
    await lone.play((cluster) => cluster.sleep(400));
    expect(kindsAfterFire(lone)).toEqual(["fire", "arm", "fire"]);
  });

  test("is visible to a crash plan", async () => {
    const lone = new LoneCluster(polling, { servers: 1 });
    await lone.play((cluster) => {
      cluster.crashWithin(0, () => 0);
      return cluster.sleep(400);
    });
    expect(kindsAfterFire(lone)).toEqual(["fire", "crash"]);
  });

  test("can't reuse a timer id", async () => {
    const lone = new LoneCluster(followPlans({ 0: [[200, ["arm", 1, 10_000]]] }), { servers: 1 });
    await lone.play((cluster) => cluster.sleep(400));
    expect(kindsAfterFire(lone)).toEqual(["fire", "throw"]);
  });
});

test.each([
  [{}, { maxRaftState: -1 }],
  [
    { maxRaftState: 900, snapshotEvery: 4 },
    { maxRaftState: 900, snapshotEvery: 4 },
  ],
  [{ inspected: () => undefined }, { maxRaftState: -1, isInspected: true }],
])("a server boots with the run's settings: %p", async (options, settings) => {
  const lone = await playExactly(silent, () => undefined, options);
  expect(JSON.parse(lone.heardBy(1, "boot")[0].fields[0])).toEqual({
    role: "raft",
    me: 1,
    servers: 3,
    serial: 2,
    dice: expect.anything(),
    ...settings,
  });
});

test("a request is lost at a server that is down, and one that a paused server holds dies with it", async () => {
  const lone = await playExactly(
    followPlans({ 0: [[1, ["send", 1, 1, "Raft.x", "1"], ["send", 2, 2, "Raft.x", "1"]]] }),
    async (cluster) => {
      cluster.pause(1);
      cluster.crash(2);
      await cluster.sleep(5);
      // The boot is scheduled before the delivery that `resume` schedules.
      void cluster.boot(1);
      cluster.resume(1);
      cluster.crash(1);
      await cluster.sleep(5);
    },
  );
  expect(lone.events("lose")).toMatchObject([{ to: 2, why: "down" }]);
  expect([lone.cluster.isUp(1), lone.heardBy(1, "request")]).toEqual([true, []]);
});

describe("the event loop", () => {
  const CALLS = [[1, ["send", 1, 0, "Raft.x", "1"]]] as const;
  const heard = (lone: LoneCluster): string[] =>
    lone.heard
      .filter(({ server, kind }) => server === 0 && kind !== "boot")
      .map(({ kind, nowUs }) => `${kind} ${nowUs}`);

  test("finishes an interrupted round before it reads the messages of a pause", async () => {
    const lone = await playExactly(followPlans({ 0: [[1, state(1, false)], [1], [2]], 1: CALLS }), async (cluster) => {
      await cluster.until(() => cluster.server(0).term === 1, 9);
      cluster.pause(0);
      await cluster.sleep(4);
      cluster.resume(0);
      await cluster.sleep(1);
    });
    expect(heard(lone)).toEqual(["fire 1000", "fire 5000", "request 5000", "fire 5000"]);
  });

  test("goes on with a round that has woken the scenario", async () => {
    const lone = await playExactly(followPlans({ 0: [[1, state(1, false)], [1]] }), (cluster) =>
      cluster.until(() => cluster.server(0).term === 1, 9).then(() => cluster.sleep(1)),
    );
    expect(heard(lone)).toEqual(["fire 1000", "fire 1000"]);
  });

  test("runs an immediate that another one has set after the next message", async () => {
    const chain: Behaviour =
      () =>
      ({ kind, fields }) => {
        if (kind === "boot") return [["arm", 1, 2_500]];
        return kind === "fire" && Number(fields[0]) < 3 ? [["arm", Number(fields[0]) + 1, 0]] : [];
      };
    const lone = await playExactly(
      (boot) => (boot.me === 0 ? chain : followPlans({ 1: CALLS }))(boot),
      (cluster) => cluster.sleep(9),
    );
    expect(heard(lone)).toEqual(["fire 2500", "fire 2500", "request 3000", "fire 3000"]);
  });

  test.each([
    [{}, [1, 2]],
    [{ hasOwnTimers: true } as const, [2, 1]],
  ])("of a realm with the traits %j orders timers of 1.75 and 1.25 ms as %j", async (mailbox, order) => {
    const lone = await playExactly(followPlans({ 0: [[1.75], [1.25]] }), (cluster) => cluster.sleep(9), { mailbox });
    expect(lone.events("fire").map(({ timer }) => timer)).toEqual(order);
  });

  test("makes a realm's own timers late too", async () => {
    const lone = await playExactly(followPlans({ 0: [[5]] }), (cluster) => cluster.sleep(9), {
      mailbox: { hasOwnTimers: true },
      isPunctual: undefined,
    });
    expect(Math.ceil(lone.events("fire")[0].atUs / 1_000)).toBe(6);
  });
});

test("nothing happens after the run has ended in the middle of a turn", async () => {
  const lone = await playExactly(followPlans({ 0: [[1, apply(1, "a")], [1]] }), (cluster) => {
    cluster.crashWithin(0, () => {
      cluster.unmet("own", [], "", "");
      return 1;
    });
    return cluster.sleep(9);
  });
  expect(lone.trace.events.at(-1)?.kind).toBe("unmet");
});

test("a crash plan sees only turns with effects, and keeps no more effects than there are", async () => {
  const lone = await playExactly(followPlans({ 0: [[1], [2, apply(1, "a")]] }), (cluster) => {
    cluster.crashWithin(0, () => 9);
    return cluster.sleep(9);
  });
  expect(lone.events("crash")).toMatchObject([{ atUs: 2_000, kept: 1, cut: 0 }]);
});

test("the watchdog learns of the latest turn", async () => {
  const watch = { server: -1, atUs: -1 };
  await playExactly(followPlans({ 1: [[5]] }), (cluster) => cluster.sleep(9), { watch });
  expect(watch).toEqual({ server: 1, atUs: 5_000 });
});

test.each([
  [{}, { fields: "{}" }, undefined],
  [
    { inspect: () => '{"a":1}', printedAt: () => ["raft.ts:1:1"], ran: () => ",7" },
    { fields: '{"a":1}', printedAt: ["raft.ts:1:1"] },
    ",7",
  ],
])("an inspection follows each turn, also one that ends in a crash: %#", async (mailbox, seen, ran) => {
  const inspected = jest.fn();
  await playExactly(
    followPlans({ 0: [[1, apply(1, "a")]] }),
    (cluster) => {
      cluster.crashWithin(0, () => 0);
      return cluster.sleep(9);
    },
    { servers: 1, mailbox, inspected },
  );
  expect(inspected.mock.calls.flat()).toEqual([
    { server: 0, ...seen, ran },
    { server: 0, ...seen, ran },
  ]);
});

test("a turn's effects are collected after its microtasks, even if the turn begins in a microtask", async () => {
  const applying: Behaviour = () => () => {
    const effects: EffectFields[] = [];
    queueMicrotask(() => effects.push(apply(1, "a")));
    return effects;
  };
  let host!: Host;
  const real = { clock: new Simulator(), host: (options: HostOptions) => (host = new Host(options)) };
  const lone = new LoneCluster(applying, { real });
  await host.boot(0);
  expect(lone.events("apply")).toHaveLength(1);
});

test("a save reports its own snapshot, measured in UTF-8 bytes", async () => {
  const saves = followPlans({ 1: [[1, ["save", "a", "€"], ["save", "b", undefined]]] });
  const lone = await playExactly(saves, (cluster) => cluster.sleep(9));
  expect(lone.events("save", 1).map(({ snapshot, snapshotBytes }) => [snapshot, snapshotBytes])).toEqual([
    ["€", 3],
    [undefined, undefined],
  ]);
});

test("a second pause doesn't deliver the messages of the first one again", async () => {
  const lone = await playExactly(followPlans({ 0: [[1, ["send", 1, 1, "Raft.x", "1"]]] }), async (cluster) => {
    for (let i = 0; i < 2; i++) {
      cluster.pause(1);
      await cluster.sleep(5);
      cluster.resume(1);
      await cluster.sleep(5);
    }
  });
  expect(lone.heardBy(1, "request")).toMatchObject([{ nowUs: 5_000 }]);
  expect(lone.events("pause", 1)).toMatchObject([{ atUs: 0 }, { atUs: 10_000 }]);
});

test("a call fails within the wait for an unreachable server if its handler crashes", async () => {
  const lone = await playExactly(
    followPlans({ 0: [[1, ["send", 1, 1, "Raft.x", "1"]]] }),
    async (cluster) => {
      await cluster.sleep(5);
      cluster.crash(1);
      await cluster.sleep(100);
    },
    { unreachableMaxMs: 99 },
  );
  expect(lone.heardBy(0, "noreply")).toHaveLength(1);
});
