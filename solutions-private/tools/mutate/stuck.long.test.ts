/** Checks what a stuck run says, and which line it frames, for mistakes made in the reference. */
import { findScenario } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import type { Inspected } from "../../../tester/engine/trace/inspected";
import { explain, withRunReport } from "../../../tester/explain/explain";
import { buildCodeContext } from "../../../tester/report/code-context";
import { runOnce } from "../../../tester/run/run-once";
import { buildProgram } from "../../programs/build";

type Change = Parameters<typeof buildProgram>[0]["changes"][number];

const raft = (find: string, replace: string): Change => ({ file: "raft.ts", find, replace });

/** Returns the sentences without times and line numbers, the marked line, and its values. */
async function stuck(test: string, ...changes: Change[]) {
  const [lab, name] = test.split("/");
  const code = await buildProgram({ name: "stuck", changes }, lab === "3a" ? "kv" : "raft");
  const states: Inspected[] = [];
  const { outcome, trace } = await runOnce(new LoadedProgram(code), findScenario(lab, name)!, 1, "", { states });
  const { stuck, site } = buildCodeContext(
    withRunReport({ shown: outcome, trace: trace.jsonlWithin(Infinity), states, code }),
  );
  return {
    says: (stuck ?? [])
      .join(" ")
      .replace(/\d+\.\d{3} s/g, "T")
      .replace(/\.ts:\d+/g, ".ts"),
    line: site?.source[site.line - 1],
    values: site?.values!.map(({ text, value }) => `${text} = ${value}`),
  };
}

const HEARTBEAT = "this.heartbeatTimer = setTimeout(() => this.heartbeat(), HEARTBEAT_MS);";
const REPLICATE = "private async replicate(peer: number): Promise<void> {";

test("a leader that waits for all replies names the one that is missing, and why", async () => {
  const { says, line } = await stuck(
    "2a/absent-followers",
    raft("private heartbeat(): void {", "private async heartbeat(): Promise<void> {"),
    raft(
      "this.replicateToAll();\n    this.heartbeatTimer",
      "await Promise.all(this.others().map((peer) => this.replicate(peer)));\nthis.heartbeatTimer",
    ),
  );
  expect(says).toMatch(/S2 has waited at raft.ts for a reply from S4\. S4 is paused\.$/);
  expect(line).toContain("await Promise.all");
});

test("a timer that is too long is framed where it is set", async () => {
  const { says, line, values } = await stuck(
    "2a/initial-election",
    raft(HEARTBEAT, HEARTBEAT.replace("_MS", "_MS * 20")),
  );
  expect(says).toContain("waits for the 2000 ms timer");
  expect(line).toContain("HEARTBEAT_MS * 20");
  expect(values).toEqual(["HEARTBEAT_MS = 100"]);
});

test("a missing timer isn't blamed on the election timer", async () => {
  const { says, line } = await stuck("2a/initial-election", raft(HEARTBEAT, ""));
  expect(says).not.toContain("raft.ts");
  expect(line).toBeUndefined();
});

test("a flag that stays set leads to the return that skips its reset", async () => {
  const { says, line } = await stuck(
    "2b/disconnected-follower",
    raft(REPLICATE, `busy: boolean[] = [];\n${REPLICATE}\nif (this.busy[peer]) return;\nthis.busy[peer] = true;`),
    raft(
      "as AppendEntriesReply | undefined;",
      "as AppendEntriesReply | undefined;\nif (!reply) return;\nthis.busy[peer] = false;",
    ),
  );
  expect(says).toContain("this.busy[peer] was true at raft.ts.");
  expect(line).toBe("if (!reply) return;");
});

