/** Mistakes with snapshots in pieces, client sessions and separate heartbeats that public trackers report. */
import type { Mutant } from "../change";

const folder = "variants/sessions-and-pieces";

export const sessionsAndPieces: readonly Mutant[] = [
  {
    name: "pieces-of-two-snapshots",
    lab: "2d",
    sin: "A transfer that was broken off goes on with the pieces of a newer snapshot.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "databendlabs/openraft#1113, camunda/camunda#3389",
    folder,
    changes: [{ find: ` && this.incoming.covers.index === covers.index;`, replace: `;` }],
  },
  {
    name: "snapshot-changes-under-way",
    lab: "2d",
    sin: "Each piece is cut from the newest snapshot that there is, also when it is another than that of the first piece.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "opencurve/curve#217",
    folder,
    changes: [
      {
        find: `      const text = whole.slice(offset, offset + PIECE_CHARS);`,
        replace: `      whole = this.persister.readSnapshot()!;
      const text = whole.slice(offset, offset + PIECE_CHARS);`,
      },
      {
        find: `    const whole = this.persister.readSnapshot()!;`,
        replace: `    let whole = this.persister.readSnapshot()!;`,
      },
    ],
  },
  {
    name: "transfer-never-begins-again",
    lab: "2d",
    sin: "A leader goes on with a snapshot where it stopped, also when the receiver has restarted and has nothing of it.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "logcabin/logcabin#174, RedisLabs/raft#162",
    folder,
    changes: [
      {
        find: `    let offset = 0;`,
        replace: `    const transfer = \`\${peer} \${covers.index}\`;
    let offset = this.transfers.get(transfer) ?? 0;`,
      },
      {
        find: `      offset = Math.min(reply.length, whole.length);`,
        replace: `      if (reply.length < offset) return false;
      offset = Math.min(reply.length, whole.length);
      this.transfers.set(transfer, offset);`,
      },
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;\n  private readonly transfers = new Map<string, number>();`,
      },
    ],
  },
  {
    name: "piece-that-comes-again-is-added-again",
    lab: "2d",
    sin: "A piece that arrives twice is added twice.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#19862",
    folder,
    changes: [{ find: `    if (offset !== incoming.text.length)`, replace: `    if (offset > incoming.text.length)` }],
  },
  {
    name: "covered-entries-stay-in-the-log",
    lab: "2d",
    sin: "An installed snapshot leaves the entries that it covers in the log, also those that another leader had replaced.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13 (7)",
    report: "databendlabs/openraft#753",
    folder,
    changes: [
      {
        find: `    this.log = hasIt ? this.log.filter(({ index }) => index > covers.index) : [];
    this.before = this.covered = covers;`,
        replace: `    const reachesIt = this.termAt(covers.index) !== undefined && covers.index > this.before.index;
    if (hasIt || !reachesIt) this.log = hasIt ? this.log.filter(({ index }) => index > covers.index) : [];
    else {
      this.log = this.log.filter(({ index }) => index <= covers.index);
      this.log[this.log.length - 1] = { ...this.log.at(-1)!, term: covers.term };
    }
    if (hasIt || !reachesIt) this.before = covers;
    this.covered = covers;`,
      },
    ],
  },
  {
    name: "sessions-without-answers-in-the-snapshot",
    lab: "3b",
    sin: "A snapshot has the number of each client's last request, and not its answer: a read that is repeated gets nothing.",
    rule: "snapshot-holds-the-service",
    source: "Raft §8, Ongaro's thesis §6.3",
    report: "atomix/atomix#1101, apache/iggy#3753",
    folder,
    changes: [
      {
        file: "server.ts",
        find: `sessions: [...this.sessions] }));`,
        replace: `sessions: [...this.sessions].map(([id, { number }]) => [id, { number, value: "" }]) }));`,
      },
    ],
  },
  {
    name: "sessions-end-by-the-clock",
    lab: "3a",
    sin: "Each server forgets a client that it hasn't heard for three seconds, by its own clock.",
    rule: "operation-executed-once",
    source: "Raft §8, Ongaro's thesis §6.3",
    report: "matrixarkai/TemporalStore#1710, atomix/atomix#982",
    folder,
    changes: [
      {
        file: "server.ts",
        find: `    const known = this.sessions.get(session)!;`,
        replace: `    const isOver = Date.now() - (this.usedAtMs.get(session) ?? 0) > 3_000;
    this.usedAtMs.set(session, Date.now());
    const known = isOver ? { number: 0, value: "" } : this.sessions.get(session)!;`,
      },
      {
        file: "server.ts",
        find: `  private applied = 0;`,
        replace: `  private readonly usedAtMs = new Map<number, number>();\n  private applied = 0;`,
      },
    ],
  },
  {
    name: "only-the-last-request-is-known",
    lab: "3a",
    sin: "A request is a repetition only if it is the client's last. An older one that arrives late is executed again.",
    rule: "operation-executed-once",
    source: "Raft §8, Ongaro's thesis §6.3",
    report: "apache/iggy#3753",
    folder,
    changes: [
      { file: "server.ts", find: `    if (number <= known.number)`, replace: `    if (number === known.number)` },
    ],
  },
  {
    name: "heartbeat-commits-an-unchecked-log",
    lab: "2b",
    sin: "A heartbeat tells how far the log is committed, and the follower believes it without comparing logs.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft §5.3, Figure 2 (AppendEntries 5)",
    report: "talent-plan/tinykv#191, etcd-io/raft#139",
    folder,
    changes: [
      {
        find: `"Raft.heartbeat", { term: reign.term }`,
        replace: `"Raft.heartbeat", { term: reign.term, commit: this.commitIndex }`,
      },
      {
        find: `  heartbeat({ term }: { term: number }): number {
    this.obeys(term);`,
        replace: `  heartbeat({ term, commit }: { term: number; commit: number }): number {
    if (this.obeys(term)) this.commit(Math.min(commit, this.last.index));`,
      },
    ],
  },
  {
    name: "nothing-is-sent-again-until-asked",
    lab: "2b",
    sin: "After a call without an answer a leader only sends heartbeats to that follower, until something new is started.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, §5.5",
    report: "hashicorp/raft#612, yugabyte/yugabyte-db#32876",
    folder,
    changes: [
      {
        find: `(!hasAnswered || isUpToDate)) await this.bell(peer, reign);`,
        replace: `(!hasAnswered || isUpToDate)) await this.bell(peer, reign, hasAnswered);`,
      },
      {
        find: `private bell(peer: number, reign: Reign)`,
        replace: `private bell(peer: number, reign: Reign, isTimed: boolean)`,
      },
      {
        find: `setTimeout(() => ring(), BEAT_MS)`,
        replace: `setTimeout(() => (isTimed ? ring() : undefined), BEAT_MS)`,
      },
    ],
  },
  {
    name: "refusal-names-the-end-of-the-log",
    lab: "2b",
    sin: "After a refusal a leader goes on after the follower's last entry, also when the logs part before that.",
    rule: "next-index-backs-up",
    source: "Raft §5.3",
    report: "cubefs/cubefs#2428, etcd-io/etcd#12159",
    folder,
    changes: [{ find: `Math.min(previous, reply.lastIndex + 1)`, replace: `reply.lastIndex + 1` }],
  },
  {
    name: "match-is-the-log-at-the-answer",
    lab: "2b",
    sin: "When a follower answers, it counts as having all that the leader has by now.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3",
    report: "adjoint-io/raft#86",
    folder,
    changes: [
      {
        find: `if (reply.success) this.stored(peer, reign, previous + entries.length);`,
        replace: `if (reply.success) this.stored(peer, reign, this.last.index);`,
      },
    ],
  },
  {
    name: "session-numbers-not-in-the-snapshot",
    lab: "3b",
    sin: "Sessions are numbered as they are opened, and a snapshot doesn't say how many there were. Numbers are given twice.",
    rule: "snapshot-holds-the-service",
    source: "Raft §8, Ongaro's thesis §6.3",
    folder,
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
    name: "own-term-begins-an-entry-too-early",
    lab: "2b",
    sin: "A leader may commit from the last entry on that it had when it was elected. That one is still of an older term.",
    rule: "own-term-commits",
    source: "Raft §5.4.2, Figure 8",
    report: "apache/kafka#10481",
    folder,
    changes: [
      { find: `interface Reign {\n  term: number;`, replace: `interface Reign {\n  term: number;\n  start: number;` },
      {
        find: `const reign: Reign = { term: this.term, next`,
        replace: `const reign: Reign = { term: this.term, start: this.last.index, next`,
      },
      {
        find: `    if (index > this.commitIndex && this.termAt(index) === reign.term) this.commit(index);`,
        replace: `    if (index > this.commitIndex && index >= reign.start) this.commit(index);`,
      },
    ],
  },
  {
    name: "covered-entry-taken-for-a-conflict",
    lab: "2d",
    sin: "A message that begins before the snapshot counts as a conflict, and empties the log.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, §7",
    report: "databendlabs/openraft#509, databendlabs/openraft#512",
    folder,
    changes: [
      {
        find: `    const fits = prevLogIndex < this.before.index || this.termAt(prevLogIndex) === prevLogTerm;`,
        replace: `    const isCovered = prevLogIndex < this.before.index;
    if (isHeeded && isCovered) {
      this.log = [];
      this.save();
    }
    const fits = !isCovered && this.termAt(prevLogIndex) === prevLogTerm;`,
      },
    ],
  },
  {
    name: "snapshot-covers-what-is-only-handed-up",
    lab: "2d",
    sin: "A snapshot counts for everything that Raft has handed up by now, also what the service hadn't applied when it made it.",
    rule: "snapshot-when-asked-for",
    source: "Raft §7",
    report: "MartinKalema/horizontal-scaling-convex#183",
    folder,
    changes: [
      {
        find: `    this.covered = { index, term: this.termAt(index)! };`,
        replace: `    index = this.lastApplied;\n    this.covered = { index, term: this.termAt(index)! };`,
      },
    ],
  },
  {
    name: "two-missing-entries-match",
    lab: "2d",
    sin: "A leader sends entries though it has cut off the one before them. Neither side has that one, and so its terms are the same.",
    rule: "previous-entry-checked",
    source: "Raft §5.3, §7",
    report: "etcd-io/raft#31",
    folder,
    changes: [
      {
        find: `    const isThere = reign.next[peer]! > this.before.index;`,
        replace: `    const isThere = reign.next[peer]! >= this.before.index;`,
      },
    ],
  },
  {
    name: "restart-applies-the-whole-log",
    lab: "2c",
    sin: "A server that restarts applies all that it has saved, also what was never committed.",
    rule: "majority-commits",
    source: "Raft §5.3, Figure 2 (commitIndex)",
    report: "goraft/raft#69",
    folder,
    changes: [
      {
        find: `    this.commitIndex = this.lastApplied = this.covered.index;\n    void`,
        replace: `    this.commitIndex = this.lastApplied = this.covered.index;\n    this.commit(this.last.index);\n    void`,
      },
    ],
  },
  {
    name: "votes-of-the-election-before",
    lab: "2a",
    sin: "A candidate that has begun another election still counts the first one's votes, and leads in the second one's term.",
    rule: "stale-replies-ignored",
    source: "Raft §5.2",
    report: "eatonphil/raft-rs#3, eliben/raft#25",
    folder,
    changes: [
      {
        find: `this.role === "candidate" && this.term === term && ++votes`,
        replace: `this.role === "candidate" && ++votes`,
      },
    ],
  },
  {
    name: "known-entries-are-no-progress",
    lab: "2b",
    sin: "A follower that gets only entries that it has says that it took none, and the leader sends the same ones for ever.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3",
    report: "yugabyte/yugabyte-db#8879",
    folder,
    changes: [
      { find: `  lastIndex: number;\n}`, replace: `  lastIndex: number;\n  taken?: number;\n}` },
      { find: `previous + entries.length);\n    else`, replace: `previous + (reply.taken ?? 0));\n    else` },
      {
        find: `    return { term: this.term, success: true, lastIndex: this.last.index };`,
        replace: `    const taken = first === undefined ? 0 : entries.length;
    return { term: this.term, success: true, lastIndex: this.last.index, taken };`,
      },
    ],
  },
  {
    name: "long-message-stored-in-part",
    lab: "2b",
    sin: "A follower stores at most eight entries of a message, and acknowledges all of them.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2 (AppendEntries 4)",
    folder,
    changes: [
      {
        find: `...entries.filter(({ index }) => index >= first.index)];`,
        replace: `...entries.filter(({ index }) => index >= first.index).slice(0, 8)];`,
      },
    ],
  },
];
