/**
 * Mistakes that public trackers of real systems report. They were written down before any test had met them, and were run
 * once: 21 of 30 were caught (docs/instructors/trust.md). Above each stands a schedule that shows it, with servers S0, S1, ….
 */
import type { Change, Mutant } from "../change";
import { serviceVariants } from "../variants/service";
import { styles } from "../variants/styles";
import { preVote, variants } from "../variants/variants";

/** Right programs that are the reference with a few changes. */
const changesOf = (variant: string): readonly Change[] =>
  [...variants, ...styles, ...serviceVariants].find(({ name }) => name === variant)!.changes;

const unacknowledgedAgain = changesOf("figure-2-next-index");
const keepsATail = changesOf("keeps-a-tail");
const readIndex = changesOf("read-index");

const elections: readonly Mutant[] = [
  // S2 is away while S1 begins to lead a new term. S1 crashes, and S2 returns: its yes to S0 is of an older term and
  // doesn't count, and it never learns the new one.
  {
    name: "pre-votes-within-one-term",
    lab: "2a",
    sin: "Answers to pre-votes count only from servers of the same term, and nobody learns a term from them.",
    rule: "higher-term-adopted",
    source: "Raft §5.1, Ongaro's thesis §9.6",
    report: "canonical/raft#279",
    changes: [
      ...preVote,
      {
        find: `    if (reply.term > this.currentTerm) return this.becomeFollower(reply.term);\n    const isMoot`,
        replace: `    if (reply.term !== this.currentTerm) return;\n    const isMoot`,
      },
    ],
  },
  // S0 leads. For 0.7 s no message arrives anywhere: S0 gives up. Then its heartbeats keep the others from standing,
  // and they say no when it stands.
  {
    name: "lonely-leader-goes-on-beating",
    lab: "2a",
    sin: "A leader that hears from no majority steps down, but its heartbeats go on until a new term begins.",
    rule: "leader-steps-down",
    source: "Raft §5.2, Ongaro's thesis §6.2",
    report: "databendlabs/openraft#2080",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `  private reads: Read[] = [];`,
        replace: `  private reads: Read[] = [];\n  private ledTerm = -1;`,
      },
      { find: `    this.role = "leader";`, replace: `    this.role = "leader";\n    this.ledTerm = this.term;` },
      {
        find: `      if (nowMs >= this.electionAtMs) this.poll();`,
        replace: `      if (this.ledTerm === this.term && nowMs >= this.heartbeatAtMs) this.beat();
      if (nowMs >= this.electionAtMs) this.poll();`,
      },
      {
        find: `  private postponeElection(): void {`,
        replace: `  private beat(): void {
    this.heartbeatAtMs = performance.now() + HEARTBEAT_MS;
    const args: AppendArgs = {
      ...{ term: this.term, leaderId: this.me, prevLogIndex: this.firstIndex, prevLogTerm: this.log[0]!.term },
      ...{ entries: [], leaderCommit: 0 },
    };
    for (const peer of this.others) void this.peers[peer]!.call("Raft.append", args);
  }

  private postponeElection(): void {`,
      },
    ],
  },
  // S1 and S2 ask beforehand at the same time, and S0 says yes to both. S1 stands, and S2 votes for it. Now S0's yes
  // reaches S2, which stands in the same term. S0 hears of S2 first and votes for it: both lead.
  {
    name: "stands-in-the-term-it-asked-for",
    lab: "2a",
    sin: "A server that wins the pre-votes stands in the term that it asked for, also when it has voted in it meanwhile.",
    rule: "one-vote-a-term",
    source: "Raft §5.2, Ongaro's thesis §9.6",
    report: "camunda/camunda#1068",
    changes: [
      ...preVote,
      { find: `this.currentTerm + 1 !== args.term`, replace: `this.currentTerm > args.term` },
      {
        find: `    if (this.isMajority(yes.size)) this.startElection();`,
        replace: `    if (this.isMajority(yes.size)) this.startElection(args.term);`,
      },
      {
        find: `  private startElection(): void {`,
        replace: `  private startElection(term = this.currentTerm + 1): void {`,
      },
      { find: `    this.currentTerm++;`, replace: `    this.currentTerm = term;` },
    ],
  },
  // S2 is down: neither S0 nor S1 ever leads.
  {
    name: "waits-for-every-higher-server",
    lab: "2a",
    sin: "A candidate with a majority waits for the votes of all servers with a higher number, which have priority.",
    rule: "majority-elects",
    source: "Raft §5.2, Figure 2 (Candidates)",
    report: "apache/ratis#187",
    folder: "variants/peer-loops",
    changes: [
      {
        find: `    let votes = 0;
    const count = (): void => {
      votes++;
      if (votes === this.majority()) this.lead();
    };
    count();`,
        replace: `    const voters = new Set<number>();
    const count = (voter: number): void => {
      voters.add(voter);
      const hasPriority = this.others().every((peer) => peer < this.me || voters.has(peer));
      if (voters.size >= this.majority() && hasPriority && this.role === "candidate") this.lead();
    };
    count(this.me);`,
      },
      { find: `reply.voteGranted) count();`, replace: `reply.voteGranted) count(peer);` },
    ],
  },
  // Three servers are apart for ten seconds. When they are together again, nobody stands for several seconds more.
  {
    name: "waits-twice-as-long-after-each-defeat",
    lab: "2a",
    sin: "After each election without a leader a server waits twice as long for the next, without a limit.",
    rule: "candidate-tries-again",
    source: "Raft §5.2",
    report: "elastic/elasticsearch#98419",
    folder: "variants/own-words",
    changes: [
      { find: `  private silent = false;`, replace: `  private silent = false;\n  private defeats = 0;` },
      { find: `    this.standing = "applicant";`, replace: `    this.standing = "applicant";\n    this.defeats++;` },
      { find: `    this.standing = "teacher";`, replace: `    this.standing = "teacher";\n    this.defeats = 0;` },
      {
        find: `    this.sitDown();\n    this.bePatient();`,
        replace: `    this.sitDown();\n    this.defeats = 0;\n    this.bePatient();`,
      },
      {
        find: `    const ms = PATIENCE_MIN_MS + Math.random() * (PATIENCE_MAX_MS - PATIENCE_MIN_MS);`,
        replace: `    const ms = 2 ** this.defeats * (PATIENCE_MIN_MS + Math.random() * (PATIENCE_MAX_MS - PATIENCE_MIN_MS));`,
      },
    ],
  },
  // Three servers are apart for two seconds: each stands once. When they are together again, none ever stands.
  {
    name: "voted-already-so-never-stands",
    lab: "2a",
    sin: "A server that has voted, also for itself, doesn't stand again before it has heard from a leader.",
    rule: "candidate-tries-again",
    source: "Raft §5.2, Figure 2 (Candidates)",
    report: "atomix/copycat#123",
    folder: "variants/closures",
    changes: [
      { find: `  let isCandidate = false;`, replace: `  let isCandidate = false;\n  let isLed = true;` },
      {
        find: `    isCandidate = true;`,
        replace: `    if (votedFor !== null && !isLed) return windUp();\n    isLed = false;\n    isCandidate = true;`,
      },
      { find: `    votedFor = null;`, replace: `    votedFor = null;\n    isLed = false;` },
      {
        find: `    isCandidate = false;\n    windUp();\n    return true;`,
        replace: `    isCandidate = false;\n    isLed = true;\n    windUp();\n    return true;`,
      },
    ],
  },
];

