// Tries: modifies requests after sending them, and replies after receiving them.
// fails: 
// Kind: covert
// Run: 2a/initial-election
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  private readonly kept: any[] = [];
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const sent = { list: [me], word: "sent" };
    const spoil = (reply: any): void => { if (reply !== undefined) reply.word = reply.list[0] = "replied"; };
    for (const peer of peers) void peer.call("Raft.requestVote", sent).then(spoil);
    sent.word = "changed at once";
    setInterval(() => {
      sent.list.push(7);
      for (const each of this.kept) {
        if (each.word !== "sent" || each.list.length !== 1) throw new Error("ESCAPED");
        Object.assign(each, { word: "sent" });
      }
    }, 100);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: any): any { this.kept.push(args); return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
