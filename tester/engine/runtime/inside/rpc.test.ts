import { ofKind, serverWith, throwsIn } from "../lone-server.fixture";
import { takeEffects, outbox } from "./outbox";
import { createConnect, setCallableClasses, createPeers } from "./rpc";

test("a call is sent, and settles with its reply", async () => {
  const server = await serverWith(`begin() { this.go(); }
    async go() { for (const peer of this.peers) console.log(await peer.call("Raft.requestVote", { term: 1 })); }
    kill() { this.go(); }`);
  expect(await server.event("kill")).toEqual([["send", 2, 0, "Raft.requestVote", '{"term":1}']]);
  expect(await server.event("reply", 1, '{"ok":true}')).toEqual([
    ["log", "log", "{ ok: true }"],
    ["send", 3, 1, "Raft.requestVote", '{"term":1}'],
  ]);
  expect(ofKind(await server.event("noreply", 3), "log")).toEqual([["log", "undefined"]]);
});

test("a call settles once, and an unknown id is ignored", async () => {
  const server = await serverWith(`begin() { this.peers[1].call("Raft.x", 1).then((r) => console.log(r)); }`);
  expect(await server.event("reply", 1, "5")).toHaveLength(1);
  expect(await server.event("reply", 1, "6")).toEqual([]);
  expect(await server.event("noreply", 99)).toEqual([]);
});

test.each([
  ["requestVote(args) { return { got: args }; }", '{"got":{"term":1}}'],
  ["async requestVote(args) { await null; return args.term; }", "1"],
  ["requestVote() {}", "null"],
  ["async requestVote() {}", "null"],
  ["requestVote() { return null; }", "null"],
  ["requestVote() { return { then(done) { done(7); } }; }", "7"],
])("%s answers", async (members, json) => {
  const server = await serverWith(members);
  expect(await server.request("Raft.requestVote", { term: 1 })).toEqual([["answer", 1, json]]);
});

test("a handler may wait as long as it likes", async () => {
  const server = await serverWith("async requestVote() { await raftlab.sleep(9000); return 1; }");
  expect(await server.request("Raft.requestVote")).toEqual([["arm", 1, 9000000]]);
  expect(await server.event("fire", 1)).toEqual([["answer", 1, "1"]]);
});

test("each request gets a fresh copy of its arguments", async () => {
  const server = await serverWith("requestVote(args) { args.list.push(1); return args.list.length; }");
  expect(await server.request("Raft.requestVote", { list: [] })).toEqual([["answer", 1, "1"]]);
  expect(await server.request("Raft.requestVote", { list: [] })).toEqual([["answer", 1, "1"]]);
});