test("votes that elect nobody lead to their count", async () => {
  const { says, line } = await stuck("2a/re-election", raft("this.peers.length / 2;", "this.peers.length / 2 + 1;"));
  expect(says).toMatch(/^S1 got a vote from S0 in term \d+, but didn't become leader\..* S2 is cut off\.$/);
  expect(line).toMatch(/majority/i);
});

test.each([
  [
    "prevLogIndex + args.entries.length);\n      this.nextIndex",
    "prevLogIndex - 1);\n      this.nextIndex",
    "prevLogIndex - 1",
  ],
  ["this.lastApplied < this.commitIndex", "this.lastApplied + 1 < this.commitIndex", "this.lastApplied + 1"],
  ["lastNewIndex));\n      this.apply();", "lastNewIndex));", "lastNewIndex));"],
  ["leaderCommit: this.commitIndex", "leaderCommit: 0", "leaderCommit: 0"],
])("a command that is never applied is followed to the step that fails: %j", async (find, replace, marked) => {
  expect((await stuck("2b/basic-agreement", raft(find, replace))).line).toContain(marked);
});

test("an applier that stops early isn't blamed on a request to an absent follower", async () => {
  const loop = "while (this.lastApplied < this.commitIndex) {";
  const exit = "if (this.lastApplied === 1) return;";
  const { says, line } = await stuck("2b/disconnected-follower", raft(loop, `${loop}\n${exit}`));
  expect(says).not.toContain("has waited");
  expect(line).toBe(exit);
});

test("a slow operation names who waits for a timer", async () => {
  const find = "const reply = await this.ask(operation);";
  const clerk = await stuck("3a/speed", { file: "client.ts", find, replace: `await sleep(60);\n${find}` });
  expect(clerk.says).toMatch(/C0 spends at least 60\.\d ms of that waiting for a timer/);
  expect(clerk.line).toContain("await sleep(60)");
});

test("a clerk that hangs is framed at its innermost wait", async () => {
  const find = "if (tries % this.servers.length === 0) await sleep(ROUND_PAUSE_MS);";
  const { says, line } = await stuck("3a/basic", { file: "client.ts", find, replace: "await new Promise(() => {});" });
  expect(says).toContain("C0 has waited at client.ts, and nothing has woken it.");
  expect(line).toContain("new Promise");
});

test("a stall isn't blamed for an exchange that repeats without effect", async () => {
  const changes = [raft("reply.retryFrom ?? prevLogIndex", "prevLogIndex + 1")];
  const program = new LoadedProgram(await buildProgram({ name: "stuck", changes }, "raft"));
  const { outcome, trace } = await runOnce(program, findScenario("2b", "follower-failure")!, 1, "");
  const shown = { ...outcome, stalls: ["A goroutine was delayed."] };
  expect(explain({ shown, trace: trace.jsonlWithin(Infinity) }).failure!.facts[0]).toMatch(
    / rejected \d+ AppendEntries/,
  );
});

test("a clerk that never leaves its server is framed where it judges a reply", async () => {
  const find = "this.leader = (this.leader + 1) % this.servers.length;";
  const { says, line } = await stuck("3a/basic", { file: "client.ts", find, replace: "" });
  expect(says).toMatch(/^C0 waits for its append\. All \d+ of its requests went to S0,/);
  expect(line).toContain('reply?.status === "ok"');
});

test("a heartbeat that skips the commit is framed where it returns", async () => {
  const find = "const lastNewIndex = ";
  const early = "if (args.entries.length === 0) return { term: this.currentTerm, success: true };";
  const always = raft("if (args.leaderCommit > this.commitIndex) {", "{");
  expect((await stuck("2b/basic-agreement", raft(find, `${early}\n${find}`), always)).line).toContain(early);
});

test("a turn that never ends proves nothing about the server's role", async () => {
  const changes = [
    raft(
      "this.replicateToAll();\n    this.heartbeatTimer",
      "for (let i = 0; i < 5_100; i++) this.replicateToAll();\nthis.heartbeatTimer",
    ),
  ];
  const program = new LoadedProgram(await buildProgram({ name: "stuck", changes }, "raft"));
  const { outcome, trace } = await runOnce(program, findScenario("2a", "initial-election")!, 1, "");
  expect(explain({ shown: outcome, trace: trace.jsonlWithin(Infinity) }).diagnosis!.broken).toEqual([]);
});

test("of two tasks that wait for a signal, neither is blamed", async () => {
  const worker = (name: string) => `async ${name}() {\nawait new Promise(() => {});\nthis.replicateToAll();\n}\n`;
  const workers = raft(REPLICATE, worker("beat") + worker("resend") + REPLICATE);
  const saysWith = async (calls: string) => (await stuck("2a/initial-election", workers, raft(HEARTBEAT, calls))).says;
  expect(await saysWith("this.beat();")).toContain("has waited");
  expect(await saysWith("this.beat(); this.resend();")).not.toContain("has waited");
});

test("a vote that is never cleared isn't blamed on the comparison of the logs", async () => {
  const { line } = await stuck(
    "2a/split-vote-storm",
    raft("this.votedFor = null;", ""),
    raft("private persist(", "persist() {}\nunused("),
    raft("const free =", "const fresh = this.isUpToDate(args);\nconst free ="),
    raft("free && this.isUpToDate(args)", "free && fresh"),
  );
  expect(line).toContain("voteGranted");
});
