import type { Change, Variant } from "../change";
import { refusesWithoutHint } from "./no-hint";

/** A service on a Raft that saves late must look at the state's size again once the applied entries are on disk. */
const measuresAfterSave: readonly Change[] = [
  {
    file: "server.ts",
    find: `      this.apply(msg);\n`,
    replace: `      this.apply(msg);
      clearTimeout(secondLook);
      if (this.maxRaftState === -1 || "snapshot" in msg) continue;
      secondLook = setTimeout(() => {
        if (this.killed || this.persister.raftStateSize() < this.maxRaftState) return;
        this.raft.snapshot(msg.index, this.makeSnapshot());
      }, 50);
`,
  },
  {
    file: "server.ts",
    find: `    for await (const msg of this.applyCh) {\n`,
    replace: `    let secondLook: ReturnType<typeof setTimeout> | undefined;\n    for await (const msg of this.applyCh) {\n`,
  },
];

/** Correct Rafts with a different structure, timing or messages than the reference. */
export const styles: readonly Variant[] = [
  {
    name: "deadlines",
    way:
      "The election deadline doesn't advance while a server leads, so a leader that is deposed after a long time " +
      "starts an election immediately. Figure 2 doesn't say when a leader's election timer starts.",
    folder: "variants/deadlines",
    changes: [],
  },
  {
    name: "peer-loops",
    way:
      "Built from loops: one for elections, which sleeps and then checks whether a message arrived; one for each peer, " +
      "with one message at a time; and a separate one that applies entries.",
    folder: "variants/peer-loops",
    exempt: ["2c/long-wrong-log"],
    changes: [],
  },
  {
    name: "group-commit",
    way:
      "Changes within 2 ms share one save, and every reply waits for it. A leader sends entries that it hasn't saved " +
      "yet, and counts itself once it has (Ongaro's thesis §10.2.1).",
    folder: "variants/group-commit",
    changes: [],
  },
  {
    name: "lease-reads",
    way:
      "Pre-votes, a leader that steps down when it is isolated, and reads that bypass the log. Any server can serve a " +
      "read, using a lease or a majority check (Ongaro's thesis §6.4, §9.6).",
    folder: "variants/lease-reads",
    changes: [],
  },
  {
    name: "background-saves",
    way:
      "Entries are saved in the background while more are sent, with several messages in flight. Replies are separate " +
      "messages that report what is on disk.",
    folder: "variants/background-saves",
    changes: measuresAfterSave,
  },
  {
    name: "sessions-and-pieces",
    way:
      "A loop for each follower, separate heartbeats, snapshots in chunks, a log that keeps a few entries that the " +
      "snapshot covers, and clients that open a session first (Ongaro's thesis §6.3).",
    folder: "variants/sessions-and-pieces",
    exempt: ["2c/long-wrong-log"],
    changes: [],
  },
  {
    name: "ready-loop",
    way:
      "Built like production libraries: logical ticks, messages that wait for the disk, a window for each follower, " +
      "pre-votes, ReadIndex, and snapshots in chunks.",
    folder: "variants/ready-loop",
    changes: [],
  },
  {
    name: "replicators",
    way:
      "A loop for each follower that pipelines once it keeps up, saves that take a random time, elections after 600 to " +
      "1,200 ms, pre-votes, a lease, and snapshots in pieces.",
    folder: "variants/replicators",
    changes: [],
  },
  {
    name: "actor",
    way:
      "One loop drains a mailbox, and a slow disk processes a queue of writes. Elections after 150 to 300 ms, " +
      "pre-votes, pipelining, ReadIndex in rounds, and snapshots in chunks.",
    folder: "variants/actor",
    changes: [],
  },
  {
    name: "role-objects",
    way:
      "An object for each role, elections after 1 to 2 s, pre-votes, a lease, reads at followers, a separate apply " +
      "loop, snapshots in chunks, and sessions.",
    folder: "variants/role-objects",
    changes: [],
  },
  {
    name: "flusher",
    way:
      "A ticker with deadlines, and a flusher that saves entries 10 to 20 ms later. Pipelining, pre-votes, a lease, " +
      "ReadIndex, and snapshots in chunks.",
    folder: "variants/flusher",
    changes: [],
  },
  {
    name: "message-ids",
    way:
      "Built like the C libraries: one-way messages with ids, a tick every 20 ms, pre-votes, reads that wait for a quorum " +
      "of ids, and snapshots in chunks. Followers forward requests to their leader.",
    folder: "variants/message-ids",
    changes: [],
  },
  {
    name: "signals",
    way:
      "A task for each follower that waits on a signal, separate heartbeats, and a writer that saves 2 to 8 ms later. " +
      "Pre-votes, a lease, ReadIndex, and snapshots in chunks.",
    folder: "variants/signals",
    changes: [],
  },
  {
    name: "saves-at-end-of-event",
    way: "An event's changes are saved once, at its end, and the reply waits for that save.",
    folder: "variants/group-commit",
    changes: [
      { find: `const SAVE_AFTER_MS = 2;\n`, replace: `` },
      {
        find: `      setTimeout(() => {\n        this.saving`,
        replace: `      queueMicrotask(() => {\n        this.saving`,
      },
      { find: `      }, SAVE_AFTER_MS);`, replace: `      });` },
      { find: `changes within 2 ms share one save`, replace: `the changes of one event share one save` },
    ],
  },
  {
    name: "outbox",
    way:
      "A pure function maps state and event to the next state and an outbox, which is processed after the save. All " +
      "messages use a single RPC, whose reply is always null.",
    folder: "variants/outbox",
    exempt: ["2c/long-wrong-log"],
    changes: [],
  },
  {
    name: "closures",
    way: "No classes: all state is in closures. Rejections carry the conflicting term and index.",
    folder: "variants/closures",
    changes: [],
  },
  {
    name: "own-words",
    way:
      "Renamed RPCs with arrays as arguments and replies, a log stored as two columns, saved state that isn't JSON, " +
      "and snapshots in pieces. The READMEs specify none of these.",
    folder: "variants/own-words",
    exempt: ["2c/long-wrong-log"],
    changes: [],
  },
  {
    name: "calls-itself",
    way:
      "A candidate requests its own vote and a leader sends itself its entries, over the loopback link like any other " +
      "message.",
    changes: [
      {
        find: `    this.matchIndex[this.me] = this.lastLogIndex();
    this.advanceCommitIndex();
    this.replicateToAll();`,
        replace: `    this.replicateToAll();`,
      },
      {
        find: `    this.votedFor = this.me;
    this.persist();
    this.resetElectionTimer();
    const votes = new Set([this.me]);`,
        replace: `    this.votedFor = null;
    this.persist();
    this.resetElectionTimer();
    const votes = new Set<number>();`,
      },
      { find: `    if (this.isMajority(votes.size)) this.becomeLeader();\n    for (`, replace: `    for (` },
      // A leader may get its own request again, which must not start its election timer.
      { find: `    if (voteGranted) {`, replace: `    if (voteGranted && this.role !== "leader") {` },
      { find: `    this.matchIndex[this.me] = this.lastLogIndex();\n    clearTimeout`, replace: `    clearTimeout` },
      {
        find: `    this.role = "follower";\n    this.resetElectionTimer();\n    return true`,
        replace: `    if (this.role === "leader") return true;\n    this.role = "follower";\n    this.resetElectionTimer();\n    return true`,
      },
      {
        find: `    return this.peers.map((_, peer) => peer).filter((peer) => peer !== this.me);`,
        replace: `    return this.peers.map((_, peer) => peer);`,
      },
    ],
  },
  {
    name: "votes-by-promise",
    way:
      "An election is a promise that resolves when a majority has voted. The leader starts slightly after the last " +
      "vote.",
    changes: [
      {
        find: `    const votes = new Set([this.me]);
    const args`,
        replace: `    const args`,
      },
      {
        find: `    if (this.isMajority(votes.size)) this.becomeLeader();
    for (const peer of this.others()) void this.askForVote(peer, args, votes);
  }

  private async askForVote(peer: number, args: RequestVoteArgs, votes: Set<number>): Promise<void> {
    const reply = (await this.peers[peer].call("Raft.requestVote", args)) as RequestVoteReply | undefined;
    if (reply === undefined || this.killed) return;
    if (reply.term > this.currentTerm) return this.becomeFollower(reply.term);
    if (this.role !== "candidate" || this.currentTerm !== args.term || !reply.voteGranted) return;
    votes.add(peer);
    if (this.isMajority(votes.size)) this.becomeLeader();
  }
`,
        replace: `    void this.holdElection(args);
  }

  private async holdElection(args: RequestVoteArgs): Promise<void> {
    const votes = this.others().map((peer) => this.askForVote(peer, args));
    const wins = await this.mostSayYes([Promise.resolve(true), ...votes]);
    if (wins && this.role === "candidate" && this.currentTerm === args.term && !this.killed) this.becomeLeader();
  }

  private async askForVote(peer: number, args: RequestVoteArgs): Promise<boolean> {
    const reply = (await this.peers[peer].call("Raft.requestVote", args)) as RequestVoteReply | undefined;
    if (reply === undefined || this.killed) return false;
    if (reply.term > this.currentTerm) this.becomeFollower(reply.term);
    return reply.voteGranted;
  }

  /** Resolves to true as soon as a majority has voted yes, or to false once all calls have ended without one. */
  private mostSayYes(answers: Promise<boolean>[]): Promise<boolean> {
    let yes = 0;
    return new Promise((resolve) => {
      const counted = answers.map(async (answer) => {
        if (await answer) yes++;
        if (this.isMajority(yes)) resolve(true);
      });
      void Promise.all(counted).then(() => resolve(false));
    });
  }
`,
      },
    ],
  },
  {
    name: "paper-timers",
    way: "The paper's own election timeouts, 150 to 300 ms, with a heartbeat every 40 ms.",
    changes: [
      { find: `const HEARTBEAT_MS = 100;`, replace: `const HEARTBEAT_MS = 40;` },
      { find: `const ELECTION_TIMEOUT_MIN_MS = 250;`, replace: `const ELECTION_TIMEOUT_MIN_MS = 150;` },
      { find: `const ELECTION_TIMEOUT_MAX_MS = 500;`, replace: `const ELECTION_TIMEOUT_MAX_MS = 300;` },
    ],
  },
  {
    name: "three-entries-a-message",
    way: "A message carries at most three entries, and the next three are sent when those are acknowledged.",
    changes: [
      {
        find: `const HEARTBEAT_MS = 100;`,
        replace: `const HEARTBEAT_MS = 100;\nconst ENTRIES_A_MESSAGE = 3;`,
      },
      {
        find: `      entries: this.entriesFrom(prevLogIndex + 1),`,
        replace: `      entries: this.entriesFrom(prevLogIndex + 1).slice(0, ENTRIES_A_MESSAGE),`,
      },
      {
        find: `      this.advanceCommitIndex();\n    } else {`,
        replace: `      this.advanceCommitIndex();
      if (this.nextIndex[peer] <= this.lastLogIndex()) await this.replicate(peer);
    } else {`,
      },
    ],
  },
  {
    name: "all-over-again",
    way: "After a rejection, a leader resends the whole log, preceded by the snapshot if there is one.",
    changes: [
      ...refusesWithoutHint,
      { find: `Math.min(before, reply.retryFrom ?? prevLogIndex)`, replace: `Math.min(before, 1)` },
    ],
  },
  {
    name: "keeps-a-tail",
    way: "Up to five entries that the snapshot covers stay in the log, so slightly lagging followers need no snapshot.",
    changes: [
      {
        find: `const HEARTBEAT_MS = 100;`,
        replace: `const HEARTBEAT_MS = 100;\n/** The number of entries to keep although a snapshot covers them. */\nconst TAIL = 5;`,
      },
      {
        find: `  /** The entries after the snapshot. */
  private log: LogEntry[] = [];
  /** The last entry that the snapshot covers; 0 if there is no snapshot. */
  private lastIncludedIndex = 0;`,
        replace: `  private log: LogEntry[] = [];
  /** The last entry that the snapshot covers; 0 if there is no snapshot. */
  private snapshotIndex = 0;
  /** The last entry that was dropped from the log, at the snapshot's end or up to five before it. */
  private lastIncludedIndex = 0;`,
      },
      {
        find: `    if (index <= this.lastIncludedIndex || this.killed) return;
    const term = this.termAt(index);
    this.log = this.entriesFrom(index + 1);
    this.lastIncludedIndex = index;
    this.lastIncludedTerm = term;
    this.persist(snapshot);`,
        replace: `    if (index <= this.snapshotIndex || this.killed) return;
    const cut = Math.max(this.lastIncludedIndex, index - TAIL);
    const term = this.termAt(cut);
    this.log = this.entriesFrom(cut + 1);
    this.lastIncludedIndex = cut;
    this.lastIncludedTerm = term;
    this.snapshotIndex = index;
    this.persist(snapshot);`,
      },
      {
        find: `      lastIncludedIndex: this.lastIncludedIndex,
      lastIncludedTerm: this.lastIncludedTerm,
      data:`,
        replace: `      lastIncludedIndex: this.snapshotIndex,
      lastIncludedTerm: this.termAt(this.snapshotIndex),
      data:`,
      },
      {
        find: `    this.lastIncludedTerm = snapshotTerm;\n    this.persist(snapshot);`,
        replace: `    this.lastIncludedTerm = snapshotTerm;\n    this.snapshotIndex = snapshotIndex;\n    this.persist(snapshot);`,
      },
      {
        find: `    const { currentTerm, votedFor, log, lastIncludedIndex, lastIncludedTerm } = this;
    const state = JSON.stringify({ currentTerm, votedFor, log, lastIncludedIndex, lastIncludedTerm });`,
        replace: `    const { currentTerm, votedFor, log, lastIncludedIndex, lastIncludedTerm, snapshotIndex } = this;
    const state = JSON.stringify({ currentTerm, votedFor, log, lastIncludedIndex, lastIncludedTerm, snapshotIndex });`,
      },
      {
        find: `      lastIncludedTerm: number;
    };
    this.currentTerm`,
        replace: `      lastIncludedTerm: number;
      snapshotIndex: number;
    };
    this.currentTerm`,
      },
      {
        find: `    this.commitIndex = this.lastIncludedIndex;
    this.lastApplied = this.lastIncludedIndex;`,
        replace: `    this.snapshotIndex = saved.snapshotIndex;
    this.commitIndex = this.snapshotIndex;
    this.lastApplied = this.snapshotIndex;`,
      },
    ],
  },
  {
    name: "loyal-voters",
    way:
      "A leader, or a server that has heard one within the minimum election timeout, ignores vote requests: it neither " +
      "votes nor adopts their term (Raft §6).",
    changes: [
      { find: `  private killed = false;`, replace: `  private killed = false;\n  private heardAtMs = -Infinity;` },
      {
        find: `  requestVote(args: RequestVoteArgs): RequestVoteReply {`,
        replace: `  requestVote(args: RequestVoteArgs): RequestVoteReply {
    const isLoyal = this.role === "leader" || performance.now() - this.heardAtMs < ELECTION_TIMEOUT_MIN_MS;
    if (isLoyal) return { term: this.currentTerm, voteGranted: false };`,
      },
      {
        find: `    this.role = "follower";\n    this.resetElectionTimer();\n    return true`,
        replace: `    this.role = "follower";\n    this.heardAtMs = performance.now();\n    this.resetElectionTimer();\n    return true`,
      },
    ],
  },
  {
    name: "commits-told-at-once",
    way: "A leader announces a commit immediately, instead of with the next entries or heartbeat.",
    changes: [
      {
        find: `    this.commitIndex = index;\n    this.apply();\n  }`,
        replace: `    this.commitIndex = index;\n    this.apply();\n    this.replicateToAll();\n  }`,
      },
      {
        find: `    this.advanceCommitIndex();\n    this.replicateToAll();\n    return { index`,
        replace: `    this.replicateToAll();\n    this.advanceCommitIndex();\n    return { index`,
      },
    ],
  },
  {
    name: "unhurried",
    way:
      "As slow as the time limits allow: elections after 500 to 1,000 ms, four heartbeats a second, entries only in " +
      "heartbeats, and one step back per heartbeat after a rejection.",
    exempt: ["2c/long-wrong-log", "3a/speed", "3b/speed"],
    changes: [
      { find: `const HEARTBEAT_MS = 100;`, replace: `const HEARTBEAT_MS = 250;` },
      { find: `const ELECTION_TIMEOUT_MIN_MS = 250;`, replace: `const ELECTION_TIMEOUT_MIN_MS = 500;` },
      { find: `const ELECTION_TIMEOUT_MAX_MS = 500;`, replace: `const ELECTION_TIMEOUT_MAX_MS = 1_000;` },
      { find: `    this.replicateToAll();\n    return { index`, replace: `    return { index` },
      ...refusesWithoutHint,
      { find: `Math.min(before, reply.retryFrom ?? prevLogIndex)`, replace: `Math.min(before, prevLogIndex)` },
      { find: `      if (this.nextIndex[peer] < before) await this.replicate(peer);\n`, replace: `` },
    ],
  },
  {
    name: "commits-the-term-before-too",
    way:
      "A leader also counts replicas for entries of the immediately preceding term. No server can overwrite those: " +
      "only this leader creates entries of its term, after them, and a server that lacks one has a shorter log with " +
      "the same or an older last term, so a majority rejects it. Figure 8 needs a term in between.",
    changes: [
      {
        find: `this.termAt(index) !== this.currentTerm) return;`,
        replace: `this.termAt(index) < this.currentTerm - 1) return;`,
      },
    ],
  },
];
