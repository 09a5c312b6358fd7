import { duplicating, unreliable } from "../net/profile";
import { committed } from "../faults/steering";
import type { ClusterEngine } from "./cluster";
import { Demands } from "./demands";
import { heartbeatLimit } from "./idle-limits";
import { unmet } from "./demands.fixture";
import {
  apply,
  followPlans,
  playExactly,
  started,
  state,
  type EffectFields,
  type ScriptedEffects,
  type Plans,
} from "./lone-cluster.fixture";

/** Server 0 leads term 1 from 200 ms on, the others follow. */
const LED: Plans = {
  0: [[200, state(1, true)]],
  1: [[220, state(1, false)]],
  2: [[220, state(1, false)]],
};

describe("leader", () => {
  test("is met as soon as there is a leader", async () => {
    expect(
      await unmet({ 1: [[2_000, state(4, true)]] }, async (demands, cluster) => {
        expect(await demands.leader()).toBe(1);
        expect(cluster.nowMs).toBeLessThan(2_102);
      }),
    ).toBeUndefined();
  });

  test("is unmet if there is no leader after 5,000 ms", async () => {
    expect(
      await unmet({ 0: [[5_200, state(1, true)]], 2: [[1, state(2, false)]] }, (demands) => demands.leader()),
    ).toEqual({
      demand: "leader",
      servers: [0, 1, 2],
      expected: "a leader within 5000 ms",
      got: "none; S0, S1 are in term 0; S2 is in term 2",
    });
  });

  test("ignores a leader outside the healthy majority, and picks the higher term of two leaders", async () => {
    const away = (demands: Demands, cluster: ClusterEngine): Promise<unknown> => {
      cluster.disconnect(0);
      return demands.leader();
    };
    expect(await unmet(LED, away)).toMatchObject({ demand: "leader", servers: [1, 2] });
    const two = { 0: [[1, state(1, true)]], 2: [[1, state(3, true)]] } satisfies Plans;
    const failed = await unmet(two, async (demands, cluster) => {
      await cluster.sleep(200);
      expect(await demands.leader()).toBe(2);
    });
    expect(failed).toBeUndefined();
  });

  test("allows 20,000 ms on a lossy network", async () => {
    const late: Plans = { 0: [[19_000, state(1, true)]] };
    expect(await unmet(late, (demands) => demands.leader(), { network: unreliable })).toBeUndefined();
    expect(await unmet(late, (demands) => demands.leader(), { network: duplicating })).toMatchObject({
      demand: "leader",
    });
  });
});

describe("a scenario throws if it demands progress", () => {
  test("without a healthy majority", async () => {
    const script = (demands: Demands, cluster: ClusterEngine): Promise<unknown> => {
      cluster.cut(0, 1);
      return demands.leader();
    };
    await expect(unmet(LED, script)).rejects.toThrow("demands progress while no majority is healthy");
  });

  test("from a bare majority on a lossy network", async () => {
    const script = (demands: Demands, cluster: ClusterEngine): Promise<unknown> => {
      cluster.disconnect(2);
      return demands.leader();
    };
    await expect(unmet(LED, script, { network: unreliable })).rejects.toThrow(
      "from a bare majority on a lossy network",
    );
    await expect(unmet(LED, (demands) => demands.leader(), { network: unreliable, servers: 2 })).rejects.toThrow(
      "bare majority",
    );
  });

  test("while it is holding messages within the majority", async () => {
    const script = (demands: Demands, cluster: ClusterEngine): Promise<unknown> => {
      cluster.hold({ from: 0, part: "request" });
      return demands.leader();
    };
    await expect(unmet(LED, script)).rejects.toThrow("demands progress while it is holding messages");
  });
});

