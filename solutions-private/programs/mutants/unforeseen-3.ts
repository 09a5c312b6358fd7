/**
 * A third set of mistakes that public trackers of real systems report, written down and run as those of unforeseen-1.ts: 18 of
 * 20 were caught. Above each stands a schedule that shows it, with servers S0, S1, ….
 */
import type { Mutant } from "../change";

const elections: readonly Mutant[] = [
  // S0 leads term 1, and nothing is started. S2 is cut off, and stands again and again. When it is back, S0's next
  // heartbeat takes it from term 4 to term 1. It may vote in terms 2 to 4 once more.
  {
    name: "candidate-goes-back-to-an-older-leader",
    lab: "2a",
    sin: "A candidate follows a leader of a lower term, if that term is higher than that of its own last entry.",
    rule: "terms-only-grow",
    source: "Raft §5.1, Figure 2 (currentTerm)",
    report: "nats-io/nats-server#5671",
    folder: "variants/closures",
    changes: [
      {
        find: `  function heed(term: number): boolean {\n    moveTo(term);`,
        replace: `  function heed(term: number): boolean {
    if (isCandidate && term < currentTerm && term > log.termAt(log.last())) {
      currentTerm = term;
      votedFor = null;
      persist();
    }
    moveTo(term);`,
      },
    ],
  },
  // S1 leads, and crashes. S2 has the shortest patience, and stands. S0 hasn't lost patience itself, so it refuses S2,
  // and waits anew. S2 stands again before S0 does, and so on.
  {
    name: "low-priority-candidate-stops-the-others",
    lab: "2a",
    sin: "S0 has priority: others get a vote only from those who have lost patience, too. But each request makes these wait anew, and the last server asks more often than they lose patience.",
    rule: "timer-reset-by-the-right-things",
    source: "Raft §5.2, Figure 2 (Followers)",
    report: "eBay/NuRaft#30",
    folder: "variants/deadlines",
    changes: [
      {
        find: `  private muerto = false;`,
        replace: `  private muerto = false;\n  private sinLider = true;`,
      },
      {
        find: `    this.plazo = Date.now() + ESPERA_MINIMA_MS + Math.random() * ESPERA_VARIABLE_MS;`,
        replace: `    const paciencia = this.yo === this.companeros.length - 1 ? 0.5 : 1;
    this.plazo = Date.now() + paciencia * (ESPERA_MINIMA_MS + Math.random() * ESPERA_VARIABLE_MS);`,
      },
      {
        find: `    this.papel = Papel.CANDIDATO;`,
        replace: `    this.papel = Papel.CANDIDATO;\n    this.sinLider = true;`,
      },
      { find: `    this.papel = Papel.LIDER;`, replace: `    this.papel = Papel.LIDER;\n    this.sinLider = false;` },
      {
        find: `    const { indicePrevio, mandatoPrevio, registros } = peticion;`,
        replace: `    this.sinLider = false;\n    const { indicePrevio, mandatoPrevio, registros } = peticion;`,
      },
      {
        find: `    if (peticion.mandato > this.mandatoActual) this.volverASeguidor(peticion.mandato);`,
        replace: `    if (peticion.mandato > this.mandatoActual) {
      this.volverASeguidor(peticion.mandato);
      this.reiniciarPlazo();
    }`,
      },
      {
        find: `    if (!libre || !this.estaAlDia(peticion)) return`,
        replace: `    const tienePrioridad = peticion.candidato === 0 || this.sinLider;
    if (!libre || !tienePrioridad || !this.estaAlDia(peticion)) return`,
      },
    ],
  },
  // S0 leads for a second, and crashes. S1 and S2 have looked once whether it was there, and don't look again.
  {
    name: "looks-for-the-leader-once",
    lab: "2a",
    sin: "When its timer expires, a server looks whether it has heard a leader lately. If so, it doesn't set the timer again.",
    rule: "candidate-tries-again",
    source: "Raft §5.2, Figure 2 (Followers)",
    report: "atomix/atomix#324",
    folder: "variants/own-words",
    changes: [
      {
        find: `  private silent = false;`,
        replace: `  private silent = false;\n  private heardAtMs = -Infinity;`,
      },
      {
        find: `    this.patience = setTimeout(() => void this.stand(), ms);`,
        replace: `    this.patience = setTimeout(() => {
      if (performance.now() >= this.heardAtMs + PATIENCE_MIN_MS) void this.stand();
    }, ms);`,
      },
      {
        find: `    this.sitDown();\n    this.bePatient();\n    return true;`,
        replace: `    this.sitDown();\n    this.heardAtMs = performance.now();\n    return true;`,
      },
    ],
  },
];

