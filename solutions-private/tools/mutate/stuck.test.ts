/** Checks what a stuck run says, and which line it frames, for mistakes made in the reference. */
import { findScenario } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/realm/realm";
import type { Inspected } from "../../../tester/engine/trace/inspected";
import { withRunReport } from "../../../tester/explain/explain";
import { codeContextOf } from "../../../tester/report/code-context";
import { runOnce } from "../../../tester/run/run";
import { buildProgram } from "../../programs/build";

type Edit = [file: string, find: string, replace: string];

async function stuck(test: string, ...edits: Edit[]) {
  const [lab, name] = test.split("/");
  const changes = edits.map(([file, find, replace]) => ({ file, find, replace }));
  const code = await buildProgram({ name: "stuck", changes } as never, lab.startsWith("3") ? "kv" : "raft");
  const states: Inspected[] = [];
  const { outcome, trace } = await runOnce(new LoadedProgram(code), findScenario(lab, name)!, 1, "", { states });
  const { stuck, site } = codeContextOf(withRunReport({ shown: outcome, trace: trace.jsonlWithin(Infinity), states, code }));
  const values = site?.values?.map(({ text, value }) => `${text} = ${value}`);
  return { says: stuck?.join(" ").replace(/\d+\.\d{3} s/g, "T").replace(/\.ts:\d+/g, ".ts:N"), line: site?.source[site.line - 1].trim(), values };
}

const HEARTBEAT = "this.heartbeatTimer = setTimeout(() => this.heartbeat(), HEARTBEAT_MS);";
const REPLICATE = "private async replicate(peer: number): Promise<void> {";

test.each<[string, string, ...Edit[]]>([
["await all","2a/absent-followers",["raft.ts","private replicateToAll(): void {","private async replicateToAll(): Promise<void> {"],["raft.ts","void this.replicate(peer);","await this.replicate(peer);"]],
["await before rearm","2a/absent-followers",["raft.ts","private heartbeat(): void {","private async heartbeat(): Promise<void> {"],["raft.ts","this.replicateToAll();\n    this.heartbeatTimer","await Promise.all(this.others().map((peer) => this.replicate(peer)));\n    this.heartbeatTimer"]],
["slow beat","2a/initial-election",["raft.ts",HEARTBEAT,HEARTBEAT.replace("_MS","_MS * 20")]],
["no rearm","2a/initial-election",["raft.ts",HEARTBEAT,""]],
["flag","2b/disconnected-follower",["raft.ts",REPLICATE,`busy: boolean[] = [];\n${REPLICATE}\nif (this.busy[peer]) return;\nthis.busy[peer] = true;`],["raft.ts","if (reply === undefined) {\n      this.nextIndex","if (!reply) return;\nthis.busy[peer] = false;\nif (reply === undefined) {\n      this.nextIndex"]],
["threshold","2a/re-election",["raft.ts","count > this.peers.length / 2","count > this.peers.length / 2 + 1"]],
["no match","2b/basic-agreement",["raft.ts","this.matchIndex[peer], prevLogIndex + args.entries.length)","this.matchIndex[peer], prevLogIndex - 1)"]],
["no advance","2b/basic-agreement",["raft.ts","this.matchIndex[peer] + 1);\n      this.advanceCommitIndex();","this.matchIndex[peer] + 1);"]],
["apply loop","2b/basic-agreement",["raft.ts","this.lastApplied < this.commitIndex","this.lastApplied + 1 < this.commitIndex"]],
["follower apply","2b/basic-agreement",["raft.ts","lastNewIndex));\n      this.apply();","lastNewIndex));"]],
["commit 0","2b/basic-agreement",["raft.ts","leaderCommit: this.commitIndex","leaderCommit: 0"]],
["no follower timer","2a/re-election",["raft.ts","if (this.role === \"leader\") this.resetElectionTimer();",""],["raft.ts","this.role = \"follower\";\n    this.resetElectionTimer();","this.role = \"follower\"; clearTimeout(this.electionTimer);"]],
["never woken","3a/basic",["server.ts","this.answer(msg.index, operation, value);",""]],
["wrong same","3a/basic",["server.ts","waiter.request === request","waiter.request !== request"]],
["clerk sleeps","3a/speed",["client.ts","const reply = await this.ask(operation);","await sleep(60);\nconst reply = await this.ask(operation);"]],
["no kick","3a/speed",["raft.ts","this.advanceCommitIndex();\n    this.replicateToAll();","this.advanceCommitIndex();"]],
["clerk waits","3a/basic",["client.ts","if (tries % this.servers.length === 0) await sleep(ROUND_PAUSE_MS);","await new Promise(() => {});"]],
])("%s", async (name, test, ...edits) => {
  process.stdout.write(name + JSON.stringify(await stuck(test, ...edits), null, 1) + "\n");
});
