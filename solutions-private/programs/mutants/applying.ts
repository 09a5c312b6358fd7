/** Mutants whose `start` returns a wrong result, or that apply the wrong entries. */
import type { Mutant } from "../change";

export const applying: readonly Mutant[] = [
  {
    name: "two-appliers-at-once",
    lab: "2b",
    sin: "The code that applies entries waits between reading lastApplied and updating it, so two concurrent calls apply the same entry.",
    rule: "applied-once-in-order",
    source: "Raft §5.3, Figure 2 (Rules for All Servers)",
    changes: [
      { find: `  private apply(): void {`, replace: `  private async apply(): Promise<void> {` },
      {
        find: `      const index = ++this.lastApplied;`,
        replace: `      const index = this.lastApplied + 1;\n      await new Promise<void>((resolve) => setTimeout(resolve, 1));`,
      },
      {
        find: `      this.applyCh.send(msg);`,
        replace: `      this.applyCh.send(msg);\n      this.lastApplied = index;`,
      },
    ],
  },
  {
    name: "applies-only-the-last",
    lab: "2b",
    sin: "When several entries are committed at once, only the last is applied.",
    rule: "applied-once-in-order",
    source: "Raft §5.3, Figure 2 (Rules for All Servers)",
    changes: [
      {
        find: `      const index = ++this.lastApplied;`,
        replace: `      const index = (this.lastApplied = this.commitIndex);`,
      },
    ],
  },
  {
    name: "leader-does-not-apply",
    lab: "2b",
    sin: "A leader doesn't apply the entries that it commits.",
    rule: "applied-once-in-order",
    source: "Raft §5.3",
    changes: [{ find: `    this.commitIndex = index;\n    this.apply();`, replace: `    this.commitIndex = index;` }],
  },
  {
    name: "index-from-zero",
    lab: "2b",
    sin: "The first entry is started and applied at index 0.",
    rule: "start-keeps-its-word",
    source: "Raft Figure 2 (first index is 1)",
    changes: [
      {
        find: `    return { index: this.lastLogIndex(), term, isLeader: true };`,
        replace: `    return { index: this.lastLogIndex() - 1, term, isLeader: true };`,
      },
      {
        find: `const msg: ApplyMsg = { index, command:`,
        replace: `const msg: ApplyMsg = { index: index - 1, command:`,
      },
    ],
  },
  {
    name: "no-op-handed-up",
    lab: "2b",
    sin: "A new leader appends an entry of its own, and delivers it to the service.",
    rule: "log-holds-commands-alone",
    source: "Raft §8; docs/students/interface.md#applych",
    changes: [
      {
        find: `    this.role = "leader";\n`,
        replace: `    this.role = "leader";\n    this.log.push({ term: this.currentTerm, command: null });\n    this.persist();\n`,
      },
    ],
  },
  {
    name: "start-says-leader-as-candidate",
    lab: "2b",
    sin: "On a candidate, start reports that the server is the leader, and drops the command.",
    rule: "start-keeps-its-word",
    source: "Raft §5.3; docs/students/interface.md#start-and-getstate",
    changes: [
      {
        find: `    if (this.role !== "leader" || this.killed) return {`,
        replace: `    if (this.role === "candidate") return { index: this.lastLogIndex() + 1, term, isLeader: true };
    if (this.role !== "leader" || this.killed) return {`,
      },
    ],
  },
  {
    name: "start-says-leader-as-deposed",
    lab: "2b",
    sin: "start still reports leadership after the server has been deposed.",
    rule: "start-keeps-its-word",
    source: "Raft §5.3; docs/students/interface.md#start-and-getstate",
    changes: [
      { find: `  private killed = false;`, replace: `  private killed = false;\n  private hasLed = false;` },
      { find: `    this.role = "leader";\n`, replace: `    this.role = "leader";\n    this.hasLed = true;\n` },
      {
        find: `    if (this.role !== "leader" || this.killed) return {`,
        replace: `    if (this.hasLed && this.role !== "leader") return { index: this.lastLogIndex() + 1, term, isLeader: true };
    if (this.role !== "leader" || this.killed) return {`,
      },
    ],
  },
  {
    name: "start-gives-an-index-it-does-not-keep",
    lab: "2b",
    sin: "start returns the next index but appends the entry a moment later, so two calls get the same index.",
    rule: "start-keeps-its-word",
    source: "Raft §5.3; docs/students/interface.md#start-and-getstate",
    changes: [
      {
        find: `    this.log.push({ term, command });
    this.persist();
    this.matchIndex[this.me] = this.lastLogIndex();
    this.advanceCommitIndex();
    this.replicateToAll();
    return { index: this.lastLogIndex(), term, isLeader: true };`,
        replace: `    setTimeout(() => {
      if (this.role !== "leader" || this.killed || this.currentTerm !== term) return;
      this.log.push({ term, command });
      this.persist();
      this.matchIndex[this.me] = this.lastLogIndex();
      this.advanceCommitIndex();
      this.replicateToAll();
    }, 1);
    return { index: this.lastLogIndex() + 1, term, isLeader: true };`,
      },
    ],
  },
  {
    name: "entry-takes-the-term-of-a-moment-later",
    lab: "2b",
    sin:
      "A command gets its term only when its batch is written, so a leader that was just deposed gives it the next " +
      "leader's term.",
    rule: "start-keeps-its-word",
    source: "Raft §5.3",
    report: "camunda/camunda#5360, microsoft/CCF#8209",
    folder: "variants/background-saves",
    changes: [
      {
        find: `  private saving: Saving | undefined;`,
        replace: `  private saving: Saving | undefined;\n  private readonly started: Json[] = [];`,
      },
      {
        find: `    this.entries.push({ t: this.term, c: command });
    this.saveSoon();
    this.batch ??= setTimeout(() => {
      this.batch = undefined;`,
        replace: `    this.started.push(command);
    this.batch ??= setTimeout(() => {
      this.batch = undefined;
      for (const c of this.started.splice(0)) this.entries.push({ t: this.term, c });
      this.saveSoon();`,
      },
      {
        find: `    return { index: this.last, term`,
        replace: `    return { index: this.last + this.started.length, term`,
      },
    ],
  },
  // S2 is down. S0 sends x to S1, which stores it and crashes. S0 abandons x. S1 and S2 restart, and S0 still leads. It
  // starts y at the index of x. S1 mistakes its x for that entry, and applies x.
  {
    name: "given-up-entry-makes-room-for-another",
    lab: "2b",
    sin: "A leader removes an entry that it can't commit within 300 ms, and reuses the index in the same term.",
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
  // S1 has committed 80 entries, and restarts. It applies entries 1 to 64, and then skips to its saved commit index.
  {
    name: "replay-ends-with-its-first-page",
    lab: "2c",
    sin: "A restarted server replays only the first 64 committed entries, but marks all of them as applied.",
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
  // S0 is cut off and accepts entries 2 to 6. S1 leads and replaces them with one entry. S0 is elected again. Its next
  // start returns index 7, and the command is applied at index 3.
  {
    name: "index-counter-survives-the-cut",
    lab: "2b",
    sin: "A server doesn't lower its entry counter when it truncates its log, so start later returns an index that is too high.",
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
  // The AppendEntries for entries 9 and 10 to S2 are lost, and the one for entry 11 is delayed. S0 sends its snapshot
  // at index
  // 10. The delayed message arrives within 3 ms of the last chunk. S2 applies entry 11 right after entry 8.
  {
    name: "entries-in-the-same-ready-hide-the-snapshot",
    lab: "2d",
    sin: "A follower doesn't deliver a received snapshot to the service if later entries arrive before the snapshot is saved.",
    rule: "applied-once-in-order",
    source: "Raft §7, Figure 13",
    report: "atomix/atomix#417",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `      this.applyCh.send({ snapshot,`,
        replace: `      if (this.log.entries.length === 0) this.applyCh.send({ snapshot,`,
      },
    ],
  },
  // S0 leads, is cut off and accepts three commands, which S1 later replaces with one. S0 now believes that its log is
  // three entries longer than it is. When S0 leads again, start promises an index that the command doesn't get.
  {
    name: "cached-last-index-outlives-the-cut",
    lab: "2b",
    sin: "A follower doesn't lower its cached last index when it deletes conflicting entries.",
    rule: "start-keeps-its-word",
    source: "Raft §5.3",
    report: "microsoft/CCF#519",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    this.log.length = index - this.base.index - 1;
    this.refreshLast();`,
        replace: `    this.log.length = index - this.base.index - 1;`,
      },
    ],
  },
];