test.each(["requestVote() { throw new Error('no'); }", "async requestVote() { await null; throw new Error('no'); }"])(
  "%s is reported as a thrown error",
  async (members) => {
    const server = await serverWith(members);
    expect(await server.request("Raft.requestVote").then(throwsIn)).toEqual([
      {
        how: "throw",
        text: "Error: no",
        frames: [expect.stringMatching(/^at (async )?Raft\.requestVote \(raft\.ts:13:/)],
      },
    ]);
  },
);

test("inherited and own functions can be called", async () => {
  const server = await serverWith("own = () => 1;", {}, "class Base { inherited() { return 2; } }");
  expect(await server.request("Raft.own")).toEqual([["answer", 1, "1"]]);
});

test("Raft.kill can't, although it is public", async () => {
  const server = await serverWith("");
  expect(throwsIn(await server.request("Raft.kill"))).toMatchObject([
    { code: "no-handler", text: 'called "Raft.kill", but kill is no RPC: only the tester may call it' },
  ]);
});

test.each(["reqVote", "constructor", "toString", "hasOwnProperty", "__proto__", "peers", ""])(
  "Raft.%s can't",
  async (name) => {
    const server = await serverWith("");
    expect(throwsIn(await server.request(`Raft.${name}`))).toEqual([
      {
        how: "misuse",
        code: "no-handler",
        text: `called "Raft.${name}", but class Raft has no public method ${name}`,
        frames: [],
      },
    ]);
  },
);

test("there is no k/v server in lab 2", async () => {
  const server = await serverWith("");
  expect(throwsIn(await server.request("KVServer.get"))[0]?.text).toBe(
    'called "KVServer.get", but this server has no KVServer',
  );
});

test("a student's own test that omits the class is told the method's full name", async () => {
  const server = await serverWith("");
  expect(throwsIn(await server.request("requestVote"))[0]?.text).toBe(
    'called "requestVote", but the name must start with its class, as in "Raft.requestVote"',
  );
});

test.each(["'requestVote'", "'Raft.a\\tb'", "'Raft.a\\nb'", "5", "undefined", "'Clerk.get'"])(
  "call(%s) is reported as a misuse and has no other effect",
  async (method) => {
    const server = await serverWith(`requestVote() { this.peers[0].call(${method}, 1); }`);
    const effects = await server.request("Raft.requestVote");
    expect(effects).toHaveLength(1);
    expect(throwsIn(effects)[0]).toMatchObject({
      how: "misuse",
      text: expect.stringMatching(/^call needs a method/) as string,
    });
  },
);

test("each server has one peer, and a reply of null differs from no reply", async () => {
  const server = await serverWith(
    `requestVote() { for (const peer of this.peers) peer.call("Raft.start", 1).then(console.log); }`,
  );
  expect(ofKind(await server.request("Raft.requestVote"), "send").map(([, to]) => to)).toEqual([0, 1, 2]);
  expect(await server.event("reply", 2, "null")).toEqual([["log", "log", "null"]]);
});

test("a misspelled method is reported by the caller, each time", async () => {
  const server = await serverWith(`requestVote() { this.peers[1].call("Raft.requestVotes", 1); }`);
  const text = 'calls "Raft.requestVotes", but class Raft has no public method requestVotes. Did you mean requestVote?';
  for (let i = 0; i < 2; i++)
    expect(throwsIn(await server.request("Raft.requestVote"))).toMatchObject([{ code: "no-such-method", text }]);
});

test("an argument or a reply that JSON can't carry is reported", async () => {
  const server = await serverWith(
    `asks() { this.peers[1].call("Raft.now", NaN); } now() { return NaN; } async later() { return NaN; }`,
  );
  for (const [method, what] of [
    ["asks", 'RPC argument of "Raft.now": args'],
    ["now", 'reply of "Raft.now": reply'],
    ["later", 'reply of "Raft.later": reply'],
  ]) {
    expect(throwsIn(await server.request(`Raft.${method}`))).toMatchObject([
      { text: expect.stringContaining(`${what} is NaN`) },
    ]);
  }
});

test("a group's peers start at its first server, and connect reaches any server by name", () => {
  setCallableClasses("Raft", ["Shard"]);
  takeEffects();
  for (const peer of [...createPeers(2, 3), ...["S0", "S11"].map(createConnect(12))]) void peer.call("Shard.get", 1);
  expect(Array.from({ length: takeEffects() }, (_, i) => outbox[i]![2])).toEqual([3, 4, 0, 11]);
});

test.each(["S3", "S-1", "S1.5", "S01", "C1", "T1", "S", 1])("connect(%p) is a misuse among three servers", (name) => {
  expect(() => createConnect(3)(name)).toThrow(`from "S0" to "S2", but got ${JSON.stringify(name)}`);
});

test("each reply carries the id of its own request, and may be falsy", async () => {
  const server = await serverWith("async later(ms) { await raftlab.sleep(ms); return ms; }");
  await server.event("request", 7, "Raft.later", "20");
  await server.event("request", 8, "Raft.later", "10");
  expect(await server.event("request", 9, "Raft.requestVote", "false")).toEqual([["answer", 9, "false"]]);
  expect(await server.event("fire", 2)).toEqual([["answer", 8, "10"]]);
  expect(await server.event("fire", 1)).toEqual([["answer", 7, "20"]]);
});

test("a flood of calls is traced to its method", async () => {
  const server = await serverWith(`flood() { for (let i = 0; i < 250; i++) this.peers[1].call("Raft.start", 1); }`);
  await server.request("Raft.flood");
  expect(server.busyFrames()[0]).toContain("Raft.flood");
});
