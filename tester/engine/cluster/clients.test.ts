import { unreliable } from "../net/profile";
import { Clients } from "./clients";
import type { ClusterEngine } from "./cluster";
import { Demands } from "./demands";
import {
  apply,
  asIfReal,
  followPlans,
  playExactly,
  silent,
  state,
  type Behaviour,
  type EffectFields,
  type LoneCluster,
  type LoneOptions,
} from "./lone-cluster.fixture";

/** Servers that reply to each request with its key, if they are useful. S0 is the leader. */
function service(isUseful: boolean): Behaviour {
  return ({ role, me }) => {
    if (role === "clerk") return clerk();
    return ({ kind, fields }): EffectFields[] => {
      if (kind === "boot") return [state(1, me === 0)];
      return kind === "request" && isUseful ? [["answer", Number(fields[0]), fields[2]]] : [];
    };
  };
}

/** A clerk that retries S0 until it gets a reply, and returns that reply as the value. */
function clerk(): (event: { kind: string; fields: string[] }) => EffectFields[] {
  let operation = 0;
  let op = "";
  let key = "";
  let call = 0;
  const ask = (): EffectFields[] => [["send", ++call, 0, "KVServer.x", JSON.stringify(key)]];
  return ({ kind, fields }) => {
    if (kind === "operation") {
      operation = Number(fields[0]);
      [, op, key] = fields;
      return ask();
    }
    if (kind === "noreply") return ask();
    return kind === "reply" ? [["done", operation, op === "get" ? (JSON.parse(fields[1]) as string) : undefined]] : [];
  };
}

function play(
  behaviour: Behaviour,
  script: (clients: Clients, cluster: ClusterEngine) => Promise<unknown>,
  options?: LoneOptions,
): Promise<LoneCluster> {
  return playExactly(behaviour, (cluster) => script(new Clients(cluster, new Demands(cluster)), cluster), {
    role: "kv",
    ...options,
  });
}

test("a clerk's operations are events on its own node, and their results reach the scenario", async () => {
  const lone = await play(service(true), async (clients, cluster) => {
    const [one, other] = await clients.several(2);
    expect([one.id, other.id]).toEqual([3, 4]);
    expect(cluster.name(one.id, other.id)).toBe("C0, C1");
    expect(await clients.get(one, "k")).toBe("k");
    await clients.put(other, "k", "v");
    expect(other.open).toBeUndefined();
    await clients.append(one, "k", "w");
  });
  expect(lone.events("invoke")).toMatchObject([
    { server: 3, operation: 1, op: "get", key: "k" },
    { server: 4, operation: 2, op: "put", key: "k", value: "v" },
    { server: 3, operation: 3, op: "append", key: "k", value: "w" },
  ]);
  expect(lone.events("ok")).toMatchObject([
    { server: 3, operation: 1, value: "k" },
    { server: 4, operation: 2 },
    { server: 3, operation: 3 },
  ]);
  expect(lone.events("unmet")).toEqual([]);
});

test("a clerk has one operation open at a time", async () => {
  await play(service(true), async (clients) => {
    const clerk = await clients.clerk();
    void clerk.get("k");
    await expect(clerk.get("l")).rejects.toThrow("still running another one");
    await clients.answered(clerk);
  });
});

