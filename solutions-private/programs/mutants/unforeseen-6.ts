/**
 * A sixth set of mistakes after public reports on real systems, written without a look at the tests. Above each
 * stands a schedule that shows it, with servers S0, S1, ….
 */
import type { Mutant } from "../change";

export const unforeseen6: readonly Mutant[] = [
  // S0 leads. S1 is cut off for a second, asks for pre-votes, comes back and follows S0. Then S2 does the same. S0 is
  // cut off for good: neither S1 nor S2 stands.
  {
    name: "pre-vote-state-outlives-the-pre-vote",
    lab: "2a",
    sin: "A server that finds a leader during its pre-vote still counts that pre-vote as running, and never begins another.",
    rule: "candidate-tries-again",
    source: "Raft §5.2; Ongaro's thesis §9.6",
    report: "hazelcast/hazelcast#15947",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private isPolling = false;`,
      },
      {
        find: `    this.role = "poller";`,
        replace: `    if (this.isPolling && this.role === "follower") return;
    this.isPolling = true;
    this.role = "poller";`,
      },
      {
        find: `    this.role = "candidate";`,
        replace: `    this.isPolling = false;
    this.role = "candidate";`,
      },
    ],
  },
  // S0 and S1 stand in term 1. S2 elects S0, which is then cut off before a heartbeat arrives. S2 begins a pre-vote
  // after 320 ms. S1's request comes after 400 ms, while S1 still stands: S2 elects it in term 1, too.
  {
    name: "poller-clears-its-vote",
    lab: "2a",
    sin: "A server clears its vote when it begins a pre-vote, though it stays in its term.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2, Figure 2 (RequestVote 2)",
    report: "canonical/raft#196",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `    this.role = "poller";`,
        replace: `    this.role = "poller";
    this.votedFor = undefined;
    this.save();`,
      },
    ],
  },
  // S0 leads and has committed a put. While nothing is written, its link to S2 is cut. S1 elects S2 just after it has
  // answered S0, and S0's next heartbeats are lost. S2 commits a put. S0's lease still runs, and it answers a later
  // get with the old value.
  {
    name: "followers-honour-no-lease",
    lab: "3a",
    sin: "A follower doesn't stand during its leader's lease, but gives both its pre-vote and its vote to another who does.",
    rule: "reads-see-all-writes",
    source: "Raft §8; Ongaro's thesis §6.4.1",
    report: "sofastack/sofa-jraft#25, hashicorp/raft#108",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `        : performance.now() < this.heardAtMs + LOYALTY_MS;`,
        replace: `        : false;`,
      },
    ],
  },
  // Two clerks read at the follower S1, which asks S0 twice for an index. The second answer overtakes the first. S1
  // takes both reads from its queue, and throws.
  {
    name: "read-answer-releases-the-reads-before",
    lab: "3a",
    sin: "A follower that gets the index for one read takes all reads before it for ready, and throws at one that has no index.",
    rule: "no-error",
    source: "Ongaro's thesis §6.4",
    report: "tikv/tikv#20001",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private readonly asked: { index?: number | null }[] = [];`,
      },
      {
        file: "server.ts",
        find: `await this.servers[leader]!.call<number | null>("KVServer.readIndex", {});`,
        replace: `await this.askForIndex(leader);`,
      },
      {
        file: "server.ts",
        find: `  // ---- writes ----`,
        replace: `  private async askForIndex(leader: number): Promise<number | null> {
    const own: { index?: number | null } = {};
    this.asked.push(own);
    own.index = (await this.servers[leader]!.call<number | null>("KVServer.readIndex", {})) ?? null;
    if (own.index === null) return null;
    for (const read of this.asked.splice(0, this.asked.indexOf(own) + 1))
      if (read.index === undefined) throw new Error("a ready read has no index");
    return own.index;
  }

  // ---- writes ----`,
      },
    ],
  },
  // S0 leads. S1 and S2 each ask it for a read index, and both calls are lost. S0 is cut off for good. S1 and S2 elect
  // a leader and commit writes, but neither answers a get again.
  {
    name: "lost-read-index-blocks-the-queue",
    lab: "3a",
    sin: "A server answers reads in order, and never asks again for a read index that got lost: all later reads wait behind it.",
    rule: "requests-are-answered",
    source: "Ongaro's thesis §6.4",
    report: "tikv/tikv#6348, tikv/tikv#20001",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private lastRead: Promise<void> = Promise.resolve();`,
      },
      {
        file: "server.ts",
        find: `    const index =
      leader === this.me
        ? await this.readIndex()
        : await this.servers[leader]!.call<number | null>("KVServer.readIndex", {});`,
        replace: `    const earlier = this.lastRead;
    let leave = (): void => {};
    this.lastRead = new Promise<void>((done) => (leave = done));
    const index =
      leader === this.me
        ? await this.readIndex()
        : await this.servers[leader]!.call<number | null>("KVServer.readIndex", {});
    if (index === undefined) return {};
    await earlier;
    leave();`,
      },
    ],
  },
  // S0 is cut off and takes a put as entry 2. S1 is elected after 320 ms and commits another clerk's write as entry 2.
  // S0 is back after 450 ms, before it gives up. It applies S1's entry, and confirms the put that no get will see.
  {
    name: "pending-write-answered-by-position",
    lab: "3a",
    sin: "A deposed leader confirms a waiting write as soon as the log is committed that far, though another entry stands there.",
    rule: "answered-when-applied",
    source: "Raft §8",
    report: "kurrent-io/KurrentDB#3472",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `    const isOwn = waiter?.write.clerk === write.clerk && waiter.write.number === write.number;
    waiter?.answer(isOwn ? { value: "" } : {});`,
        replace: `    waiter?.answer({ value: "" });`,
      },
    ],
  },
  // S2 is cut off with 3 entries. S0 and S1 commit up to 10, and S1 takes a snapshot at 10. S0 goes, S2 comes back and
  // asks first. S1 elects it, and S2 leads without the committed entries 4 to 10.
  {
    name: "voter-with-compacted-log-has-term-zero",
    lab: "2d",
    sin: "A voter whose whole log is in its snapshot takes 0 for the term of its last entry.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1, §7",
    report: "eBay/NuRaft#668",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `    const own = this.endOfLog();`,
        replace: `    const own = this.endOfLog();
    if (this.log.length === 1) own.lastLogTerm = 0;`,
      },
    ],
  },
  // S0 is cut off and takes entries 2 to 6. S1 leads and replaces them with one entry. S0 is elected again. Its next
  // start returns index 7, and the command is applied at index 3.
  {
    name: "index-counter-survives-the-cut",
    lab: "2b",
    sin: "A server doesn't set its count of entries back when its log is cut, and as leader numbers new commands by that count.",
    rule: "start-keeps-its-word",
    source: "Raft §5.3",
    report: "microsoft/CCF#519",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private counted = 0;`,
      },
      {
        find: `    this.log.push({ term: this.term, command });`,
        replace: `    this.counted = Math.max(this.counted, this.lastIndex) + 1;
    this.log.push({ term: this.term, command });`,
      },
      {
        find: `    return { index: this.lastIndex, term`,
        replace: `    return { index: this.counted, term`,
      },
      {
        find: `    if (first < 0) return;`,
        replace: `    if (first < 0) return;
    this.counted = Math.max(this.counted, this.lastIndex);`,
      },
    ],
  },
  // Five servers. S0 gets entries 2 to 5 to S1 alone. S2 leads and replaces them everywhere with one entry. S0 leads
  // again, gets a new entry 3 to S2 alone, counts S1 and applies it. S1, S3 and S4 commit another entry 3.
  {
    name: "match-of-the-earlier-reign-counts",
    lab: "2b",
    sin: "A server that leads again keeps what followers had acknowledged in its earlier term, though those entries were cut off since.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2 (State)",
    report: "atomix/copycat#29",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    this.progress = this.peers.map(() => ({ match: 0, next: this.last + 1, isProbing: true, flying: [] }));`,
        replace: `    const matches = this.peers.map((_, peer) => this.progress[peer]?.match ?? 0);
    this.progress = matches.map((match) => ({ match, next: this.last + 1, isProbing: true, flying: [] }));`,
      },
    ],
  },
  // S1 begins to save an entry of S0. 2 ms later S2, which was cut off and lacks the entry, asks for votes in a higher
  // term. When the save ends S1 calls server -1, and throws.
  {
    name: "save-ends-with-no-leader-to-tell",
    lab: "2b",
    sin: "A follower answers its leader when a save ends, also if a new term has begun meanwhile and it has no leader.",
    rule: "no-error",
    source: "Raft §5.1; Ongaro's thesis §10.2.1",
    report: "canonical/raft#367",
    folder: "variants/background-saves",
    changes: [
      {
        find: `interface Saving {`,
        replace: `interface Saving {
  /** The term in which a follower began it. */
  followedIn: number | undefined;`,
      },
      {
        find: `    const saving = { state: this.state, last: this.last };`,
        replace: `    const followedIn = this.role === "follower" ? this.term : undefined;
    const saving = { state: this.state, last: this.last, followedIn };`,
      },
      {
        find: `    if (this.saving !== saving || this.isKilled) return;`,
        replace: `    const isOld = saving.followedIn !== undefined && saving.followedIn < this.term;
    if (isOld && this.role === "follower" && !this.isKilled) this.acknowledge();
    if (this.saving !== saving || this.isKilled) return;`,
      },
    ],
  },
  // Five servers. S3 and S4 elect S2 in term 2. S1 begins to save entry 2 of S0, hears S2 within 6 ms, and tells it
  // that it has entry 2. S2 gets its own entry 2 to S3 alone and applies it. S0, S1 and S4 commit the other one.
  {
    name: "old-save-acknowledged-to-the-new-leader",
    lab: "2b",
    sin: "When a save ends, a follower acknowledges its entries to whoever leads by then, though they came from the leader before.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3; Ongaro's thesis §10.2.1",
    report: "canonical/raft#351",
    folder: "variants/background-saves",
    changes: [
      {
        find: `interface Saving {`,
        replace: `interface Saving {
  /** The term in which a follower began it. */
  followedIn: number | undefined;`,
      },
      {
        find: `    const saving = { state: this.state, last: this.last };`,
        replace: `    const followedIn = this.role === "follower" ? this.term : undefined;
    const saving = { state: this.state, last: this.last, followedIn };`,
      },
      {
        find: `    if (this.saving !== saving || this.isKilled) return;`,
        replace: `    const isOld = saving.followedIn !== undefined && saving.followedIn < this.term;
    if (isOld && this.leader >= 0 && !this.isKilled) this.tell(this.leader, { kind: "stored", upTo: saving.last });
    if (this.saving !== saving || this.isKilled) return;`,
      },
    ],
  },
  // S2 is gone. S0 takes 20 entries at once, and sends S1 two messages. The second comes while the first is being
  // saved. Nothing more is started, and the last four entries are never committed.
  {
    name: "last-batch-of-a-catch-up-unsaved",
    lab: "2b",
    sin: "Entries that reach a follower during a save are saved, and acknowledged, only when still more entries come.",
    rule: "majority-commits",
    source: "Raft §5.3; Ongaro's thesis §10.2.1",
    report: "redpanda-data/redpanda#503",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    if (this.durable < this.last) this.saveSoon();`,
        replace: `    if (this.role === "leader" && this.durable < this.last) this.saveSoon();`,
      },
    ],
  },
  // S0 is cut off and saves entries up to 30. It comes back and gets S1's snapshot at 10. S2 is cut off. S0
  // acknowledges entry 11 at once and crashes before the save ends. S1 applies it and goes. S0 and S2 commit another
  // entry 11.
  {
    name: "saved-mark-survives-the-snapshot",
    lab: "2d",
    sin: "When a snapshot replaces a longer log, the mark of what is saved stays at that log's end: new entries below it count as saved.",
    rule: "saved-before-answered",
    source: "Raft §7, Figure 2 (State)",
    report: "redpanda-data/redpanda#2937",
    folder: "variants/background-saves",
    changes: [
      {
        find: `      this.saveNow(image);`,
        replace: `      const { durable } = this;
      this.saveNow(image);
      this.durable = Math.max(this.durable, durable);`,
      },
      // By itself this is right: only a conflict lowers the mark. Without it, the next entry would repair the mistake.
      {
        find: `      this.entries.length = index - 1 - this.base;`,
        replace: `      const conflicts = index <= this.last;
      this.entries.length = index - 1 - this.base;`,
      },
      {
        find: `      this.durable = Math.min(this.durable, index - 1);`,
        replace: `      if (conflicts) this.durable = Math.min(this.durable, index - 1);`,
      },
    ],
  },
  // S2 is cut off. S1 acknowledges entry 2, and S0 applies it. S1 crashes before the next heartbeat, and S0 goes. S1
  // restarts without the entry, and commits another entry 2 with S2.
  {
    name: "follower-flushes-on-commit",
    lab: "2c",
    sin: "A follower acknowledges entries from memory, and saves them when it learns that they are committed.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (State)",
    report: "camunda/camunda#4160",
    folder: "variants/background-saves",
    changes: [
      {
        find: `      return this.saveSoon();`,
        replace: `      return;`,
      },
      {
        find: `    this.commit(Math.min(commit, upTo));
    if (this.durable >= upTo) this.acknowledge();`,
        replace: `    if (Math.min(commit, upTo) > this.durable) this.saveNow();
    this.commit(Math.min(commit, upTo));
    this.acknowledge();`,
      },
      {
        find: `upTo: Math.min(this.shared, this.durable)`,
        replace: `upTo: this.shared`,
      },
    ],
  },
  // S2 is gone. S0 streams three messages to S1, and the first is lost. S1 refuses the second while the third is on
  // its way. From then on S1 gets only heartbeats: it doesn't stand, and nothing is committed.
  {
    name: "refusal-jams-a-busy-pipeline",
    lab: "2b",
    sin: "If a follower refuses while later entries are on their way to it, its pipeline hangs for the rest of the term. Heartbeats go on.",
    rule: "next-index-backs-up",
    source: "Raft §5.3; Ongaro's thesis §10.2.2",
    report: "grafana/pyroscope#5518, hashicorp/raft#612",
    folder: "variants/background-saves",
    changes: [
      {
        find: `  flying: number[];`,
        replace: `  flying: number[];
  isJammed?: boolean;`,
      },
      {
        find: `    of.next = Math.max(of.match + 1, Math.min(retry, after));`,
        replace: `    if (of.flying.filter((last) => last > after).length > 1) of.isJammed = true;
    of.next = Math.max(of.match + 1, Math.min(retry, after));`,
      },
      {
        find: `    if (upTo < of.match) return;`,
        replace: `    if (upTo < of.match || of.isJammed === true) return;`,
      },
      {
        find: `    if (to.next <= this.base) return this.sendImage(peer);`,
        replace: `    if (to.isJammed === true) return this.tell(peer, { kind: "append", after: 0, afterTerm: 0, entries: [], commit: 0 });
    if (to.next <= this.base) return this.sendImage(peer);`,
      },
    ],
  },
  // All commit 10 entries and take a snapshot at 10. The leader S0 goes. S1 and S2 each name last term 0, and refuse
  // each other for ever.
  {
    name: "candidate-with-compacted-log-tells-term-zero",
    lab: "2d",
    sin: "A candidate whose whole log is in its snapshot names 0 as its last term, though as a voter it knows the right one.",
    rule: "request-vote-tells-the-own-log",
    source: "Raft §5.4.1, §7",
    report: "RedisLabs/raft#2, RedisLabs/raft#14",
    folder: "variants/background-saves",
    changes: [
      {
        find: `lastTerm: this.termAt(this.last) });`,
        replace: `lastTerm: this.entries.at(-1)?.t ?? 0 });`,
      },
    ],
  },
  // S0 commits a put, confirms it, and is cut off before it tells the commit index. S1 is elected with the entry, but
  // doesn't apply it. S2 answers its heartbeat, and S1 answers a get with the old value.
  {
    name: "heartbeat-round-is-enough-for-a-get",
    lab: "3a",
    sin: "A leader answers a get from its state once a majority has answered a heartbeat, also before it has committed in its term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "adjoint-io/raft#41, adjoint-io/raft#54",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `  heartbeat({ term }: { term: number }): number {`,
        replace: `  /** Whether a majority still follows this server. */
  confirmLead(): Promise<boolean> {
    const { reign } = this;
    if (reign === undefined) return Promise.resolve(false);
    return new Promise((resolve) => {
      let ayes = 0;
      const count = (term: number | undefined): void => {
        if (term === reign.term && ++ayes > this.peers.length / 2) resolve(this.reign === reign);
      };
      for (const peer of this.others)
        void this.peers[peer]!.call<number>("Raft.heartbeat", { term: reign.term }).then(count);
      count(reign.term);
      setTimeout(() => resolve(false), PATIENCE_MS);
    });
  }

  heartbeat({ term }: { term: number }): number {`,
      },
      {
        file: "server.ts",
        find: `    const ticket = crypto.randomUUID().slice(0, 13);`,
        replace: `    if (request.kind === "get")
      return this.raft.confirmLead().then((isSure) => {
        const value = Object.hasOwn(this.values, request.key) ? this.values[request.key]! : "";
        return isSure ? { isDone: true, value, session: 0 } : NO;
      });
    const ticket = crypto.randomUUID().slice(0, 13);`,
      },
    ],
  },
  // S0 sends S1 its snapshot at 20, and the last piece is lost. S2 goes. S1 refuses entry 21 again and again, but S0
  // never steps back below 20. Nothing is committed.
  {
    name: "sent-last-piece-counts-as-installed",
    lab: "2d",
    sin: "A leader counts a snapshot as installed once its last piece has gone out, whether or not the follower confirms it.",
    rule: "match-index-is-acknowledged",
    source: "Raft §7, Figure 13",
    report: "deventlab/d-engine#308",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `      const reply = await this.ask<PieceReply>(peer, "Raft.installPiece", piece);`,
        replace: `      const reply = await this.ask<PieceReply>(peer, "Raft.installPiece", piece);
      if (isLast && reply === undefined && this.reign === reign) this.stored(peer, reign, covers.index);`,
      },
    ],
  },
  // S2 is gone. S1 saves the first of two pieces of S0's snapshot, and restarts. It says yes to the first piece, still
  // expects offset 0, and answers the second by asking for all again. So it goes on, and nothing is committed.
  {
    name: "pieces-kept-over-a-restart-block-the-rest",
    lab: "2d",
    sin: "A follower skips the pieces that it saved before a restart without counting them, and so takes the next one for out of turn.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#4784",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private expected = 0;`,
      },
      {
        find: `    if (offset !== incoming.text.length) return { term: this.term, length: incoming.text.length };
    incoming.text += text;`,
        replace: `    if (!isSame) this.expected = 0;
    if (offset < incoming.text.length) return { term: this.term, length: incoming.text.length };
    if (offset !== this.expected) return { term: this.term, length: 0 };
    incoming.text += text;
    this.expected = incoming.text.length;
    if (!isLast) this.save();`,
      },
      {
        find: `    this.persister.save(JSON.stringify({ term, votedFor, log, before, covered }), snapshot);`,
        replace: `    const incoming = this.incoming?.leaderTerm === term && this.incoming.covers.index > covered.index ? this.incoming : undefined;
    this.persister.save(JSON.stringify({ term, votedFor, log, before, covered, incoming }), snapshot);`,
      },
    ],
  },
  // S2 is gone. S1 installs the snapshot at 20 and stores entry 21, but that answer is lost. S0 sends entry 21 again
  // and again, and S1 refuses it each time. Nothing is committed.
  {
    name: "snapshot-end-known-only-while-log-is-empty",
    lab: "2d",
    sin: "A follower takes entries right after an installed snapshot only while its log is empty, and refuses them when they come again.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7",
    report: "vesoft-inc/nebula#3909",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `    if (!isHeeded || !fits) return`,
        replace: `    const isGone = prevLogIndex > 0 && prevLogIndex === this.covered.index && this.log[0]?.index === prevLogIndex + 1;
    if (!isHeeded || !fits || isGone) return`,
      },
    ],
  },
  // A delayed message lets S1 apply entry 10, and it begins a snapshot. Within 10 ms it installs S0's snapshot at 30.
  // Then it saves the one at 10, with a log that begins after 30. It restarts, and applies entry 31 after 10.
  {
    name: "own-snapshot-lands-after-the-installed-one",
    lab: "3b",
    sin: "A server writes its own snapshot in the background, and puts it in the place of a newer one that was installed meanwhile.",
    rule: "old-snapshots-ignored",
    source: "Raft §7",
    report: "hashicorp/raft#248",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "server.ts",
        find: `      this.raft.snapshot(this.applied, JSON.stringify({ values: this.values, sessions: [...this.sessions] }));`,
        replace: `      const index = this.applied;
      const image = JSON.stringify({ values: this.values, sessions: [...this.sessions] });
      setTimeout(() => {
        if (index < this.written) return;
        this.written = index;
        this.raft.snapshot(index, image, true);
      }, 10);`,
      },
      {
        file: "server.ts",
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private written = 0;`,
      },
      {
        find: `  snapshot(index: number, snapshot: string): void {
    if (index <= this.covered.index || this.isKilled) return;`,
        replace: `  snapshot(index: number, snapshot: string, wasNew = false): void {
    if ((!wasNew && index <= this.covered.index) || this.isKilled) return;`,
      },
    ],
  },
  // S2 is gone. S1 installs S0's snapshot, and the answer to the last piece is lost. S0 begins again, S1 refuses, and
  // so on. S1 gets no entries, and nothing is committed.
  {
    name: "needless-snapshot-offered-for-ever",
    lab: "2d",
    sin: "A follower refuses a snapshot that it has already, and the leader sends it again without asking where the follower stands.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "redpanda-data/redpanda#3245",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `    if (covers.index <= this.commitIndex) return { term: this.term, length: -1 };`,
        replace: `    if (covers.index <= this.commitIndex) return { term: this.term, length: 0 };`,
      },
      {
        find: `      offset = Math.min(reply.length, whole.length);`,
        replace: `      if (reply.length === 0) return false;
      offset = Math.min(reply.length, whole.length);`,
      },
    ],
  },
  // A clerk's request 1 is delayed for 1.5 seconds. The clerk repeats it, and then finishes request 2. The first copy
  // reaches the leader and is committed. Each server that applies it throws.
  {
    name: "overtaken-request-stops-the-service",
    lab: "3a",
    sin: "A server throws when the log has a request that is older than its session's last, though a retry can cause that.",
    rule: "no-error",
    source: "Raft §8; Ongaro's thesis §6.3",
    report: "lni/dragonboat#376",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "server.ts",
        find: `    if (number <= known.number) return known.value;`,
        replace: `    if (number < known.number) throw new Error("a session went backwards");
    if (number <= known.number) return known.value;`,
      },
    ],
  },
  // S0 commits an append, and is cut off from all before its answer arrives. The clerk opens a session at the new
  // leader S1 and repeats the append in it. The value is appended twice.
  {
    name: "a-session-for-each-server",
    lab: "3a",
    sin: "A clerk has a session for each server, so a repetition is known as one only if it goes to the same server.",
    rule: "operation-executed-once",
    source: "Raft §8; Ongaro's thesis §6.3",
    report: "buildbuddy-io/buildbuddy#12143",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "client.ts",
        find: `  private session = 0;`,
        replace: `  private readonly sessions = new Map<number, number>();`,
      },
      {
        file: "client.ts",
        find: `    if (this.session === 0) this.session = (await this.ask({ kind: "open" })).session;
    const { session } = this;
    return (await this.ask({ kind, session, number`,
        replace: `    return (await this.ask({ kind, session: 0, number`,
      },
      {
        file: "client.ts",
        find: `      const call = this.servers[this.leader]!.call<Response>("KVServer.request", request);`,
        replace: `      const session = this.sessions.get(this.leader);
      const sent = session === undefined ? { kind: "open" } : { ...request, session };
      const call = this.servers[this.leader]!.call<Response>("KVServer.request", sent);`,
      },
      {
        file: "client.ts",
        find: `      if (response?.isDone === true) return response;`,
        replace: `      if (response?.isDone === true && session === undefined) {
        this.sessions.set(this.leader, response.session);
        continue;
      }
      if (response?.isDone === true) return response;`,
      },
    ],
  },
];
