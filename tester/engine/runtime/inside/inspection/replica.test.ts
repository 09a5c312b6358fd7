import { ofKind, serverWith, type LoneServer } from "../../lone-server.fixture";

const bootInspected = (members: string): Promise<LoneServer> => serverWith(members, { isInspected: true });

/** Returns what an inspection reports of the protocol's fields. */
const protocolFields = (server: LoneServer): string =>
  server
    .inspect()
    .replace(/,?"all":.*(?=}$)/, "")
    .replace(/^{}$/, "");

function allFields(server: LoneServer): Record<string, string> {
  const { all = [] } = JSON.parse(server.inspect() || "{}") as { all?: [string, string][] };
  return Object.fromEntries(all.map(([name, text]) => [name.replace("Raft.", ""), text]));
}

const FIGURE_2 = `
  begin() {
    Object.assign(this, { currentTerm: 1, votedFor: null, log: [], commitIndex: 0, secret: "x", role: "follower" });
  }`;

test("own fields with Figure 2's names are reported first in full, then only when they change", async () => {
  const server = await bootInspected(`${FIGURE_2}
    requestVote() { this.currentTerm = 2; this.votedFor = 1; return 1; }`);
  expect(JSON.parse(protocolFields(server))).toEqual({
    currentTerm: 1,
    votedFor: null,
    commitIndex: 0,
    role: "follower",
    log: [0],
  });
  expect(protocolFields(server)).toBe("");
  await server.request("Raft.requestVote");
  expect(JSON.parse(protocolFields(server))).toEqual({ currentTerm: 2, votedFor: 1 });
});

test("for a log in a custom class, its numeric fields and array lengths are reported", async () => {
  const server = await bootInspected(`
    begin() { this.log = { base: 4, name: "x", ops: [1, 2], get last() { throw new Error("no getter runs"); } }; }`);
  expect(protocolFields(server)).toBe('{"logSizes":{"base":4,"ops":[2]}}');
  expect(protocolFields(server)).toBe("");
});

test("only the log entries after the unchanged prefix are reported", async () => {
  const server = await bootInspected(`${FIGURE_2}
    requestVote({ length, term }) { this.log.length = length; this.log.push({ term, command: "c" }); return 1; }`);
  protocolFields(server);
  await server.request("Raft.requestVote", { length: 0, term: 1 });
  await server.request("Raft.requestVote", { length: 1, term: 1 });
  expect(protocolFields(server)).toBe('{"log":[0,{"term":1,"command":"c"},{"term":1,"command":"c"}]}');
  await server.request("Raft.requestVote", { length: 1, term: 2 });
  expect(protocolFields(server)).toBe('{"log":[1,{"term":2,"command":"c"}]}');
  await server.request("Raft.appendEntries");
  expect(protocolFields(server)).toBe("");
});

test("nothing is reported unless inspection is enabled", async () => {
  expect((await serverWith(FIGURE_2)).inspect()).toBe("");
});

describe("inspection runs none of the submission's code", () => {
  /** Inspects a server, and returns the result and how often the submission's code ran. */
  async function callsOf(members: string): Promise<{ reported: string; calls: unknown }> {
    const server = await bootInspected(`${members} requestVote() { return [globalThis.calls ?? 0]; }`);
    const reported = protocolFields(server);
    const effects = await server.request("Raft.requestVote");
    return { reported, calls: JSON.parse(ofKind(effects, "answer")[0]![1]) };
  }
  const CALLED = "globalThis.calls = (globalThis.calls ?? 0) + 1";

  test.each([
    ["a getter of the class", `get currentTerm() { ${CALLED}; return 1; }`, ""],
    [
      "a getter of the object",
      `begin() { Object.defineProperty(this, "currentTerm", { get() { ${CALLED}; return 1; }, enumerable: true }); }`,
      "",
    ],
    [
      "a toJSON",
      `begin() { this.votedFor = { id: 1, toJSON() { ${CALLED}; return 1; } }; String.prototype.toJSON = () => { ${CALLED}; }; }`,
      '{"votedFor":{"id":1}}',
    ],
    [
      "a proxy's trap",
      `begin() {
        const trap = () => { ${CALLED}; return undefined; };
        const all = { get: trap, has: trap, getOwnPropertyDescriptor: trap, ownKeys: () => { ${CALLED}; return []; } };
        this.log = new Proxy([], all);
        this.nextIndex = Proxy.revocable({}, all).proxy;
        this.matchIndex = [new Proxy({}, all)];
      }`,
      '{"matchIndex":[null]}',
    ],
    [
      "a class's name, a prototype or a map's iterator",
      `begin() {
        const trap = () => { ${CALLED}; };
        this.a = new (class { static get name() { ${CALLED}; } })();
        this.b = Object.create(new Proxy({}, { getPrototypeOf: trap, getOwnPropertyDescriptor: trap }));
        this.c = new Map([[1, { toString: trap, get x() { ${CALLED}; } }]]);
        Object.getPrototypeOf(this.c.entries()).next = Map.prototype.entries = trap;
      }`,
      "",
    ],
    [
      "patched built-ins",
      `begin() {
        const patched = () => { ${CALLED}; return undefined; };
        Object.getOwnPropertyDescriptor = Object.getOwnPropertyNames = Array.isArray = JSON.stringify = patched;
        Object.defineProperty(Object.prototype, "value", { get: patched });
        this.currentTerm = 3;
      }`,
      '{"currentTerm":3}',
    ],
  ])("%s", async (_, members, reported) => {
    expect(await callsOf(members)).toEqual({ reported, calls: [0] });
  });
});

test("private fields, functions, maps and overlong values are omitted", async () => {
  const server = await bootInspected(`#currentTerm = 1;
    begin() {
      this.commitIndex = () => 1;
      this.nextIndex = new Map([[1, 2]]);
      this.role = "leader";
      this.state = "x".repeat(1000);
    }`);
  const reported = JSON.parse(protocolFields(server)) as Record<string, string>;
  expect(Object.keys(reported)).toEqual(["role", "state"]);
  expect(reported["state"]).toHaveLength(120);
});

test("all fields are reported as text when they change, except for the kit's objects", async () => {
  const server = await bootInspected(`
    begin() {
      class Window { owner = null; sent = [{ index: 1 }]; }
      Object.assign(this, { votes: new Set([2]), waiters: new Map([[7, () => {}]]), window: new Window(), timer: undefined });
      this.window.owner = this;
    }
    requestVote() { this.votes.add(0); return 1; }`);
  const first = allFields(server);
  expect(first).toMatchObject({
    votes: "Set(1) {2}",
    waiters: "Map(1) {7 => function}",
    window: "Window {owner: Raft, sent: [{index: 1}]}",
    timer: "undefined",
  });
  expect(Object.keys(first).filter((name) => /peers|persister|applyCh/.test(name))).toEqual([]);
  await server.request("Raft.requestVote");
  expect(allFields(server)).toEqual({ votes: "Set(2) {2, 0}" });
});

test("the text of a large or circular field is bounded", async () => {
  const server = await bootInspected(`begin() {
    this.ring = new Map();
    for (let i = 0; i < 1000; i++) this.ring.set(i, [this.ring, this.ring, "x".repeat(1000)]);
  }`);
  const { ring } = allFields(server);
  expect(ring).toMatch(/^Map\(1000\) {0 => .* more}$/);
  expect(ring!.length).toBeLessThan(1_000);
});