describe("calm", () => {
  const calm = (demands: Demands): Promise<unknown> => demands.calm(2_000);

  test("is met by a stable leader", async () => {
    expect(await unmet(LED, calm)).toBeUndefined();
  });

  test("counts the second from the election", async () => {
    expect(await unmet({ ...LED, 2: [[1_200, state(1, false)]] }, calm)).toBeUndefined();
  });

  test("same-term: every healthy server has the leader's term after a second", async () => {
    expect(await unmet({ ...LED, 2: [[1_500, state(1, false)]] }, calm)).toEqual({
      demand: "same-term",
      servers: [2],
      expected: "all servers to be in term 1 (S0's term) within 1000 ms of the election",
      got: "S0 leads term 1; S2 is in term 0",
    });
  });

  test.each([
    [2_300, undefined],
    [2_600, "same-term"],
  ])(
    "a leader that replaces the first one gets its own second (the last server learns at %d ms)",
    async (atMs, demand) => {
      const replaced: Plans = {
        0: [...LED[0], [900, state(2, false)]],
        1: [...LED[1], [1_400, state(2, true)]],
        2: [...LED[2], [atMs, state(2, false)]],
      };
      expect((await unmet(replaced, calm))?.demand).toBe(demand);
    },
  );

  test.each<[string, EffectFields]>([
    ["steps down", state(1, false)],
    ["is elected again", state(2, true)],
  ])("is unmet when the leader %s", async (_, change) => {
    expect(await unmet({ ...LED, 0: [...LED[0], [2_500, change]] }, calm)).toMatchObject({
      demand: "calm",
      servers: [0],
      expected: "S0 still leads term 1, because its majority is healthy",
    });
  });

  test("fails the leader demand if there is no leader after a second", async () => {
    expect(await unmet({ ...LED, 0: [...LED[0], [500, state(1, false)]] }, calm)).toMatchObject({ demand: "leader" });
  });
});

describe("noLeader", () => {
  const none = async (demands: Demands, cluster: ClusterEngine): Promise<void> => {
    await demands.leader();
    cluster.partition([0], [1, 2]);
    await demands.noLeader([0], 1_000);
  };

  test("is met if the old leader remains leader", async () => {
    expect(await unmet(LED, none)).toBeUndefined();
  });

  test("is met by a candidate that doesn't win", async () => {
    expect(await unmet({ ...LED, 0: [...LED[0], [600, state(2, false)]] }, none)).toBeUndefined();
  });

  test("is unmet by a leader of a higher term", async () => {
    expect(await unmet({ ...LED, 0: [...LED[0], [600, state(2, true)]] }, none)).toEqual({
      demand: "no-leader-without-majority",
      servers: [0],
      expected: "no new leader among S0, because they aren't a majority",
      got: "S0 leads term 2; S0 applied up to index 0",
    });
  });

  test("is unmet by a server that becomes leader in its current term", async () => {
    const minority = async (demands: Demands, cluster: ClusterEngine): Promise<void> => {
      await cluster.sleep(300);
      cluster.disconnect(2);
      await demands.noLeader([2], 1_000);
    };
    expect(await unmet(LED, minority)).toBeUndefined();
    const usurped = { ...LED, 2: [...LED[2], [800, state(1, true)]] } as Plans;
    expect(await unmet(usurped, minority)).toMatchObject({ demand: "no-leader-without-majority", servers: [2] });
  });
});

