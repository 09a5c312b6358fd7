import { Randomness } from "../sim/random";
import { Simulator } from "../sim/simulator";
import type { EventOf, EventData, NodeId } from "../trace/event";
import { Calls } from "./calls";
import { Edits } from "../trace/edits";
import { reliable, type NetworkProfile } from "./profile";

interface Settled {
  node: NodeId;
  call: number;
  reply: string | undefined;
  atUs: number;
}

/** Nodes that record what they receive, and reply only when the test says so. */
class Callers {
  readonly sim = new Simulator();
  readonly up = new Map<NodeId, number>([0, 1, 2].map((node) => [node, 1]));
  readonly requests: { node: NodeId; request: number; args: string; atUs: number }[] = [];
  readonly settled: Settled[] = [];
  readonly recorded: (EventData & { atUs: number })[] = [];
  readonly calls: Calls;
  held = 0;
  /** The request handler. */
  handle: (request: number) => void = (request) => this.calls.answer(request, '"yes"');

  constructor(profile: Partial<NetworkProfile> = {}, seed = 1) {
    this.calls = new Calls(
      this.sim,
      (event) => void this.recorded.push({ atUs: this.sim.nowUs, ...event }),
      {
        incarnation: (node) => this.up.get(node),
        held: () => void this.held++,
        request: (node, request, _, args) => {
          this.requests.push({ node, request, args, atUs: this.sim.nowUs });
          this.handle(request);
        },
        settle: (node, call, reply) => void this.settled.push({ node, call, reply, atUs: this.sim.nowUs }),
      },
      new Randomness(seed),
      { ...reliable, minUs: 1_000, maxUs: 1_000, ...profile },
      6_999_000,
      new Edits(),
    );
  }

  call(from: NodeId = 0, to: NodeId = 1, args = '"q"'): number {
    return this.calls.send(from, this.up.get(from)!, to, "Raft.x", args);
  }

  /** Crashes a node the way the host does. */
  crash(node: NodeId): void {
    this.up.delete(node);
    this.calls.forget(node);
  }

  losses(): string[] {
    return this.recorded
      .filter((h): h is EventOf<"lose"> & EventData => h.kind === "lose")
      .map((h) => `${h.part} ${h.why}`);
  }
}

test("a reply settles its call", async () => {
  const callers = new Callers();
  callers.call();
  await callers.sim.run();
  expect(callers.requests).toMatchObject([{ node: 1, request: 1, args: '"q"', atUs: 1_000 }]);
  expect(callers.settled).toEqual([{ node: 0, call: 1, reply: '"yes"', atUs: 2_000 }]);
  expect(callers.recorded).toEqual([
    { atUs: 0, kind: "send", server: 0, to: 1, call: 1, method: "Raft.x", args: '"q"' },
    { atUs: 1_000, kind: "deliver", server: 1, from: 0, call: 1, copy: 0 },
    { atUs: 1_000, kind: "answer", server: 1, to: 0, call: 1, reply: '"yes"' },
    { atUs: 2_000, kind: "return", server: 0, from: 1, call: 1 },
  ]);
  // The call's timeout is canceled.
  expect(callers.sim.nowUs).toBe(2_000);
});

test("requests and bytes are counted, the loopback's too", async () => {
  const callers = new Callers();
  callers.call(0, 0, '"é"');
  await callers.sim.run();
  expect([callers.calls.rpcs, callers.calls.bytes]).toEqual([1, 4 + 5]);
});

test("a call to a slow handler returns undefined at 7,000 ms, and the late reply is dropped", async () => {
  const callers = new Callers();
  callers.handle = (request) => void callers.sim.after(8_000_000, () => callers.calls.answer(request, "1"));
  callers.call();
  await callers.sim.run();
  expect(callers.settled).toEqual([{ node: 0, call: 1, reply: undefined, atUs: 7_000_000 }]);
  expect(callers.losses()).toEqual(["reply late"]);
});

test("a call times out after 7,000 ms if the handler never replies", async () => {
  const callers = new Callers();
  callers.handle = () => undefined;
  callers.call();
  await callers.sim.run();
  expect(callers.settled).toEqual([{ node: 0, call: 1, reply: undefined, atUs: 7_000_000 }]);
});

test("a slow reply is accepted if it arrives before the timeout", async () => {
  const callers = new Callers();
  callers.handle = (request) => void callers.sim.after(6_997_999, () => callers.calls.answer(request, "1"));
  callers.call();
  await callers.sim.run();
  expect(callers.settled).toEqual([{ node: 0, call: 1, reply: "1", atUs: 6_999_999 }]);
});

