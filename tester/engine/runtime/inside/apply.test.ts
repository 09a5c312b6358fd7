import { LoneServer, ofKind, programOf, raftWith, serverWith, throwsIn } from "../lone-server.fixture";

test("an ApplyMsg is an effect, with exactly its fields", async () => {
  const server = await serverWith(`requestVote() {
    this.applyCh.send({ index: 1, command: { a: [1] }, extra: 1 });
    this.applyCh.send({ snapshotTerm: 0, snapshot: "s\\n", snapshotIndex: 3 });
  }`);
  expect(await server.request("Raft.requestVote")).toEqual([
    ["apply", 1, '{"a":[1]}'],
    ["applySnapshot", 3, 0, "s\n"],
    ["answer", 1, "null"],
  ]);
});

test.each([
  ["{ index: 0, command: 1 }", "applyCh.send: index must be an integer from 1 to 2^53 - 1, but is 0"],
  ["{ index: 1.5, command: 1 }", "applyCh.send: index must be an integer from 1 to 2^53 - 1, but is 1.5"],
  ["{ command: 1 }", "applyCh.send: index must be an integer from 1 to 2^53 - 1, but is undefined"],
  [
    "{ snapshot: undefined, snapshotIndex: 1, snapshotTerm: 1 }",
    "applyCh.send: snapshot must be a string, but is undefined",
  ],
  ["null", "applyCh.send needs an ApplyMsg, but got null"],
  [
    "{ snapshot: '', snapshotIndex: 1, snapshotTerm: -1 }",
    "applyCh.send: snapshotTerm must be an integer from 0 to 2^53 - 1, but is -1",
  ],
  ["5", "applyCh.send needs an ApplyMsg, but got 5"],
  ["true", "applyCh.send needs an ApplyMsg, but got true"],
  ["undefined", "applyCh.send needs an ApplyMsg, but got undefined"],
  ["{ index: 1 }", "command passed to applyCh.send at index 1: command is undefined; only JSON values are allowed"],
  [
    "{ index: 2, command: { x: 1n } }",
    "command passed to applyCh.send at index 2: command.x is a BigInt; only JSON values are allowed",
  ],
  ["{ snapshot: {}, snapshotIndex: 1, snapshotTerm: 1 }", "applyCh.send: snapshot must be a string, but is an object"],
  [
    "{ snapshot: '', snapshotIndex: '1', snapshotTerm: 1 }",
    'applyCh.send: snapshotIndex must be an integer from 1 to 2^53 - 1, but is "1"',
  ],
  [
    "{ snapshot: '', snapshotIndex: 1 }",
    "applyCh.send: snapshotTerm must be an integer from 0 to 2^53 - 1, but is undefined",
  ],
])("send(%s) is a misuse, caught or not", async (msg, text) => {
  const server = await serverWith(`requestVote() { try { this.applyCh.send(${msg}); } catch {} }`);
  expect(throwsIn(await server.request("Raft.requestVote"))).toMatchObject([{ how: "misuse", text }]);
});

const KV = {
  "raft.ts": raftWith(""),
  "client.ts": "export class Clerk {}",
  "server.ts": `import { ApplyChannel } from "raftlab"; import { Raft } from "./raft";
    export class KVServer {
      constructor(servers, me, persister) {
        this.channel = new ApplyChannel();
        this.raft = new Raft(servers, me, persister, this.channel);
        this.read();
      }
      async read() { for await (const msg of this.channel) console.log(msg.index); }
      put(msg) { this.channel.send(msg); this.channel.send({ ...msg, index: msg.index + 1 }); }
      kill() {}
    }`,
};

test("messages sent through an ApplyChannel are also recorded, and are received in order", async () => {
  const server = new LoneServer(await programOf(KV, "kv"));
  await server.boot({ role: "kv" });
  expect(await server.request("KVServer.put", { index: 1, command: "c" })).toEqual([
    ["apply", 1, '"c"'],
    ["apply", 2, '"c"'],
    ["answer", 1, "null"],
    ["log", "log", "1"],
    ["log", "log", "2"],
  ]);
  expect(throwsIn(await server.request("KVServer.put", { index: 0 }))).toMatchObject([{ how: "misuse" }]);
});

test("a slow service reads its channel only when the slow period is over", async () => {
  const server = new LoneServer(await programOf(KV, "kv"));
  await server.boot({ role: "kv" });
  server.nowUs = 10_000;
  await server.event("slow", 50_000);
  server.nowUs = 30_000;
  const effects = await server.request("KVServer.put", { index: 1, command: "c" });
  expect([ofKind(effects, "arm")[0], ofKind(effects, "log")]).toEqual([[1, 30_000], []]);
  server.nowUs = 60_000;
  expect(await server.event("fire", 1)).toContainEqual(["log", "log", "1"]);
});
