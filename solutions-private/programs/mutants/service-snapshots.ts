/** Mutants whose services take snapshots at the wrong time or with the wrong contents. */
import type { Mutant } from "../change";

export const serviceSnapshots: readonly Mutant[] = [
  {
    name: "snapshots-without-a-bound",
    lab: "3a",
    sin: "The server treats a maxRaftState of -1 as a size limit, so it takes a snapshot after every entry.",
    rule: "snapshot-when-asked-for",
    source: "docs/students/interface.md#snapshots",
    changes: [
      { file: "server.ts", find: `if (this.maxRaftState !== -1 && this.persister`, replace: `if (this.persister` },
    ],
  },

  // ---- snapshots ----
  {
    name: "max-raft-state-ignored",
    lab: "3b",
    sin: "The server never takes a snapshot, so the log grows forever.",
    rule: "snapshot-when-asked-for",
    source: "Raft §7",
    changes: [
      {
        file: "server.ts",
        find: `if (this.maxRaftState !== -1 && this.persister.raftStateSize() >= this.maxRaftState) {`,
        replace: `if (this.maxRaftState !== -1 && this.persister.raftStateSize() < 0) {`,
      },
    ],
  },
  {
    name: "only-the-leader-snapshots",
    lab: "3b",
    sin: "Only the leader takes snapshots, so followers keep their whole log.",
    rule: "snapshot-when-asked-for",
    source: "Raft §7 (each server takes snapshots independently)",
    changes: [
      {
        file: "server.ts",
        find: `if (this.maxRaftState !== -1 && this.persister`,
        replace: `if (this.maxRaftState !== -1 && this.raft.getState().isLeader && this.persister`,
      },
    ],
  },
  {
    name: "snapshot-without-duplicates",
    lab: "3b",
    sin: "The snapshot contains the values, but not the duplicate table.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, §8",
    changes: [{ file: "server.ts", find: `lastRequest: [...this.lastRequest] });`, replace: `lastRequest: [] });` }],
  },
  {
    name: "snapshot-loses-signs",
    lab: "3b",
    sin: "The snapshot cuts each value off at its first equals sign, as a naive key=value format would.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7",
    changes: [
      {
        file: "server.ts",
        find: `JSON.stringify({ store: [...this.store], `,
        replace: `JSON.stringify({ store: [...this.store].map(([key, value]) => [key, value.replace(/=.*/, "")]), `,
      },
    ],
  },
  {
    name: "snapshot-without-store",
    lab: "3b",
    sin: "The snapshot contains the duplicate table, but not the values.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7",
    changes: [
      { file: "server.ts", find: `JSON.stringify({ store: [...this.store], `, replace: `JSON.stringify({ store: [], ` },
    ],
  },
  {
    name: "snapshot-not-read-at-boot",
    lab: "3b",
    sin: "A server that restarts begins with an empty store, although it has saved a snapshot.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7",
    changes: [
      {
        file: "server.ts",
        find: `    const snapshot = persister.readSnapshot();\n    if (snapshot !== undefined) this.readSnapshot(snapshot);\n`,
        replace: ``,
      },
    ],
  },
  {
    name: "duplicates-forgotten-at-boot",
    lab: "3b",
    sin: "A restarted server restores the values from its snapshot, but not the duplicate table.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, §8",
    changes: [
      {
        file: "server.ts",
        find: `    if (snapshot !== undefined) this.readSnapshot(snapshot);`,
        replace: `    if (snapshot !== undefined) this.readSnapshot(snapshot);\n    this.lastRequest.clear();`,
      },
    ],
  },
  {
    name: "snapshot-of-the-leader-dropped",
    lab: "3b",
    sin: "The service ignores a snapshot from the leader.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, Figure 13",
    changes: [
      { file: "server.ts", find: `      this.readSnapshot(msg.snapshot);\n      return;`, replace: `      return;` },
    ],
  },
  {
    name: "snapshot-of-the-leader-added",
    lab: "3b",
    sin: "The service loads the values from a leader's snapshot, but keeps its own old duplicate table.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, Figure 13",
    changes: [
      {
        file: "server.ts",
        find: `      this.readSnapshot(msg.snapshot);\n      return;`,
        replace: `      const { lastRequest } = this;\n      this.readSnapshot(msg.snapshot);\n      this.lastRequest = lastRequest;\n      return;`,
      },
    ],
  },
  {
    name: "snapshot-of-what-is-only-started",
    lab: "3b",
    sin: "A leader takes a snapshot when it starts an entry, and labels it with that entry's index before applying the entry.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7 (a snapshot covers committed entries)",
    changes: [
      {
        file: "server.ts",
        find: `    this.waiters.get(index)?.answer({ status: "not leader" });`,
        replace: `    if (this.maxRaftState !== -1 && this.persister.raftStateSize() >= this.maxRaftState) {
      this.raft.snapshot(index, this.makeSnapshot());
    }
    this.waiters.get(index)?.answer({ status: "not leader" });`,
      },
    ],
  },
  {
    name: "snapshot-before-its-entry",
    lab: "3b",
    sin: "A server takes a snapshot before it executes an entry, but labels it with that entry's index.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7",
    changes: [
      {
        file: "server.ts",
        find: `    const value = this.execute(operation);`,
        replace: `    const before = this.makeSnapshot();\n    const value = this.execute(operation);`,
      },
      {
        file: "server.ts",
        find: `this.raft.snapshot(msg.index, this.makeSnapshot());`,
        replace: `this.raft.snapshot(msg.index, before);`,
      },
    ],
  },
  {
    name: "sessions-without-answers-in-the-snapshot",
    lab: "3b",
    sin: "A snapshot has each client's last request number but not the reply, so a retried get returns an empty value.",
    rule: "snapshot-holds-the-service",
    source: "Raft §8, Ongaro's thesis §6.3",
    report: "atomix/atomix#1101, apache/iggy#3753",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "server.ts",
        find: `sessions: [...this.sessions] }));`,
        replace: `sessions: [...this.sessions].map(([id, { number }]) => [id, { number, value: "" }]) }));`,
      },
    ],
  },
  {
    name: "session-numbers-not-in-the-snapshot",
    lab: "3b",
    sin: "Session numbers come from a counter that isn't in the snapshot, so the same number can be assigned twice.",
    rule: "snapshot-holds-the-service",
    source: "Raft §8, Ongaro's thesis §6.3",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "server.ts",
        find: `  private applied = 0;`,
        replace: `  private opened = 0;\n  private applied = 0;`,
      },
      {
        file: "server.ts",
        find: `    this.sessions.set(msg.index, { number: 0, value: "" });
    this.respond(ticket, { isDone: true, value: "", session: msg.index });`,
        replace: `    this.sessions.set(++this.opened, { number: 0, value: "" });
    this.respond(ticket, { isDone: true, value: "", session: this.opened });`,
      },
    ],
  },
  {
    name: "snapshot-covers-what-is-only-handed-up",
    lab: "2d",
    sin:
      "A snapshot claims to cover everything that Raft has delivered, including entries that the service hadn't " +
      "applied yet.",
    rule: "snapshot-when-asked-for",
    source: "Raft §7",
    report: "MartinKalema/horizontal-scaling-convex#183",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `    this.covered = { index, term: this.termAt(index)! };`,
        replace: `    index = this.lastApplied;\n    this.covered = { index, term: this.termAt(index)! };`,
      },
    ],
  },
  // A server takes a snapshot while several clerks append. After a restart, it reexecutes the appends that arrived
  // during those 2 ms, so their values appear twice.
  {
    name: "snapshot-of-two-moments",
    lab: "3b",
    sin: "A snapshot captures the duplicate table first, and the values 2 ms later.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, §8",
    report: "etcd-io/etcd#4061, lerna-stack/akka-entity-replication#111",
    changes: [
      {
        file: "server.ts",
        find: `  private killed = false;`,
        replace: `  private killed = false;\n  private isWriting = false;`,
      },
      {
        file: "server.ts",
        find: `      this.raft.snapshot(msg.index, this.makeSnapshot());`,
        replace: `      this.writeSnapshot(msg.index);`,
      },
      {
        file: "server.ts",
        find: `  private makeSnapshot(): string {
    return JSON.stringify({ store: [...this.store], lastRequest: [...this.lastRequest] });
  }`,
        replace: `  private writeSnapshot(index: number): void {
    if (this.isWriting) return;
    this.isWriting = true;
    const lastRequest = [...this.lastRequest];
    setTimeout(() => {
      this.isWriting = false;
      this.raft.snapshot(index, JSON.stringify({ store: [...this.store], lastRequest }));
    }, 2);
  }`,
      },
    ],
  },
  // S2 returns and gets the snapshot, and right after it the next entries. It executes them before it has read the
  // snapshot, which then overwrites them. S2 leads, and lacks those writes.
  {
    name: "entries-overtake-the-leaders-snapshot",
    lab: "3b",
    sin: "A server loads the leader's snapshot in the background, and executes later entries before it has finished.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, §8",
    report: "atomix/atomix#417",
    changes: [
      {
        file: "server.ts",
        find: `      this.readSnapshot(msg.snapshot);\n      return;`,
        replace: `      const { snapshot } = msg;\n      setTimeout(() => this.readSnapshot(snapshot), 10);\n      return;`,
      },
    ],
  },
  // S2 is unreachable while a key is written, and gets the leader's snapshot when it returns. It leads, and a get of
  // that key has the old value.
  {
    name: "reads-miss-the-leaders-snapshot",
    lab: "3b",
    sin: "Gets read from a cache that is updated by writes and at boot, but not when a leader's snapshot is installed.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, §8",
    report: "rabbitmq/khepri#259",
    changes: [
      {
        file: "server.ts",
        find: `  private killed = false;`,
        replace: `  private killed = false;\n  private readonly copy: Map<string, string>;`,
      },
      {
        file: "server.ts",
        find: `    if (snapshot !== undefined) this.readSnapshot(snapshot);`,
        replace: `    if (snapshot !== undefined) this.readSnapshot(snapshot);\n    this.copy = new Map(this.store);`,
      },
      {
        file: "server.ts",
        find: `    if (op === "get") return before;`,
        replace: `    if (op === "get") return this.copy.get(key) ?? "";`,
      },
      {
        file: "server.ts",
        find: `      this.store.set(key, op === "put" ? value : before + value);`,
        replace: `      this.store.set(key, op === "put" ? value : before + value);
      this.copy.set(key, this.store.get(key)!);`,
      },
    ],
  },
  // All servers have a snapshot of entries 1 to 10, and four more in their logs. All restart, and a get commits these
  // four. When the servers have applied the fourth, they go back to the snapshot: the four writes are lost.
  {
    name: "snapshot-read-again-after-the-log",
    lab: "3b",
    sin: "A restarted server loads its snapshot a second time after it has replayed its log, which undoes the replayed writes.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7",
    report: "etcd-io/etcd#9262",
    changes: [
      {
        file: "server.ts",
        find: `  private killed = false;`,
        replace: `  private killed = false;\n  private replayed: { index: number; snapshot: string } | undefined;`,
      },
      {
        file: "server.ts",
        find: `    if (snapshot !== undefined) this.readSnapshot(snapshot);`,
        replace: `    if (snapshot !== undefined) {
      const state = JSON.parse(persister.readRaftState()!) as { lastIncludedIndex: number; log: unknown[] };
      this.replayed = { index: state.lastIncludedIndex + state.log.length, snapshot };
      this.readSnapshot(snapshot);
    }`,
      },
      {
        file: "server.ts",
        find: `    const value = this.execute(operation);`,
        replace: `    const value = this.execute(operation);
    if (msg.index === this.replayed?.index) this.readSnapshot(this.replayed.snapshot);`,
      },
    ],
  },
  // S2 knows a session, and is cut off. An append in that session is committed, and the reply is lost. S2 receives a
  // snapshot that includes the append, and also executes the retry. Later S2 leads, and a get shows the value twice.
  {
    name: "known-session-outranks-the-snapshots",
    lab: "3b",
    sin: "A server restores only unknown sessions from a snapshot, and keeps its outdated copies of the others.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, §8",
    report: "atomix/atomix#341",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "server.ts",
        find: `this.sessions = new Map(sessions);`,
        replace: `this.sessions = new Map([...sessions, ...this.sessions]);`,
      },
    ],
  },
  // S1 saves the table of clerks, and crashes before it saves the values. It restarts with an empty store, and answers
  // a get from it.
  {
    name: "half-written-snapshot-passes-for-whole",
    lab: "3b",
    sin: "A server saves its snapshot in two steps, and after a crash between them it loads the incomplete snapshot.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, §8",
    report: "JDRaftKeeper/RaftKeeper#240",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `      this.raft.snapshot(msg.index, this.image());`,
        replace: `      this.writeImage(msg.index);
  }

  private writeImage(index: number): void {
    const first = JSON.stringify([[], [...this.written]]);
    this.raft.snapshot(index, first);
    if (this.persister.readSnapshot() === first) this.persister.save(this.persister.readRaftState()!, this.image());`,
      },
    ],
  },
  // S0's Raft is in the middle of a transfer to S2, so it declines a snapshot that includes a change to x. The next
  // snapshot has the old x. S0 restarts, leads, and answers a get with the old value.
  {
    name: "changes-of-a-declined-snapshot-are-forgotten",
    lab: "3b",
    sin:
      "A server builds snapshots incrementally from the changed keys, and clears that set even when Raft declines the " +
      "snapshot.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, §8",
    report: "rqlite/rqlite#1905",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private laterPieces = 0;`,
      },
      {
        find: `if (index <= this.covered.index || this.isKilled) return;`,
        replace: `if (index <= this.covered.index || this.isKilled || this.laterPieces > 0) return;`,
      },
      {
        find: `      const reply = await this.ask<PieceReply>(peer, "Raft.installPiece", piece);`,
        replace: `      if (offset > 0) this.laterPieces++;
      const reply = await this.ask<PieceReply>(peer, "Raft.installPiece", piece);
      if (offset > 0) this.laterPieces--;`,
      },
      {
        file: "server.ts",
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private readonly changed = new Set<string>();`,
      },
      {
        file: "server.ts",
        find: `    const answer = kind === "get" ? old : "";`,
        replace: `    if (kind !== "get") this.changed.add(key);
    const answer = kind === "get" ? old : "";`,
      },
      {
        file: "server.ts",
        find: `      this.raft.snapshot(this.applied, JSON.stringify({ values: this.values, sessions: [...this.sessions] }));`,
        replace: `      const last = JSON.parse(this.persister.readSnapshot() ?? "{}") as { values?: Record<string, string> };
      const values = { ...last.values, ...Object.fromEntries([...this.changed].map((key) => [key, this.values[key]])) };
      this.changed.clear();
      this.raft.snapshot(this.applied, JSON.stringify({ values, sessions: [...this.sessions] }));`,
      },
    ],
  },
  // S0 commits an append, and its reply is lost. S1 gets that append as part of a snapshot, or restarts from one, and
  // becomes leader. The clerk retries, and S1 appends the value a second time.
  {
    name: "sessions-go-with-the-dropped-log",
    lab: "3b",
    sin: "A snapshot contains the store, but not the clerks' sessions.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, §8",
    report: "redpanda-data/redpanda#29623",
    folder: "variants/actor",
    changes: [{ file: "server.ts", find: `sessions: [...this.sessions] }`, replace: `sessions: [] }` }],
  },
  // S0 sends S1 a snapshot of several chunks. The reply to the first is lost, so S0 sends it again, and S1 stores it
  // twice. S1 delivers a snapshot that no service ever created.
  {
    name: "chunks-are-joined-as-they-come",
    lab: "2d",
    sin: "A follower appends each chunk of a snapshot without looking at its offset.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7",
    report: "mxsm/rocketmq-rust#4992",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    if (args.offset !== incoming.data.length) return { term, installed: false, received: incoming.data.length };
`,
        replace: ``,
      },
    ],
  },
  // S0 sends S2 a snapshot of three chunks, and the result for the first is lost, so S0 sends it again. S2 appends it a
  // second time and reports 2,000 characters, and S0 continues with the third. S2 delivers a snapshot that no service
  // made.
  {
    name: "repeated-chunk-is-appended-again",
    lab: "2d",
    sin: "A follower refuses a chunk that leaves a gap, but appends one that it already has.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, Figure 13 (3)",
    report: "atomix/atomix#348",
    folder: "variants/message-ids",
    changes: [
      { find: `chunk.offset !== this.incoming.data.length`, replace: `chunk.offset > this.incoming.data.length` },
    ],
  },
  // S2 applies a clerk's first write and is cut off. S0 and S1 execute the second write, an append, but its reply is
  // lost. S2 receives the append in a snapshot, and keeps the old session. S2 then leads, and executes the retry too.
  {
    name: "roles-known-session-outranks-the-snapshots",
    lab: "3b",
    sin: "A server restores only unknown sessions from a snapshot, and keeps its outdated copies of the others.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, §8",
    folder: "variants/role-objects",
    changes: [
      {
        file: "server.ts",
        find: `this.sessions = new Map(state.sessions);`,
        replace: `this.sessions = new Map<string, Session>([...state.sessions, ...this.sessions]);`,
      },
    ],
  },
];