test.each<[string, (callers: Callers) => void, string[]]>([
  ["is down", (callers) => callers.crash(1), ["request down"]],
  ["is cut off", ({ calls }) => calls.network.links.apply({ verb: "disconnect", nodes: [1] }), ["request cut"]],
  ["crashes in its handler", (callers) => (callers.handle = () => callers.calls.forget(1)), []],
])("a call to a server that %s fails after a random 0–6,999 ms", async (_, injure, losses) => {
  const callers = new Callers();
  injure(callers);
  for (let i = 0; i < 100; i++) callers.call();
  await callers.sim.run();
  expect([...new Set(callers.losses())]).toEqual(losses);
  const instants = callers.settled.filter(({ reply }) => reply === undefined).map(({ atUs }) => atUs);
  expect(Math.max(...instants)).toBeLessThanOrEqual(6_999_000);
  expect(Math.max(...instants)).toBeGreaterThan(6_500_000);
  expect(Math.min(...instants)).toBeLessThan(500_000);
  expect(new Set(instants).size).toBe(100);
});

test("a call whose request is lost fails when the request would have arrived", async () => {
  const callers = new Callers({ losePpm: 1_000_000 });
  callers.call();
  await callers.sim.run();
  expect(callers.settled).toEqual([{ node: 0, call: 1, reply: undefined, atUs: 1_000 }]);
  expect(callers.recorded.slice(1)).toEqual([
    { atUs: 1_000, kind: "lose", call: 1, part: "request", from: 0, to: 1, why: "lost" },
    { atUs: 1_000, kind: "noreply", server: 0, to: 1, call: 1 },
  ]);
});

test("links are checked at each delivery, so a reply can be lost after its request arrives", async () => {
  const callers = new Callers();
  callers.call();
  callers.sim.at(1_500, () => callers.calls.network.links.apply({ verb: "cut", link: [1, 0] }));
  await callers.sim.run();
  expect(callers.requests).toHaveLength(1);
  expect(callers.losses()).toEqual(["reply cut"]);
  expect(callers.settled).toMatchObject([{ reply: undefined }]);
  expect(callers.settled[0].atUs).toBeLessThanOrEqual(7_000_000);
});

test("a one-way cut doesn't block a request in the opposite direction", async () => {
  const callers = new Callers();
  callers.calls.network.links.apply({ verb: "cut", link: [0, 1] });
  callers.call(1, 0);
  await callers.sim.run();
  expect(callers.requests).toMatchObject([{ node: 0 }]);
  expect(callers.losses()).toEqual(["reply cut"]);
});

test("a duplicate is handled twice and settles once: the second reply is late", async () => {
  const callers = new Callers({ duplicatePpm: 1_000_000, duplicateWithinUs: 400_000 });
  let answers = 0;
  callers.handle = (request) => callers.calls.answer(request, `${++answers}`);
  callers.call();
  await callers.sim.run();
  expect(callers.requests).toHaveLength(2);
  expect(callers.settled).toMatchObject([{ reply: "1" }]);
  expect(callers.losses()).toEqual(["reply late"]);
  const copies = callers.recorded.filter((h): h is EventOf<"deliver"> & EventData => h.kind === "deliver");
  expect(copies).toMatchObject([
    { call: 1, copy: 0 },
    { call: 1, copy: 1 },
  ]);
  expect(callers.recorded.at(-2)).toMatchObject({ kind: "answer", server: 1, to: 0, call: 1 });
});

test("a redelivered request settles a call whose original request was blocked", async () => {
  const callers = new Callers({}, 4);
  const capture = callers.calls.network.capture({});
  callers.calls.network.links.apply({ verb: "disconnect", nodes: [1] });
  callers.call();
  callers.sim.at(1_001, () => {
    callers.calls.network.links.apply({ verb: "heal" });
    callers.calls.network.repeat(capture.seen[0]);
  });
  await callers.sim.run();
  expect(callers.settled).toEqual([{ node: 0, call: 1, reply: '"yes"', atUs: 3_001 }]);
});

test("requests of a server that has crashed still arrive; the reply to a dead incarnation vanishes", async () => {
  const callers = new Callers();
  callers.call();
  callers.sim.at(500, () => callers.crash(0));
  callers.sim.at(600, () => void callers.up.set(0, 2));
  await callers.sim.run();
  expect(callers.requests).toHaveLength(1);
  expect(callers.losses()).toEqual(["reply down"]);
  expect(callers.settled).toEqual([]);
});

test("requests reach whichever incarnation is up on delivery", async () => {
  const callers = new Callers();
  callers.call();
  callers.sim.at(100, () => callers.crash(1));
  callers.sim.at(200, () => void callers.up.set(1, 2));
  await callers.sim.run();
  expect(callers.settled).toMatchObject([{ reply: '"yes"', atUs: 2_000 }]);
});