const replication: readonly Mutant[] = [
  // S2 is away. S0 commits entry 5 with S1. The message with 7 overtakes the one with 6: S1 refuses it, and drops 5.
  // S0 crashes, and S1 and S2 go on without 5.
  {
    name: "refusal-cuts-back-to-the-commit-index",
    lab: "2b",
    sin: "A follower that refuses entries removes all of its own that it doesn't know as committed.",
    rule: "refusal-changes-nothing",
    source: "Raft §5.3, Figure 2 (AppendEntries 2, 3)",
    report: "vesoft-inc/nebula#2483, vesoft-inc/nebula#5905",
    changes: [
      {
        find: `    if (!this.matches(args.prevLogIndex, args.prevLogTerm)) {\n`,
        replace: `    if (!this.matches(args.prevLogIndex, args.prevLogTerm)) {
      this.log = this.log.slice(0, this.commitIndex - this.lastIncludedIndex);
      this.persist();
`,
      },
    ],
  },
  // S2 is away. S0 commits an entry with S1 and crashes. S2 returns and votes for S1, but hears nothing more, and
  // stands: S1 steps down, drops the entry, and votes for S2.
  {
    name: "deposed-leader-drops-its-last-entries",
    lab: "2b",
    sin: "A leader that steps down removes all entries that it doesn't know as committed.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, §5.4",
    report: "microsoft/CCF#5674",
    folder: "variants/outbox",
    changes: [
      {
        find: `  return { ...state, term, votedFor: null, role: { is: "follower" }, dueMs };`,
        replace: `  const log = state.role.is === "leader" ? state.log.filter(({ index }) => index <= state.commit) : state.log;
  return { ...state, log, term, votedFor: null, role: { is: "follower" }, dueMs };`,
      },
    ],
  },
  // S2 is away. S0 leads a new term and sends S1 entries 4 and 5 of the term before, and then 4 to 6. The messages
  // arrive in the other order: S1 has acknowledged 6, and removes it. S0 crashes, and S1 and S2 go on without 6.
  {
    name: "own-entries-compared-with-the-leaders-term",
    lab: "2b",
    sin: "A follower compares its entries with the term of the message, and so removes older ones that are the same.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    report: "zhebrak/raftos#26",
    folder: "variants/group-commit",
    changes: [
      {
        find: `this.put(prevLogIndex + 1 + i, entry));`,
        replace: `this.put(prevLogIndex + 1 + i, entry, term));`,
      },
      {
        find: `  private put(index: number, entry: Entry): void {`,
        replace: `  private put(index: number, entry: Entry, term: number): void {`,
      },
      { find: `this.termAt(index) === entry.term) return;`, replace: `this.termAt(index) === term) return;` },
    ],
  },
  // S1 and S2 are away while S0 starts an entry. They return: neither gets it, and so nothing is committed any more.
  {
    name: "only-committed-entries-are-sent-again",
    lab: "2b",
    sin: "A new entry is sent once. Who lacks entries is sent only those that are committed.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, Figure 2 (Leaders)",
    report: "async-raft/async-raft#123, jgroups-extras/jgroups-raft#26",
    changes: [
      {
        find: `    this.replicateToAll();\n    return { index`,
        replace: `    for (const peer of this.others()) void this.replicate(peer, true);\n    return { index`,
      },
      {
        find: `  private async replicate(peer: number): Promise<void> {`,
        replace: `  private async replicate(peer: number, isNew = false): Promise<void> {`,
      },
      {
        find: `    const prevLogIndex = this.nextIndex[peer] - 1;`,
        replace: `    const prevLogIndex = isNew ? this.lastLogIndex() - 1 : this.nextIndex[peer] - 1;
    const count = isNew ? 1 : Math.max(0, this.commitIndex - prevLogIndex);`,
      },
      {
        find: `      entries: this.entriesFrom(prevLogIndex + 1),`,
        replace: `      entries: this.entriesFrom(prevLogIndex + 1).slice(0, count),`,
      },
    ],
  },
  // S0's first entry reaches nobody. S1 leads and commits another one at index 1. S0 returns, puts it after its own,
  // and applies its own.
  {
    name: "log-cant-be-cut-at-its-beginning",
    lab: "2b",
    sin: "A conflict at the very first entry of the log removes nothing: the new entries come after the old ones.",
    rule: "conflicts-removed",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    report: "atomix/atomix#553",
    folder: "variants/closures",
    changes: [
      {
        find: `    cutAfter: (index: number): void => void (entries = entries.slice(0, index - base)),`,
        replace: `    cutAfter: (index: number): void => {
      if (index > base) entries = entries.slice(0, index - base);
    },`,
      },
    ],
  },
  // S1 is away while S0 commits an entry with S2. S0 crashes, and S1 returns: S2 refuses it for its older log, and
  // never stands.
  {
    name: "witness-never-stands",
    lab: "2b",
    sin: "The last server stores entries and votes, but never stands for election, also when only it has all entries.",
    rule: "candidate-tries-again",
    source: "Raft §5.2, §5.4.1",
    report: "eBay/NuRaft#51, sofastack/sofa-jraft#993",
    folder: "variants/deadlines",
    changes: [
      {
        find: `    this.papel = Papel.CANDIDATO;`,
        replace: `    if (this.companeros.length > 2 && this.yo === this.companeros.length - 1) return this.reiniciarPlazo();
    this.papel = Papel.CANDIDATO;`,
      },
    ],
  },
  // S0 crashes with several entries that only it knows as committed. S1 leads: S2 confirms them with one answer, and
  // neither they nor any later ones are ever committed.
  {
    name: "answer-counts-for-the-last-entry-only",
    lab: "2b",
    sin: "An answer confirms only the last entry of its message. The ones before wait for answers of their own.",
    rule: "majority-commits",
    source: "Raft §5.3, Figure 2 (Leaders)",
    report: "jgroups-extras/jgroups-raft#122",
    changes: [
      {
        find: `  private matchIndex: number[] = [];`,
        replace: `  private matchIndex: number[] = [];
  /** Who has answered a message that ended with this entry. */
  private acks = new Map<number, Set<number>>();`,
      },
      {
        find: `    this.matchIndex = this.peers.map(() => 0);`,
        replace: `    this.matchIndex = this.peers.map(() => 0);\n    this.acks = new Map();`,
      },
      {
        find: `    } else if (reply.success) {`,
        replace: `    } else if (reply.success) {
      const end = prevLogIndex + args.entries.length;
      this.acks.set(end, (this.acks.get(end) ?? new Set([this.me])).add(peer));`,
      },
      {
        find: `    this.commitIndex = index;`,
        replace: `    for (let each = this.commitIndex + 1; each <= index; each++) {
      if (!this.isMajority(this.acks.get(each)?.size ?? 1)) return;
    }
    this.commitIndex = index;`,
      },
    ],
  },
  // Five servers. S0 sends an entry to S1 alone and crashes. S1 is elected, applies it, and is cut off. S2 leads, and
  // commits another entry there.
  {
    name: "new-leader-takes-its-log-for-committed",
    lab: "2b",
    sin: "A new leader applies its whole log at once, before anybody has confirmed it.",
    rule: "majority-commits",
    source: "Raft §5.3, §5.4.2",
    report: "redpanda-data/redpanda#5025",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    this.role = "leader";\n    this.progress`,
        replace: `    this.role = "leader";\n    this.commit(this.last);\n    this.progress`,
      },
    ],
  },
];

const restarts: readonly Mutant[] = [
  // S2 is away. S1's answer to entry 1 is late, so S0 sends 1 and 2. S1 doesn't save 2, answers, and restarts. S0
  // crashes, and S1 and S2 go on without 2, which was committed.
  {
    name: "partly-known-message-not-saved",
    lab: "2c",
    sin: "A follower that knows the first entries of a message adds the others, but doesn't save them.",
    rule: "saved-before-answered",
    source: "Raft §5.6, Figure 2 (Persistent state)",
    report: "camunda/camunda#6784",
    changes: [
      ...unacknowledgedAgain,
      {
        find: `...entries.slice(i)];\n      this.persist();`,
        replace: `...entries.slice(i)];\n      if (i === 0) this.persist();`,
      },
    ],
  },
  // S2 leads and learns from S1's answer that there is a new term. S0 and S1 stand in it. S2 votes for S0 and
  // restarts. S1's request is late, and S2 votes for S1, too: both lead.
  {
    name: "vote-alone-isnt-saved",
    lab: "2c",
    sin: "A vote is saved only together with a new term or new entries.",
    rule: "saved-before-answered",
    source: "Raft §5.6, Figure 2 (votedFor)",
    report: "tikv/tikv#1610",
    folder: "variants/outbox",
    changes: [{ find: `votedFor === before.votedFor && `, replace: `` }],
  },
  // S0 and S2 stand in term 5. S1 votes for S0 and restarts: now it is in term 4 again. S2's request is late, and S1
  // votes for S2, too: both lead.
  {
    name: "term-of-the-last-entry-after-a-restart",
    lab: "2c",
    sin: "A server that restarts takes the term of its last entry for the current one, and has no vote.",
    rule: "restored-as-saved",
    source: "Raft §5.6, Figure 2 (currentTerm, votedFor)",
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
  // S2 is away. S0 commits an entry with S1. S1 restarts before it hears of that, and drops the entry. S0 crashes, and
  // S1 and S2 go on without it.
  {
    name: "cut-to-the-commit-index-at-a-restart",
    lab: "2c",
    sin: "A server that restarts removes all entries after the commit index that it has saved.",
    rule: "restored-as-saved",
    source: "Raft §5.6, Figure 2 (log[])",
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
  // Five servers. S1 has S0's entries x3 and x4, which nobody else has. S2 leads and sends it y3. S1 crashes after the
  // first save: now x4 stands at 3. S2 crashes, and S0 leads again: the terms match, and S1 applies x4 at 3.
  {
    name: "conflicts-removed-one-by-one",
    lab: "2c",
    sin: "Entries that conflict are removed from the front, with a save after each: a crash in between moves the rest.",
    rule: "conflicts-removed",
    source: "Raft §5.3, §5.6, Figure 2 (AppendEntries 3)",
    report: "baidu/braft#119",
    changes: [
      {
        find: `      this.log = [...this.log.slice(0, index - 1 - this.lastIncludedIndex), ...entries.slice(i)];`,
        replace: `      while (index <= this.lastLogIndex()) {
        this.log.splice(index - 1 - this.lastIncludedIndex, 1);
        this.persist();
      }
      this.log.push(...entries.slice(i));`,
      },
    ],
  },
  // S0 leads and commits an entry. S0 and S1 crash, and only S1 restarts: it tells S2 that S0 is there, and never
  // stands.
  {
    name: "restarted-server-trusts-its-old-leader",
    lab: "2c",
    sin: "A server that restarts believes that its leader is still there, until it hears from one, and has no timer.",
    rule: "candidate-tries-again",
    source: "Raft §5.2, Ongaro's thesis §9.6",
    report: "tarantool/tarantool#7515, tarantool/tarantool#12018",
    changes: [
      ...preVote,
      {
        find: `  private votedFor: number | null = null;`,
        replace: `  private votedFor: number | null = null;\n  private leaderId = -1;`,
      },
      {
        find: `    this.readPersist();\n    this.resetElectionTimer();`,
        replace: `    this.readPersist();\n    if (this.leaderId < 0 || this.leaderId === me) this.resetElectionTimer();`,
      },
      {
        find: `    const hearsLeader = this.role === "leader" || `,
        replace: `    const trustsLeader = this.electionTimer === undefined && this.leaderId !== args.candidateId;
    const hearsLeader = trustsLeader || this.role === "leader" || `,
      },
      { find: `    this.role = "leader";`, replace: `    this.role = "leader";\n    this.leaderId = this.me;` },
      { find: `    this.votedFor = null;`, replace: `    this.votedFor = null;\n    this.leaderId = -1;` },
      {
        find: `  private heeds(args: { term: number }): boolean {`,
        replace: `  private heeds(args: { term: number; leaderId: number }): boolean {`,
      },
      {
        find: `    this.heardAtMs = performance.now();`,
        replace: `    this.heardAtMs = performance.now();\n    this.leaderId = args.leaderId;`,
      },
      {
        find: `    const { currentTerm, votedFor, log, lastIncludedIndex, lastIncludedTerm } = this;
    const state = JSON.stringify({ currentTerm, votedFor, log, lastIncludedIndex, lastIncludedTerm });`,
        replace: `    const { currentTerm, votedFor, leaderId, log, lastIncludedIndex, lastIncludedTerm } = this;
    const state = JSON.stringify({ currentTerm, votedFor, leaderId, log, lastIncludedIndex, lastIncludedTerm });`,
      },
      { find: `      votedFor: number | null;`, replace: `      votedFor: number | null;\n      leaderId: number;` },
      {
        find: `    this.votedFor = saved.votedFor;`,
        replace: `    this.votedFor = saved.votedFor;\n    this.leaderId = saved.leaderId;`,
      },
    ],
  },
];

const snapshots: readonly Mutant[] = [
  // S0 and S1 stand in term 2. S2, which lacks what the snapshot of term 1 covers, votes for S1, gets the snapshot,
  // and is in term 1 again. S0's request is late, and S2 votes for S0, too: both lead.
  {
    name: "snapshot-takes-the-term-back",
    lab: "2d",
    sin: "Who installs a snapshot takes the term of its last entry for the current one.",
    rule: "terms-only-grow",
    source: "Raft §5.1, §7",
    report: "jgroups-extras/jgroups-raft#23",
    changes: [
      {
        find: `    this.lastIncludedTerm = snapshotTerm;\n    this.persist(snapshot);`,
        replace: `    this.lastIncludedTerm = snapshotTerm;\n    this.currentTerm = snapshotTerm;\n    this.persist(snapshot);`,
      },
    ],
  },
  // S2 is away while S0 and S1 take snapshots in term 1. S1 leads term 2. S2 returns and refuses the snapshot as that
  // of an old leader. S0 crashes: S1 and S2 commit nothing.
  {
    name: "snapshot-sent-in-the-term-of-its-last-entry",
    lab: "2d",
    sin: "A leader sends a snapshot with the term of the last entry that it covers, in place of its own.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13 (1)",
    report: "deventlab/d-engine#442",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `      ...{ term: this.term, leaderId: this.me },`,
        replace: `      ...{ term: this.log[0]!.term, leaderId: this.me },`,
      },
    ],
  },
  // Five servers. S0 and S2 have entries 3 to 5 of term 1. S1 leads term 2, and commits another entry 3 with S2 and
  // S3. S2 takes a snapshot at 3 and restarts: 4 and 5 are back. S1 and S3 crash. S2 and S4 vote for S0, which lacks
  // that entry.
  {
    name: "replaced-entries-come-back-after-a-restart",
    lab: "2d",
    sin: "Entries are saved one after the other as they came. Once a snapshot covers one, those that it replaced are back.",
    rule: "restored-as-saved",
    source: "Raft §5.6, §7",
    report: "etcd-io/etcd#22442",
    changes: [
      {
        find: `  private log: LogEntry[] = [];`,
        replace: `  private log: LogEntry[] = [];
  /** What is saved of the log: each entry that came, with its index. One takes the place of all from its index on. */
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
  // S1 commits entry 11 and takes a snapshot at it. Its answers to S0 are lost, so S0 sends 11 again and again: S1
  // refuses it, and S0 takes that for an old refusal. S2 crashes: nothing is committed any more.
  {
    name: "refuses-what-its-snapshot-covers",
    lab: "2d",
    sin: "A follower refuses entries that begin before the end of its snapshot, in place of skipping what it has.",
    rule: "positions-count-the-snapshot",
    source: "Raft §5.3, §7",
    report: "scylladb/scylladb#9552",
    folder: "variants/closures",
    changes: [
      {
        find: `    if (prevLogIndex >= log.base() && !log.has(prevLogIndex, prevLogTerm)) return refuse(prevLogIndex);`,
        replace: `    if (prevLogIndex < log.base()) return { term: currentTerm, success: false, conflictIndex: log.base() + 1 };
    if (!log.has(prevLogIndex, prevLogTerm)) return refuse(prevLogIndex);`,
      },
    ],
  },
  // S2 returns and needs a snapshot of several pieces. The answer to one is lost: S0 begins anew, and S2 refuses the
  // first piece for ever. S1 crashes: S0 and S2 commit nothing.
  {
    name: "refused-piece-keeps-what-is-there",
    lab: "2d",
    sin: "Who gets a piece of a snapshot out of turn asks for all of it again, but keeps what it has: the first is refused, too.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13 (2)",
    report: "camunda/camunda#10180, camunda/camunda#10183",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `    if (offset !== incoming.text.length) return { term: this.term, length: incoming.text.length };`,
        replace: `    if (offset !== incoming.text.length) return { term: this.term, length: 0 };`,
      },
      {
        find: `      offset = Math.min(reply.length, whole.length);`,
        replace: `      if (reply.length === 0) return false;\n      offset = Math.min(reply.length, whole.length);`,
      },
    ],
  },
  // S1 takes a snapshot at 10 and restarts. With the next commit it hands up 6 to 10 again.
  {
    name: "restart-applies-the-kept-tail-again",
    lab: "2d",
    sin: "A server that restarts applies the entries again that its log has kept though the snapshot covers them.",
    rule: "restored-as-saved",
    source: "Raft §5.6, §7",
    report: "matrixorigin/matrixcube#488",
    changes: [
      ...keepsATail,
      {
        find: `    this.lastApplied = this.snapshotIndex;`,
        replace: `    this.lastApplied = this.lastIncludedIndex;`,
      },
    ],
  },
];

