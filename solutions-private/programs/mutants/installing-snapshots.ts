/** Mutants that install snapshots incorrectly. */
import type { Mutant } from "../change";
import { inPieces } from "./designs";

export const installingSnapshots: readonly Mutant[] = [
  {
    name: "stale-snapshot-rewinds",
    lab: "2d",
    sin: "A server installs a snapshot that covers fewer entries than it has already applied.",
    rule: "old-snapshots-ignored",
    source: "Raft §7, Figure 13 (Receiver implementation)",
    changes: [
      {
        find: `    if (snapshotIndex <= this.commitIndex) return { term: this.currentTerm };\n`,
        replace: ``,
      },
    ],
  },
  {
    name: "commit-index-not-moved-by-a-snapshot",
    lab: "2d",
    sin: "A snapshot advances lastApplied but not commitIndex, so a duplicate snapshot is delivered twice.",
    rule: "old-snapshots-ignored",
    source: "Raft §7, Figure 13",
    changes: [{ find: `    this.commitIndex = snapshotIndex;\n    this.lastApplied`, replace: `    this.lastApplied` }],
  },
  {
    name: "entries-after-the-snapshot-thrown-away",
    lab: "2d",
    sin: "A snapshot replaces the whole log, including later entries that the follower has acknowledged.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13 (6: retain log entries following it)",
    changes: [
      {
        find: `    const isPrefix = this.matches(snapshotIndex, snapshotTerm);
    this.log = isPrefix ? this.entriesFrom(snapshotIndex + 1) : [];`,
        replace: `    this.log = [];`,
      },
    ],
  },
  {
    name: "conflicting-entries-after-the-snapshot-kept",
    lab: "2d",
    sin:
      "A follower keeps the entries after an installed snapshot even if its entry at the snapshot's index has a " +
      "different term.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13 (7: discard the entire log)",
    indistinguishable:
      "The snapshot's entries are on a majority without this server, so its vote is never needed to protect them. Each " +
      "kept entry has an older term than any that a leader sends for its index, so it is replaced before it matters.",
    changes: [
      {
        find: `    const isPrefix = this.matches(snapshotIndex, snapshotTerm);
    this.log = isPrefix ? this.entriesFrom(snapshotIndex + 1) : [];`,
        replace: `    this.log = this.entriesFrom(snapshotIndex + 1);`,
      },
    ],
  },
  {
    name: "cut-one-entry-too-many",
    lab: "2d",
    sin: "A server discards the first entry after a snapshot together with the entries that the snapshot covers.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7",
    changes: [
      {
        find: `    this.log = this.entriesFrom(index + 1);\n    this.lastIncludedIndex = index;`,
        replace: `    this.log = this.entriesFrom(index + 2);\n    this.lastIncludedIndex = index;`,
      },
    ],
  },
  {
    name: "older-snapshot-cuts-again",
    lab: "2d",
    sin: "A server trims its log again for a snapshot whose index an earlier snapshot already covers.",
    rule: "old-snapshots-ignored",
    source: "Raft §7; docs/students/interface.md#snapshots",
    changes: [
      {
        find: `    if (index <= this.lastIncludedIndex || this.killed) return;\n    const term = this.termAt(index);`,
        replace: `    if (index === this.lastIncludedIndex || this.killed) return;\n    const term = this.entryAt(index)?.term ?? this.lastIncludedTerm;`,
      },
    ],
  },
  {
    name: "snapshot-after-the-state",
    lab: "2d",
    sin: "A server saves its shortened log first, and the snapshot in a separate save.",
    rule: "snapshot-saved-with-its-state",
    source: "Raft §7; docs/students/interface.md#persister",
    changes: [
      {
        find: `    this.lastIncludedTerm = term;\n    this.persist(snapshot);`,
        replace: `    this.lastIncludedTerm = term;\n    this.persist();\n    this.persist(snapshot);`,
      },
    ],
  },
  {
    name: "installed-snapshot-before-the-state",
    lab: "2d",
    sin: "A server first saves an installed snapshot with its old log, and saves the new state only afterward.",
    rule: "snapshot-saved-with-its-state",
    source: "Raft §7; docs/students/interface.md#persister",
    changes: [
      {
        find: `    const isPrefix = this.matches(snapshotIndex, snapshotTerm);\n`,
        replace: `    this.persist(snapshot);\n    const isPrefix = this.matches(snapshotIndex, snapshotTerm);\n`,
      },
    ],
  },
  {
    name: "installed-snapshot-not-saved",
    lab: "2d",
    sin: "After an InstallSnapshot, a server saves its state but not the snapshot.",
    rule: "snapshot-saved-with-its-state",
    source: "Raft §7, Figure 13 (5: save snapshot file)",
    changes: [
      {
        find: `    this.persist(snapshot);\n    this.commitIndex = snapshotIndex;`,
        replace: `    this.persist();\n    this.commitIndex = snapshotIndex;`,
      },
    ],
  },
  {
    name: "snapshot-in-flight-forgets-newer-entries",
    lab: "2d",
    sin: "A late snapshot whose last entry is already committed makes a follower discard its uncommitted entries.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13 (Receiver implementation 6)",
    changes: [
      {
        find: `    if (snapshotIndex <= this.commitIndex) return { term: this.currentTerm };`,
        replace: `    if (snapshotIndex > this.lastIncludedIndex && snapshotIndex <= this.commitIndex) {
      this.log = this.log.slice(0, this.commitIndex - this.lastIncludedIndex);
      this.persist();
    }
    if (snapshotIndex <= this.commitIndex) return { term: this.currentTerm };`,
      },
    ],
  },
  {
    name: "only-the-first-piece-can-be-needless",
    lab: "2d",
    sin: "A server installs a snapshot although it has applied entries beyond it since the first chunk arrived.",
    rule: "old-snapshots-ignored",
    source: "Raft §7, Figure 13",
    changes: [
      ...inPieces,
      {
        find: `if (snapshotIndex <= this.commitIndex)`,
        replace: `if (args.offset === 0 && snapshotIndex <= this.commitIndex)`,
      },
    ],
  },
  {
    name: "snapshot-empties-the-log",
    lab: "2d",
    sin: "Installing a snapshot discards the whole log, including later entries that the follower has acknowledged.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13 (6)",
    report: "camunda/camunda#6092, etcd-io/etcd#1763",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `    const hasIt = index <= this.lastIndex && this.termAt(index) === term;
    this.log = [{ term, command: null }, ...(hasIt ? this.log.slice(index + 1 - this.firstIndex) : [])];`,
        replace: `    this.log = [{ term, command: null }];`,
      },
    ],
  },
  {
    name: "old-save-overwrites-a-snapshot",
    lab: "2d",
    sin:
      "A background save that started before a snapshot finishes after it, and puts the covered entries back into the " +
      "saved state.",
    rule: "snapshot-saved-with-its-state",
    source: "Raft §7",
    report: "hashicorp/raft#248",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    this.saving = undefined;\n    this.durable = this.last;`,
        replace: `    if (snapshot === undefined) this.saving = undefined;\n    this.durable = this.last;`,
      },
    ],
  },
  {
    name: "snapshot-of-what-is-applied-already",
    lab: "2d",
    sin: "A follower installs any snapshot that is newer than its own, even if it has already applied later entries.",
    rule: "old-snapshots-ignored",
    source: "Raft §7, Figure 13",
    report: "eBay/NuRaft#407",
    folder: "variants/background-saves",
    changes: [{ find: `    if (index > this.committed) {`, replace: `    if (index > this.base) {` }],
  },
  {
    name: "covered-entries-stay-in-the-log",
    lab: "2d",
    sin:
      "An installed snapshot leaves the entries that it covers in the log, including those that another leader had " +
      "replaced.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13 (7)",
    report: "databendlabs/openraft#753",
    folder: "variants/sessions-and-pieces",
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
  // S0 leads, is cut off, and starts twenty entries that no follower receives. S1 leads, and its snapshot covers ten
  // other entries. S2 crashes, and S0 returns. S0 ignores the snapshot but acknowledges it, and then rejects every
  // later entry. Nothing is committed.
  {
    name: "snapshot-ignored-by-a-longer-log",
    lab: "2d",
    sin: "A snapshot that ends before the end of the log is ignored, even when the log has different entries there.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13 (6, 7)",
    report: "willemt/raft#118",
    folder: "variants/closures",
    changes: [
      {
        find: `    if (heed(term) && snapshotIndex > commitIndex) {`,
        replace: `    if (heed(term) && snapshotIndex > log.last()) {`,
      },
    ],
  },
  // S2 gets the first of two chunks, and restarts before the second arrives. It installs the second chunk as the whole
  // snapshot.
  {
    name: "snapshot-begins-with-any-piece",
    lab: "2d",
    sin:
      "A follower starts a snapshot with whichever chunk arrives first, and treats it as complete when the last chunk " +
      "arrives.",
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
  // S2 gets one of two chunks, and is cut off. Later it gets a whole snapshot in a new term, and installs it with the
  // old chunk in front.
  {
    name: "new-transfer-writes-after-the-leftover",
    lab: "2d",
    sin: "A follower appends a new snapshot to the leftover chunks of an interrupted transfer.",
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
  // A delayed message lets S1 apply entry 10, and S1 starts to write a snapshot. Within 10 ms, it installs S0's
  // snapshot at index
  // 30. Then it saves its own snapshot at 10, with a log that starts after 30. It restarts, and applies entry 31 right
  //     after
  // entry 10.
  {
    name: "own-snapshot-lands-after-the-installed-one",
    lab: "3b",
    sin: "A server writes its own snapshot in the background, and overwrites a newer one that it has installed in the meantime.",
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
  // The reply to the second chunk is lost, and S0 resends the chunk. S2 delivers a snapshot that contains it twice.
  {
    name: "chunks-joined-as-they-arrive",
    lab: "2d",
    sin: "A follower appends each snapshot chunk as it arrives, ignoring its offset.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "mxsm/rocketmq-rust#4992",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    if (offset !== this.incoming.data.length) return { offset: this.incoming.data.length };
`,
        replace: ``,
      },
    ],
  },
  // S2 has two chunks of S0's snapshot at 10, and is cut off. Later S1 leads, and sends its snapshot at 20, which
  // starts differently. S2 asks for the rest only, and delivers a mix of the two.
  {
    name: "transfer-resumes-on-another-snapshot",
    lab: "2d",
    sin: "A follower treats the chunks of a new snapshot as the rest of an unfinished one.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#8381",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `\`\${term}/\${base.index}\``,
        replace: `"pending"`,
      },
      {
        find: `{ term, base, offset, data, done }`,
        replace: `{ base, offset, data, done }`,
      },
    ],
  },
  // S0 is cut off, and accepts 15 commands. S1 commits 12 others, and takes a snapshot at 10. S0 comes back, rejects
  // every chunk, and never catches up.
  {
    name: "long-stale-log-turns-chunks-away",
    lab: "2d",
    sin: "A follower refuses a snapshot that ends before its log does, even if the log conflicts with it.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "RedisLabs/raft#49",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    if (base.index <= this.log.committed) return { match: this.log.committed };`,
        replace: `    if (base.index <= this.log.committed) return { match: this.log.committed };
    if (base.index < this.log.last.index) return {};`,
      },
    ],
  },
  // S0 is cut off as leader and accepts 30 commands. S1 commits 12 others and cuts its log at 10. S0 returns, accepts
  // no chunk, and never catches up.
  {
    name: "long-log-takes-no-pieces",
    lab: "2d",
    sin: "A follower rejects a snapshot that doesn't extend past its log, even if the log conflicts with it.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "RedisLabs/raft#49",
    folder: "variants/replicators",
    changes: [
      {
        find: `if (args.index > this.commitIndex) this.takePiece`,
        replace: `if (args.index > this.lastIndex) this.takePiece`,
      },
    ],
  },
  // S0 has 30 uncommitted entries of term 1, and installs a snapshot at 10 of term 2. It still finds term 1 at 10, and
  // rejects entries 11 and 12 repeatedly.
  {
    name: "stale-entry-shadows-the-snapshot",
    lab: "2d",
    sin: "After installing a snapshot, a follower keeps its conflicting log, and uses that log's term at the snapshot's index.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "hashicorp/raft#697",
    folder: "variants/replicators",
    changes: [
      {
        find: `    this.compact(snapshot);`,
        replace: `    this.compact({ ...snapshot, term: this.termAt(snapshot.index) ?? snapshot.term });`,
      },
    ],
  },
  // The reply to the first of four chunks is lost. S2 appends the retry too, and S0 continues with the third. S2
  // installs a snapshot with the first chunk in place of the second.
  {
    name: "pieces-are-glued-in-order-of-arrival",
    lab: "2d",
    sin: "A follower appends a snapshot chunk without checking its offset.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "mxsm/rocketmq-rust#4992",
    folder: "variants/replicators",
    changes: [
      {
        find: `    if (args.offset !== this.incoming.data.length) return;
`,
        replace: ``,
      },
    ],
  },
  // S2 has two chunks of the snapshot at index 10 when S0 is cut off. S1 is elected and sends its snapshot at index 20.
  // S2 replies with its current offset, receives the rest, and installs a mix of both snapshots.
  {
    name: "new-transfer-continues-the-old-buffer",
    lab: "2d",
    sin: "A follower appends the chunks of one snapshot to those of another.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#8381",
    folder: "variants/replicators",
    changes: [
      {
        find: `    if (id !== this.incoming.id) this.incoming = { id, data: "" };`,
        replace: `    this.incoming.id = id;`,
      },
    ],
  },
  // S0's message with the entries up to 12 is delayed on its way to S2, so S2 rejects the next heartbeat. S0 commits up
  // to 10 with S1, and sends S2 a snapshot at 10. The entries arrive first, so S0 commits 11 and 12 with only S2. Then
  // the snapshot erases them from S2. S0 is disconnected, and S1 and S2 commit other commands at 11 and 12.
  {
    name: "last-chunk-wipes-confirmed-entries",
    lab: "2d",
    sin:
      "A follower that installs a snapshot discards its whole log, even later entries that match and that it has " +
      "acknowledged.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13 (6)",
    report: "etcd-io/etcd#1763",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    this.rebase(snapshot);`,
        replace: `    this.log = [];
    this.rebase(snapshot);`,
      },
    ],
  },
  // S0 accepts many commands while it is cut off, and S1 and S2 commit others and take a snapshot that ends inside that
  // tail. S0 installs it, but keeps the term of its own entry at that index. It rejects the entries that follow, and
  // stays behind until the leader takes a new snapshot.
  {
    name: "conflicting-entry-outlives-install",
    lab: "2d",
    sin: "A follower that installs a snapshot keeps its own conflicting entry at the snapshot's end, and the entries after it.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "hashicorp/raft#704",
    folder: "variants/actor",
    changes: [
      {
        find: `this.adoptSnapshot(snapshot);`,
        replace: `this.adoptSnapshot({ ...snapshot, term: this.log.termAt(snapshot.index) ?? snapshot.term });`,
      },
    ],
  },
  // The entries up to 25 are delayed on their way to S1, so the leader S0 sends its snapshot at 20, which is delayed
  // even longer. S1 acknowledges 25, and S0 commits it without S2. Then S1 installs the snapshot and drops 21 to 25. S0
  // is disconnected, and S1 and S2 commit other commands at those indices.
  {
    name: "install-cuts-the-matching-tail",
    lab: "2d",
    sin: "A follower that installs a snapshot discards the entries after it, even if its log matches the snapshot.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#6092",
    folder: "variants/actor",
    changes: [
      {
        find: `    this.adoptSnapshot(snapshot);`,
        replace: `    this.adoptSnapshot(snapshot);
    this.truncateAfter(snapshot.index);`,
      },
    ],
  },
  // A batch with entries 1 to 15 is delayed on its way to S1. S0 has committed ten of them with S2, and sends S1 a
  // snapshot of those. The batch arrives first, and S0 commits 15 on S1's acknowledgment. Then the snapshot erases 11
  // to 15 from S1. S0 is disconnected, and S1 and S2 commit other commands at those indices.
  {
    name: "install-resets-the-whole-log",
    lab: "2d",
    sin: "A follower that installs a snapshot discards the entries after it, even if its log matches the snapshot.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7",
    report: "camunda/camunda#6092",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    this.node.log.compact(snapshot);
`,
        replace: `    this.node.log.entries = [];
    this.node.log.compact(snapshot);
`,
      },
    ],
  },
  // S0 leads, is cut off and accepts commands up to index 15, while S1 and S2 commit others up to index 12 and take a
  // snapshot at
  // 10. S0 comes back and installs the snapshot, but keeps its own term for index 10. It rejects every AppendEntries
  //     after it,
  // and never applies 11 and 12.
  {
    name: "conflicting-entry-survives-under-the-snapshot",
    lab: "2d",
    sin:
      "A follower ignores a conflict at an installed snapshot's last index, and keeps its own term there and the later " +
      "entries.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13 (6, 7)",
    report: "hashicorp/raft#704",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    const fits = this.termAt(snapshot.index) === snapshot.term;`,
        replace: `    const ownTerm = this.termAt(snapshot.index);`,
      },
      {
        find: `    this.log = fits ? this.log.slice(snapshot.index - this.base.index) : [];`,
        replace: `    this.log = this.log.slice(snapshot.index - this.base.index);`,
      },
      {
        find: `    this.base = snapshot;`,
        replace: `    this.base = { ...snapshot, term: ownTerm ?? snapshot.term };`,
      },
    ],
  },
  // S2 installs a snapshot from S0, and the reply to the last chunk is lost. S0 sends the snapshot repeatedly, and S2
  // never confirms it. S2 gets no more entries.
  {
    name: "covered-snapshot-never-confirmed",
    lab: "2d",
    sin: "A follower doesn't acknowledge a snapshot whose entries it has already committed, so replication to it stalls.",
    rule: "old-snapshots-ignored",
    source: "Raft §7, Figure 13",
    report: "rabbitmq/ra#508",
    folder: "variants/signals",
    changes: [
      {
        find: `const installed = index <= this.commitIndex;`,
        replace: `const installed = isWanted && index <= this.commitIndex;`,
      },
    ],
  },
  // S0 accepts many commands while it is cut off. S1 commits others, and takes a snapshot that ends inside S0's stale
  // tail. S0 installs it, but rejects every later AppendEntries. With S2 unreachable, nothing more is committed.
  {
    name: "snapshot-edge-keeps-the-stale-term",
    lab: "2d",
    sin: "After a snapshot, a follower still uses the term of its own conflicting entry at the snapshot's last index.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "hashicorp/raft#697",
    folder: "variants/signals",
    changes: [
      {
        find: `    if (this.termAt(snapshot.index) !== snapshot.term) this.cut(this.commitIndex + 1);
    this.rebase(snapshot);`,
        replace: `    const heldTerm = this.termAt(snapshot.index);
    if (heldTerm !== snapshot.term) this.cut(this.commitIndex + 1);
    this.rebase(heldTerm < 0 ? snapshot : { ...snapshot, term: heldTerm });`,
      },
    ],
  },
  // S2 confirms two chunks of a snapshot from S0, crashes and restarts. The last chunk arrives. S2 delivers it as the
  // whole snapshot.
  {
    name: "pieces-accepted-across-a-gap",
    lab: "2d",
    sin:
      "A follower accepts a snapshot chunk although earlier ones are missing, and installs the snapshot when the last " +
      "one arrives.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#4346",
    folder: "variants/signals",
    changes: [{ find: `piece.offset !== incoming.data.length`, replace: `piece.offset < incoming.data.length` }],
  },
  // S0's batch up to index 12 is delayed on its way to S1, and after a rejected heartbeat S0 sends its new snapshot up
  // to 10. The batch arrives first, and S0 commits 12 on S1's acknowledgment. The snapshot then removes 11 and 12 from
  // S1, and S1 and S2 elect a leader without them.
  {
    name: "actor-snapshot-empties-the-log",
    lab: "2d",
    sin: "Installing a snapshot discards the whole log, including later entries that the follower has acknowledged.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    folder: "variants/actor",
    changes: [
      {
        find: `    this.adoptSnapshot(snapshot);`,
        replace: `    if (snapshot.index < this.log.lastIndex) this.truncateAfter(snapshot.index);
    this.adoptSnapshot(snapshot);`,
      },
    ],
  },
  // A batch up to index 12 is delayed on its way to S1. S0 has committed 10 with S2, so it backs up and sends S1 its
  // snapshot at
  // 10. The batch arrives first, and S0 commits 12. Then the snapshot empties S1's log. With S0 cut off, S1 and S2
  //     elect a leader
  // without 11 and 12.
  {
    name: "roles-snapshot-empties-the-log",
    lab: "2d",
    sin: "Installing a snapshot discards the whole log, including later entries that the follower has acknowledged.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    this.node.log.compact(snapshot);`,
        replace: `    this.node.log.compact(snapshot);
    this.node.log.entries = [];`,
      },
    ],
  },
  // S1 receives an entry, and its service takes a snapshot before the save finishes. The save stores the old log with
  // the new snapshot. S1 restarts, and applies entries that the snapshot covers.
  {
    name: "flusher-old-save-overwrites-a-snapshot",
    lab: "2d",
    sin: "A background save that started before a snapshot finishes after it, and writes the old, untrimmed log.",
    rule: "snapshot-saved-with-its-state",
    source: "Raft §7",
    folder: "variants/flusher",
    changes: [
      {
        find: `return (this.flushing ??= sleep(10 + Math.random() * 8).then(() => this.flush()));`,
        replace: `const { log, snapshotIndex } = this;
    return (this.flushing ??= sleep(10 + Math.random() * 8).then(() => {
      this.flush();
      if (this.killed || log === this.log) return;
      this.persister.save(JSON.stringify({ currentTerm: this.currentTerm, votedFor: this.votedFor, snapshotIndex, log }));
    }));`,
      },
    ],
  },
  // S0's batch up to entry 12 for S2 is delayed, and S0 starts to send its snapshot up to 10. The batch arrives, S2
  // acknowledges 12, and then the delayed last chunk removes 11 and 12. S0 counts copies that are gone, and never sends
  // them again.
  {
    name: "flusher-snapshot-empties-the-log",
    lab: "2d",
    sin: "Installing a snapshot discards the whole log, including later entries that the follower has acknowledged.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft Figure 13",
    folder: "variants/flusher",
    changes: [
      {
        find: `    this.incoming = undefined;`,
        replace: `    this.incoming = undefined;
    this.log.length = 1;`,
      },
    ],
  },
];
