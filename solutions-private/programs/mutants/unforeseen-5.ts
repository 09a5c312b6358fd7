/**
 * A fifth set of mistakes after public reports on real systems, written without a look at the tests. Above each
 * stands a schedule that shows it, with servers S0, S1, ….
 */
import type { Mutant } from "../change";

export const unforeseen5: readonly Mutant[] = [
  // All three servers are cut off from each other for a second, and each asks in vain. The network heals, but nobody
  // asks anybody again.
  {
    name: "unanswered-ballot-leaves-the-peer-busy",
    lab: "2a",
    sin: "A server marks a peer as busy while it asks for its vote, and leaves the mark there if the call fails.",
    rule: "candidate-tries-again",
    source: "Raft §5.2, Figure 2 (Followers, Candidates)",
    report: "ClickHouse/NuRaft#112",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private readonly busy = new Set<number>();`,
      },
      {
        find: `    const reply = await this.peers[peer]!.call<BallotReply>("Raft.ballot", args);`,
        replace: `    if (args.isPoll && this.busy.has(peer)) return;
    this.busy.add(peer);
    const reply = await this.peers[peer]!.call<BallotReply>("Raft.ballot", args);
    if (reply !== undefined) this.busy.delete(peer);`,
      },
    ],
  },
  // A heartbeat of S0 from term 1 is delayed until S0 leads term 3. S1 refuses it in term 3, without a position. S0
  // looks up entry NaN, and throws.
  {
    name: "refusal-for-the-term-has-no-position",
    lab: "2a",
    sin: "A leader reads a log position from every refusal of its term, though one that answers an older term's message has none.",
    rule: "stale-replies-ignored",
    source: "Raft §5.1, Figure 2",
    report: "andreev-io/little-raft#23",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    if (kind === "elect" || kind === "append" || kind === "image")`,
        replace: `    if (kind === "append") this.tell(from, { kind: "gap" });
    if (kind === "elect" || kind === "image")`,
      },
    ],
  },
  // S0 leads, is cut off, takes an entry and steps down, while S2 is gone. S0 and S1 meet again: S0 refuses S1 for its
  // log, and S1 refuses S0 for ever.
  {
    name: "former-leader-gets-no-pre-vote",
    lab: "2b",
    sin: "A server refuses a pre-vote to the one that it has followed in its present term.",
    rule: "vote-where-it-is-free",
    source: "Raft §5.2, Figure 2 (RequestVote 2)",
    report: "hashicorp/raft#605",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private followed = { term: -1, leaderId: -1 };`,
      },
      {
        find: `    this.follow(leaderId);`,
        replace: `    this.followed = { term, leaderId };
    this.follow(leaderId);`,
      },
      {
        find: `    if (hasLeader) return refusal;`,
        replace: `    if (hasLeader) return refusal;
    if (args.isPoll && this.followed.term === this.term && this.followed.leaderId === args.candidateId) return refusal;`,
      },
    ],
  },
  // S0 is cut off with 15 entries of its own, and the others commit 15. A new leader needs S0 for its majority. The
  // steps back take 10 ms, 20 ms, and soon 10 s each.
  {
    name: "each-step-back-waits-longer",
    lab: "2b",
    sin: "A leader counts a mismatch of logs as a failure, and so doubles its pause before each step back.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, Figure 2 (Leaders)",
    report: "hashicorp/raft#73",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `  private async replicate(peer: number, reign: Reign): Promise<void> {`,
        replace: `  private async replicate(peer: number, reign: Reign): Promise<void> {
    let failures = 0;`,
      },
      {
        find: `      const isThere = reign.next[peer]! > this.before.index;`,
        replace: `      const tried = reign.next[peer]!;
      const isThere = reign.next[peer]! > this.before.index;`,
      },
      {
        find: `      const isUpToDate = reign.next[peer]! > this.last.index;`,
        replace: `      if (reign.next[peer]! < tried) await sleep(10 * 2 ** Math.min(failures++, 10));
      else if (hasAnswered) failures = 0;
      const isUpToDate = reign.next[peer]! > this.last.index;`,
      },
    ],
  },
  // S2 misses a command of 5,000 characters and one more. When it is back it gets only empty messages. S1 is cut off,
  // and nothing is committed any more.
  {
    name: "large-entry-fits-no-batch",
    lab: "2b",
    sin: "A leader cuts a backlog down to what fits into one message, and sends nothing if the first entry alone is too large.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, Figure 2 (Leaders)",
    report: "atomix/copycat#181",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `const TICK_MS = 10;`,
        replace: `const TICK_MS = 10;
const BATCH_CHARS = 4096;`,
      },
      {
        find: `    const entries = this.log.slice(prevLogIndex + 1 - this.firstIndex);`,
        replace: `    const entries = this.log.slice(prevLogIndex + 1 - this.firstIndex);
    let room = BATCH_CHARS;
    const over = entries.length > 1 ? entries.findIndex((entry) => (room -= JSON.stringify(entry).length) < 0) : -1;
    if (over >= 0) entries.length = over;`,
      },
      {
        find: `    this.next[peer] = this.lastIndex + 1;`,
        replace: `    this.next[peer] = prevLogIndex + entries.length + 1;`,
      },
    ],
  },
  // S2 stores the last entry, and the message which says that it is committed gets lost. No further command is
  // started, and S2 never applies it.
  {
    name: "commit-index-is-sent-once",
    lab: "2b",
    sin: "A leader sends a new commit index once to a follower that has all entries, and doesn't look whether it has arrived.",
    rule: "commit-told-to-followers",
    source: "Raft §5.3, Figure 2 (AppendEntries)",
    report: "cockroachdb/cockroach#125266",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private told: number[] = [];`,
      },
      {
        find: `    this.role = "leader";`,
        replace: `    this.role = "leader";
    this.told = [];`,
      },
      {
        find: `    const previous = reign.next[peer]! - 1;`,
        replace: `    const { commitIndex } = this;
    if (reign.match[peer] === this.last.index && this.told[peer] === commitIndex) return true;
    const previous = reign.next[peer]! - 1;`,
      },
      {
        find: `    const entries = this.log.filter(({ index }) => index > previous);`,
        replace: `    const entries = this.log.filter(({ index }) => index > previous);
    this.told[peer] = commitIndex;`,
      },
    ],
  },
  // The only server of a cluster leads, and restarts. It stays a follower for ever.
  {
    name: "lone-server-leads-only-its-first-life",
    lab: "2c",
    sin: "A server skips the election if its own saved vote is a majority already, but doesn't take up the lead either.",
    rule: "candidate-tries-again",
    source: "Raft §5.2, Figure 2 (Followers, Candidates)",
    report: "databendlabs/openraft#607, Consensys-Incorporated/quorum#795",
    folder: "variants/background-saves",
    changes: [
      {
        find: `  private campaign(): void {`,
        replace: `  private campaign(): void {
    if (this.vote === this.me && this.others.length === 0) return;`,
      },
    ],
  },
  // S2 installs a snapshot that covers the whole log, and restarts before the next entry. It refuses all entries after
  // the snapshot, and says that it needs no snapshot.
  {
    name: "empty-log-restarts-at-index-zero",
    lab: "2d",
    sin: "A server that restarts with a snapshot and no entries takes its log to end at index 0.",
    rule: "restored-as-saved",
    source: "Raft §5.6, Figure 2 (Persistent state)",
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
  // S2 comes back and refuses entries. The snapshot for it gets lost. S1 is cut off. Heartbeats keep S2 quiet, it
  // never gets the snapshot, and nothing is committed.
  {
    name: "lost-snapshot-is-awaited-for-ever",
    lab: "2d",
    sin: "A leader sends its snapshot to a follower that has refused, and ignores all its refusals until it confirms the snapshot.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "dgraph-io/dgraph#2707, etcd-io/etcd#10225",
    folder: "variants/background-saves",
    changes: [
      {
        find: `  isProbing: boolean;`,
        replace: `  isProbing: boolean;
  /** The snapshot that it was sent after a refusal. */
  awaited?: number;`,
      },
      {
        find: `    if (after <= of.match || after >= of.next) return;`,
        replace: `    if (after <= of.match || after >= of.next) return;
    if (of.match < (of.awaited ?? 0)) return;`,
      },
      {
        find: `    this.send(from);`,
        replace: `    if (of.next <= this.base) of.awaited = this.base;
    this.send(from);`,
      },
    ],
  },
  // S2 gets the first of two pieces, and restarts before the second arrives. It installs the second piece as the whole
  // snapshot.
  {
    name: "snapshot-begins-with-any-piece",
    lab: "2d",
    sin: "A follower begins a snapshot with whichever piece comes first, and takes it for whole when the last one comes.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13 (6, 7)",
    report: "camunda/camunda#4346",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private skipped = 0;`,
      },
      {
        find: `    const incoming = this.incoming!;`,
        replace: `    if (!isSame) this.skipped = offset;
    const incoming = this.incoming!;`,
      },
      {
        find: `    if (offset !== incoming.text.length) return { term: this.term, length: incoming.text.length };`,
        replace: `    const expected = this.skipped + incoming.text.length;
    if (offset !== expected) return { term: this.term, length: expected };`,
      },
      {
        find: `if (!isLast) return { term: this.term, length: incoming.text.length };`,
        replace: `if (!isLast) return { term: this.term, length: offset + text.length };`,
      },
    ],
  },
  // S2 gets one of two pieces, and is cut off. Later it gets a whole snapshot in a new term, and installs it with the
  // old piece in front.
  {
    name: "new-transfer-writes-after-the-leftover",
    lab: "2d",
    sin: "A follower writes a new snapshot after the remains of a transfer that was broken off.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13 (6, 7)",
    report: "deventlab/d-engine#368",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private file = "";`,
      },
      {
        find: `    incoming.text += text;`,
        replace: `    incoming.text += text;
    this.file += text;`,
      },
      {
        find: `    this.install(covers, incoming.text);`,
        replace: `    this.install(covers, this.file);
    this.file = "";`,
      },
    ],
  },
  // S2 installs a snapshot of two pieces, and restarts before it makes one of its own. It throws.
  {
    name: "snapshot-checked-against-its-last-piece",
    lab: "2d",
    sin: "A follower notes the size of the last piece as that of the snapshot, and so takes the snapshot for damaged at its next start.",
    rule: "restored-as-saved",
    source: "Raft §5.6, Figure 2 (Persistent state)",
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
  // An append is committed, and its answer is lost. The clerk reaches no leader for five seconds. It opens another
  // session, and the append is executed again.
  {
    name: "clerk-leaves-its-session-in-an-outage",
    lab: "3a",
    sin: "A clerk that finds no leader for five seconds takes its session for lost, and repeats its request in a new one.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "atomix/copycat#70, atomix/atomix#35",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "client.ts",
        find: `const PAUSE_MS = 40;`,
        replace: `const PAUSE_MS = 40;
const SESSION_MS = 5_000;`,
      },
      {
        file: "client.ts",
        find: `    for (let tries = 1; ; tries++) {`,
        replace: `    const sinceMs = Date.now();
    for (let tries = 1; ; tries++) {`,
      },
      {
        file: "client.ts",
        find: `      if (response?.isDone === true) return response;`,
        replace: `      if (response?.isDone === true) return response;
      if (request.kind !== "open" && Date.now() > sinceMs + SESSION_MS) {
        this.session = (await this.ask({ kind: "open" })).session;
        return this.ask({ ...request, session: this.session });
      }`,
      },
    ],
  },
  // An append is committed, and its answer is lost. Sixteen other clerks write before the retry arrives, and it is
  // executed again.
  {
    name: "full-table-drops-a-waiting-clerk",
    lab: "3a",
    sin: "A server makes room in its table of 16 clerks by forgetting the one that wrote longest ago, though that one may still retry.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "apache/iggy#3934",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `const LOOK_MS = 40;`,
        replace: `const LOOK_MS = 40;
const MOST_CLERKS = 16;`,
      },
      {
        file: "server.ts",
        find: `    this.written.set(clerk, number);`,
        replace: `    this.written.delete(clerk);
    this.written.set(clerk, number);
    if (this.written.size > MOST_CLERKS) this.written.delete([...this.written.keys()][0]!);`,
      },
    ],
  },
  // S0 starts a write and steps down, and the entry isn't committed. S0 leads again before the clerk reaches another
  // leader, and turns every retry away.
  {
    name: "write-under-way-since-an-earlier-term",
    lab: "3a",
    sin: "A server turns away a write that it has started already, and keeps that note when it loses the lead.",
    rule: "waiters-woken",
    source: "Raft §8",
    report: "nats-io/nats-server#6486",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private readonly underWay = new Map<string, number>();`,
      },
      {
        file: "server.ts",
        find: `    const { index, term, isLeader } = this.raft.start(write as unknown as Json);`,
        replace: `    if (this.underWay.get(write.clerk) === write.number) return {};
    const { index, term, isLeader } = this.raft.start(write as unknown as Json);`,
      },
      {
        file: "server.ts",
        find: `    if (!isLeader) return {};`,
        replace: `    if (!isLeader) return {};
    this.underWay.set(write.clerk, write.number);`,
      },
    ],
  },
  // S2 comes back, and gets a snapshot that covers all that is committed. A get reaches it during the 20 ms of
  // loading, and sees the old values.
  {
    name: "snapshot-counts-as-applied-while-it-loads",
    lab: "3b",
    sin: "A server moves its applied index to the leader's snapshot before it has loaded it, and reads trust that index.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "ArcadeData/arcadedb#6111",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `const LOOK_MS = 40;`,
        replace: `const LOOK_MS = 40;
const LOAD_MS = 20;`,
      },
      {
        file: "server.ts",
        find: `      this.apply(msg);`,
        replace: `      if ("snapshot" in msg) {
        this.applied = msg.snapshotIndex;
        for (const { index, done } of this.readers) if (index <= this.applied) done();
        await sleep(LOAD_MS);
      }
      this.apply(msg);`,
      },
    ],
  },
  // S2 knows a session, and is cut off. An append of it is committed, and the answer is lost. S2 gets a snapshot with
  // it, and executes the retry as well. Later S2 leads, and shows it twice.
  {
    name: "known-session-outranks-the-snapshots",
    lab: "3b",
    sin: "A server takes from a snapshot only the sessions that it lacks, and keeps its older copies of the others.",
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
    sin: "A server writes the two parts of its snapshot one after the other, and a restart loads whichever are there.",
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
  // S0 is sending a later piece to S2, so it declines a snapshot with a change of x. Its next one has the old x. S0
  // restarts, leads, and answers a get with it.
  {
    name: "changes-of-a-declined-snapshot-are-forgotten",
    lab: "3b",
    sin: "A server adds only the changed keys to its last snapshot, and forgets them also when Raft has declined the new one.",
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
];
