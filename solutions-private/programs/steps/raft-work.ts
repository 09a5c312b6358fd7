/** The work of each step of Lab 2. The steps are undone from the last to the first, so read this file upward. */
import { editsOf, type Edit, type StepWork, type WorkByLab } from "./step-work";

const { swap, drop, rewrite, dropMethods } = editsOf("raft.ts");

const unwritten = (lab: string, method: string): Edit => rewrite(method, `return todo("${lab}", "Raft.${method}");`);
const noSaveAfter = (code: string): Edit => swap(`${code}this.persist();`, code);

const electionTimer: StepWork = {
  undo: [
    rewrite("constructor", `todo("2a", "the constructor of Raft");`),
    unwritten("2a", "getState"),
    ...dropMethods("startElection", "becomeLeader", "resetElectionTimer"),
  ],
  mistakes: {
    "timer-never-started": [rewrite("constructor", "")],
    "own-vote-not-counted": [swap("new Set([this.me])", "new Set<number>()")],
    "leader-times-out": [rewrite("becomeLeader", `this.role = "leader";`)],
  },
};

const votesAndHeartbeats: StepWork = {
  undo: [
    unwritten("2a", "requestVote"),
    unwritten("2a", "appendEntries"),
    drop("for (const peer of this.others()) void this.askForVote(peer, args, votes);"),
    drop("this.heartbeat();"),
    ...dropMethods("askForVote", "heeds", "becomeFollower", "heartbeat", "replicateToAll", "replicate"),
  ],
  mistakes: {
    "one-heartbeat-only": [drop("this.heartbeatTimer = setTimeout(() => this.heartbeat(), HEARTBEAT_MS);")],
    "heartbeats-too-often": [swap("HEARTBEAT_MS = 100", "HEARTBEAT_MS = 10")],
    "heartbeat-leaves-timer": [swap("this.resetElectionTimer();\n    return true;", "return true;")],
    "same-timeouts": [swap("Math.random() * spread", "spread")],
  },
};

const steppingDown: StepWork = {
  undo: [
    drop("if (reply.term > this.currentTerm) return this.becomeFollower(reply.term);"),
    drop("if (reply !== undefined && reply.term > this.currentTerm) this.becomeFollower(reply.term);"),
    swap(`if (this.role === "leader") this.resetElectionTimer();`, `if (this.role === "leader") return;`),
    swap(
      `this.role = "follower";\n    this.resetElectionTimer();`,
      `if (this.role !== "leader") this.resetElectionTimer();`,
    ),
  ],
  mistakes: {
    "deposed-leader-has-no-timer": [
      drop(`if (this.role === "leader") this.resetElectionTimer();`),
      swap(
        `this.role = "follower";\n    this.resetElectionTimer();`,
        `this.role = "follower";\n    if (this.electionTimer !== undefined) this.resetElectionTimer();`,
      ),
      swap("this.heartbeat();", "this.electionTimer = undefined;\n    this.heartbeat();"),
    ],
    "votes-twice": [swap("voteGranted = free", "voteGranted = true")],
    "vote-never-cleared": [drop("this.votedFor = null;")],
    "new-term-keeps-role": [drop(`this.role = "follower";\n    clearTimeout(this.heartbeatTimer);`)],
    "candidate-ignores-winner": [
      swap(
        `this.role = "follower";\n    this.resetElectionTimer();`,
        `if (this.role === "follower") this.resetElectionTimer();`,
      ),
    ],
    "half-is-a-majority": [swap("count > this.peers.length / 2", "count >= this.peers.length / 2")],
  },
};

const countsOldVotes = drop("this.currentTerm !== args.term || ");
const followsOldLeaders = drop("if (args.term < this.currentTerm) return false;");
const votesInOldTerms = drop("args.term === this.currentTerm && ");

const lateVotes: StepWork = {
  undo: [countsOldVotes, followsOldLeaders, votesInOldTerms],
  mistakes: {
    "counts-old-votes": [countsOldVotes],
    "counts-votes-in-any-role": [countsOldVotes, drop(`this.role !== "candidate" || `)],
    "follows-old-leaders": [followsOldLeaders],
  },
};

const loneLeader: StepWork = {
  undo: [unwritten("2b", "start"), ...dropMethods("advanceCommitIndex", "apply")],
  mistakes: {
    "index-one-too-high": [swap("index: this.lastLogIndex(), term", "index: this.lastLogIndex() + 1, term")],
    "never-commits-alone": [drop("this.advanceCommitIndex();")],
    "applies-from-zero": [swap("{ index, command:", "{ index: index - 1, command:")],
  },
};

