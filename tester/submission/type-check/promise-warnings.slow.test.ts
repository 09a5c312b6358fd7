import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { DEMANDING, KEY_VALUE, withFolder } from "../../engine/runtime/lone-server.fixture";
import { findTypeErrors } from "./type-errors";

const RAFT = readFileSync(join(__dirname, "..", "..", "..", "starter", "raft.ts"), "utf8");

/** Returns the line and text of each warning for a Raft with this extra member. */
function warningsFor(member: string): Promise<string[]> {
  const lines = RAFT.replace("class Raft {", `class Raft {\n${member}`).replace("{ todo,", "{ todo, sleep,");
  return withFolder({ "raft.ts": lines }, (dir) => {
    const { diagnostics, contract, warnings } = findTypeErrors(dir, "raft", DEMANDING.replica, kitRoot());
    expect([...diagnostics, ...contract]).toEqual([]);
    return warnings.map(({ text }) => text.replace(/^warning: /, ""));
  });
}

const LEADS = "private async isLeader(): Promise<boolean> { return this.getState().isLeader; }";
const RESTS = "private rest(ms: number) { return new Promise((resolve) => setTimeout(resolve, ms)); }";

test.each([
  [
    "a loop on a promise",
    `${LEADS} private run() { while (this.isLeader()) this.persist(); }`,
    /^this condition is always true/,
  ],
  [
    "a promise denied",
    `${LEADS} private run() { if (!this.isLeader()) this.persist(); }`,
    /^this condition is always true/,
  ],
  [
    "an async test",
    "private ready() { return this.peers.filter(async () => false); }",
    /^this condition is always true/,
  ],
  ["a pause of the kit's", "private async run() { sleep(10); this.persist(); }", /^this sleep has no effect/],
  [
    "a pause of one's own",
    `${RESTS} private async run() { this.rest(10); this.persist(); }`,
    /^this sleep has no effect/,
  ],
  ["a pause in place", "private run() { new Promise((go) => setTimeout(go, 9)); }", /^this sleep has no effect/],
  [
    "a promise in a text",
    `${LEADS} private run() { console.log(\`leader: \${this.isLeader()}\`); }`,
    /^this string shows a promise/,
  ],
])("warns about %s", async (_, member, expected) => {
  expect(await warningsFor(member)).toEqual([expect.stringMatching(expected)]);
});

test("doesn't warn about valid fire-and-forget calls", async () => {
  const code = `${LEADS} ${RESTS}
    private async elect(): Promise<void> { await sleep(1); await this.rest(1); if (await this.isLeader()) this.persist(); }
    private run(): void {
      void this.elect();
      this.elect();
      for (const peer of this.peers) peer.call("Raft.getState", {});
      this.peers.forEach(async (peer) => { const reply = await peer.call("Raft.getState", {}); if (reply?.isLeader) this.persist(); });
      this.peers.map((peer) => peer.call("Raft.getState", {}).then(() => this.persist()));
      void sleep(5).then(() => this.elect());
      const pending: Promise<void> | undefined = this.peers.length > 1 ? this.elect() : undefined;
      if (pending) void pending;
    }`;
  expect(await warningsFor(code)).toEqual([]);
});

test("warns about a clerk operation that returns too early, but not one that awaits", async () => {
  const readStarterFile = (file: string) => readFileSync(join(kitRoot(), "starter", file), "utf8");
  const warningsOf = (body: string) => {
    const client = readStarterFile("client.ts").replace('todo("3a", "Clerk.put");', body);
    const files = { "raft.ts": RAFT, "server.ts": readStarterFile("server.ts"), "client.ts": client };
    return withFolder(files, (dir) =>
      findTypeErrors(dir, KEY_VALUE, DEMANDING.replica, kitRoot()).warnings.map(({ text }) => text),
    );
  };
  const call = 'this.servers[0]!.call("KVServer.putAppend", { op: "put", key, value })';
  expect(await warningsOf(`${call};`)).toEqual([expect.stringContaining("put returns before this call finishes")]);
  expect(await warningsOf(`await ${call};`)).toEqual([]);
});