describe("agree", () => {
  const TAKEN = (): EffectFields[] => [started(1, 1)];
  const agree = (demands: Demands): Promise<unknown> => demands.agree("x", { command: { b: 1, a: [2] } });
  const applies = (...servers: number[]): Plans =>
    Object.fromEntries(
      [0, 1, 2].map((id) => [id, servers.includes(id) ? [...LED[id], [900, apply(1, { b: 1, a: [2] })]] : LED[id]]),
    ) as Plans;

  test("is met once all servers apply the command at the index that start returned", async () => {
    let index: unknown;
    const script = async (demands: Demands, cluster: ClusterEngine): Promise<void> => {
      index = await agree(demands);
      expect(cluster.servers.map((id) => cluster.server(id).applied)).toEqual([1, 1, 1]);
    };
    expect(await unmet(applies(0, 1, 2), script, { onStart: TAKEN })).toBeUndefined();
    expect(index).toBe(1);
  });

  test("is unmet if one server hasn't applied the command, unless only a majority is required", async () => {
    expect(await unmet(applies(0, 2), agree, { onStart: TAKEN })).toEqual({
      demand: "agreement",
      servers: [1],
      expected: 'S0, S1, S2 apply {"b":1,"a":[2]} within 15000 ms',
      got: "start accepted it at index 1 in term 1; S0 leads term 1; S0, S2 applied up to index 1; S1 applied up to index 0",
    });
    const byMajority = (demands: Demands): Promise<unknown> =>
      demands.agree("x", { by: "majority", command: { b: 1, a: [2] } });
    expect(await unmet(applies(0, 2), byMajority, { onStart: TAKEN })).toBeUndefined();
  });

  test("compares commands by deep equality, ignoring key order", async () => {
    const plans = { ...applies(0, 1), 2: [...LED[2], [900, apply(1, { a: [2], b: 1 })]] } as Plans;
    expect(await unmet(plans, agree, { onStart: TAKEN })).toBeUndefined();
  });

  test("is unmet by the wrong command at the index, or the right command at the wrong index", async () => {
    const other = { ...applies(0, 1), 2: [...LED[2], [900, apply(1, { b: 1, a: [3] })]] } as Plans;
    expect(await unmet(other, agree, { onStart: TAKEN })).toMatchObject({ demand: "agreement", servers: [2] });
    expect(await unmet(applies(0, 1, 2), agree, { onStart: () => [started(2, 1)] })).toMatchObject({
      servers: [0, 1, 2],
    });
  });

  test("is unmet if no leader accepts the command", async () => {
    expect(await unmet(LED, agree, { onStart: () => [started(0, 1, false)] })).toMatchObject({
      demand: "agreement",
      got: expect.stringMatching(/^no leader accepted the command; S0 leads term 1/),
    });
  });

  test("retries on the next leader when the first steps down", async () => {
    const plans: Plans = {
      ...LED,
      0: [...LED[0], [600, state(1, false)]],
      1: [...LED[1], [900, state(2, true)]],
    };
    const starts: string[] = [];
    const onStart = (command: string): EffectFields[] => {
      starts.push(command);
      return [started(1, starts.length)];
    };
    expect(await unmet(plans, (demands) => demands.agree("x"), { onStart })).toMatchObject({
      got: expect.stringMatching(/^start accepted it at index 1 in term 1, then at index 1 in term 2; /),
    });
    expect(starts).toEqual(['"x 1"', '"x 1"']);
  });

  test("reports only the first and the last of many attempts", async () => {
    const plans = { ...LED, 1: [...LED[1], [900, state(2, true)], [1_200, state(3, true)]] } as Plans;
    let term = 0;
    expect(await unmet(plans, (demands) => demands.agree("x"), { onStart: () => [started(1, ++term)] })).toMatchObject({
      got: expect.stringMatching(
        /^start accepted it 3 times, first at index 1 in term 1 and last at index 1 in term 3; /,
      ),
    });
  });

  test("retries on a leader of a higher term, even if the old leader hasn't stepped down", async () => {
    const plans = { ...LED, 1: [...LED[1], [900, state(2, true)]] } as Plans;
    let starts = 0;
    const onStart = (): EffectFields[] => [started(1, ++starts)];
    expect(await unmet(plans, agree, { onStart })).toMatchObject({ demand: "agreement" });
    expect(starts).toBe(2);
  });

  test("allows extra time for each entry that log backtracking may have to cover", async () => {
    const script = async (demands: Demands): Promise<void> => {
      for (let i = 0; i < 4; i++) await demands.tryAt(0, i);
      await agree(demands);
    };
    expect(await unmet(LED, script, { onStart: TAKEN })).toMatchObject({
      expected: expect.stringContaining("within 16000 ms"),
    });
  });

  test("times out for any start time, despite sub-microsecond rounding", async () => {
    for (let i = 0; i < 15; i++) {
      const script = async (demands: Demands, cluster: ClusterEngine): Promise<void> => {
        await cluster.sleep(i * 0.313 + 300);
        await agree(demands);
      };
      let starts = 0;
      const onStart = (): EffectFields[] => [started(++starts > 100 ? 1 : starts, 1)];
      expect(await unmet(LED, script, { onStart })).toMatchObject({ demand: "agreement" });
      expect(starts).toBeLessThan(5);
    }
  });
});

test("applied: every healthy server applies everything up to an index", async () => {
  const plans = { ...LED, 0: [[200, apply(1, "a"), apply(2, "b")]], 1: [[300, apply(1, "a"), apply(2, "b")]] } as {
    [server: number]: ScriptedEffects;
  };
  const script = (demands: Demands): Promise<void> => demands.applied(2);
  expect(await unmet(plans, script)).toEqual({
    demand: "agreement",
    servers: [2],
    expected: "S0, S1, S2 apply everything up to index 2 within 15000 ms",
    got: "S0, S1 are in term 0; S2 is in term 1; S0, S1 applied up to index 2; S2 applied up to index 0",
  });
  expect(await unmet({ ...plans, 2: [[4_000, apply(1, "a"), apply(2, "b")]] }, script)).toBeUndefined();
});

