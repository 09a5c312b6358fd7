import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { ToyFolders, toyRaft } from "../../run/toy.fixture";
import { bootServer } from "./boot-server";
import { assembleVersionedReference } from "../../dev/versioned-reference.fixture";

const folders = new ToyFolders();
afterAll(() => folders.remove());

const reference = join(kitRoot(), "solutions-private", "reference");

/** A server that calls S1 after 100 ms, then prints and saves the reply. */
const caller = folders.add(
  toyRaft(`console.log("disk", persister.readRaftState());
    clearTimeout(setTimeout(() => console.log("cleared"), 50));
    setTimeout(async () => {
      const reply = await peers[1].call("Raft.requestVote", { me });
      console.log(performance.now(), reply);
      persister.save(String(reply));
      applyCh.send({ index: 1, command: await peers[me].call("Raft.requestVote", "own") });
    }, 100);`),
);

test("a test can see a call, reply to it, and read the saved state after a restart", async () => {
  const server = await bootServer({ impl: caller, me: 2, disk: { state: "old" } });
  await server.advance(1_000, () => server.sent.length > 0);
  expect(server.sent).toMatchObject([{ to: 1, method: "Raft.requestVote", args: { me: 2 }, atMs: 100 }]);
  await server.sent[0].reply("yes");
  await expect(server.sent[0].lose()).rejects.toThrow("has already finished");
  await server.advance(2);
  expect(server.applied).toEqual([{ index: 1, command: "own" }]);
  await server.restart();
  expect(server.printed).toEqual(["disk old", "100 yes", "disk yes"]);
  expect(await server.call("Raft.appendEntries", [1])).toEqual([1]);
});

test("a call with no reply times out after 7 s, and replies don't reach a later incarnation", async () => {
  const server = await bootServer({ impl: caller });
  await server.advance(100);
  await server.restart();
  await server.sent[0].reply("late");
  await server.advance(8_000);
  expect(server.printed.slice(2)).toEqual(["7100 undefined"]);
});

test("a server becomes leader when its peers grant their votes, and a key/value server boots too", async () => {
  const peers = ({ args }: { args: { term: number } }) => ({ term: args.term, voteGranted: true, success: true });
  const server = await bootServer({ impl: reference, peers });
  await server.advance(2_000);
  expect(await server.start("x")).toEqual({ index: 1, term: 1, isLeader: true });
  await server.advance(500);
  expect(server.applied).toEqual([{ index: 1, command: "x" }]);
  const service = await bootServer({ impl: reference, lab: "3a", peers });
  await service.advance(2_000);
  expect(service.state.isLeader).toBe(true);
  await expect(service.start("x")).rejects.toThrow("a test can't call start directly");
});

test.each([
  [{ lab: "4b" }, "ReplicatedStore.get", "ErrNoKey"],
  [{ lab: "5a" }, "ShardServer.get", "ErrNoKey"],
  [{ lab: "5a", group: "G2" }, "ShardServer.get", "ErrWrongGroup"],
])("a lone server of %j answers %s with %s", async (options, method, status) => {
  const impl = assembleVersionedReference();
  const server = await bootServer({ impl, servers: 1, ...options });
  await server.advance(2_000, () => server.state.isLeader);
  expect(await server.call(method as never, { key: "k" } as never)).toEqual({ status });
});

test("an error names the student's line", async () => {
  const impl = folders.add(toyRaft(`setTimeout(() => { throw new Error("a bad day"); }, 5);`));
  const server = await bootServer({ impl });
  await expect(server.advance(10)).rejects.toMatchObject({
    message: "The server threw Error: a bad day",
    stack: expect.stringContaining(`${join(impl, "raft.ts")}:5:`),
  });
  const careless = folders.add(toyRaft(`void (async () => { throw new Error("late"); })();`));
  await expect(bootServer({ impl: careless })).rejects.toThrow("The server has an unhandled rejection: Error: late");
  await expect(bootServer()).rejects.toThrow("Not started: lab 2a: the constructor of Raft");
});

test("misuse gives a one-line error", async () => {
  await expect(bootServer({ me: 3 })).rejects.toThrow("me must be below 3");
  await expect(bootServer({ server: 3 } as object)).rejects.toThrow("Did you mean servers?");
  await expect(bootServer({ impl: folders.add("let 1;") })).rejects.toThrow("Your code doesn't compile: raft.ts:1");
  const server = await bootServer({ impl: caller });
  await expect(server.call("Raft.requestVot", {})).rejects.toThrow("Did you mean requestVote?");
  await expect(Promise.all([server.kill(), server.kill()])).rejects.toThrow("Add await before");
});

test("timers and immediates run in Node's order", async () => {
  const code = `setTimeout(() => { console.log("b"); setImmediate(() => console.log("d")); }, 1.9);
    setTimeout(() => console.log("c"), 0);
    setImmediate(() => console.log("a"));`;
  const server = await bootServer({ impl: folders.add(toyRaft(code)) });
  expect(server.printed).toEqual(["a"]);
  await server.advance(2);
  expect(server.printed).toEqual(["a", "b", "c", "d"]);
});
