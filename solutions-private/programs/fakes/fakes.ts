import { type Lab, scenariosOf } from "../../../tester/course/registry";
import type { Fake } from "../change";

const ALONE = "a single server is a majority by itself";
const ONE_CLIENT = "a single client's operations are sequential, and every server has a copy when the leader changes";
const ASKS_FIRST = "it replies only after a majority has acknowledged the operation";
const NO_CRASH = "no server crashes in this test, so nothing has to be restored";

/** Marks several tests as deserved for the same reason. */
function because(why: string, lab: Lab, ...tests: readonly string[]): Fake["right"] {
  return Object.fromEntries(tests.map((test) => [`${lab}/${test}`, why]));
}

const PRIMARY_STAYS = "only backups crash or are cut off for long, and they recover correctly";
const LEADER_RETURNS = "replica 0 is up or comes back soon, and correctly restores its saved state";
const ELECTS = "the test checks only leader election, which this fake does correctly";

/** Marks the single-server tests of these lab parts as deserved. */
function alone(...labs: readonly Lab[]): Fake["right"] {
  return Object.fromEntries(labs.map((lab) => [`${lab}/lone-server`, ALONE]));
}

/** Marks the tests in which no server crashes as deserved. */
function withoutCrashes(...labs: readonly Lab[]): Fake["right"] {
  const tests = labs.flatMap((lab) => scenariosOf(lab));
  const calm = tests.filter(({ faults = [] }) => !faults.includes("crash") && !faults.includes("crash within"));
  return Object.fromEntries(calm.map(({ lab, name }) => [`${lab}/${name}`, NO_CRASH]));
}

/**
 * Programs that imitate Raft or a service on Raft, but lack what the tests check. Each may earn the points for what it really
 * does correctly, and almost nothing more.
 */
