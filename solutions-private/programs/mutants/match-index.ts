/** Mutants whose leaders are wrong about which entries a follower has. */
import type { Mutant } from "../change";

export const matchIndex: readonly Mutant[] = [
  {
    name: "match-index-outlives-leadership",
    lab: "2b",
    sin: "A new leader reuses the matchIndex from its earlier term as leader.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2 (matchIndex, reinitialized after election)",
    changes: [
      {
        find: `    this.matchIndex = this.peers.map(() => 0);`,
        replace: `    this.matchIndex = this.peers.map((_, peer) => this.matchIndex[peer] ?? 0);`,
      },
    ],
  },
  {
    name: "match-index-from-next-index",
    lab: "2b",
    sin: "After a success, the leader sets matchIndex to nextIndex−1, although nextIndex has advanced since it sent the request.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2 (matchIndex)",
    changes: [
      {
        find: `Math.max(this.matchIndex[peer], prevLogIndex + args.entries.length)`,
        replace: `Math.max(this.matchIndex[peer], this.nextIndex[peer] - 1)`,
      },
    ],
  },
  {
    name: "match-index-from-the-log-end",
    lab: "2b",
    sin: "After a success, the leader sets matchIndex to the current end of its log instead of the end of the request.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2 (matchIndex)",
    changes: [
      {
        find: `Math.max(this.matchIndex[peer], prevLogIndex + args.entries.length)`,
        replace: `this.lastLogIndex()`,
      },
    ],
  },
  {
    name: "match-index-goes-back",
    lab: "2b",
    sin: "A late success lowers matchIndex.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2 (matchIndex increases monotonically)",
    indistinguishable:
      "A matchIndex that is too low only delays a commit until the next heartbeat's reply corrects it, and commitIndex " +
      "never decreases. The delay is within the bounds that slow, correct programs need.",
    changes: [
      {
        find: `Math.max(this.matchIndex[peer], prevLogIndex + args.entries.length)`,
        replace: `prevLogIndex + args.entries.length`,
      },
    ],
  },
  {
    name: "match-index-from-the-newer-snapshot",
    lab: "2d",
    sin: "A leader credits a follower with its newest snapshot instead of the snapshot that it sent.",
    rule: "match-index-is-acknowledged",
    source: "Raft §7, Figure 13",
    changes: [
      {
        find: `    if (reply !== undefined) this.matchIndex[peer] = Math.max(this.matchIndex[peer], args.lastIncludedIndex);`,
        replace: `    if (reply !== undefined) this.matchIndex[peer] = Math.max(this.matchIndex[peer], this.lastIncludedIndex);`,
      },
    ],
  },
  {
    name: "acknowledges-its-whole-log",
    lab: "2b",
    sin: "A follower acknowledges its whole saved log, including entries that the leader hasn't sent and doesn't have.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2",
    report: "microsoft/CCF#6016, adjoint-io/raft#86",
    folder: "variants/background-saves",
    changes: [{ find: `upTo: Math.min(this.shared, this.durable)`, replace: `upTo: this.durable` }],
  },
  {
    name: "refusal-counts-as-a-match",
    lab: "2b",
    sin: "When a rejection reports where the follower's log ends, the leader assumes that the log matches up to there.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3",
    report: "microsoft/CCF#5326, microsoft/CCF#3723",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    of.next = Math.max(of.match + 1, Math.min(retry, after));`,
        replace: `    of.match = Math.max(of.match, Math.min(retry, after) - 1);
    of.next = of.match + 1;`,
      },
    ],
  },
  {
    name: "shared-with-the-leader-before",
    lab: "2b",
    sin: "A follower tracks how much of its log matches the leader's, and doesn't reset that when the leader changes.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2",
    folder: "variants/background-saves",
    changes: [{ find: `    this.leader = -1;\n    this.shared = 0;`, replace: `    this.leader = -1;` }],
  },
  {
    name: "match-is-the-log-at-the-answer",
    lab: "2b",
    sin: "After a successful reply, the leader assumes that the follower has its whole current log.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3",
    report: "adjoint-io/raft#86",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `if (reply.success) this.stored(peer, reign, previous + entries.length);`,
        replace: `if (reply.success) this.stored(peer, reign, this.last.index);`,
      },
    ],
  },
  {
    name: "known-entries-are-no-progress",
    lab: "2b",
    sin: "A follower that gets only duplicate entries reports that it stored none, so the leader resends them forever.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3",
    report: "yugabyte/yugabyte-db#8879",
    folder: "variants/sessions-and-pieces",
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
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `...entries.filter(({ index }) => index >= first.index)];`,
        replace: `...entries.filter(({ index }) => index >= first.index).slice(0, 8)];`,
      },
    ],
  },
  // S2 returns and gets the first chunks of S0's snapshot. S0 crashes, and S1 becomes leader. S2 acknowledges all
  // entries without storing them. S1 commits them and crashes. S0 returns and continues with S2, without those entries.
  {
    name: "half-a-snapshot-confirms-entries",
    lab: "2d",
    sin:
      "A follower with a partial snapshot acknowledges entries without storing them, even after the snapshot's sender " +
      "is gone.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, §7",
    report: "vesoft-inc/nebula#795",
    folder: "variants/sessions-and-pieces",
    changes: [
      // Splits even small snapshots into several pieces.
      { find: `const PIECE_CHARS = 700;`, replace: `const PIECE_CHARS = 50;` },
      {
        find: `    const isHeeded = this.obeys(args.term);`,
        replace: `    const isHeeded = this.obeys(args.term);
    if (isHeeded && this.incoming !== undefined) return { term: this.term, success: true, lastIndex: this.last.index };`,
      },
    ],
  },
  // Five servers. S0 replicates entries 2 to 5 only to S1. S2 leads and replaces them everywhere with one entry. S0
  // leads again, and replicates a new entry 3 only to S2. It also counts S1, and applies the entry. S1, S3 and S4
  // commit another entry 3.
  {
    name: "match-of-the-earlier-reign-counts",
    lab: "2b",
    sin: "A reelected leader keeps the matchIndex values from its earlier term, although those entries have since been deleted.",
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
  // Five servers. S3 and S4 elect S2 in term 2. S1 starts to save S0's entry 2, hears from S2 within 6 ms, and
  // acknowledges entry 2 to S2. S2 replicates its own entry 2 only to S3, and applies it. S0, S1 and S4 commit the
  // other one.
  {
    name: "old-save-acknowledged-to-the-new-leader",
    lab: "2b",
    sin:
      "When a save finishes, a follower acknowledges the entries to the current leader, even if they came from the " +
      "previous one.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3; Ongaro's thesis §10.2.1",
    report: "canonical/raft#351",
    folder: "variants/background-saves",
    changes: [
      {
        find: `interface Saving {`,
        replace: `interface Saving {
  /** The term in which the save started, if this server was a follower then. */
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
  // S0 sends S1 its snapshot at 20, and the last chunk is lost. S2 is disconnected. S1 keeps rejecting entry 21, but S0
  // never backs up below 20. Nothing is committed.
  {
    name: "sent-last-piece-counts-as-installed",
    lab: "2d",
    sin: "A leader counts a snapshot as installed once it has sent the last chunk, even if the follower never replies.",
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
  // Five servers. S0 sends entries 1 to 3 to only S1. S2 leads term 2, and commits another entry 1 on all but S1. S0
  // leads term 3, and S1 comes back. A heartbeat tells it to commit entry 1, and it applies the old one.
  {
    name: "progress-outlives-the-cut-of-the-own-log",
    lab: "2b",
    sin: "A reelected leader keeps the matchIndex values from its earlier term.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2",
    report: "vesoft-inc/nebula#2316",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    this.become("leader");`,
        replace: `    this.become("leader");
    const known = this.progress;`,
      },
      {
        find: `    for (const peer of this.progress) this.sendAppend(peer);`,
        replace: `    known.forEach(({ match }, i) => (this.progress[i].match = match));
    for (const peer of this.progress) this.sendAppend(peer);`,
      },
    ],
  },
  // S2 installs the leader S0's snapshot at 20, and its reply is delayed. Meanwhile, S0 sends a snapshot at 30, which
  // is lost, and it counts the late reply for that one. It then ignores S2's rejections at 30, and S2 stays behind
  // until S0 takes a new snapshot.
  {
    name: "old-install-credited-to-new-transfer",
    lab: "2d",
    sin: "A leader credits a follower with the snapshot that it is currently sending, instead of the one that the reply is for.",
    rule: "match-index-is-acknowledged",
    source: "Raft §7",
    report: "ClickHouse/NuRaft#121",
    folder: "variants/actor",
    changes: [
      {
        find: `follower.confirm(args.lastIncludedIndex);`,
        replace: `follower.confirm(follower.transfer?.snapshot.index ?? args.lastIncludedIndex);`,
      },
    ],
  },
  // S0 sends entries 1 and 2 in two batches, and only the first reaches S1. Its acknowledgment makes S0 apply both. S0
  // is cut off, and S1 and S2 commit another entry 2.
  {
    name: "ack-confirms-the-whole-pipeline",
    lab: "2b",
    sin: "After a success, the leader sets matchIndex to nextIndex minus one, which includes batches that are still in flight.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3",
    report: "adjoint-io/raft#130",
    folder: "variants/role-objects",
    changes: [
      { find: `this.acknowledge(prevLogIndex + entries.length)`, replace: `this.acknowledge(this.nextIndex - 1)` },
    ],
  },
  // Five servers. The leader S0 replicates entries 2 to 5 only to S1, and the next leader truncates both logs. S0 leads
  // again, and sends a new entry 3 only to S2. It also counts S1 and commits, and the other three servers replace the
  // entry.
  {
    name: "second-reign-inherits-match-index",
    lab: "2b",
    sin: "A reelected leader keeps the matchIndex values from its earlier term.",
    rule: "match-index-is-acknowledged",
    source: "Raft Figure 2 (matchIndex)",
    report: "atomix/copycat#29",
    folder: "variants/flusher",
    changes: [
      {
        find: `    this.progress = this.peers.map(() => new Progress(this.lastIndex() + 1));`,
        replace: `    const known = this.progress;
    this.progress = this.peers.map(() => new Progress(this.lastIndex() + 1));
    known.forEach(({ matchIndex }, id) => (this.progress[id].matchIndex = matchIndex));`,
      },
    ],
  },
  // The last chunk of S0's snapshot for S1 is lost, and S2 is disconnected. S0 believes that S1 has the snapshot, and
  // treats its rejections there as stale. Nothing is committed, so no newer snapshot ever repairs S1.
  {
    name: "transfer-over-means-installed",
    lab: "2d",
    sin: "The leader advances matchIndex when the call with the last chunk ends, whether or not the follower confirmed it.",
    rule: "match-index-is-acknowledged",
    source: "Raft §7, Figure 13",
    report: "deventlab/d-engine#308",
    folder: "variants/flusher",
    changes: [
      {
        find: `    const reply = await this.ask<ChunkReply>(id, "Raft.installSnapshot", args);`,
        replace: `    const reply = await this.ask<ChunkReply>(id, "Raft.installSnapshot", args);
    if (args.done && this.leads(args.term)) this.recordMatch(progress, transfer.index);`,
      },
    ],
  },
  // S0 has a stale entry at index 2, and the new leader S1 has its own entry there, which S2 lacks. S0 answers an empty
  // probe at index 1 with its last index, 2. S1 commits an entry that only it has, and a later leader replaces it.
  {
    name: "heartbeat-answered-with-own-log-end",
    lab: "2b",
    sin: "A follower replies to a heartbeat with the index of its own last entry, which the leader stores as matchIndex.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3",
    report: "apache/ratis#1519",
    folder: "variants/actor",
    changes: [
      {
        find: `success: true, index: matched }`,
        replace: `success: true, index: args.entries.length > 0 ? matched : this.log.lastIndex }`,
      },
    ],
  },
  // S1 has an entry 2 of an old term, and the new leader S0 has other entries 2 and 3. S1 rejects them because its log
  // is too short, and S0 records that they match up to 2. It treats all further rejections there as stale, and S1 never
  // catches up.
  {
    name: "refusal-hint-kept-as-match-index",
    lab: "2b",
    sin: "A leader sets matchIndex from the conflict index in a rejection, although the follower has acknowledged nothing.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2 (matchIndex)",
    report: "microsoft/CCF#5324",
    folder: "variants/flusher",
    changes: [
      {
        find: `    progress.nextIndex = Math.max(progress.matchIndex + 1, conflictIndex);`,
        replace: `    progress.matchIndex = conflictIndex - 1;\n    progress.nextIndex = conflictIndex;`,
      },
    ],
  },
  // Five servers. S0 leads and copies indices 2 to 6 to only S1, and then S2 leads and cuts both logs back to index 2.
  // S0 is elected again and still counts S1 as matching up to 6. It commits index 3 when only S3 has it too, and S1, S2
  // and S4 later commit another command there.
  {
    name: "progress-matches-from-the-last-reign",
    lab: "2b",
    sin: "A reelected leader starts with the matchIndex values from its earlier term.",
    rule: "match-index-is-acknowledged",
    source: "Raft Figure 2 (matchIndex)",
    report: "atomix/copycat#29",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    this.followers = [];
`,
        replace: ``,
      },
      {
        find: `    this.followers = this.others().map((peer) => ({ peer, state: "probe", ...fresh }));`,
        replace: `    const matched = this.followers.map((follower) => follower.matchIndex);
    this.followers = this.others().map((peer, i) => ({ peer, state: "probe", ...fresh, matchIndex: matched[i] ?? 0 }));`,
      },
    ],
  },
  // S0 leads, is cut off and accepts entries 2 to 4. S1 is elected and sends an empty probe after index 1, and S0
  // replies that it matches up to 4. S1 then commits its own entry 2, which no other server has, and S0 and S2 can
  // commit another command there.
  {
    name: "result-confirms-the-whole-own-log",
    lab: "2b",
    sin: "A follower acknowledges the last index of its own log instead of the last index in the request.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2 (matchIndex)",
    report: "microsoft/CCF#6001",
    folder: "variants/message-ids",
    changes: [{ find: `{ success: true, lastIndex });`, replace: `{ success: true, lastIndex: this.lastIndex });` }],
  },
  // S0 comes back with an uncommitted entry 2, and the new leader S1 has committed up to 5. S0's rejection reports the
  // end of its log, so S1 believes that entry 2 matches. The next heartbeat makes S0 apply its own entry 2.
  {
    name: "refusal-hint-doubles-as-match",
    lab: "2b",
    sin: "A leader sets a follower's matchIndex from the retry hint in a rejection.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3",
    report: "microsoft/CCF#5324",
    folder: "variants/signals",
    changes: [
      {
        find: `      link.next = Math.max(link.match + 1, Math.min(link.next, reply.retryFrom));`,
        replace: `      link.match = Math.min(link.next, reply.retryFrom) - 1;
      link.next = link.match + 1;`,
      },
    ],
  },
];
