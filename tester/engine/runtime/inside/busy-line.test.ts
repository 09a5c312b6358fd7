import { serverWith } from "../lone-server.fixture";

test.each([
  ["timeouts", "for (let i = 0; i < 300; i++) setTimeout(() => {}, 0);"],
  ["calls", 'for (let i = 0; i < 300; i++) this.peers[1].call("Raft.requestVote", null);'],
])("records the source line that keeps a server busy: %s", async (_, code) => {
  const server = await serverWith(`requestVote() {
    ${code}
  }`);
  expect(server.busyFrames()).toEqual([]);
  await server.request("Raft.requestVote");
  expect(server.busyFrames()[0]).toMatch(/^at Raft\.requestVote \(raft\.ts:\d+:\d+\)$/);
});

test("for a repeating interval, the busy line is the one that started it", async () => {
  const server = await serverWith("begin() { setInterval(() => {}, 1); }");
  for (let timer = 1; timer < 300; timer++) await server.event("fire", timer);
  expect(server.busyFrames()[0]).toMatch(/^at Raft\.begin/);
});

test("no busy line is recorded for a small number of timers", async () => {
  const server = await serverWith("begin() { for (let i = 0; i < 50; i++) setTimeout(() => {}, 0); }");
  expect(server.busyFrames()).toEqual([]);
});

test("a tick isn't blamed for many RPCs, but a flood of timers gets its own line", async () => {
  const server = await serverWith(`begin() { setInterval(() => {}, 1); }
  requestVote() { for (let i = 0; i < 300; i++) this.peers[1].call("Raft.requestVote", null); }
  appendEntries() { for (let i = 0; i < 20_000; i++) setTimeout(() => {}, 0); }`);
  for (let timer = 1; timer < 300; timer++) await server.event("fire", timer);
  await server.request("Raft.requestVote");
  for (let timer = 300; timer < 600; timer++) await server.event("fire", timer);
  expect(server.busyFrames()[0]).toMatch(/^at Raft\.requestVote/);
  await server.request("Raft.appendEntries");
  expect(server.busyFrames()[0]).toMatch(/^at Raft\.appendEntries/);
});