const SEND_HEARTBEAT = `const args = { term: this.currentTerm, leaderId: this.me, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
    const reply = (await this.peers[peer].call("Raft.appendEntries", args)) as AppendEntriesReply | undefined;
    if (reply !== undefined && reply.term > this.currentTerm) this.becomeFollower(reply.term);`;

const replication: StepWork = {
  undo: [
    rewrite("replicate", SEND_HEARTBEAT),
    rewrite("appendEntries", "const success = this.heeds(args);\n    return { term: this.currentTerm, success };"),
    swap("this.replicateToAll();\n    return", "return"),
    ...dropMethods("matches", "store"),
  ],
  mistakes: {
    "commit-not-told": [swap("leaderCommit: this.commitIndex", "leaderCommit: 0")],
    "sends-the-whole-log": [swap("prevLogIndex = this.nextIndex[peer] - 1", "prevLogIndex = 0")],
    "commits-without-majority": [swap("[majority]", "[0]")],
    "waits-for-everybody": [swap("[majority]", "[this.peers.length - 1]")],
  },
};

const neverBacksUp = drop(
  "this.nextIndex[peer] = Math.max(this.matchIndex[peer] + 1, Math.min(before, reply.retryFrom ?? prevLogIndex));",
);
const previousTermUnchecked = drop(" && this.termAt(index) === term");
const votesForAnyLog = drop(" && this.isUpToDate(args)");

const repair: StepWork = {
  undo: [
    neverBacksUp,
    previousTermUnchecked,
    votesForAnyLog,
    drop("this.nextIndex[peer] = prevLogIndex + 1 + args.entries.length;"),
    drop(", retryFrom: this.firstIndexOfConflict(args.prevLogIndex)"),
    rewrite("store", "this.log.push(...entries.slice(this.log.length - prevLogIndex));"),
    ...dropMethods("isUpToDate", "firstIndexOfConflict"),
  ],
  mistakes: {
    "never-backs-up": [neverBacksUp],
    "previous-term-unchecked": [previousTermUnchecked],
    "votes-for-any-log": [votesForAnyLog],
    "longest-log-wins": [rewrite("isUpToDate", "return args.lastLogIndex >= this.lastLogIndex();")],
    "conflicts-kept": [drop(" && this.termAt(index) === entry.term")],
  },
};

const commitRule: StepWork = {
  undo: [drop(" || this.termAt(index) !== this.currentTerm")],
  mistakes: {
    "checks-the-first-entry": [
      swap("this.termAt(index) !== this.currentTerm", "this.termAt(this.commitIndex + 1) !== this.currentTerm"),
    ],
  },
};

const takesOldReplies = swap(`"leader" || this.currentTerm !== args.term) return;`, `"leader") return;`);

const lateEntries: StepWork = {
  undo: [
    takesOldReplies,
    swap("Math.max(this.matchIndex[peer], prevLogIndex + args.entries.length)", "prevLogIndex + args.entries.length"),
  ],
  mistakes: {
    "takes-old-replies": [takesOldReplies],
    "always-truncates": [rewrite("store", "this.log = [...this.log.slice(0, prevLogIndex), ...entries];")],
    "match-index-from-own-log": [
      swap("this.matchIndex[peer], prevLogIndex + args.entries.length", "this.matchIndex[peer], this.lastLogIndex()"),
    ],
  },
};

const kill: StepWork = {
  undo: [unwritten("2b", "kill")],
  mistakes: {
    "heartbeats-go-on": [rewrite("kill", "clearTimeout(this.electionTimer);")],
    "elections-go-on": [rewrite("kill", "clearTimeout(this.heartbeatTimer);")],
  },
};

const ownEntryUnsaved = noSaveAfter("this.log.push({ term, command });\n    ");
const entriesUnsaved = drop("if (this.log.length > length) this.persist();");

const savedLog: StepWork = {
  undo: [
    ownEntryUnsaved,
    entriesUnsaved,
    unwritten("2c", "persist"),
    unwritten("2c", "readPersist"),
    swap("this.readPersist();", "if (persister.readRaftState() !== undefined) this.readPersist();"),
  ],
  mistakes: {
    "own-entry-unsaved": [ownEntryUnsaved],
    "entries-unsaved": [entriesUnsaved],
    "log-not-restored": [drop("this.log = saved.log;")],
    "term-not-restored": [drop("this.currentTerm = saved.currentTerm;")],
  },
};