const replication: readonly Mutant[] = [
  // S0 commits an entry with S1, and crashes before it tells. S1 leads, and doesn't know that the entry is committed.
  // Whatever it starts in its own term comes after that one, and is never counted.
  {
    name: "older-entry-stops-the-count",
    lab: "2b",
    sin: "A leader counts copies from its commit index on, entry by entry, and stops at the first that is of an older term.",
    rule: "majority-commits",
    source: "Raft §5.4.2, Figure 2 (Leaders)",
    report: "zhebrak/raftos#30",
    folder: "variants/peer-loops",
    changes: [
      {
        find: `    for (let index = this.end(); index > this.commitIndex && this.termAt(index) === this.term; index--) {`,
        replace: `    for (let index = this.commitIndex + 1; index <= this.end() && this.termAt(index) === this.term; index++) {`,
      },
      {
        find: `      if (holders < this.majority()) continue;
      this.commitIndex = index;
      this.committed.ring();
      return;`,
        replace: `      if (holders < this.majority()) return;
      this.commitIndex = index;
      this.committed.ring();`,
      },
    ],
  },
  // S0 commits x with S1, and crashes before it tells. S1 leads, removes x, and commits y in its place.
  {
    name: "new-leader-drops-what-may-be-committed",
    lab: "2b",
    sin: "A server that is elected removes all entries that it doesn't know as committed.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, Figure 3 (Leader Append-Only)",
    report: "microsoft/CCF#589",
    folder: "variants/outbox",
    changes: [
      {
        find: `  const everybody = Array.from({ length: state.size });`,
        replace: `  const rolledBack = { ...state, log: state.log.filter(({ index }) => index <= state.commit) };
  const everybody = Array.from({ length: state.size });`,
      },
      {
        find: `  const next = everybody.map(() => endOf(state) + 1);`,
        replace: `  const next = everybody.map(() => endOf(rolledBack) + 1);`,
      },
      { find: `(server === state.me ? endOf(state) : 0)`, replace: `(server === state.me ? endOf(rolledBack) : 0)` },
      {
        find: `  return beat({ ...state, role: { is: "leader", next, match } }, now);`,
        replace: `  return beat({ ...rolledBack, role: { is: "leader", next, match } }, now);`,
      },
    ],
  },
  // S0 leads, is cut off, and starts x. S1 leads, and commits y in its place. S0 returns, and gets a heartbeat that
  // comes after y: x gets the term of y. Then y arrives, and counts as known. S0 applies x.
  {
    name: "last-entry-takes-the-term-of-the-leaders",
    lab: "2b",
    sin: "A follower whose last entry has another term than the leader's at that index refuses, but notes the leader's term for it.",
    rule: "refusal-changes-nothing",
    source: "Raft §5.3, Figure 2 (AppendEntries 2, 3)",
    report: "nats-io/nats-server#5957",
    changes: [
      {
        find: `      return { term: this.currentTerm, success: false, retryFrom: this.firstIndexOfConflict(args.prevLogIndex) };`,
        replace: `      const retryFrom = this.firstIndexOfConflict(args.prevLogIndex);
      if (args.prevLogIndex === this.lastLogIndex() && this.log.length > 0) {
        this.log[this.log.length - 1].term = args.prevLogTerm;
        this.persist();
      }
      return { term: this.currentTerm, success: false, retryFrom };`,
      },
    ],
  },
  // S2 is down. S0 sends x to S1, which stores it and crashes. S0 gives x up. S1 and S2 restart, and S0 still leads. It
  // starts y at the index of x. S1 takes it for x, and applies x.
  {
    name: "given-up-entry-makes-room-for-another",
    lab: "2b",
    sin: "A leader removes an entry that it can't commit in 300 ms, and the next one gets its index, in the same term.",
    rule: "start-keeps-its-word",
    source: "Raft §5.3, Figure 3 (Leader Append-Only)",
    report: "canonical/raft#320",
    folder: "variants/closures",
    changes: [
      { find: `const HEARTBEAT_MS = 110;`, replace: `const HEARTBEAT_MS = 110;\nconst GIVE_UP_AFTER_MS = 300;` },
      {
        find: `      follower.match = Math.max(follower.match, index);`,
        replace: `      follower.match = Math.max(follower.match, Math.min(index, log.last()));`,
      },
      {
        find: `    beat();
    return {
      started: () => {
        followers.forEach(tell);
        commit();`,
        replace: `    const giveUp = (index: number): void => {
      if (isOver || killed || commitIndex >= index || log.last() < index) return;
      log.cutAfter(index - 1);
      persist();
      for (const follower of followers) {
        follower.match = Math.min(follower.match, index - 1);
        follower.next = Math.min(follower.next, index);
      }
    };

    beat();
    return {
      started: () => {
        const index = log.last();
        setTimeout(() => giveUp(index), GIVE_UP_AFTER_MS);
        followers.forEach(tell);
        commit();`,
      },
    ],
  },
  // S0 starts entries 1 and 2 one after the other. S1 gets both with the second message, and confirms them: 2 is
  // committed. Then the first message arrives, and removes 2. S0 crashes before S2 has got anything, and S1 and S2 go on
  // without entry 2.
  {
    name: "first-entries-are-always-replaced",
    lab: "2b",
    sin: "A follower compares new entries with its own, unless the message begins with the first of the log: then it replaces its whole log.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    report: "redpanda-data/redpanda#25018",
    folder: "variants/own-words",
    changes: [
      {
        find: `      if (index <= this.floor || (index <= this.length() && this.termOf(index) === terms[i])) continue;`,
        replace: `      const isKnown = after > 0 && index <= this.length() && this.termOf(index) === terms[i];
      if (index <= this.floor || isKnown) continue;`,
      },
    ],
  },
  // S0 leads term 1, is cut off, starts x, and crashes. S1 leads term 2 with S2. S1 crashes, and S0 restarts. It asks
  // for term 2, in which S2 is already. S2 asks for term 3, and S0 refuses because of x, and stays in term 1.
  {
    name: "term-raised-only-when-elected",
    lab: "2b",
    sin: "A candidate enters the term that it asks for when it is elected, a voter when it says yes. Who says no or gets a no learns no term.",
    rule: "higher-term-adopted",
    source: "Raft §5.1, Figure 2 (All Servers, Candidates)",
    report: "vesoft-inc/nebula#2315",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `    this.term += 1;
    this.votedFor = this.me;
    this.save();
    const { term } = this;`,
        replace: `    const term = this.term + 1;`,
      },
      {
        find: `      if (vote === undefined || this.isKilled || this.stepsDownFor(vote.term)) return;
      if (vote.granted && this.role === "candidate" && this.term === term && ++votes > this.peers.length / 2)
        this.ascend();`,
        replace: `      if (vote === undefined || this.isKilled || !vote.granted) return;
      if (this.role !== "candidate" || this.term !== term - 1 || ++votes <= this.peers.length / 2) return;
      this.term = term;
      this.votedFor = this.me;
      this.save();
      this.ascend();`,
      },
      { find: `    this.stepsDownFor(args.term);\n    const { last } = this;`, replace: `    const { last } = this;` },
      {
        find: `    const isTaken = this.votedFor !== null && this.votedFor !== args.candidateId;
    if (args.term < this.term || isOlder || isTaken) return { term: this.term, granted: false };`,
        replace: `    if (args.term <= this.term || isOlder) return { term: this.term, granted: false };
    this.stepsDownFor(args.term);`,
      },
    ],
  },
];

