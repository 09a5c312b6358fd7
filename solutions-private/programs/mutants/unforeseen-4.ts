/**
 * A fourth set of mistakes after public reports on real systems, written without a look at the tests. Above each
 * stands a schedule that shows it, with servers S0, S1, ….
 */
import type { Mutant } from "../change";

export const unforeseen4: readonly Mutant[] = [
  // The leader S0 is gone, and S1 and S2 can't reach each other for two seconds. Each stands twice. Their link heals,
  // and neither has a timer.
  {
    name: "second-candidacy-sets-no-timer",
    lab: "2a",
    sin: "A server sets its timer when it becomes a candidate, but not when it stands again as one.",
    rule: "candidate-tries-again",
    source: "Raft §5.2, Figure 2 (Followers, Candidates)",
    report: "ktoso/akka-raft#31",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    this.enter(this.term + 1);`,
        replace: `    const wasCandidate = this.role === "candidate";
    this.enter(this.term + 1);`,
      },
      {
        find: `    this.awaitLeader();
    this.votes = new Set();`,
        replace: `    if (!wasCandidate) this.awaitLeader();
    this.votes = new Set();`,
      },
    ],
  },
  // S2 is paused for 24 s, and comes back in the same term. Then S1 is cut off. Heartbeats keep S2 quiet, but it gets
  // no entries for 18 s, and nothing is committed.
  {
    name: "silent-follower-waits-up-to-a-minute",
    lab: "2b",
    sin: "A leader doubles its pause after each unanswered batch, up to a minute, and the follower's return doesn't end the pause.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, Figure 2 (Leaders)",
    report: "atomix/copycat#326",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `  private async replicate(peer: number, reign: Reign): Promise<void> {`,
        replace: `  private async replicate(peer: number, reign: Reign): Promise<void> {
    let failures = 0;`,
      },
      {
        find: `      const isUpToDate = reign.next[peer]! > this.last.index;`,
        replace: `      failures = hasAnswered ? 0 : failures + 1;
      if (failures > 2) await sleep(Math.min(60_000, 10 * 2 ** failures));
      const isUpToDate = reign.next[peer]! > this.last.index;`,
      },
    ],
  },
  // S2 misses a small command, one of 5,000 characters and another small one. It gets the first and the third in one
  // message, and applies the third at the index of the second.
  {
    name: "entry-that-doesnt-fit-is-passed-over",
    lab: "2b",
    sin: "A leader leaves out an entry that would make its message too large, and still adds smaller ones that come after it.",
    rule: "append-tells-the-own-log",
    source: "Raft §5.3, Figure 2 (AppendEntries)",
    report: "logcabin/logcabin#160, atomix/copycat#18",
    folder: "variants/background-saves",
    changes: [
      {
        find: `const ENTRIES_A_MESSAGE = 16;`,
        replace: `const ENTRIES_A_MESSAGE = 16;
const CHARS_A_MESSAGE = 2048;`,
      },
      {
        find: `    const entries = this.entries.slice(after - this.base, after - this.base + ENTRIES_A_MESSAGE);`,
        replace: `    let room = CHARS_A_MESSAGE;
    const entries = this.entries.slice(after - this.base, after - this.base + ENTRIES_A_MESSAGE).filter((entry, i) => {
      const size = JSON.stringify(entry).length;
      if (i > 0 && size > room) return false;
      room -= size;
      return true;
    });`,
      },
    ],
  },
  // S2 has an empty log, and is slow. A new leader with one entry asks it twice, and both refusals arrive before any
  // success. The leader looks up entry -1, and throws.
  {
    name: "two-refusals-step-before-the-log",
    lab: "2b",
    sin: "A leader steps back for every refusal, also for the second one of the same try, and so walks off the front of its log.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, Figure 2 (Leaders)",
    report: "andreev-io/little-raft#18",
    folder: "variants/peer-loops",
    changes: [
      {
        find: `    else if (prevLogIndex === this.nextIndex[peer] - 1) {`,
        replace: `    else if (prevLogIndex > this.matchIndex[peer]) {`,
      },
      {
        find: `Math.max(this.matchIndex[peer] + 1, Math.min(prevLogIndex, reply.logEnd + 1))`,
        replace: `Math.min(this.nextIndex[peer] - 1, reply.logEnd + 1)`,
      },
      {
        find: `return this.nextIndex[peer] <= this.base ?`,
        replace: `return this.base > 0 && this.nextIndex[peer] <= this.base ?`,
      },
    ],
  },
  // S2 comes back, and gets committed entries together with their commit index. They aren't saved yet. No further
  // command is started, and S2 never applies them.
  {
    name: "commit-heard-before-the-save-is-dropped",
    lab: "2b",
    sin: "A follower commits only what it has saved, and looks at the leader's commit index only when that has grown.",
    rule: "commit-told-to-followers",
    source: "Raft §5.3, Figure 2 (AppendEntries)",
    report: "redpanda-data/redpanda#31642",
    folder: "variants/background-saves",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private told = 0;`,
      },
      {
        find: `    this.commit(Math.min(commit, upTo));`,
        replace: `    if (Math.min(commit, upTo) > this.told) {
      this.told = Math.min(commit, upTo);
      this.commit(Math.min(this.told, this.durable));
    }`,
      },
    ],
  },
  // Of five, S0 gives entries 2 to 6 to S1 alone. Another leader cuts its log to two entries. S0 is elected again,
  // looks up entry 6 for S1, and throws.
  {
    name: "next-index-outlives-a-cut-log",
    lab: "2b",
    sin: "A server that leads again goes on from the nextIndex of its earlier leadership, though its log may be shorter by now.",
    rule: "append-tells-the-own-log",
    source: "Raft §5.3, Figure 2 (AppendEntries)",
    report: "atomix/copycat#29",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `this.next = this.peers.map(() => this.lastIndex + 1);`,
        replace: `this.next = this.peers.map((_, peer) => this.next[peer] ?? this.lastIndex + 1);`,
      },
    ],
  },
  // All have applied the log. S2 restarts, and bare heartbeats keep it quiet. No further command is started, and S2
  // never applies anything.
  {
    name: "restarted-follower-counts-as-informed",
    lab: "2c",
    sin: "A leader stops telling a follower what that has confirmed, though a restart makes the follower forget it.",
    rule: "commit-told-to-followers",
    source: "Raft §5.3, Figure 2 (AppendEntries)",
    report: "tikv/tikv#6596",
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
        find: `    if (reply.success) this.stored(peer, reign, previous + entries.length);`,
        replace: `    if (reply.success) this.told[peer] = commitIndex;
    if (reply.success) this.stored(peer, reign, previous + entries.length);`,
      },
    ],
  },
  // S1 stores entry 1, and S0 commits it with S1 alone. S1 gets 1 and 2 in a message that was sent again, and crashes
  // between the saves. S1 and S2 elect a leader without entry 1.
  {
    name: "known-entries-leave-the-disk-for-a-moment",
    lab: "2c",
    sin: "A follower removes the entries that a message repeats in one save, and writes them back with the new ones in a second.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    report: "databendlabs/databend#3914",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `    this.log.splice(from + first - this.firstIndex, Infinity, ...entries.slice(first));`,
        replace: `    const whole = this.log;
    this.log = whole.slice(0, Math.max(1, from - this.firstIndex));
    if (this.log.length < whole.length) this.save();
    this.log = whole;
    this.log.splice(from + first - this.firstIndex, Infinity, ...entries.slice(first));`,
      },
    ],
  },
  // S2 comes back, gets committed entries, and crashes within 6 ms. Its disk has a commit index beyond its log, and it
  // throws after the restart.
  {
    name: "commit-index-saved-ahead-of-its-entries",
    lab: "2c",
    sin: "A server saves its commit index at once and its entries in the background, and applies up to that index after a restart.",
    rule: "restored-as-saved",
    source: "Raft §5.6, Figure 2 (Persistent state)",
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
  // S1 has committed 80 entries, and restarts. It applies 1 to 64, and goes on after the commit index that it had
  // saved.
  {
    name: "replay-ends-with-its-first-page",
    lab: "2c",
    sin: "A server that restarts replays one page of its committed entries, and counts all of them as applied.",
    rule: "applied-once-in-order",
    source: "Raft §5.3, Figure 2 (All Servers)",
    report: "cockroachdb/cockroach#28918",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `const KEPT_ENTRIES = 4;`,
        replace: `const KEPT_ENTRIES = 4;
const PAGE_ENTRIES = 64;`,
      },
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private replayTo = 0;`,
      },
      {
        find: `JSON.stringify({ term, votedFor, log, before, covered })`,
        replace: `JSON.stringify({ term, votedFor, log, before, covered, replayTo: this.commitIndex })`,
      },
      {
        find: `    this.commitIndex = this.lastApplied = this.covered.index;`,
        replace: `    this.commitIndex = this.lastApplied = this.covered.index;
    setTimeout(() => {
      if (this.replayTo <= this.lastApplied) return;
      this.commit(Math.min(this.replayTo, this.lastApplied + PAGE_ENTRIES));
      this.commitIndex = this.lastApplied = this.replayTo;
    }, 1);`,
      },
    ],
  },
  // S0 makes a snapshot at 10, is cut off, and takes entry 11. The next leader sends another entry 11. S0 finds no
  // entry 10, and throws.
  {
    name: "cut-back-to-the-snapshot-finds-no-entry",
    lab: "2d",
    sin: "A follower that cuts its log looks for the last entry that stays, and doesn't expect it in the snapshot.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7",
    report: "rabbitmq/ra#557",
    folder: "variants/background-saves",
    changes: [
      {
        find: `      this.entries.length = index - 1 - this.base;`,
        replace: `      if (index > 1 && index <= this.last && this.entries[index - 2 - this.base]!.t > entry.t)
        throw new Error("the terms of the log go back");
      this.entries.length = index - 1 - this.base;`,
      },
    ],
  },
  // S0 sends S2 its snapshot at 10, and makes one at 20 before the answer comes. The answer starts the stream at 11,
  // which is gone, and S0 throws.
  {
    name: "stream-runs-into-the-snapshot",
    lab: "2d",
    sin: "A leader looks whether a follower needs the snapshot only while it probes, and not once entries stream.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "etcd-io/etcd#2918",
    folder: "variants/background-saves",
    changes: [
      { find: `if (to.next <= this.base) return`, replace: `if (to.isProbing && to.next <= this.base) return` },
    ],
  },
  // S2 gets one of two pieces from S0, which crashes. S1 has made no snapshot that S2 lacks, and is elected. S2
  // refuses its entries for ever, and nothing is committed.
  {
    name: "abandoned-transfer-shuts-out-entries",
    lab: "2d",
    sin: "A follower refuses entries while a snapshot is coming in, and only a finished snapshot ends that state.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, Figure 2 (Leaders)",
    report: "apache/ignite-3#4828",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `    if (!isHeeded || !fits) return`,
        replace: `    if (!isHeeded || !fits || this.incoming !== undefined)
      return`,
      },
    ],
  },
  // S2 lacks a write that was answered. It gets a read index from the leader, and is then cut off from it, but not
  // from the clerk. After 300 ms it answers with the old value.
  {
    name: "read-tired-of-waiting-takes-what-is-there",
    lab: "3a",
    sin: "A server waits a limited time to reach the index of a read, and then answers from the state that it has.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#13464",
    folder: "variants/lease-reads",
    changes: [
      {
        file: "server.ts",
        find: `const LOOK_MS = 40;`,
        replace: `const LOOK_MS = 40;
const READ_MS = 300;`,
      },
      {
        file: "server.ts",
        find: ` await new Promise<void>((done) => this.readers.push({ index, done }));`,
        replace: `
      await Promise.race([new Promise<void>((done) => this.readers.push({ index, done })), sleep(READ_MS)]);`,
      },
    ],
  },
  // All servers restart, and no new clerk comes. The leader has applied nothing, so it refuses every request, so it
  // commits and applies nothing.
  {
    name: "session-not-yet-applied-is-unknown",
    lab: "3a",
    sin: "A server refuses requests of a session that it doesn't know, though the entry that opens it may only wait to be applied.",
    rule: "state-from-the-log-alone",
    source: "Raft §2, Figure 1",
    report: "atomix/copycat#87",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "server.ts",
        find: `    const ticket = crypto.randomUUID().slice(0, 13);`,
        replace: `    if (request.kind !== "open" && !this.sessions.has(request.session)) return NO;
    const ticket = crypto.randomUUID().slice(0, 13);`,
      },
    ],
  },
  // Of five, the leader S0 and S1 are cut off from the others, and the clerk reaches all. S0 steps down, the clerk
  // goes on to S1, and S1 sends it back to S0, for ever.
  {
    name: "clerk-follows-hints-in-a-circle",
    lab: "3a",
    sin: "A clerk follows each server's hint at the last leader without a limit, and so may never ask the other servers.",
    rule: "clerk-tries-on",
    source: "Raft §8",
    report: "rqlite/rqlite#2616",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  lastLeader: number | undefined;`,
      },
      {
        find: `    this.follow(leaderId);`,
        replace: `    this.lastLeader = leaderId;
    this.follow(leaderId);`,
      },
      {
        find: `    this.role = "leader";`,
        replace: `    this.role = "leader";
    this.lastLeader = undefined;`,
      },
      {
        file: "server.ts",
        find: `  value?: string;`,
        replace: `  value?: string;
  hint?: number | undefined;`,
      },
      {
        file: "server.ts",
        find: `if (!isLeader) return {};`,
        replace: `if (!isLeader) return { hint: this.raft.lastLeader };`,
      },
      {
        file: "client.ts",
        find: `  private leader = 0;`,
        replace: `  private leader = 0;
  private hint: number | undefined;`,
      },
      {
        file: "client.ts",
        find: `this.leader = (this.leader + 1)`,
        replace: `this.leader = this.hint ?? (this.leader + 1)`,
      },
      {
        file: "client.ts",
        find: `    return (await Promise.race([call, sleep(PATIENCE_MS).then(() => undefined)]))?.value;`,
        replace: `    const answer = await Promise.race([call, sleep(PATIENCE_MS).then(() => undefined)]);
    this.hint = answer?.hint;
    return answer?.value;`,
      },
    ],
  },
  // A put is answered. More than ten seconds later all servers restart, and leave it out when they apply the log
  // again. A get misses it.
  {
    name: "replay-leaves-out-expired-requests",
    lab: "3a",
    sin: "A server leaves out a committed request whose session has run out by now, also when it only replays its log.",
    rule: "state-from-the-log-alone",
    source: "Raft §2, Figure 1",
    report: "JDRaftKeeper/RaftKeeper#332",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "server.ts",
        find: `const LOOK_MS = 60;`,
        replace: `const LOOK_MS = 60;
const SESSION_MS = 10_000;`,
      },
      {
        file: "server.ts",
        find: `interface Command {`,
        replace: `interface Command {
  /** Each request renews its session until then. */
  untilMs: number;`,
      },
      {
        file: "server.ts",
        find: `start({ ticket, request } as`,
        replace: `start({ ticket, request, untilMs: Date.now() + SESSION_MS } as`,
      },
      {
        file: "server.ts",
        find: `    const { ticket, request } = msg.command as unknown as Command;`,
        replace: `    const { ticket, request, untilMs } = msg.command as unknown as Command;
    if (request.kind !== "open" && Date.now() > untilMs) return this.respond(ticket, NO);`,
      },
    ],
  },
];