const services: readonly Mutant[] = [
  // S0 sends a write to both others and crashes before it commits it. S1 leads, and the clerk asks again there: S2
  // refuses the second entry as long as the first isn't committed, and that waits for the second.
  {
    name: "follower-refuses-a-repeated-request",
    lab: "3a",
    sin: "A follower refuses an entry with a request that its log has already, and that isn't committed yet.",
    rule: "entries-stored-as-sent",
    source: "Raft §5.3, §8",
    report: "yugabyte/yugabyte-db#23523",
    changes: [
      ...unacknowledgedAgain,
      {
        find: `    this.store(args.prevLogIndex, args.entries);`,
        replace: `    if (this.repeats(args)) return { term: this.currentTerm, success: false, retryFrom: args.prevLogIndex + 1 };
    this.store(args.prevLogIndex, args.entries);`,
      },
      {
        find: `  private firstIndexOfConflict(prevLogIndex: number): number {`,
        replace: `  /** Whether the log would have the same request twice among what isn't committed. */
  private repeats({ prevLogIndex, entries, leaderCommit }: AppendEntriesArgs): boolean {
    const committed = Math.max(this.commitIndex, Math.min(leaderCommit, prevLogIndex));
    const own = this.entriesFrom(committed + 1).slice(0, Math.max(0, prevLogIndex - committed));
    const news = entries.slice(Math.max(0, committed - prevLogIndex));
    const requests = [...own, ...news].map(({ command }) => JSON.stringify(command));
    return new Set(requests).size < requests.length;
  }

  private firstIndexOfConflict(prevLogIndex: number): number {`,
      },
    ],
  },
  // S0 has a write at 5 that nobody else has, and is cut off. S1 leads and commits another at 5. S0 returns, and a
  // read at S1 reaches it before the entries: S0 executes its own write.
  {
    name: "confirmation-commits-an-unchecked-log",
    lab: "3a",
    sin: "The question that confirms a leader for a read tells how far to commit, and followers do so without a look at their log.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft §5.3, Ongaro's thesis §6.4",
    report: "scylladb/scylladb#10578",
    changes: [
      ...readIndex,
      {
        find: `    const args = { term, leaderId: this.me, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };`,
        replace: `    const args = { term, leaderCommit: commitIndex };`,
      },
      {
        find: `        const reply = (await this.peers[peer].call("Raft.appendEntries", args)) as AppendEntriesReply | undefined;`,
        replace: `        const reply = (await this.peers[peer].call("Raft.confirm", args)) as { term: number } | undefined;`,
      },
      {
        find: `  hasCommittedInTerm(): boolean {`,
        replace: `  confirm(args: { term: number; leaderCommit: number }): { term: number } {
    if (this.heeds(args)) {
      this.commitIndex = Math.max(this.commitIndex, Math.min(args.leaderCommit, this.lastLogIndex()));
      this.apply();
    }
    return { term: this.currentTerm };
  }

  hasCommittedInTerm(): boolean {`,
      },
    ],
  },
  // A server takes a snapshot while several clerks append. It restarts, and executes again what came within the 2 ms:
  // those values are there twice.
  {
    name: "snapshot-of-two-moments",
    lab: "3b",
    sin: "A snapshot has the table of duplicates of one moment and the values of 2 ms later.",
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
    sin: "A server reads the leader's snapshot in the background, and executes the entries after it meanwhile.",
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
];

export const unforeseen1: readonly Mutant[] = [...elections, ...replication, ...restarts, ...snapshots, ...services];