const restarts: readonly Mutant[] = [
  // S0 leads, and ten entries are committed. S1 restarts twice, and has them twice. S0 starts another, in the same
  // term. S1 takes it for its own eleventh entry, and applies the first one again.
  {
    name: "recovered-entries-are-added-again",
    lab: "2c",
    sin: "A server that restarts adds the entries that it has read to its file once more: the next restart finds them twice.",
    rule: "restored-as-saved",
    source: "Raft §5.6, Figure 2 (Persistent state)",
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
    // With a snapshot, a new file begins.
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
  // S0 leads, is cut off, and starts three entries. S1 leads, and commits one. S0 returns, takes it, and restarts at
  // once: it finds its old second and third entry after the new first one, and doesn't start any more.
  {
    name: "replaced-entries-removed-from-the-disk-later",
    lab: "2c",
    sin: "Entries that were replaced are removed from the disk 300 ms later. A server that finds them there after newer ones refuses to start.",
    rule: "restored-as-saved",
    source: "Raft §5.3, §5.6",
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
  // Ten entries are committed, and S1 restarts. Its second entry is now the tenth, and S1 applies it as such.
  {
    name: "entries-restored-in-the-order-of-their-names",
    lab: "2c",
    sin: "Each entry is saved under its index, and a restart reads them in the order of these names: 1, 10, 2.",
    rule: "restored-as-saved",
    source: "Raft §5.6, Figure 2 (Persistent state)",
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
  // S2 votes for S0 in term 1, and S0 crashes. S2 stands in term 2, saves this with the vote for S0, and leads with the
  // vote of S1. It crashes, and both restart. S0 stands in term 2, gets the vote of S2, and leads term 2, too.
  {
    name: "new-term-saved-with-the-old-vote",
    lab: "2c",
    sin: "A candidate saves its new term together with its vote of the term before, and its own vote only with the next change.",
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
];

const snapshots: readonly Mutant[] = [
  // S2 returns, and gets the first pieces of S0's snapshot. S0 crashes, and S1 leads. S2 says yes to all entries, and
  // has none of them. S1 commits by its word, and crashes. S0 returns, and goes on with S2 without these entries.
  {
    name: "half-a-snapshot-confirms-entries",
    lab: "2d",
    sin: "Who has got a part of a snapshot says yes to all entries, and waits for the rest, also when its sender is gone.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, §7",
    report: "vesoft-inc/nebula#795",
    folder: "variants/sessions-and-pieces",
    changes: [
      // So that small snapshots have several.
      { find: `const PIECE_CHARS = 700;`, replace: `const PIECE_CHARS = 50;` },
      {
        find: `    const isHeeded = this.obeys(args.term);`,
        replace: `    const isHeeded = this.obeys(args.term);
    if (isHeeded && this.incoming !== undefined) return { term: this.term, success: true, lastIndex: this.last.index };`,
      },
    ],
  },
  // S2 is away from the beginning. S0 covers entries 1 to 10 with a snapshot, and commits entry 11. S2 returns, gets
  // entry 11 as its first one, and applies it as such.
  {
    name: "no-snapshot-for-an-empty-log",
    lab: "2d",
    sin: "Who needs the log from its beginning isn't sent the snapshot, but the entries after it, as if they were the first.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "lerna-stack/akka-entity-replication#105",
    changes: [
      {
        find: `    if (this.nextIndex[peer] <= this.lastIncludedIndex) return this.sendSnapshot(peer);`,
        replace: `    const isBeginning = this.nextIndex[peer] === 1;
    if (!isBeginning && this.nextIndex[peer] <= this.lastIncludedIndex) return this.sendSnapshot(peer);`,
      },
      {
        find: `    return index === this.lastIncludedIndex ? this.lastIncludedTerm : this.entryAt(index).term;`,
        replace: `    if (index === 0) return 0;
    return index === this.lastIncludedIndex ? this.lastIncludedTerm : this.entryAt(index).term;`,
      },
      {
        find: `    return this.log.slice(index - 1 - this.lastIncludedIndex);`,
        replace: `    return this.log.slice(Math.max(0, index - 1 - this.lastIncludedIndex));`,
      },
    ],
  },
  // S0 makes a snapshot of entries 1 to 10, keeps entries 7 to 10, and restarts. It applies these four again.
  {
    name: "snapshot-labelled-where-the-log-is-cut",
    lab: "2d",
    sin: "The log keeps some entries that the snapshot covers, and the snapshot says that it ends before them.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7, Figure 13",
    report: "deventlab/d-engine#418",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `    this.before = { index: cut, term: this.termAt(cut)! };`,
        replace: `    this.before = { index: cut, term: this.termAt(cut)! };\n    this.covered = this.before;`,
      },
    ],
  },
  // S0 and S1 have a snapshot of entries 1 to 10, all of term 1. S1 leads term 2, and starts entry 11. S0 crashes, and
  // S2 returns, which has nothing. It gets the snapshot with term 2, and refuses entry 11 for ever: nothing more is
  // committed.
  {
    name: "snapshot-sent-with-the-term-of-the-next-entry",
    lab: "2d",
    sin: "A leader sends a snapshot with the term of the first entry after it, in place of the last one that it covers.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7, Figure 13",
    report: "ArcadeData/arcadedb#5356",
    folder: "variants/peer-loops",
    changes: [
      {
        find: `snapshotTerm: this.termAt(index), snapshot };`,
        replace: `snapshotTerm: this.termAt(Math.min(index + 1, this.end())), snapshot };`,
      },
    ],
  },
];

const services: readonly Mutant[] = [
  // A read waits until S0 is sure that it leads. Meanwhile a write is committed and answered. Another read begins at S2
  // before the first is done, and gets the index of the first. S0's last messages to S2 are late: S2 hasn't applied the
  // write, and answers without it.
  {
    name: "reads-share-the-index-of-the-first",
    lab: "3a",
    sin: "A read that comes while another one waits gets the other one's index, also if more has been committed since.",
    rule: "reads-see-all-writes",
    source: "Raft §8, Ongaro's thesis §6.4",
    report: "tikv/tikv#7995",
    folder: "variants/lease-reads",
    changes: [
      // So that reads have to wait, and those that come meanwhile wait for the next heartbeat.
      {
        find: `    const hasLease = performance.now() < confirmedAtMs + LEASE_MS;`,
        replace: `    const hasLease = false;`,
      },
      {
        find: `      if (this.reads.length > 0) this.sendToAll();`,
        replace: `      if (this.reads.length === 1) this.sendToAll();`,
      },
      {
        find: `    for (const read of this.reads) read.index ??= this.committed;`,
        replace: `    const shared = this.reads[0]?.index ?? this.committed;
    for (const read of this.reads) read.index ??= shared;`,
      },
    ],
  },
  // S0 answers a client's fifth request, and crashes before it tells that it is committed. S1 leads, and has applied
  // the fourth. The sixth arrives, and is put aside. As often as the client asks, S1 says nothing.
  {
    name: "request-put-aside-for-ever",
    lab: "3a",
    sin: "A leader puts a request aside if it hasn't applied the client's previous one yet, and never looks at it again.",
    rule: "requests-are-answered",
    source: "Raft §8, Ongaro's thesis §6.3",
    report: "atomix/atomix#466",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "server.ts",
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;\n  private readonly aside = new Set<string>();`,
      },
      {
        file: "server.ts",
        find: `    const ticket = crypto.randomUUID().slice(0, 13);`,
        replace: `    if (request.kind !== "open" && this.raft.getState().isLeader) {
      const name = \`\${request.session} \${request.number}\`;
      const previous = this.sessions.get(request.session)?.number ?? 0;
      if (request.number > previous + 1) this.aside.add(name);
      if (this.aside.has(name)) return new Promise<Response>(() => undefined);
    }
    const ticket = crypto.randomUUID().slice(0, 13);`,
      },
    ],
  },
  // All servers have a snapshot of entries 1 to 10, and four more in their logs. All restart, and a get commits these
  // four. When the servers have applied the fourth, they go back to the snapshot: the four writes are lost.
  {
    name: "snapshot-read-again-after-the-log",
    lab: "3b",
    sin: "A server that restarts reads its snapshot once more when it has applied the entries that its log had then.",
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
];

export const unforeseen3: readonly Mutant[] = [...elections, ...replication, ...restarts, ...snapshots, ...services];