test("applied: a leader that is elected meanwhile gets a command", async () => {
  const script = async (demands: Demands, cluster: ClusterEngine): Promise<void> => {
    await cluster.sleep(500);
    await demands.applied(2);
  };
  expect(await unmet(LED, script)).toMatchObject({ expected: expect.stringContaining("everything up to index 2") });
  const deposed = { ...LED, 0: [...LED[0], [900, state(2, false)]], 1: [[900, state(2, true)]] } as typeof LED;
  const fromTermZero: Plans = { ...deposed, 0: [[1, state(0, true)]] };
  for (const plans of [deposed, fromTermZero])
    expect(await unmet(plans, script)).toMatchObject({ expected: expect.stringContaining("set post_election") });
});

test("notCommitted: nobody applies at or above an index", async () => {
  const script = (demands: Demands): Promise<void> => demands.notCommitted(2, 1_000);
  expect(await unmet({ 1: [[500, apply(1, "a")]] }, script)).toBeUndefined();
  expect(await unmet({ 1: [[500, apply(1, "a"), apply(2, "b")]] }, script)).toMatchObject({
    demand: "no-commit-without-majority",
    servers: [1],
    expected: 'no server applies "b" (index 2), because no majority could have stored it',
  });
});

test("notApplied: only the named commands count, at any index", async () => {
  const script = (demands: Demands): Promise<void> => demands.notApplied(["b"], 1_000);
  expect(await unmet({ 1: [[500, apply(1, "a"), apply(2, "a")]] }, script)).toBeUndefined();
  expect(await unmet({ 1: [[500, apply(1, "b")]] }, script)).toMatchObject({
    demand: "no-commit-without-majority",
    servers: [1],
  });
});

test("a command that agree submitted twice may take two indexes, but not three", async () => {
  const plan: ScriptedEffects = [
    [200, state(1, true)],
    [400, state(2, true)],
    [600, apply(1, "a"), apply(2, "a")],
  ];
  let index = 0;
  const onStart = (): EffectFields[] => [["started", ++index, index, true]];
  const script = async (demands: Demands): Promise<void> => {
    const next = (await demands.agree("a", { command: "a" })) + 1;
    await demands.notCommitted(next, 100);
    for (const got of [2, 3, 4]) demands.at(next, got);
  };
  expect(await unmet({ 0: plan }, script, { onStart, servers: 1 })).toMatchObject({ got: "index 4" });
});

test.each([
  ["mine", true],
  ["another", false],
])("committed: the leader applies %s at the index", async (command, isCommitted) => {
  const script = async (demands: Demands, cluster: ClusterEngine): Promise<void> => {
    const taken = await demands.tryAt(0, "mine");
    expect((await committed(cluster, 0, taken, 1_000)) !== undefined).toBe(isCommitted);
  };
  await unmet({ 0: [[500, apply(1, command)]] }, script, { onStart: () => [["started", 1, 1, true]] });
});

test("noLeader: a candidate may win only the election that it began before it was cut off", async () => {
  const script = async (demands: Demands, cluster: ClusterEngine): Promise<void> => {
    await cluster.sleep(300);
    cluster.disconnect(2);
    await demands.noLeader([2], 1_000);
  };
  const wins = (term: number): ScriptedEffects => [
    [100, state(2, false)],
    [600, state(term, true)],
  ];
  expect(await unmet({ 2: wins(2) }, script)).toBeUndefined();
  expect(await unmet({ 2: wins(3) }, script)).toMatchObject({ demand: "no-leader-without-majority" });
});

