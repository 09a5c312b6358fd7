import { Clients } from "./clients";
import type { ClusterEngine } from "./cluster";
import { Demands } from "./demands";
import { LoneCluster, state, type Behaviour, type Effect } from "./lone-cluster.fixture";

/** Servers that reply to each request with its key, after `afterMs` if that is given. S0 is the leader. */
function service(isUseful: boolean): Behaviour {
  return ({ role, me }) => {
    if (role === "clerk") return clerk();
    return ({ kind, fields }): Effect[] => {
      if (kind === "boot") return [state(1, me === 0)];
      return kind === "request" && isUseful ? [["answer", Number(fields[0]), fields[2]]] : [];
    };
  };
}

/** A clerk that retries S0 until it gets a reply, and returns that reply as the value. */
function clerk(): (event: { kind: string; fields: string[] }) => Effect[] {
  let operation = 0;
  let op = "";
  let key = "";
  let call = 0;
  const ask = (): Effect[] => [["send", ++call, 0, "KVServer.x", JSON.stringify(key)]];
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

async function play(
  behaviour: Behaviour,
  story: (clients: Clients, cluster: ClusterEngine) => Promise<void>,
): Promise<LoneCluster> {
  const lone = new LoneCluster(behaviour, { role: "kv" });
  await lone.play((cluster) => story(new Clients(cluster, new Demands(cluster)), cluster));
  return lone;
}

test("a clerk's operations are events on its own node, and their results reach the scenario", async () => {
  const lone = await play(service(true), async (clients, cluster) => {
    const [one, other] = await clients.several(2);
    expect([one.id, other.id]).toEqual([3, 4]);
    expect(cluster.name(one.id, other.id)).toBe("C0, C1");
    expect(await clients.get(one, "k")).toBe("k");
    await clients.put(other, "k", "v");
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
  expect(unmet.got).toMatch(/^S0 leads term 1, S1 is in term 1, S2 is in term 1; S0 applied up to index 0/);
});

test("a reply from a minority partition is a violation", async () => {
  const story = (clients: Clients, cluster: ClusterEngine) =>
    clients.clerk().then(async (clerk) => {
      cluster.partition([0, clerk.id], [1, 2]);
      void clerk.get("k");
      await clients.unanswered([clerk], 1_000);
    });
  expect((await play(service(false), story)).events("unmet")).toEqual([]);
  expect((await play(service(true), story)).events("unmet")).toMatchObject([
    {
      demand: "no-answer-without-majority",
      servers: [3],
      expected: expect.stringContaining('C0\'s get("k")') as string,
    },
  ]);
});

test("a scenario may demand a reply only for a clerk that can reach the majority", async () => {
  const story = play(service(true), async (clients, cluster) => {
    const clerk = await clients.clerk();
    cluster.cut(1, clerk.id);
    await clients.get(clerk, "k");
  });
  await expect(story).rejects.toThrow("can't reach the majority");
});

test("limits on the longest wait and the average operation time are enforced", async () => {
  const story = (limitMs: number) => async (clients: Clients, cluster: ClusterEngine) => {
    const clerk = await clients.clerk();
    cluster.pause(0);
    void clerk.get("k");
    await cluster.sleep(500);
    cluster.resume(0);
    await clients.answered(clerk);
    expect(clerk.longestMs).toBeGreaterThan(490);
    clients.neverWaitedLongerThan(limitMs, "because");
  };
  expect((await play(service(true), story(600))).events("unmet")).toEqual([]);
  expect((await play(service(true), story(400))).events("unmet")).toMatchObject([
    { demand: "longest-wait", servers: [3], expected: "at most 400 ms for any operation: because" },
  ]);
  const speed = (tookMs: number) => play(service(true), async (clients) => clients.inSpeed(10, tookMs, 33, "because"));
  expect((await speed(330)).events("unmet")).toEqual([]);
  expect((await speed(340)).events("unmet")).toMatchObject([{ demand: "operation-speed", got: "34.0 ms each" }]);
});

test("an edit that would crash a clerk changes nothing: clerks never crash", async () => {
  const lone = new LoneCluster(service(true), { role: "kv", edits: "x3.1" });
  await lone.play(async (cluster) => {
    const clients = new Clients(cluster, new Demands(cluster));
    await clients.get(await clients.clerk(), "k");
  });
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