export const fakes: readonly Fake[] = [
  {
    name: "does-nothing",
    does: "Stays a follower forever and never replies. Its clerk reports success for everything.",
    labs: ["2a", "2b", "2c", "2d", "3a", "3b"],
    folder: "fakes/does-nothing",
    changes: [],
    right: {},
  },
  {
    name: "constant-leader",
    does: "Server 0 leads term 1 without an election, and commits without replicating.",
    labs: ["2a", "2b", "2c", "2d", "3a", "3b"],
    folder: "fakes/constant-leader",
    changes: [],
    right: alone("2a", "2b"),
  },
  {
    name: "constant-leader-that-asks",
    does: "Server 0 leads term 1 forever once a majority has answered it; it commits what a majority acknowledges.",
    labs: ["2a", "2b", "2c", "2d", "3a", "3b"],
    folder: "fakes/constant-leader-that-asks",
    changes: [],
    right: alone("2a", "2b"),
  },
  {
    name: "leader-by-clock",
    does: "The clock determines the term, and the servers take turns leading.",
    labs: ["2a", "2b", "2c"],
    folder: "fakes/leader-by-clock",
    changes: [],
    right: alone("2b"),
  },
  {
    name: "leader-by-lowest-id",
    does: "All servers ping each other, and the lowest id that can reach a majority leads.",
    labs: ["2a", "2b", "2c"],
    folder: "fakes/leader-by-lowest-id",
    changes: [],
    right: alone("2a", "2b"),
  },
  {
    name: "self-appointed-leader",
    does: "A server that hears no leader appoints itself, in a term reserved for it, without an election.",
    labs: ["2a", "2b", "2c"],
    folder: "fakes/self-appointed-leader",
    changes: [],
    right: alone("2a", "2b", "2c"),
  },
  {
    name: "order-by-clock",
    does: "Commands carry timestamps, and every server applies them in timestamp order without acknowledging them.",
    labs: ["2a", "2b", "2c"],
    folder: "fakes/order-by-clock",
    changes: [],
    right: alone("2a", "2b"),
  },
  {
    name: "commits-without-asking",
    does: "Holds real elections, but the leader commits each entry immediately, whether or not it is replicated.",
    labs: ["2b", "2c", "2d", "3a", "3b"],
    changes: [
      {
        find: `    const majority = Math.floor(this.peers.length / 2);
    const index = [...this.matchIndex].sort((a, b) => b - a)[majority];
`,
        replace: `    const index = this.lastLogIndex();\n`,
      },
    ],
    right: alone("2b", "2c", "2d"),
  },
  {
    name: "acknowledges-without-storing",
    does:
      "Holds real elections, but followers acknowledge entries without storing them, and apply what the leader has " +
      "committed.",
    labs: ["2b", "2c", "2d", "3a", "3b"],
    changes: [
      {
        find: `    if (!this.matches(args.prevLogIndex, args.prevLogTerm)) {
      return { term: this.currentTerm, success: false, retryFrom: this.firstIndexOfConflict(args.prevLogIndex) };
    }
    this.store(args.prevLogIndex, args.entries);
    const lastNewIndex = args.prevLogIndex + args.entries.length;
    if (args.leaderCommit > this.commitIndex) {
      this.commitIndex = Math.max(this.commitIndex, Math.min(args.leaderCommit, lastNewIndex));
      this.apply();
    }
`,
        replace: `    for (const command of args.committed.slice(this.lastApplied)) {
      this.applyCh.send({ index: ++this.lastApplied, command });
    }
`,
      },
      {
        find: `  leaderCommit: number;\n}`,
        replace: `  leaderCommit: number;\n  /** All committed commands. */\n  committed: Json[];\n}`,
      },
      {
        find: `      leaderCommit: this.commitIndex,\n`,
        replace: `      leaderCommit: this.commitIndex,
      committed: this.log.slice(0, this.commitIndex).map(({ command }) => command),
`,
      },
      {
        find: `  /** Appends new entries and deletes only conflicting ones: an old message must not shorten the log. */
  private store(prevLogIndex: number, entries: LogEntry[]): void {
    for (const [i, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + i;
      if (index <= this.lastIncludedIndex) continue;
      if (index <= this.lastLogIndex() && this.termAt(index) === entry.term) continue;
      this.log = [...this.log.slice(0, index - 1 - this.lastIncludedIndex), ...entries.slice(i)];
      this.persist();
      return;
    }
  }

  private firstIndexOfConflict(prevLogIndex: number): number {
    if (prevLogIndex > this.lastLogIndex()) return this.lastLogIndex() + 1;
    let index = prevLogIndex;
    while (index > this.lastIncludedIndex + 1 && this.termAt(index - 1) === this.termAt(prevLogIndex)) index--;
    return index;
  }

`,
        replace: ``,
      },
    ],
    right: alone("2b", "2c", "2d"),
  },
  {
    name: "saves-nothing",
    does: "A correct Raft for Lab 2B. It saves nothing, so every restart starts from scratch.",
    labs: ["2c", "2d", "3a", "3b"],
    changes: [{ find: `    this.persister.save(state, snapshot);\n`, replace: `    void [state, snapshot];\n` }],
    right: withoutCrashes("2c", "2d", "3a", "3b"),
  },
  {
    name: "never-reads-back",
    does: "A correct Raft that saves its state but never reads it back after a restart.",
    labs: ["2c", "2d", "3a", "3b"],
    changes: [
      {
        find: `    if (state === undefined) return;\n`,
        replace: `    if (state === undefined || state !== "") return;\n`,
      },
    ],
    right: withoutCrashes("2c", "2d", "3a", "3b"),
  },
  {
    name: "ignores-snapshots",
    does: "A correct Raft for Lab 2C. It ignores the service's snapshots.",
    labs: ["2d", "3b"],
    changes: [
      {
        find: `    if (index <= this.lastIncludedIndex || this.killed) return;
    const term = this.termAt(index);
    this.log = this.entriesFrom(index + 1);
    this.lastIncludedIndex = index;
    this.lastIncludedTerm = term;
    this.persist(snapshot);
`,
        replace: `    void [index, snapshot];\n`,
      },
    ],
    right: {},
  },
  {
    name: "saves-snapshots-and-drops-nothing",
    does: "Saves every snapshot but keeps the whole log, so it never has to send a snapshot.",
    labs: ["2d", "3b"],
    changes: [
      {
        find: `    if (index <= this.lastIncludedIndex || this.killed) return;
    const term = this.termAt(index);
    this.log = this.entriesFrom(index + 1);
    this.lastIncludedIndex = index;
    this.lastIncludedTerm = term;
    this.persist(snapshot);
`,
        replace: `    if (!this.killed && index > this.covered) this.persist(snapshot);\n    this.covered = Math.max(index, this.covered);\n`,
      },
      { find: `  private killed = false;\n`, replace: `  private killed = false;\n  private covered = 0;\n` },
      {
        find: `    this.commitIndex = this.lastIncludedIndex;
    this.lastApplied = this.lastIncludedIndex;
`,
        replace: `    this.covered = Number(/^entries 1 to (\\d+)/.exec(this.persister.readSnapshot() ?? "")?.[1] ?? 0);
    this.commitIndex = this.covered;
    this.lastApplied = this.covered;
`,
      },
    ],
    right: {},
  },
  {
    name: "local-map-clerk",
    does: "The clerk uses a local Map and never contacts a server.",
    labs: ["3a", "3b"],
    folder: "fakes/local-map-clerk",
    changes: [],
    right: {},
  },
  {
    name: "caching-clerk",
    does: "The clerk fetches each key once, and then answers from its own cache.",
    labs: ["3a", "3b"],
    changes: [
      {
        file: "client.ts",
        find: `  get(key: string): Promise<string> {
    return this.operate("get", key, "");
  }

  async put(key: string, value: string): Promise<void> {
    await this.operate("put", key, value);
  }

  async append(key: string, value: string): Promise<void> {
    await this.operate("append", key, value);
  }
`,
        replace: `  async get(key: string): Promise<string> {
    const known = this.known.get(key) ?? (await this.operate("get", key, ""));
    this.known.set(key, known);
    return known;
  }

  async put(key: string, value: string): Promise<void> {
    await this.operate("put", key, value);
    this.known.set(key, value);
  }

  async append(key: string, value: string): Promise<void> {
    const before = await this.get(key);
    await this.operate("append", key, value);
    this.known.set(key, before + value);
  }
`,
      },
      {
        file: "client.ts",
        find: `  private request = 0;\n`,
        replace: `  private request = 0;\n  private readonly known = new Map<string, string>();\n`,
      },
    ],
    right: {},
  },
  {
    name: "memory-without-log",
    does:
      "Elects a leader with Raft but keeps everything in memory. A majority acknowledges each operation, but there is " +
      "no log.",
    labs: ["3a", "3b"],
    folder: "fakes/memory-without-log",
    changes: [],
    right: {},
  },
  {
    name: "memory-in-the-channel",
    does:
      "Like memory-without-log, but each server also reports its operations through its ApplyChannel, as if they came " +
      "from a log.",
    labs: ["3a", "3b"],
    folder: "fakes/memory-in-the-channel",
    changes: [],
    right: {
      "3a/basic": ONE_CLIENT,
      "3a/any-key-and-value": ONE_CLIENT,
      "3a/speed": ONE_CLIENT,
      "3a/stale-read": ASKS_FIRST,
      "3a/leader-that-hears-nobody": ASKS_FIRST,
      "3a/kill": "it stops sending messages when it is killed",
    },
  },
  {
    name: "one-server-store",
    does: "Server 0 stores and saves everything, and replies without contacting the others.",
    labs: ["3a", "3b"],
    folder: "fakes/one-server-store",
    changes: [],
    right: {},
  },
  {
    name: "gossip-store",
    does: "Every server reads from a majority and writes to a majority, without a leader or a log; the later write wins.",
    labs: ["3a", "3b"],
    folder: "fakes/gossip-store",
    changes: [],
    right: {},
  },
  {
    name: "never-snapshots",
    does: "A correct service for Lab 3A. It ignores maxRaftState.",
    labs: ["3b"],
    changes: [
      {
        file: "server.ts",
        find: `    if (this.maxRaftState !== -1 && this.persister.raftStateSize() >= this.maxRaftState) {
      this.raft.snapshot(msg.index, this.makeSnapshot());
    }
`,
        replace: ``,
      },
    ],
    right: {},
  },
  {
    name: "leader-by-hash",
    does:
      "The clock determines the term, its hash determines the leader, and the longest log of a majority wins. There " +
      "are no votes.",
    labs: ["2a", "2b", "2c"],
    folder: "fakes/leader-by-hash",
    changes: [],
    right: alone("2a", "2b", "2c"),
  },
  {
    name: "registers",
    does:
      "Elects a leader with Raft and keeps a register for each key. The leader reads from and writes to a majority, " +
      "without a log.",
    labs: ["3a", "3b"],
    folder: "fakes/registers",
    changes: [],
    right: {},
  },
  {
    name: "vr-one-primary",
    protocol: "vr",
    does: "Replica 0 is the primary of view 0 forever.",
    labs: ["vr-1", "vr-2"],
    changes: [{ find: `      if (isOverdue) this.changeView(this.view + 1);\n`, replace: `` }],
    right: {
      ...alone("vr-1"),
      ...because(PRIMARY_STAYS, "vr-2", "majorities-take-turns", "snapshot-basic", "checkpoint-in-place-of-the-log"),
    },
  },
  {
    name: "vr-takes-views-alone",
    protocol: "vr",
    does: "A replica that hears no primary starts the next view by itself, with its own log.",
    labs: ["vr-1", "vr-2"],
    changes: [
      {
        find: `      if (isOverdue) this.changeView(this.view + 1);\n`,
        replace: `      if (isOverdue) {
        this.beginView(this.view + 1, this.commitNumber);
        if (this.isPrimary()) this.toBackups("Replica.startView", this.stateAfter(0));
      }
`,
      },
    ],
    right: {
      ...alone("vr-1"),
      ...because(PRIMARY_STAYS, "vr-2", "majorities-take-turns", "snapshot-basic", "checkpoint-in-place-of-the-log"),
    },
  },
  {
    name: "vr-primary-commits-alone",
    protocol: "vr",
    does: "The primary executes each operation immediately, whether or not it is replicated.",
    labs: ["vr-1", "vr-2"],
    changes: [
      {
        find: `    const committed = [this.opNumber(), ...numbers.sort((a, b) => b - a)][this.others];\n`,
        replace: `    const committed = Math.max(this.opNumber(), ...numbers);\n`,
      },
    ],
    right: { ...alone("vr-1"), ...because(ELECTS, "vr-1", "initial-election", "re-election", "heartbeats") },
  },
  {
    name: "px-one-leader",
    protocol: "px",
    does: "Only replica 0 ever tries to become the leader.",
    labs: ["px-1", "px-2"],
    changes: [
      {
        find: `    clearTimeout(this.electionTimer);
    if (this.killed) return;
`,
        replace: `    clearTimeout(this.electionTimer);
    if (this.killed || this.me !== 0) return;
`,
      },
    ],
    right: {
      ...alone("px-1", "px-2"),
      ...because(LEADER_RETURNS, "px-2", "everyone-crashes", "crash-around-save", "crash-during-election"),
      ...because(
        LEADER_RETURNS,
        "px-2",
        "reliable-churn",
        "unreliable-churn",
        "snapshot-basic",
        "crash-around-snapshot",
      ),
    },
  },
  {
    name: "px-leads-without-promises",
    protocol: "px",
    does: "A candidate becomes the leader as soon as it has sent its requests.",
    labs: ["px-1", "px-2"],
    changes: [
      {
        find: `    if (this.isMajority(promises)) this.lead();
    for (const`,
        replace: `    this.lead();
    for (const`,
      },
    ],
    right: alone("px-1", "px-2"),
  },
  {
    name: "px-decides-alone",
    protocol: "px",
    does: "The leader decides on each command as soon as it proposes it.",
    labs: ["px-1", "px-2"],
    changes: [{ find: `acceptors === undefined || !this.isMajority(acceptors)`, replace: `acceptors === undefined` }],
    right: {
      ...alone("px-1", "px-2"),
      ...because(ELECTS, "px-1", "initial-election", "re-election", "many-elections", "duelling-candidates"),
      ...because(ELECTS, "px-1", "heartbeats", "stale-leaders"),
    },
  },
];