test("an unanswered operation is reported with its clerk and the state of the majority", async () => {
  const lone = await play(service(false), async (clients) => clients.append(await clients.clerk(), "k", "v"));
  const [unmet] = lone.events("unmet");
  expect(unmet).toMatchObject({ demand: "operation", servers: [3, 0, 1, 2] });
  expect(unmet.expected).toMatch(/^an answer to C0's append\("k", "v"\) within \d+ ms$/);
  expect(unmet.got).toMatch(/^none; S0 leads term 1; S0, S1, S2 applied up to index 0/);
});

test("a reply from a minority partition is a violation", async () => {
  const script = (clients: Clients, cluster: ClusterEngine) =>
    clients.clerk().then(async (clerk) => {
      cluster.partition([0, clerk.id], [1, 2]);
      void clerk.get("k");
      await clients.unanswered([clerk], 1_000);
    });
  expect((await play(service(false), script)).events("unmet")).toEqual([]);
  expect((await play(service(true), script)).events("unmet")).toMatchObject([
    {
      demand: "no-answer-without-majority",
      servers: [3],
      expected: expect.stringContaining('C0\'s get("k")') as string,
    },
  ]);
});

test.each([
  [1, 3],
  [3, 1],
])("a scenario can't demand a reply while the clerk's link %i → %i is cut", async (from, to) => {
  const script = play(service(true), async (clients, cluster) => {
    cluster.cut(from, to);
    await clients.get(await clients.clerk(), "k");
  });
  await expect(script).rejects.toThrow("can't reach the majority");
});

test("limits on the longest wait and the average operation time are enforced", async () => {
  const script = (limitMs: number) => async (clients: Clients, cluster: ClusterEngine) => {
    const clerk = await clients.clerk();
    cluster.pause(0);
    void clerk.get("k");
    await cluster.sleep(500);
    cluster.resume(0);
    await clients.answered(clerk);
    expect(clerk.longestMs).toBeGreaterThan(490);
    clients.neverWaitedLongerThan(limitMs, "because");
  };
  expect((await play(service(true), script(600))).events("unmet")).toEqual([]);
  expect((await play(service(true), script(400))).events("unmet")).toMatchObject([
    { demand: "longest-wait", servers: [3], expected: "at most 400 ms for any operation: because" },
  ]);
  const speed = (tookMs: number) => play(service(true), async (clients) => clients.inSpeed(10, tookMs, 33, "because"));
  expect((await speed(330)).events("unmet")).toEqual([]);
  expect((await speed(340)).events("unmet")).toMatchObject([{ demand: "operation-speed", got: "34.0 ms each" }]);
});

test("an edit that would crash a clerk changes nothing: clerks never crash", async () => {
  const lone = await play(service(true), async (clients) => clients.get(await clients.clerk(), "k"), { edits: "x3.1" });
  expect(lone.events("crash")).toEqual([]);
  expect(lone.events("ok")).toHaveLength(1);
});

test("a forbidden reply is detected even if it arrived before the check began", async () => {
  const lone = await play(service(true), async (clients) => {
    const clerk = await clients.clerk();
    await clerk.get("k");
    await clients.unanswered([clerk], 100);
  });
  expect(lone.events("unmet")).toMatchObject([
    {
      demand: "no-answer-without-majority",
      expected: expect.stringMatching(/^no answer to C0's get\("k"\)/) as string,
    },
  ]);
});

// The limits come from docs/students/limits.md. S0 has applied two entries, which adds 500 ms.
test.each<[string, number, () => LoneOptions]>([
  ["a healthy cluster", 22_500, () => ({})],
  ["two servers outside the majority", 36_500, () => ({ servers: 5 })],
  ["a lossy network", 52_500, () => ({ network: unreliable })],
  ["real processes", 53_500, asIfReal],
])("with %s, all clerks must be answered within %i ms", async (_, withinMs, options) => {
  const lone = await play(
    followPlans({ 0: [[1, apply(2, "a")]] }),
    async (clients, cluster) => {
      cluster.disconnect(...cluster.except(0, 1, 2));
      for (const clerk of (await clients.several(3)).slice(1)) void clerk.get("k");
      await cluster.sleep(2);
      await clients.answered();
      throw new Error("the scenario goes on");
    },
    options(),
  );
  const expected = `an answer to C1's get("k"), C2's get("k") within ${withinMs} ms`;
  expect(lone.events("unmet")).toMatchObject([{ atUs: (2 + withinMs) * 1_000, withinMs, expected }]);
});

test("ask waits only for its own clerk", async () => {
  const lone = await play(service(true), async (clients, cluster) => {
    const [one, other] = await clients.several(2);
    cluster.disconnect(other.id);
    void other.get("l");
    expect(await clients.ask(one, "get", "k")).toBe("k");
  });
  expect(lone.events("unmet")).toEqual([]);
  expect(
    (await play(silent, async (clients) => clients.ask(await clients.clerk(), "get", "k"))).events("unmet"),
  ).toHaveLength(1);
});

describe("after operations of 4, 12 and 4 ms", () => {
  type Demand = (clients: Clients, clerks: Awaited<ReturnType<Clients["several"]>>) => unknown;

  async function unmet(demand: Demand, options?: LoneOptions) {
    const lone = await play(
      service(true),
      async (clients, cluster) => {
        clients.neverWaitedLongerThan(0, "there is no clerk yet");
        const clerks = await clients.several(3);
        for (const [i, oneWayUs] of [2_000, 6_000, 2_000].entries()) {
          cluster.become({ ...cluster.network.profile, minUs: oneWayUs, maxUs: oneWayUs });
          await clients.get(clerks[i], "k");
        }
        await demand(clients, clerks);
      },
      options,
    );
    return lone.events("unmet");
  }

  test.each<[string, Demand, object]>([
    [
      "neverWaitedLongerThan",
      (clients) => clients.neverWaitedLongerThan(11, "why"),
      { servers: [4], got: "C1 waited 12 ms" },
    ],
    [
      "inSpeed",
      (clients) => clients.inSpeed(3, 20, 6, "why"),
      { servers: [], expected: "at most 6 ms each for 3 operations in a row: why" },
    ],
    [
      "unanswered",
      (clients, clerks) => clients.unanswered(clerks.slice(1), 9),
      {
        expected: `no answer to C1's get("k"), C2's get("k"), because no majority can be reached`,
        got: "an answer after less than 9 ms",
      },
    ],
  ])("%s fails", async (_, demand, failure) => {
    expect(await unmet(demand)).toMatchObject([failure]);
  });

  test("real processes may take three times as long", async () => {
    expect(await unmet((clients) => clients.neverWaitedLongerThan(4, "why"), asIfReal())).toEqual([]);
    expect(await unmet((clients) => clients.inSpeed(1, 12, 4, "why"), asIfReal())).toEqual([]);
  });
});
