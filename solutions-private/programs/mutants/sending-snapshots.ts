/** Mutants that transfer snapshots incorrectly. */
import type { Mutant } from "../change";
import { inPieces } from "./designs";

export const sendingSnapshots: readonly Mutant[] = [
  {
    name: "leader-sends-an-older-snapshot",
    lab: "2d",
    sin: "A leader keeps sending the first snapshot that it ever sent, but labels it with the index of its newest one.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    changes: [
      {
        find: `  private killed = false;`,
        replace: `  private killed = false;\n  private firstSnapshot: string | undefined;`,
      },
      {
        find: `      data: this.persister.readSnapshot()!,`,
        replace: `      data: (this.firstSnapshot ??= this.persister.readSnapshot()!),`,
      },
    ],
  },
  {
    name: "never-sends-a-snapshot",
    lab: "2d",
    sin: "A leader that has discarded the entries that a follower needs sends its remaining entries instead of a snapshot.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7",
    changes: [
      {
        find: `    if (this.nextIndex[peer] <= this.lastIncludedIndex) return this.sendSnapshot(peer);\n`,
        replace: `    this.nextIndex[peer] = Math.max(this.nextIndex[peer], this.lastIncludedIndex + 1);\n`,
      },
      {
        find: `  private async sendSnapshot(`,
        replace: `  protected async sendSnapshot(`,
      },
    ],
  },
  {
    name: "snapshot-only-to-who-has-nothing",
    lab: "2d",
    sin: "A leader sends its snapshot if nextIndex is below lastIncludedIndex, but not if they are equal, although that entry is gone too.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7",
    changes: [
      {
        find: `    if (this.nextIndex[peer] <= this.lastIncludedIndex) return`,
        replace: `    if (this.nextIndex[peer] < this.lastIncludedIndex) return`,
      },
      {
        find: `      prevLogTerm: this.termAt(prevLogIndex),`,
        replace: `      prevLogTerm: prevLogIndex < this.lastIncludedIndex ? this.lastIncludedTerm : this.termAt(prevLogIndex),`,
      },
    ],
  },
  {
    name: "next-index-not-moved-by-a-snapshot",
    lab: "2d",
    sin: "After an InstallSnapshot the leader sends the same snapshot again, and never the entries after it.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7",
    changes: [
      {
        find: `    this.nextIndex[peer] = args.lastIncludedIndex + 1;\n    const reply`,
        replace: `    const reply`,
      },
      {
        find: `    if (reply !== undefined) this.matchIndex[peer] = Math.max(this.matchIndex[peer], args.lastIncludedIndex);
    this.nextIndex[peer] = Math.max(this.matchIndex[peer] + 1, reply === undefined ? 0 : this.nextIndex[peer]);
`,
        replace: ``,
      },
    ],
  },
  {
    name: "pieces-of-a-snapshot-joined-twice",
    lab: "2d",
    sin: "A follower appends a chunk of a snapshot again when a duplicate arrives.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    changes: [
      ...inPieces,
      { find: `if (args.offset !== this.pieces.text.length)`, replace: `if (args.offset > this.pieces.text.length)` },
    ],
  },
  {
    name: "only-the-first-piece-is-known-by-name",
    lab: "2d",
    sin: "A follower appends a late chunk of an older snapshot if it has the expected offset.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    changes: [...inPieces, { find: `if (this.pieces.name !== name)`, replace: `if (args.offset === 0)` }],
  },
  {
    name: "pieces-of-two-snapshots",
    lab: "2d",
    sin: "A follower continues an interrupted transfer with the chunks of a newer snapshot.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "databendlabs/openraft#1113, camunda/camunda#3389",
    folder: "variants/sessions-and-pieces",
    changes: [{ find: ` && this.incoming.covers.index === covers.index;`, replace: `;` }],
  },
  {
    name: "snapshot-changes-under-way",
    lab: "2d",
    sin: "A leader reads each chunk from its newest snapshot, even if the first chunk came from an older one.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "opencurve/curve#217",
    folder: "variants/sessions-and-pieces",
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
    sin: "A leader resumes a snapshot transfer where it stopped, even if the follower has restarted and lost the earlier chunks.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "logcabin/logcabin#174, RedisLabs/raft#162",
    folder: "variants/sessions-and-pieces",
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
    sin: "A follower appends a snapshot chunk twice if it arrives twice.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#19862",
    folder: "variants/sessions-and-pieces",
    changes: [{ find: `    if (offset !== incoming.text.length)`, replace: `    if (offset > incoming.text.length)` }],
  },
  // S2 is unreachable while S0 and S1 take snapshots in term 1. S1 leads term 2. S2 returns and rejects the snapshot as
  // if it came from an old leader. S0 crashes, and S1 and S2 commit nothing.
  {
    name: "snapshot-sent-in-the-term-of-its-last-entry",
    lab: "2d",
    sin: "A leader sends InstallSnapshot with the term of the snapshot's last entry instead of its current term.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13 (1)",
    report: "deventlab/d-engine#442",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `const args: SnapshotArgs = { term: this.term,`,
        replace: `const args: SnapshotArgs = { term: this.log[0]!.term,`,
      },
    ],
  },
  // S2 returns and needs a snapshot of several chunks. One reply is lost, so S0 starts over, and S2 rejects the first
  // chunk forever. S1 crashes, and S0 and S2 commit nothing.
  {
    name: "refused-piece-keeps-what-is-there",
    lab: "2d",
    sin:
      "After an out-of-order chunk, a follower asks for the whole snapshot again but keeps its chunks, so it rejects " +
      "the first one.",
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
  // S1 returns, gets S0's snapshot, and then the entries after it. S2 has been unreachable the whole time. S0 crashes,
  // and S2 returns. S1 leads, and sends S2 the snapshot repeatedly, but never the entry after it.
  {
    name: "first-entry-after-an-installed-snapshot-never-sent",
    lab: "2d",
    sin: "A leader whose log starts right after its snapshot sends the snapshot to a follower that needs only the first entry.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#9820",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `      const isThere = reign.next[peer]! > this.before.index;`,
        replace: `      const beginsAtSnapshot = this.before.index > 0 && this.before.index === this.covered.index;
      const isThere = reign.next[peer]! > this.before.index + (beginsAtSnapshot ? 1 : 0);`,
      },
    ],
  },
  // S2 is unreachable from the beginning. S0 covers entries 1 to 10 with a snapshot, and commits entry 11. S2 returns,
  // gets entry 11 as its first one, and applies it as such.
  {
    name: "no-snapshot-for-an-empty-log",
    lab: "2d",
    sin: "A leader sends a follower with an empty log no snapshot, only the later entries, as if they started at index 1.",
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
  // S0 sends S2 its snapshot at 10, and takes one at 20 before the reply arrives. After the reply, S0 tries to stream
  // from entry 11, which it has discarded, and throws.
  {
    name: "stream-runs-into-the-snapshot",
    lab: "2d",
    sin: "A leader checks whether a follower needs the snapshot only while probing, not while streaming entries.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "etcd-io/etcd#2918",
    folder: "variants/background-saves",
    changes: [
      { find: `if (to.next <= this.base) return`, replace: `if (to.isProbing && to.next <= this.base) return` },
    ],
  },
  // S2 comes back and rejects entries. The snapshot for it is lost. S1 is cut off. Heartbeats keep S2 from campaigning,
  // it never gets the snapshot, and nothing is committed.
  {
    name: "lost-snapshot-is-awaited-for-ever",
    lab: "2d",
    sin:
      "A leader ignores a follower's rejections while it awaits a snapshot's acknowledgment, so it never resends a " +
      "lost snapshot.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "dgraph-io/dgraph#2707, etcd-io/etcd#10225",
    folder: "variants/background-saves",
    changes: [
      {
        find: `  isProbing: boolean;`,
        replace: `  isProbing: boolean;
  /** The index of the snapshot that was sent to this follower after a rejection. */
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
  // S2 is down. S1 saves the first of two chunks of S0's snapshot, and restarts. It acknowledges the first chunk but
  // still expects offset 0, so when the second arrives, it asks S0 to start over. This repeats, and nothing is
  // committed.
  {
    name: "pieces-kept-over-a-restart-block-the-rest",
    lab: "2d",
    sin: "A restarted follower skips the chunks that it has saved without advancing its offset, so it rejects the next chunk.",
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
  // S2 is down. S1 installs S0's snapshot, and the reply to the last chunk is lost. S0 starts over, S1 rejects the
  // first chunk, and so on. S1 gets no entries, and nothing is committed.
  {
    name: "needless-snapshot-offered-for-ever",
    lab: "2d",
    sin:
      "A follower rejects a snapshot that it already has, and the leader resends it without checking the follower's " +
      "position.",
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
  // S2 needs a snapshot, and crashes while a chunk is in flight. After the restart it gets heartbeats and nothing else,
  // as long as S0 leads.
  {
    name: "failed-transfer-is-never-reported",
    lab: "2d",
    sin: "A leader waits forever for the reply to a snapshot chunk.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "dgraph-io/dgraph#2707, etcd-io/etcd#10225",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `return this.sendChunk(peer, peer.transfer);`,
        replace: `return;`,
      },
    ],
  },
  // S2 acknowledges the first chunk, and restarts. It asks for offset 0, and S0 repeats the second chunk forever.
  {
    name: "transfer-never-rewinds",
    lab: "2d",
    sin: "A leader doesn't rewind a snapshot transfer when the follower asks for an earlier chunk.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "databendlabs/openraft#1113",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `if (reply.offset === offset) return;`,
        replace: `if (reply.offset <= offset) return;`,
      },
    ],
  },
  // S2 has one chunk from S0 when S0 is cut off. S1 leads, and sends its own snapshot. S2 rejects the first chunk
  // forever, and nothing is committed.
  {
    name: "abandoned-transfer-blocks-the-next",
    lab: "2d",
    sin: "A follower keeps a partial snapshot, and rejects the chunks of any other snapshot.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#10180",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `this.incoming?.id !== id && offset === 0`,
        replace: `this.incoming === undefined && offset === 0`,
      },
    ],
  },
  // S2 acknowledges the first chunk and restarts. S0 sends the second chunk forever, and S2 asks for the first.
  {
    name: "transfer-offset-only-moves-forward",
    lab: "2d",
    sin: "A leader doesn't restart a snapshot transfer when the follower has lost the earlier chunks.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "databendlabs/openraft#1113",
    folder: "variants/replicators",
    changes: [
      {
        find: `transfer.offset = reply.offset`,
        replace: `transfer.offset = Math.max(offset, reply.offset)`,
      },
    ],
  },
  // S2 has one chunk when S0 is cut off. S1 wins, and S2 rejects all its chunks. The two commit nothing.
  {
    name: "abandoned-transfer-bars-the-next",
    lab: "2d",
    sin: "A follower with a partial snapshot rejects the chunks of any other transfer.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#10180",
    folder: "variants/replicators",
    changes: [
      {
        find: `    if (id !== this.incoming.id) this.incoming = { id, data: "" };`,
        replace: `    if (id !== this.incoming.id && this.incoming.data !== "") return;
    if (id !== this.incoming.id) this.incoming = { id, data: "" };`,
      },
    ],
  },
  // The leader S0 sends S2 a snapshot of several chunks, and S2 crashes and restarts after the first. S2 asks for the
  // beginning again, but S0 repeats the second chunk forever. S2 never catches up while S0 leads.
  {
    name: "chunk-offset-kept-after-mismatch",
    lab: "2d",
    sin: "A leader doesn't go back to the first chunk when the follower has lost the part of the snapshot that it had.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "databendlabs/openraft#1113",
    folder: "variants/actor",
    changes: [
      {
        find: `    transfer.offset = reply.offset;`,
        replace: `    if (reply.offset <= transfer.offset) return;
    transfer.offset = reply.offset;`,
      },
    ],
  },
  // The leader S0 sends S2 a snapshot of several chunks, and the first one arrives twice, or again after a lost reply.
  // S2 adds both copies, and in the end delivers a snapshot that no service ever created.
  {
    name: "repeated-chunk-added-again",
    lab: "2d",
    sin: "A follower rejects only chunks that leave a gap, so it appends a duplicate chunk a second time.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "atomix/atomix#348",
    folder: "variants/actor",
    changes: [
      { find: `args.offset === this.incoming.data.length`, replace: `args.offset <= this.incoming.data.length` },
    ],
  },
  // S0 sends S1 a snapshot of several chunks, and S1 restarts after the first. S0 repeats the second chunk forever, and
  // S1 rejects it forever. S1 never catches up while S0 leads.
  {
    name: "chunk-sender-never-starts-over",
    lab: "2d",
    sin: "A leader doesn't go back to the first chunk when the follower has lost the beginning of the snapshot.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7",
    report: "databendlabs/openraft#1113",
    folder: "variants/role-objects",
    changes: [{ find: `reply.received === offset) return;`, replace: `reply.received <= offset) return;` }],
  },
  // S1 restarts in the middle of a snapshot transfer from S0, and loses the chunks that it had. It starts a new
  // snapshot with the next chunk that comes. At the last chunk it delivers a snapshot that lacks its beginning.
  {
    name: "last-chunk-completes-a-snapshot-with-holes",
    lab: "2d",
    sin: "A follower skips chunks that it already has, but doesn't notice when chunks are missing.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#4346",
    folder: "variants/flusher",
    changes: [
      { find: `args.offset !== this.incoming.data.length`, replace: `args.offset < this.incoming.data.length` },
    ],
  },
  // S0 sends S2 a snapshot of several chunks, and S2 crashes after it has confirmed the first. After its restart S2
  // asks for offset 0, but S0 sends the second chunk repeatedly. S2 never catches up while S0 leads.
  {
    name: "chunk-offset-never-rewinds",
    lab: "2d",
    sin: "A leader never rewinds a snapshot transfer, even if the follower reports that it has lost the earlier chunks.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "logcabin/logcabin#174",
    folder: "variants/message-ids",
    changes: [{ find: `result.received === transfer.offset`, replace: `result.received <= transfer.offset` }],
  },
  // S1 restarts after it has taken the first chunk of a snapshot from S0. It asks for offset 0, but S0 sends the second
  // chunk repeatedly. S1 never catches up while S0 leads, and without S2 nothing is committed.
  {
    name: "transfer-offset-never-rewinds",
    lab: "2d",
    sin: "A leader never rewinds a snapshot transfer, even if the follower has lost the earlier chunks.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "logcabin/logcabin#174",
    folder: "variants/flusher",
    changes: [
      { find: `else if (args.offset === transfer.offset)`, replace: `else if (reply.nextOffset > transfer.offset)` },
    ],
  },
  // S2 needs a snapshot from S0, and crashes or is cut off while a chunk is in flight. S2 comes back, but S0 waits
  // forever for a reply, and keeps its quorum through S1. S2's pre-votes are rejected, so it never catches up.
  {
    name: "snapshot-state-has-no-timeout",
    lab: "2d",
    sin: "During a snapshot transfer, a leader sends the follower nothing until it replies, so a lost chunk is never resent.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7",
    report: "dgraph-io/dgraph#2707",
    folder: "variants/message-ids",
    changes: [
      {
        find: `      if (follower.sinceSend >= HEARTBEAT_MS) this.replicate(follower);`,
        replace: `      if (follower.state !== "snapshot" && follower.sinceSend >= HEARTBEAT_MS) this.replicate(follower);`,
      },
    ],
  },
  // S2 confirms the first chunk of a snapshot from S0, crashes and restarts. S0 sends the second chunk forever, and S2
  // rejects it. S2 does not catch up while S0 leads.
  {
    name: "transfer-offset-never-goes-back",
    lab: "2d",
    sin: "A leader never rewinds a snapshot transfer, even if the follower has lost the earlier chunks.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "logcabin/logcabin#174",
    folder: "variants/signals",
    changes: [
      {
        find: `transfer.offset = reply.received;`,
        replace: `transfer.offset = Math.max(transfer.offset, reply.received);`,
      },
    ],
  },
  // The first chunk of S0's snapshot is delayed, and S0 starts over with a newer snapshot. S2 receives the new first
  // chunk, then the old one, and then the new second chunk. It installs the start of the old snapshot joined to the
  // rest of the new one.
  {
    name: "actor-only-the-first-piece-is-known-by-name",
    lab: "2d",
    sin: "A follower appends a chunk from a different snapshot if it has the expected offset.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    folder: "variants/actor",
    changes: [
      { find: `    if (this.incoming?.id !== id) return {`, replace: `    if (this.incoming === undefined) return {` },
    ],
  },
];