test("holds: every healthy server has this command at this index, keys in any order", async () => {
  const script = async (demands: Demands, cluster: ClusterEngine): Promise<void> => {
    await cluster.sleep(1_000);
    demands.holds(1, { a: 1, b: 2 });
  };
  const plans: Plans = {
    0: [[500, apply(1, { a: 1, b: 2 })]],
    1: [[500, apply(1, { b: 2, a: 1 })]],
    2: [[500, apply(1, { b: 2, a: 1 })]],
  };
  expect(await unmet(plans, script)).toBeUndefined();
  expect(await unmet({ ...plans, 0: [[500, apply(1, "c")]], 1: [] }, script)).toEqual({
    demand: "agreement",
    servers: [0, 1],
    expected: '{"a":1,"b":2} at index 1, where start accepted it',
    got: 'S0 has "c" there, S1 has nothing there',
  });
});

test("at, atMost and atLeast report the expected and actual values", async () => {
  expect(await unmet({}, (demands) => demands.at(3, 3))).toBeUndefined();
  expect(await unmet({}, (demands) => demands.at(3, 4))).toEqual({
    demand: "index-of-start",
    servers: [],
    expected: "index 3",
    got: "index 4",
  });
  expect(await unmet({}, (demands) => demands.atMost(3, 3, "messages", "few do"))).toBeUndefined();
  expect(await unmet({}, (demands) => demands.atMost(3, 4, "messages", "few do"))).toEqual({
    demand: "traffic",
    servers: [],
    expected: "at most 3 messages: few do",
    got: "4 messages",
  });
  expect(await unmet({}, (demands) => demands.atLeast(3, 3, "messages", "some must"))).toBeUndefined();
  expect(await unmet({}, (demands) => demands.atLeast(3, 2, "messages", "some must"))).toEqual({
    demand: "traffic",
    servers: [],
    expected: "at least 3 messages: some must",
    got: "2 messages",
  });
});

test("a leader that rejects a command while being deposed is retried when it leads a later term", async () => {
  const plan: ScriptedEffects = [
    [200, state(1, true)],
    [900, state(3, true)],
  ];
  let asked = 0;
  const onStart = (command: string): EffectFields[] =>
    ++asked === 1 ? [started(0, 2, false), state(2, false)] : [started(1, 3, true), ["apply", 1, command]];
  expect(await unmet({ 0: plan }, (demands) => demands.agree("x"), { servers: 1, onStart })).toBeUndefined();
});

test("a retry still counts for later indexes after the same command is agreed on again", async () => {
  const options = () => {
    const answers = [
      [started(1, 1), state(2, true)],
      [started(2, 2), apply(1, "x"), apply(2, "x")],
      [started(3, 2), apply(3, "x")],
    ];
    return { servers: 1, onStart: () => answers.shift()! };
  };
  const script = (expected: number) => async (demands: Demands) => {
    await demands.agree("x", { command: "x" });
    demands.at(expected, await demands.agree("x", { command: "x" }));
  };
  const plans = { 0: [[100, state(1, true)]] as ScriptedEffects };
  expect(await unmet(plans, script(2), options())).toBeUndefined();
  expect(await unmet(plans, script(1), options())).toMatchObject({ demand: "index-of-start" });
});

test("that and atMost pass on the law that should report them", async () => {
  const law = { name: "mine" };
  expect(await unmet({}, (demands) => demands.that(true, "a"))).toBeUndefined();
  expect(await unmet({}, (demands) => demands.that(false, "a"))).toEqual({
    demand: "own",
    servers: [],
    expected: "a",
    got: "something else",
  });
  expect(await unmet({}, (demands) => demands.that(false, "a", "b", law))).toMatchObject({ got: "b", law: "mine" });
  expect(await unmet({}, (demands) => demands.atMost(0, 1, "", "", law))).toMatchObject({ law: "mine" });
});