test("a server that crashes while handling a request never replies, even after a restart", async () => {
  const callers = new Callers();
  const mayAnswer: boolean[] = [];
  const ask = (request: number): void => void mayAnswer.push(callers.calls.isHandledBy(1, request));
  callers.handle = (request) => {
    ask(request);
    for (const atUs of [1_999, 2_500, 5_000]) callers.sim.at(atUs, () => ask(request));
  };
  callers.call();
  callers.sim.at(2_000, () => callers.crash(1));
  callers.sim.at(3_000, () => void callers.up.set(1, 2));
  await callers.sim.run();
  expect(mayAnswer).toEqual([true, true, false, false]);
  expect(callers.settled).toMatchObject([{ reply: undefined }]);
  expect(callers.recorded.filter(({ kind }) => kind === "answer")).toEqual([]);
});

test("a request counts as being handled only by its receiver, and only until the reply", async () => {
  const callers = new Callers();
  callers.handle = () => undefined;
  callers.call(2, 1);
  await callers.sim.run();
  const { request } = callers.requests[0];
  const handlers = (): NodeId[] => [0, 1, 2].filter((node) => callers.calls.isHandledBy(node, request));
  expect(handlers()).toEqual([1]);
  callers.calls.answer(request, "1");
  expect(handlers()).toEqual([]);
});

test("the wait for an unreachable server counts from when the request was sent", async () => {
  const callers = new Callers();
  const { seen } = callers.calls.network.capture({});
  callers.crash(1);
  callers.sim.at(9_000_000, () => void callers.call());
  await callers.sim.run();
  expect(seen[0].unreachableAtUs).toBeGreaterThan(9_001_000);
  expect(callers.settled).toMatchObject([{ atUs: seen[0].unreachableAtUs }]);
});

test("a crash leaves the requests of other servers alone", async () => {
  const callers = new Callers();
  callers.handle = (request) => {
    callers.crash(2);
    callers.calls.answer(request, "1");
  };
  callers.call();
  await callers.sim.run();
  expect(callers.settled).toMatchObject([{ reply: "1" }]);
});

test.each([6_999_999, 8_000_000])("a handler's crash at %i µs neither delays nor repeats the timeout", async (atUs) => {
  const callers = new Callers();
  callers.handle = () => undefined;
  callers.call();
  callers.sim.at(atUs, () => callers.crash(1));
  await callers.sim.run();
  expect(callers.settled).toMatchObject([{ atUs: 7_000_000 }]);
  expect(callers.sim.nowUs).toBe(Math.max(atUs, 7_000_000));
});

test("the loss of a duplicate doesn't fail its call", async () => {
  const callers = new Callers();
  const { seen } = callers.calls.network.capture({});
  callers.call();
  callers.calls.lose({ ...seen[0], copy: 1 }, "lost");
  await callers.sim.run();
  expect(callers.settled).toMatchObject([{ reply: '"yes"' }]);
});

test("a reply is late after the timeout, even if the caller has crashed", async () => {
  const callers = new Callers();
  callers.handle = (request) => void callers.sim.at(8_000_000, () => callers.calls.answer(request, "1"));
  callers.call();
  callers.crash(0);
  await callers.sim.run();
  expect([callers.losses(), callers.settled]).toEqual([["reply late"], []]);
});

test("the nodes hear of a held request, whose call still times out", async () => {
  const callers = new Callers();
  callers.calls.network.hold({});
  callers.call();
  await callers.sim.run();
  expect(callers.held).toBe(1);
  expect(callers.settled).toMatchObject([{ reply: undefined, atUs: 7_000_000 }]);
});

test("a reply is measured in UTF-8 bytes", async () => {
  const callers = new Callers();
  callers.handle = (request) => callers.calls.answer(request, '"€"');
  callers.call(0, 1, "1");
  await callers.sim.run();
  expect(callers.calls.bytes).toBe(1 + 5);
});

test("the time until a crash is noticed depends on the request's own link and number", async () => {
  const callers = new Callers();
  callers.handle = () => callers.crash(1);
  callers.call(2, 1);
  await callers.sim.run();
  expect(callers.settled).toMatchObject([{ atUs: 1_000 + callers.calls.network.crashNoticeUs(2, 1, 0) }]);
});

test("the replies to a request and to its late duplicate carry the call's method and number", async () => {
  const callers = new Callers();
  const { seen } = callers.calls.network.capture({});
  callers.calls.lastCall = 6;
  callers.call(2, 1);
  callers.sim.at(5_000, () => callers.calls.network.repeat(seen[0]));
  await callers.sim.run();
  const reply = { part: "reply", from: 1, to: 2, call: 7, method: "Raft.x" };
  expect(seen.slice(1)).toMatchObject([reply, reply]);
});

test.each([0, 2])("a crash of server %i doesn't make server 1 forget a request", async (node) => {
  const callers = new Callers();
  callers.handle = () => callers.crash(node);
  callers.call();
  await callers.sim.run();
  expect(callers.calls.isHandledBy(1, 1)).toBe(true);
});