const termUnsaved = noSaveAfter("this.votedFor = null;\n    ");
const voteUnsaved = noSaveAfter("this.votedFor = args.candidateId;\n      ");
const ownVoteUnsaved = noSaveAfter("this.votedFor = this.me;\n    ");

const savedElection: StepWork = {
  undo: [termUnsaved, voteUnsaved, ownVoteUnsaved],
  mistakes: {
    "term-unsaved": [termUnsaved],
    "vote-unsaved": [voteUnsaved],
    "own-vote-unsaved": [ownVoteUnsaved],
    "vote-not-restored": [drop("this.votedFor = saved.votedFor;")],
  },
};

const savedOnlyIfLonger = [
  swap(
    "this.log = [...this.log.slice(0, index - 1",
    "const length = this.log.length;\n      this.log = [...this.log.slice(0, index - 1",
  ),
  swap("this.persist();\n      return;", "if (this.log.length > length) this.persist();\n      return;"),
];

const savedInTime: StepWork = {
  undo: savedOnlyIfLonger,
  mistakes: {
    "log-saved-half-changed": [
      swap(
        "this.store(args.prevLogIndex, args.entries);",
        "const tail = this.log.splice(args.prevLogIndex);\n    this.persist();\n    this.log.push(...tail);\n    this.store(args.prevLogIndex, args.entries);\n    this.persist();",
      ),
    ],
    "saved-before-the-change": [
      swap("this.persist();\n      return;", "return;"),
      swap("entry.term) continue;", "entry.term) continue;\n      this.persist();"),
    ],
  },
};

const appliesFromTheStart = drop(
  "this.commitIndex = this.lastIncludedIndex;\n    this.lastApplied = this.lastIncludedIndex;",
);

const ownSnapshots: StepWork = {
  undo: [
    swap("import type {", `import { todo } from "raftlab";\nimport type {`),
    unwritten("2d", "snapshot"),
    appliesFromTheStart,
  ],
  mistakes: {
    "applies-from-the-start": [appliesFromTheStart],
    "cut-off-by-one": [swap("this.entriesFrom(index + 1)", "this.entriesFrom(index)")],
    "snapshot-unsaved": [swap("this.persist(snapshot);", "this.persist();")],
    "index-not-restored": [drop("this.lastIncludedIndex = saved.lastIncludedIndex;")],
  },
};

const sentSnapshots: StepWork = {
  undo: [
    drop("if (this.nextIndex[peer] <= this.lastIncludedIndex) return this.sendSnapshot(peer);"),
    ...dropMethods("sendSnapshot", "installSnapshot"),
    drop("if (index < this.lastIncludedIndex) return true;"),
    drop("if (index <= this.lastIncludedIndex) continue;"),
  ],
  mistakes: {
    "installs-any-snapshot": [drop("if (snapshotIndex <= this.lastIncludedIndex) return { term: this.currentTerm };")],
    "reads-before-the-snapshot": [drop("if (index < this.lastIncludedIndex) return true;")],
    "not-delivered": [drop("this.applyCh.send({ snapshot, snapshotIndex, snapshotTerm });")],
    "last-applied-stays": [drop("this.lastApplied = snapshotIndex;")],
    "sent-one-too-late": [
      swap("this.nextIndex[peer] <= this.lastIncludedIndex", "this.nextIndex[peer] < this.lastIncludedIndex"),
    ],
    "installed-but-unsaved": [
      swap("this.persist(snapshot);\n    this.commitIndex", "this.persist();\n    this.commitIndex"),
    ],
  },
};

const installsWhatIsApplied = swap("snapshotIndex <= this.commitIndex", "snapshotIndex <= this.lastIncludedIndex");
const dropsTheWholeLog = swap("isPrefix ? this.entriesFrom(snapshotIndex + 1) : []", "[]");

const lateSnapshots: StepWork = {
  undo: [installsWhatIsApplied, dropsTheWholeLog],
  mistakes: {
    "installs-what-is-applied": [installsWhatIsApplied],
    "drops-the-whole-log": [dropsTheWholeLog],
  },
};

export const raftWork: WorkByLab = {
  "2a": [electionTimer, votesAndHeartbeats, steppingDown, lateVotes],
  "2b": [loneLeader, replication, repair, commitRule, lateEntries, kill],
  "2c": [savedLog, savedElection, savedInTime],
  "2d": [ownSnapshots, sentSnapshots, lateSnapshots],
};