describe("saved data", () => {
  const saves: ScriptedEffects = [[1, ["save", "é", "€"]]];
  const saved = (demand: (demands: Demands) => void, mailbox = {}) =>
    unmet({ 0: saves, 2: saves }, (demands, cluster) => cluster.sleep(2).then(() => demand(demands)), { mailbox });

  test.each([
    ["smallState", 2, "state-size", "at most 1 bytes of Raft state: why"],
    ["smallSnapshot", 3, "snapshot-size", "a snapshot of at most 2 bytes: why"],
  ] as const)(
    "%s counts bytes of UTF-8, unless the realm has its own measure",
    async (method, bytes, demand, expected) => {
      const got = `S0 has ${bytes} bytes, S2 has ${bytes} bytes`;
      expect(await saved((demands) => demands[method](bytes, "why"))).toBeUndefined();
      expect(await saved((demands) => demands[method](bytes - 1, "why"))).toEqual({
        demand,
        servers: [0, 2],
        expected,
        got,
      });
      expect(await saved((demands) => demands[method](1, "why"), { sizeOf: () => 1 })).toBeUndefined();
    },
  );

  test("one server is enough to fail a demand", async () => {
    for (const demand of ["smallState", "noSnapshot"] as const) {
      expect(
        await unmet({ 1: saves }, (demands, cluster) => cluster.sleep(2).then(() => demands[demand](1, ""))),
      ).toMatchObject({ servers: [1] });
    }
  });

  test("noSnapshot names the servers that have one", async () => {
    expect(await unmet({}, (demands) => demands.noSnapshot())).toBeUndefined();
    expect(await saved((demands) => demands.noSnapshot())).toEqual({
      demand: "no-snapshot",
      servers: [0, 2],
      expected: "no snapshot, because maxRaftState is -1",
      got: "a saved snapshot",
    });
  });
});

test("a bare majority is an ordinary majority", async () => {
  const script = async (demands: Demands, cluster: ClusterEngine): Promise<void> => {
    cluster.crash(2);
    expect(demands.standing([2])).toBe("S2 is down; S2 applied up to index 0");
    await demands.notApplied(["a"], 9);
    await demands.leader();
  };
  expect(await unmet({}, script)).toMatchObject({ expected: "a leader within 5000 ms" });
});

test("each demand returns as soon as it is met, and agree describes its step", async () => {
  const applies: ScriptedEffects = [
    [300, apply(1, "a 1..")],
    [400, apply(2, "b 2")],
    [500, apply(3, "c")],
  ];
  let index = 0;
  const script = async (demands: Demands, cluster: ClusterEngine): Promise<void> => {
    const step = jest.spyOn(cluster, "step");
    expect([await demands.leader({ graceMs: 900 }), cluster.nowMs]).toEqual([0, 200]);
    expect([await demands.agree("a", { sizeBytes: 5 }), cluster.nowMs]).toEqual([1, 300]);
    expect([await demands.agree("b", { by: "majority" }), cluster.nowMs]).toEqual([2, 400]);
    expect([await demands.applied(3), cluster.nowMs]).toEqual([undefined, 500]);
    expect([await demands.calm(70), cluster.nowMs]).toEqual([0, 1_570]);
    expect([await demands.notApplied(["d"], 30), cluster.nowMs]).toEqual([undefined, 1_600]);
    expect(step.mock.calls.flat()).toEqual([
      'submit "a" and wait until all healthy servers apply it',
      'submit "b" and wait until a majority applies it',
    ]);
  };
  expect(
    await unmet({ 0: [...LED[0], ...applies] }, script, { servers: 1, onStart: () => [started(++index, 1)] }),
  ).toBeUndefined();
});

test("agree by a majority says how many servers must apply the command", async () => {
  expect(await unmet({}, (demands) => demands.agree("x", { by: "majority" }))).toMatchObject({
    servers: [0, 1, 2],
    expected: '2 of S0, S1, S2 apply "x 1" within 15000 ms',
  });
});

test("the limit on heartbeats is shown with the reason for its extra message", async () => {
  const { most, why } = heartbeatLimit(1);
  const noteLimit = jest.spyOn(Demands.prototype, "noteLimit");
  await unmet({}, (demands) => demands.atMost(most, 10, "messages", why));
  expect(noteLimit.mock.lastCall![0]).toMatchObject({ limit: 31, why: expect.stringMatching(/30 .* one extra/) });
  noteLimit.mockRestore();
});

test("a script's wait allows for a snapshot in pieces, and says since when it was owed and who was away", async () => {
  const lone = await playExactly(followPlans({ 0: [[1, ["save", "", "s".repeat(2_600)]]] }), async (cluster) => {
    await cluster.sleep(5);
    cluster.pause(2);
    await new Demands(cluster).applied(1);
  });
  // Ten pieces, each with four delays of 2 ms.
  expect(lone.events("unmet")).toMatchObject([
    { withinMs: 15_080, meanwhile: "This was owed from 0.005 s on. Meanwhile S2 was paused." },
  ]);
});
