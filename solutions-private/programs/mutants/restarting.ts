/** Mutants that restore the wrong state after a crash. */
import type { Mutant } from "../change";
import { keepsATail } from "./designs";

export const restarting: readonly Mutant[] = [
  {
    name: "vote-not-read-back",
    lab: "2c",
    sin: "A restarted server doesn't restore its saved vote.",
    rule: "vote-survives-a-crash",
    source: "Raft §5.2, Figure 2 (State)",
    changes: [{ find: `    this.votedFor = saved.votedFor;\n`, replace: `` }],
  },
  {
    name: "vote-for-s0-forgotten",
    lab: "2c",
    sin: "A saved vote for server 0 is restored as no vote, because 0 is falsy.",
    rule: "vote-survives-a-crash",
    source: "Raft §5.2, Figure 2 (State)",
    changes: [
      {
        find: `    this.votedFor = saved.votedFor;`,
        replace: `    this.votedFor = saved.votedFor ? saved.votedFor : null;`,
      },
    ],
  },
  {
    name: "log-not-read-back",
    lab: "2c",
    sin: "A restarted server restores its term and vote, but not its log.",
    rule: "restored-as-saved",
    source: "Raft §5.3, Figure 2 (State)",
    changes: [{ find: `    this.log = saved.log;\n`, replace: `` }],
  },
  {
    name: "restored-log-counts-as-committed",
    lab: "2c",
    sin: "After a restart everything in the log counts as committed.",
    rule: "restored-as-saved",
    source: "Raft §5.3, Figure 2 (Volatile state)",
    changes: [
      {
        find: `    this.commitIndex = this.lastIncludedIndex;\n    this.lastApplied = this.lastIncludedIndex;\n  }`,
        replace: `    this.commitIndex = this.lastIncludedIndex + this.log.length;\n    this.lastApplied = this.lastIncludedIndex;\n    this.apply();\n  }`,
      },
    ],
  },
  {
    name: "not-applied-again-after-restart",
    lab: "2c",
    sin:
      "A server saves lastApplied, so after a restart it doesn't reapply the entries that the service needs to rebuild " +
      "its state.",
    rule: "restored-as-saved",
    source: "Raft Figure 2 (Volatile state)",
    changes: [
      {
        find: `const state = JSON.stringify({ currentTerm,`,
        replace: `const state = JSON.stringify({ lastApplied: this.lastApplied, currentTerm,`,
      },
      {
        find: `    const saved = JSON.parse(state) as {\n`,
        replace: `    const saved = JSON.parse(state) as {\n      lastApplied: number;\n`,
      },
      {
        find: `    this.commitIndex = this.lastIncludedIndex;\n    this.lastApplied = this.lastIncludedIndex;\n  }`,
        replace: `    this.commitIndex = saved.lastApplied;\n    this.lastApplied = saved.lastApplied;\n  }`,
      },
    ],
  },
  {
    name: "own-vote-not-read-back",
    lab: "2c",
    sin: "A restarted server drops a saved vote for itself because it is no longer a candidate, and so can vote again.",
    rule: "vote-survives-a-crash",
    source: "Raft §5.2, Figure 2 (State)",
    changes: [
      {
        find: `    this.votedFor = saved.votedFor;`,
        replace: `    this.votedFor = saved.votedFor === this.me ? null : saved.votedFor;`,
      },
    ],
  },
  {
    name: "restart-skips-the-entry-after-the-snapshot",
    lab: "2d",
    sin: "After a restart the entry that follows the snapshot counts as applied.",
    rule: "restored-as-saved",
    source: "Raft §7; docs/students/interface.md#snapshots",
    changes: [
      {
        find: `    this.commitIndex = this.lastIncludedIndex;\n    this.lastApplied = this.lastIncludedIndex;\n  }`,
        replace: `    this.commitIndex = this.lastIncludedIndex;\n    this.lastApplied = this.lastIncludedIndex + Math.min(1, this.log.length);\n  }`,
      },
    ],
  },
  // S0 and S2 are candidates in term 5. S1 votes for S0 and restarts, which puts it back in term 4. S2's request
  // arrives late, and S1 votes for S2 as well. Both become leaders.
  {
    name: "term-of-the-last-entry-after-a-restart",
    lab: "2c",
    sin: "A restarted server uses the term of its last entry as currentTerm, and forgets its vote.",
    rule: "restored-as-saved",
    source: "Raft §5.5, Figure 2 (currentTerm, votedFor)",
    report: "Mininglamp-OSS/octo-im#42, bakwc/PySyncObj#202",
    folder: "variants/deadlines",
    changes: [
      {
        find: `    this.mandatoActual = estado.eleccion.mandato;\n    this.votoPor = estado.eleccion.votoPor;\n`,
        replace: ``,
      },
      {
        find: `    this.bitacora = new Bitacora(base.indice, base.mandato, registros);`,
        replace: `    this.bitacora = new Bitacora(base.indice, base.mandato, registros);
    this.mandatoActual = this.bitacora.ultimoMandato();`,
      },
    ],
  },
  // S2 is unreachable. S0 commits an entry with S1. S1 restarts before it learns of the commit, and drops the entry. S0
  // crashes, and S1 and S2 continue without the entry.
  {
    name: "cut-to-the-commit-index-at-a-restart",
    lab: "2c",
    sin: "A server that restarts removes all entries after the commit index that it has saved.",
    rule: "restored-as-saved",
    source: "Raft §5.5, Figure 2 (log[])",
    report: "apache/kafka#2808, liftbridge-io/liftbridge#38",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `      const { term, votedFor, log, firstIndex } = JSON.parse(saved) as {`,
        replace: `      const { term, votedFor, log, firstIndex, committed } = JSON.parse(saved) as {`,
      },
      {
        find: `        firstIndex: number;\n      };`,
        replace: `        firstIndex: number;\n        committed: number;\n      };`,
      },
      { find: `      this.log = log;`, replace: `      this.log = log.slice(0, committed + 1 - firstIndex);` },
      {
        find: `    const { term, votedFor, log, firstIndex } = this;
    this.persister.save(JSON.stringify({ term, votedFor, log, firstIndex }), snapshot);`,
        replace: `    const { term, votedFor, log, firstIndex, committed } = this;
    this.persister.save(JSON.stringify({ term, votedFor, log, firstIndex, committed }), snapshot);`,
      },
    ],
  },
  // Five servers. S0 and S2 have entries 3 to 5 from term 1. S1 leads term 2, and commits another entry 3 with S2 and
  // S3. S2 takes a snapshot at 3 and restarts, and entries 4 and 5 reappear. S1 and S3 crash. S2 and S4 vote for S0,
  // which lacks the committed entry 3.
  {
    name: "replaced-entries-come-back-after-a-restart",
    lab: "2d",
    sin:
      "Entries are saved in a journal. Once a snapshot covers an entry, the entries that it replaced reappear after a " +
      "restart.",
    rule: "restored-as-saved",
    source: "Raft §5.5, §7",
    report: "etcd-io/etcd#22442",
    changes: [
      {
        find: `  private log: LogEntry[] = [];`,
        replace: `  private log: LogEntry[] = [];
  /** The saved log: every entry received, with its index. Each replaces all earlier ones from its index on. */
  private journal: [number, LogEntry][] = [];`,
      },
      {
        find: `    this.log.push({ term, command });`,
        replace: `    this.log.push({ term, command });\n    this.journal.push([this.lastLogIndex(), { term, command }]);`,
      },
      {
        find: `      this.log = [...this.log.slice(0, index - 1 - this.lastIncludedIndex), ...entries.slice(i)];`,
        replace: `      this.log = [...this.log.slice(0, index - 1 - this.lastIncludedIndex), ...entries.slice(i)];
      for (const [k, each] of entries.slice(i).entries()) this.journal.push([index + k, each]);`,
      },
      {
        find: `    const { currentTerm, votedFor, log, lastIncludedIndex, lastIncludedTerm } = this;
    const state = JSON.stringify({ currentTerm, votedFor, log, lastIncludedIndex, lastIncludedTerm });`,
        replace: `    this.journal = this.journal.filter(([index]) => index > this.lastIncludedIndex);
    const { currentTerm, votedFor, journal, lastIncludedIndex, lastIncludedTerm } = this;
    const state = JSON.stringify({ currentTerm, votedFor, journal, lastIncludedIndex, lastIncludedTerm });`,
      },
      { find: `      log: LogEntry[];`, replace: `      journal: [number, LogEntry][];` },
      {
        find: `    this.log = saved.log;`,
        replace: `    this.journal = saved.journal;
    for (const [index, entry] of saved.journal) {
      this.log = [...this.log.slice(0, index - 1 - saved.lastIncludedIndex), entry];
    }`,
      },
    ],
  },
  // S1 takes a snapshot at 10 and restarts. On the next commit, it applies entries 6 to 10 again.
  {
    name: "restart-applies-the-kept-tail-again",
    lab: "2d",
    sin: "A restarted server reapplies entries that are still in its log, although its snapshot covers them.",
    rule: "restored-as-saved",
    source: "Raft §5.5, §7",
    report: "matrixorigin/matrixcube#488",
    changes: [
      ...keepsATail,
      {
        find: `    this.lastApplied = this.snapshotIndex;`,
        replace: `    this.lastApplied = this.lastIncludedIndex;`,
      },
    ],
  },
  // S0 leads, and ten entries are committed. S1 restarts twice, and now has each entry twice. S0 starts an eleventh
  // entry in the same term. S1 believes that it already has it, and applies the first command again.
  {
    name: "recovered-entries-are-added-again",
    lab: "2c",
    sin: "A restarted server appends the restored entries to its saved log again, so the next restart finds them twice.",
    rule: "restored-as-saved",
    source: "Raft §5.5, Figure 2 (Persistent state)",
    report: "peterbourgon/raft#1",
    folder: "variants/closures",
    changes: [
      {
        find: `    toJson: (): Json => [base, baseTerm, entries] as unknown as Json,`,
        replace: `    toJson: (recovered: LogEntry[]): Json => [base, baseTerm, [...recovered, ...entries]] as unknown as Json,`,
      },
      {
        find: `  const log = newLog(saved?.[2]);`,
        replace: `  const log = newLog(saved?.[2]);\n  const recovered = [...(saved?.[2][2] ?? [])];`,
      },
      {
        find: `  const persist = (snapshot?: string): void =>
    persister.save(JSON.stringify([currentTerm, votedFor, log.toJson()]), snapshot);`,
        replace: `  const persist = (snapshot?: string): void => {
    // A snapshot starts a new file.
    if (snapshot !== undefined) recovered.length = 0;
    persister.save(JSON.stringify([currentTerm, votedFor, log.toJson(recovered)]), snapshot);
  };`,
      },
      {
        find: `  windUp();\n  return { start,`,
        replace: `  if (saved !== undefined) persist();\n  windUp();\n  return { start,`,
      },
    ],
  },
  // S0 leads, is cut off, and starts three entries. S1 becomes leader and commits one. S0 returns, stores it, and
  // restarts immediately. It finds its old second and third entries after the new first one, and fails to start.
  {
    name: "replaced-entries-removed-from-the-disk-later",
    lab: "2c",
    sin:
      "Replaced entries stay on disk for another 300 ms. A server that restarts in that time finds its log out of " +
      "order and throws.",
    rule: "restored-as-saved",
    source: "Raft §5.3, §5.5",
    report: "ClickHouse/ClickHouse#112101",
    changes: [
      { find: `  private killed = false;`, replace: `  private killed = false;\n  private removed: LogEntry[] = [];` },
      {
        find: `      this.log = [...this.log.slice(0, index - 1 - this.lastIncludedIndex), ...entries.slice(i)];`,
        replace: `      const old = this.log;
      this.log = [...this.log.slice(0, index - 1 - this.lastIncludedIndex), ...entries.slice(i)];
      if (old.length > this.log.length) this.removeLater(old);`,
      },
      {
        find: `  private firstIndexOfConflict(`,
        replace: `  private removeLater(old: LogEntry[]): void {
    this.removed = old;
    setTimeout(() => {
      this.removed = [];
      if (!this.killed) this.persist();
    }, 300);
  }

  private firstIndexOfConflict(`,
      },
      {
        find: `    const { currentTerm, votedFor, log, lastIncludedIndex, lastIncludedTerm } = this;`,
        replace: `    if (snapshot !== undefined) this.removed = [];
    const { currentTerm, votedFor, lastIncludedIndex, lastIncludedTerm } = this;
    const log = [...this.log, ...this.removed.slice(this.log.length)];`,
      },
      {
        find: `    this.log = saved.log;`,
        replace: `    const isInOrder = saved.log.every(({ term }, i) => i === 0 || saved.log[i - 1].term <= term);
    if (!isInOrder) throw new Error("the saved log isn't in order");
    this.log = saved.log;`,
      },
    ],
  },
  // Ten entries are committed, and S1 restarts. Entry 10 is now second in its log, and S1 applies it at index 2.
  {
    name: "entries-restored-in-the-order-of-their-names",
    lab: "2c",
    sin: "Each entry is saved under its index, and a restart reads the indices in string order: 1, 10, 2.",
    rule: "restored-as-saved",
    source: "Raft §5.5, Figure 2 (Persistent state)",
    report: "apache/iotdb#3930, apache/iotdb#11969",
    folder: "variants/deadlines",
    changes: [
      {
        find: `  bitacora: { base: { indice: number; mandato: number }; registros: Registro[] };`,
        replace: `  bitacora: { base: { indice: number; mandato: number }; registros: Record<string, Registro> };`,
      },
      {
        find: `        registros: this.bitacora.registros,`,
        replace: `        registros: Object.fromEntries(
          this.bitacora.registros.map((registro, i) => [String(this.bitacora.baseIndice + 1 + i), registro]),
        ),`,
      },
      {
        find: `    this.bitacora = new Bitacora(base.indice, base.mandato, registros);`,
        replace: `    const nombres = Object.keys(registros).sort();
    this.bitacora = new Bitacora(
      base.indice,
      base.mandato,
      nombres.map((nombre) => registros[nombre]!),
    );`,
      },
    ],
  },
  // S2 votes for S0 in term 1, and S0 crashes. S2 starts an election in term 2, saves that term with its vote for S0,
  // and wins with S1's vote. S2 crashes, and both restart. S0 starts an election in term 2, gets S2's vote, and also
  // leads term 2.
  {
    name: "new-term-saved-with-the-old-vote",
    lab: "2c",
    sin:
      "A candidate saves its new term with its vote from the previous term. Its vote for itself is saved only with the " +
      "next change.",
    rule: "vote-survives-a-crash",
    source: "Raft §5.2, Figure 2 (votedFor)",
    report: "nats-io/nats-server#7956",
    folder: "variants/peer-loops",
    changes: [
      {
        find: `    this.term++;\n    this.votedFor = this.me;\n    this.save();`,
        replace: `    this.term++;\n    this.save();\n    this.votedFor = this.me;`,
      },
    ],
  },
  // S2 comes back, gets committed entries, and crashes within 6 ms. Its disk has a commit index beyond its log, and it
  // throws after the restart.
  {
    name: "commit-index-saved-ahead-of-its-entries",
    lab: "2c",
    sin:
      "A server saves its commit index immediately but its entries in the background, and applies up to that index " +
      "after a restart.",
    rule: "restored-as-saved",
    source: "Raft §5.5, Figure 2 (Persistent state)",
    report: "CurvineIO/curvine#1368",
    folder: "variants/background-saves",
    changes: [
      {
        find: `as [number, number, number, number, Entry[]];`,
        replace: `as [number, number, number, number, Entry[], number?];
      setTimeout(() => this.commit(saved[5] ?? 0), 1);`,
      },
      {
        find: `    this.committed = Math.max(this.committed, index);`,
        replace: `    if (index > this.committed) {
      const onDisk = JSON.parse(this.persister.readRaftState()!) as Json[];
      this.persister.save(JSON.stringify([...onDisk.slice(0, 5), index]));
    }
    this.committed = Math.max(this.committed, index);`,
      },
    ],
  },
  // S2 installs a snapshot that covers the whole log, and restarts before the next entry. It rejects all entries after
  // the snapshot, but replies that it already has the snapshot.
  {
    name: "empty-log-restarts-at-index-zero",
    lab: "2d",
    sin: "A server that restarts with a snapshot and no entries assumes that its log ends at index 0.",
    rule: "restored-as-saved",
    source: "Raft §5.5, Figure 2 (Persistent state)",
    report: "JDRaftKeeper/RaftKeeper#312, hashicorp/raft#86",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `    this.commitIndex = this.lastApplied = this.covered.index;`,
        replace: `    if (this.log.length === 0) this.before = { index: 0, term: 0 };
    this.commitIndex = this.lastApplied = this.covered.index;`,
      },
    ],
  },
  // S2 installs a snapshot of two chunks, and restarts before it takes a snapshot of its own. It throws at boot.
  {
    name: "snapshot-checked-against-its-last-piece",
    lab: "2d",
    sin:
      "A follower records the last chunk's size as the snapshot's size, so after a restart it rejects the snapshot as " +
      "corrupt.",
    rule: "restored-as-saved",
    source: "Raft §5.5, Figure 2 (Persistent state)",
    report: "camunda/camunda#57874",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private size = 0;`,
      },
      {
        find: `JSON.stringify({ term, votedFor, log, before, covered })`,
        replace: `JSON.stringify({ term, votedFor, log, before, covered, size: this.size })`,
      },
      {
        find: `    this.covered = { index, term: this.termAt(index)! };`,
        replace: `    this.covered = { index, term: this.termAt(index)! };
    this.size = snapshot.length;`,
      },
      {
        find: `    this.install(covers, incoming.text);`,
        replace: `    this.size = text.length;
    this.install(covers, incoming.text);`,
      },
      {
        find: `    this.commitIndex = this.lastApplied = this.covered.index;`,
        replace: `    if ((persister.readSnapshot() ?? "").length !== this.size) throw new Error("the snapshot is damaged");
    this.commitIndex = this.lastApplied = this.covered.index;`,
      },
    ],
  },
  // S0 comes back with its own entry 1, and gets S1's entry 1 with commit index 1. It crashes between the two saves,
  // restarts, and applies its own entry at the next heartbeat.
  {
    name: "hard-state-lands-before-its-entries",
    lab: "2c",
    sin: "A server saves its commit index separately, before it saves the entries that the index covers.",
    rule: "restored-as-saved",
    source: "Raft Figure 2 (Persistent state)",
    report: "cockroachdb/cockroach#2592, CurvineIO/curvine#1368",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    await sleep(DISK_MS);`,
        replace: `    if (!this.killed && committed > this.disk.commit) {
      this.persister.save(JSON.stringify({ ...this.disk, term: this.term, vote: this.vote, commit: committed }));
    }
    await sleep(DISK_MS);`,
      },
    ],
  },
  // S0 leads term 1. All restart in term 0, and S1 wins term 1.
  {
    name: "only-the-journal-outlives-a-boot",
    lab: "2c",
    sin: "A restarted server restores its log, but neither its term nor its vote.",
    rule: "restored-as-saved",
    source: "Raft §5.1, Figure 2",
    report: "bakwc/PySyncObj#202",
    folder: "variants/replicators",
    changes: [
      {
        find: `    this.term = saved.term;
    this.votedFor = saved.votedFor;
`,
        replace: ``,
      },
    ],
  },
  // S0 and S2 are candidates in the same term. S1 votes for S0, crashes before the save, and restarts at once. A
  // second later it votes for S2, which is still asking, and the term has two leaders.
  {
    name: "vote-is-saved-a-tick-later",
    lab: "2c",
    sin: "A voter replies immediately, and saves its vote one tick later.",
    rule: "vote-survives-a-crash",
    source: "Raft §5.5",
    report: "NodeDB-Lab/nodedb#161",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    node.votedFor = args.candidateId;
    node.save();
`,
        replace: `    node.votedFor = args.candidateId;
    setTimeout(() => node.killed || node.save(), HEARTBEAT_MS);
`,
      },
    ],
  },
  // Five servers. S0 and S1 hold indices 2 to 5 of term 1, and S2 commits an index 2 of term 2 with S0 and S3. S0
  // restarts, and its log ends with index 5 of term 1 again. S1 wins with the votes of S0 and S4, and replaces the
  // committed entry.
  {
    name: "cut-entries-return-after-a-restart",
    lab: "2c",
    sin: "A server writes its log over the saved one without removing the old tail, so deleted entries reappear after a restart.",
    rule: "restored-as-saved",
    source: "Raft §5.3, §5.5",
    report: "etcd-io/etcd#22442",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    const { currentTerm: term, votedFor, log, base } = this;`,
        replace: `    const { currentTerm: term, votedFor, base } = this;
    const log = [...this.log, ...this.written.log.slice(this.lastIndex - this.written.baseIndex)];
    this.written = { log, baseIndex: base.index };`,
      },
      {
        find: `    this.log = saved.log;`,
        replace: `    this.log = [...saved.log];
    this.written = saved;`,
      },
      {
        find: `  private lastApplied = 0;`,
        replace: `  private lastApplied = 0;
  private written: { log: Entry[]; baseIndex: number } = { log: [], baseIndex: 0 };`,
      },
    ],
  },
  // S1 votes for S0 in term 2 and crashes before its save. S0 leads term 2 and is cut off. S1 comes back in term 1 and
  // elects S2 in term 2.
  {
    name: "ballot-leaves-before-the-writer-runs",
    lab: "2c",
    sin: "A voter queues its vote for the background writer, and replies without waiting for the save.",
    rule: "vote-survives-a-crash",
    source: "Raft Figure 2",
    report: "NodeDB-Lab/nodedb#161",
    folder: "variants/signals",
    changes: [
      {
        find: `    await this.durable();
    return { term: this.term, voteGranted: voteGranted &&`,
        replace: `    void this.durable();
    return { term: this.term, voteGranted: voteGranted &&`,
      },
    ],
  },
  // S0 wins term 1 with S2's vote while its rival S1 is paused, then restarts and campaigns in term 2. S2 hears of term
  // 2, and crashes between its two saves. It restarts in term 1 without a vote and grants S1's delayed request, so S1
  // also leads term 1 when it resumes.
  {
    name: "actor-term-and-vote-saved-apart",
    lab: "2c",
    sin: "A server that enters a new term saves its cleared vote first, and the new term in a second write.",
    rule: "vote-survives-a-crash",
    source: "Raft §5.2, Figure 2",
    folder: "variants/actor",
    changes: [
      {
        find: `    this.term = term;
    this.votedFor = null;
`,
        replace: `    this.votedFor = null;
    this.saveVote();
    this.term = term;
`,
      },
    ],
  },
  // S0 and S1 are candidates in the same term, and S2 votes for S0. S2 saves a snapshot, crashes and restarts. It
  // grants S1's delayed request, and both lead.
  {
    name: "actor-vote-not-saved-with-a-snapshot",
    lab: "2d",
    sin: "The state that is saved with a snapshot lacks the vote.",
    rule: "vote-survives-a-crash",
    source: "Raft §5.2, §7",
    folder: "variants/actor",
    changes: [
      {
        find: `    else this.image.log.rebase(write.snapshot);`,
        replace: `    else {
      this.image.log.rebase(write.snapshot);
      this.image.votedFor = null;
    }`,
      },
    ],
  },
  // S0 wins term 1 with S1, restarts and campaigns in term 2, while S2 campaigns late in term 1 after a slow pre-vote.
  // S1 crashes between the two saves for term 2, and restarts in term 1 without a vote. A second later it votes for S2,
  // the second leader of term 1.
  {
    name: "roles-term-and-vote-saved-apart",
    lab: "2c",
    sin: "A server that enters a new term saves its cleared vote first, and the new term in a second write.",
    rule: "vote-survives-a-crash",
    source: "Raft §5.2, §5.5",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    this.term = term;
    this.votedFor = null;`,
        replace: `    this.votedFor = null;
    this.save();
    this.term = term;`,
      },
    ],
  },
];
