/** Bugs planted in the reference. They and their rules were written before the diagnosis existed. */
import type { Mutant } from "../change";

export const frozen: readonly Mutant[] = [
  {
    name: "refusals-counted-as-votes",
    lab: "2a",
    rule: "majority-elects",
    sin: "A candidate counts every reply to a RequestVote as a vote, even a refusal.",
    source: "Raft §5.2, Figure 2 (Candidates)",
    changes: [
      {
        find: `this.currentTerm !== args.term || !reply.voteGranted) return;`,
        replace: `this.currentTerm !== args.term) return;`,
      },
    ],
  },
  {
    name: "vote-refused-in-a-new-term",
    lab: "2a",
    rule: "vote-where-it-is-free",
    sin:
      "A server adopts the higher term of a RequestVote but refuses the vote. It would grant a retry, but no candidate " +
      "retries.",
    source: "Raft §5.2, Figure 2 (RequestVote 2)",
    changes: [
      {
        find: `    if (args.term > this.currentTerm) this.becomeFollower(args.term);\n    const free`,
        replace: `    if (args.term > this.currentTerm) {
      this.becomeFollower(args.term);
      return { term: this.currentTerm, voteGranted: false };
    }
    const free`,
      },
    ],
  },
  {
    name: "heartbeat-does-not-reset-the-timer",
    lab: "2a",
    rule: "heartbeats-keep-the-peace",
    sin: "A follower doesn't reset its election timer when it hears from its leader.",
    source: "Raft §5.2, Figure 2 (Followers)",
    changes: [
      {
        find: `    this.role = "follower";\n    this.resetElectionTimer();\n    return true;`,
        replace: `    this.role = "follower";\n    return true;`,
      },
    ],
  },
  {
    name: "asks-with-the-term-it-runs-in",
    lab: "2b",
    rule: "request-vote-tells-the-own-log",
    sin: "A candidate sends the term of its election as the term of its last entry.",
    source: "Raft §5.4.1, Figure 2 (RequestVote)",
    changes: [{ find: `      lastLogTerm: this.lastLogTerm(),`, replace: `      lastLogTerm: this.currentTerm,` }],
  },
  {
    name: "previous-term-is-the-leaders-own",
    lab: "2b",
    rule: "append-tells-the-own-log",
    sin: "A leader sends its current term as prevLogTerm, unless there is no previous entry.",
    source: "Raft §5.3, Figure 2 (AppendEntries)",
    changes: [
      {
        find: `      prevLogTerm: this.termAt(prevLogIndex),`,
        replace: `      prevLogTerm: prevLogIndex === 0 ? 0 : this.currentTerm,`,
      },
    ],
  },
  {
    name: "entries-relabelled-on-arrival",
    lab: "2b",
    rule: "entries-stored-as-sent",
    sin: "A follower stores entries with the term of the message that brought them.",
    source: "Raft §5.3, Figure 2 (AppendEntries 4)",
    changes: [
      {
        find: `    this.store(args.prevLogIndex, args.entries);`,
        replace: `    this.store(
      args.prevLogIndex,
      args.entries.map(({ command }) => ({ term: args.term, command })),
    );`,
      },
    ],
  },
  {
    name: "leader-does-not-count-itself",
    lab: "2b",
    rule: "majority-commits",
    sin: "A leader doesn't count its own copy toward a majority, so it needs one follower too many.",
    source: "Raft §5.3, Figure 2 (Leaders)",
    changes: [
      {
        find: `    const index = [...this.matchIndex].sort((a, b) => b - a)[majority];`,
        replace: `    const copies = this.matchIndex.filter((_, peer) => peer !== this.me);
    const index = copies.length === 0 ? this.lastLogIndex() : copies.sort((a, b) => b - a)[Math.min(majority, copies.length - 1)];`,
      },
    ],
  },
  {
    name: "follower-keeps-what-it-is-asked-to-start",
    lab: "2b",
    rule: "start-keeps-its-word",
    sin: "On a follower, start reports that the server isn't the leader, but appends the command to the log anyway.",
    source: "Raft §5.3, Figure 2 (Leaders)",
    changes: [
      {
        find: `    if (this.role !== "leader" || this.killed) return { index: 0, term, isLeader: false };
    this.log.push({ term, command });
    this.persist();`,
        replace: `    if (this.killed) return { index: 0, term, isLeader: false };
    this.log.push({ term, command });
    this.persist();
    if (this.role !== "leader") return { index: 0, term, isLeader: false };`,
      },
    ],
  },
  {
    name: "new-leader-applies-all-again",
    lab: "2b",
    rule: "applied-once-in-order",
    sin: "A new leader resets lastApplied along with its leader state, and applies the log again.",
    source: "Raft §5.3, Figure 2 (All Servers)",
    changes: [
      {
        find: `    this.role = "leader";\n    this.nextIndex`,
        replace: `    this.role = "leader";\n    this.lastApplied = this.lastIncludedIndex;\n    this.nextIndex`,
      },
    ],
  },
  {
    name: "saves-every-second-change",
    lab: "2c",
    rule: "saved-before-answered",
    sin: "Only every second change to the persistent state is saved.",
    source: "Raft §5.5, Figure 2 (Persistent state)",
    changes: [
      { find: `  private killed = false;`, replace: `  private killed = false;\n  private changes = 0;` },
      {
        find: `    const state = JSON.stringify({ currentTerm,`,
        replace: `    if (snapshot === undefined && ++this.changes % 2 === 0) return;\n    const state = JSON.stringify({ currentTerm,`,
      },
    ],
  },
  {
    name: "restored-entries-take-the-current-term",
    lab: "2c",
    rule: "restored-as-saved",
    sin: "After a restart, a server gives all its entries the term that it was in.",
    source: "Raft §5.5, Figure 2 (log[])",
    changes: [
      {
        find: `    this.log = saved.log;`,
        replace: `    this.log = saved.log.map(({ command }) => ({ term: saved.currentTerm, command }));`,
      },
    ],
  },
  {
    name: "empty-log-after-a-snapshot-has-term-zero",
    lab: "2d",
    rule: "positions-count-the-snapshot",
    sin: "When the log is empty after a snapshot, vote requests and vote checks use 0 as its last term.",
    source: "Raft §7, §5.4.1",
    changes: [
      {
        find: `    return this.termAt(this.lastLogIndex());`,
        replace: `    return this.log.length === 0 ? 0 : this.termAt(this.lastLogIndex());`,
      },
    ],
  },
  {
    name: "snapshot-reply-moves-match-to-the-log-end",
    lab: "2d",
    rule: "match-index-is-acknowledged",
    sin: "A follower that replies to an InstallSnapshot counts as having the whole log.",
    source: "Raft §7, Figure 2 (matchIndex)",
    changes: [
      {
        find: `    if (reply !== undefined) this.matchIndex[peer] = Math.max(this.matchIndex[peer], args.lastIncludedIndex);`,
        replace: `    if (reply !== undefined) this.matchIndex[peer] = this.lastLogIndex();`,
      },
    ],
  },
  {
    name: "append-computed-before-the-log",
    lab: "3a",
    rule: "state-from-the-log-alone",
    sin: "The value of an append is computed from the leader's store when it is asked for, and goes through the log as a put.",
    source: "Raft §2, Figure 1",
    changes: [
      {
        file: "server.ts",
        find: `  operate(operation: Operation): Promise<OperationReply> | OperationReply {
    const`,
        replace: `  operate(asked: Operation): Promise<OperationReply> | OperationReply {
    const operation: Operation =
      asked.op === "append" ? { ...asked, op: "put", value: (this.store.get(asked.key) ?? "") + asked.value } : asked;
    const`,
      },
    ],
  },
  {
    name: "table-trimmed-in-the-snapshot",
    lab: "3b",
    rule: "snapshot-holds-the-service",
    sin: "A snapshot includes only the last clerk's entry in the duplicate table.",
    source: "Raft §8",
    changes: [
      {
        file: "server.ts",
        find: `lastRequest: [...this.lastRequest] });`,
        replace: `lastRequest: [...this.lastRequest].slice(-1) });`,
      },
    ],
  },
];
