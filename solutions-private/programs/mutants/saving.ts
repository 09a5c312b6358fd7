/** Mutants that reply before they have saved their state. */
import type { Mutant } from "../change";
import { preVote } from "../variants/variants";
import { unacknowledgedAgain } from "./designs";

const unsaved: readonly Mutant[] = [
  {
    name: "vote-not-saved",
    lab: "2c",
    sin: "A granted vote isn't saved: after a crash the server votes again in the same term.",
    rule: "saved-before-answered",
    source: "Raft §5.2, Figure 2 (State)",
    changes: [
      {
        find: `      this.votedFor = args.candidateId;\n      this.persist();\n`,
        replace: `      this.votedFor = args.candidateId;\n`,
      },
    ],
  },
  {
    name: "own-entry-saved-after-it-is-applied",
    lab: "2c",
    sin: "A leader counts its own copy of a new entry, and saves it only after it has applied it.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2 (State)",
    changes: [
      {
        find: `    this.log.push({ term, command });\n    this.persist();\n`,
        replace: `    this.log.push({ term, command });\n`,
      },
      {
        find: `    this.commitIndex = index;\n    this.apply();\n`,
        replace: `    this.commitIndex = index;\n    this.apply();\n    this.persist();\n`,
      },
    ],
  },
  {
    name: "own-vote-not-saved",
    lab: "2c",
    sin: "A candidate saves neither its new term nor the vote for itself.",
    rule: "saved-before-answered",
    source: "Raft §5.2, Figure 2 (State)",
    changes: [
      { find: `    this.votedFor = this.me;\n    this.persist();\n`, replace: `    this.votedFor = this.me;\n` },
    ],
  },
  {
    name: "adopted-term-not-saved",
    lab: "2c",
    sin: "A term that is adopted from another server isn't saved.",
    rule: "saved-before-answered",
    source: "Raft §5.1, Figure 2 (State)",
    changes: [
      {
        find: `    this.currentTerm = term;\n    this.votedFor = null;\n    this.persist();\n`,
        replace: `    this.currentTerm = term;\n    this.votedFor = null;\n`,
      },
    ],
  },
  {
    name: "term-of-a-candidate-not-saved",
    lab: "2c",
    sin: "A server saves a term that it learns from a leader, but not one from a candidate that it refuses to vote for.",
    rule: "saved-before-answered",
    source: "Raft §5.1, Figure 2 (State)",
    changes: [
      {
        find: `    this.currentTerm = term;\n    this.votedFor = null;\n    this.persist();\n`,
        replace: `    this.currentTerm = term;\n    this.votedFor = null;\n`,
      },
      {
        find: `    this.role = "follower";\n    this.resetElectionTimer();\n    return true`,
        replace: `    this.role = "follower";\n    this.persist();\n    this.resetElectionTimer();\n    return true`,
      },
    ],
  },
  {
    name: "started-entry-not-saved",
    lab: "2c",
    sin: "A leader counts its own copy of a new entry without saving it.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2 (State)",
    changes: [
      {
        find: `    this.log.push({ term, command });\n    this.persist();\n`,
        replace: `    this.log.push({ term, command });\n`,
      },
    ],
  },
  {
    name: "started-entry-saved-a-moment-later",
    lab: "2c",
    sin: "A leader counts its own copy of a new entry immediately, but saves it 5 ms later.",
    rule: "saved-before-answered",
    source: "Raft §5.3; Ongaro's thesis §10.2.1 (a leader may save meanwhile, but must not count itself before)",
    changes: [
      {
        find: `    this.log.push({ term, command });\n    this.persist();\n`,
        replace: `    this.log.push({ term, command });\n    setTimeout(() => this.persist(), 5);\n`,
      },
    ],
  },
  {
    name: "stored-entries-not-saved",
    lab: "2c",
    sin: "A follower replies with success for entries that it hasn't saved.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2 (State)",
    changes: [
      {
        find: `...entries.slice(i)];\n      this.persist();\n`,
        replace: `...entries.slice(i)];\n`,
      },
    ],
  },
  {
    name: "truncation-not-saved",
    lab: "2c",
    sin: "A follower saves its log only when it gets longer, so a log that was truncated and refilled keeps its old tail on disk.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2 (Receiver implementation 3)",
    changes: [
      {
        find: `      this.log = [...this.log.slice(0, index - 1 - this.lastIncludedIndex), ...entries.slice(i)];\n      this.persist();\n`,
        replace: `      const before = this.log.length;
      this.log = [...this.log.slice(0, index - 1 - this.lastIncludedIndex), ...entries.slice(i)];
      if (this.log.length > before) this.persist();
`,
      },
    ],
  },
  {
    name: "prevote-vote-saved-only-with-term",
    lab: "2c",
    sin: "A server that uses pre-votes saves its vote only if the same request raised its term.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (State: updated on stable storage before responding to RPCs)",
    changes: [
      ...preVote,
      {
        find: `if (args.term > this.currentTerm) this.becomeFollower(args.term);\n    const free`,
        replace: `const isNewTerm = args.term > this.currentTerm;\n    if (args.term > this.currentTerm) this.becomeFollower(args.term);\n    const free`,
      },
      {
        find: `this.votedFor = args.candidateId;\n      this.persist();`,
        replace: `this.votedFor = args.candidateId;\n      if (isNewTerm) this.persist();`,
      },
    ],
  },
  {
    name: "one-way-vote-saved-only-with-term",
    lab: "2c",
    sin: "A server that sends its vote as a request saves it only if the candidate raised its term.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (State: updated on stable storage before responding to RPCs)",
    folder: "variants/message-ids",
    changes: [
      {
        find: `this.observeTerm(request.term);\n    if (request.term < this.currentTerm || !this.isUp`,
        replace: `const isNewTerm = request.term > this.currentTerm;\n    this.observeTerm(request.term);\n    if (request.term < this.currentTerm || !this.isUp`,
      },
      {
        find: `this.votedFor = request.candidateId;\n    this.persist();`,
        replace: `this.votedFor = request.candidateId;\n    if (isNewTerm) this.persist();`,
      },
    ],
  },
  {
    name: "vote-answered-before-it-is-saved",
    lab: "2c",
    sin: "A server sends its vote first, and saves it a moment later.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (State: updated on stable storage before responding to RPCs)",
    changes: [
      {
        find: `      this.votedFor = args.candidateId;\n      this.persist();\n`,
        replace: `      this.votedFor = args.candidateId;\n      setTimeout(() => this.persist(), 1);\n`,
      },
    ],
  },
  {
    name: "entries-answered-before-they-are-saved",
    lab: "2c",
    sin: "An AppendEntries is answered first, and its entries are saved a moment later.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (State: updated on stable storage before responding to RPCs)",
    changes: [
      {
        find: `...entries.slice(i)];\n      this.persist();\n`,
        replace: `...entries.slice(i)];\n      setTimeout(() => this.persist(), 1);\n`,
      },
    ],
  },
  {
    name: "saved-every-50-ms",
    lab: "2c",
    sin: "A timer saves the state periodically, and replies don't wait for it.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (State: updated on stable storage before responding to RPCs)",
    changes: [
      {
        find: `    this.readPersist();\n    this.resetElectionTimer();`,
        replace: `    this.readPersist();\n    this.resetElectionTimer();\n    this.saver = setInterval(() => this.save(), 50);`,
      },
      {
        find: `  private killed = false;`,
        replace: `  private killed = false;\n  private saver: ReturnType<typeof setInterval>;\n  private isDirty = false;`,
      },
      {
        find: `    clearTimeout(this.electionTimer);\n    clearTimeout(this.heartbeatTimer);\n  }`,
        replace: `    clearTimeout(this.electionTimer);\n    clearTimeout(this.heartbeatTimer);\n    clearInterval(this.saver);\n  }`,
      },
      {
        find: `  private persist(snapshot?: string): void {\n`,
        replace: `  private persist(snapshot?: string): void {
    this.isDirty = true;
    if (snapshot !== undefined) this.save(snapshot);
  }

  private save(snapshot?: string): void {
    if (!this.isDirty) return;
    this.isDirty = false;
`,
      },
    ],
  },
  {
    name: "saved-log-lags-by-an-entry",
    lab: "2c",
    sin: "A leader saves its log before it appends a new entry, so the saved log lacks the newest entry.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2 (State)",
    changes: [
      {
        find: `    this.log.push({ term, command });\n    this.persist();\n`,
        replace: `    this.persist();\n    this.log.push({ term, command });\n`,
      },
    ],
  },
  {
    name: "entries-saved-once-committed",
    lab: "2c",
    sin: "A follower saves entries only when it learns that they are committed.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2 (State)",
    changes: [
      { find: `...entries.slice(i)];\n      this.persist();\n`, replace: `...entries.slice(i)];\n` },
      {
        find: `Math.min(args.leaderCommit, lastNewIndex));\n      this.apply();`,
        replace: `Math.min(args.leaderCommit, lastNewIndex));\n      this.persist();\n      this.apply();`,
      },
    ],
  },
  {
    name: "installed-snapshot-saved-a-moment-later",
    lab: "2d",
    sin: "A follower replies to InstallSnapshot 5 ms before it saves the snapshot, so a crash loses what the leader relies on.",
    rule: "saved-before-answered",
    source: "Raft §7; Figure 2 (State: updated on stable storage before responding to RPCs)",
    changes: [
      {
        find: `    this.persist(snapshot);\n    this.commitIndex = snapshotIndex;`,
        replace: `    setTimeout(() => this.persist(snapshot), 5);\n    this.commitIndex = snapshotIndex;`,
      },
    ],
  },
  {
    name: "vote-of-a-second-life-not-saved",
    lab: "2c",
    sin: "After a restart, a server no longer saves its votes. It takes a second crash to expose this.",
    rule: "saved-before-answered",
    source: "Raft §5.5, Figure 2 (votedFor)",
    changes: [
      { find: `  private killed = false;`, replace: `  private killed = false;\n  private isRestarted = false;` },
      {
        find: `    this.currentTerm = saved.currentTerm;`,
        replace: `    this.isRestarted = true;\n    this.currentTerm = saved.currentTerm;`,
      },
      {
        find: `      this.votedFor = args.candidateId;\n      this.persist();`,
        replace: `      this.votedFor = args.candidateId;\n      if (!this.isRestarted) this.persist();`,
      },
    ],
  },
  {
    name: "log-of-a-second-life-not-saved",
    lab: "2c",
    sin: "After a restart, a follower confirms entries without saving them. It takes a second crash to expose this.",
    rule: "saved-before-answered",
    source: "Raft §5.5, Figure 2 (log[])",
    changes: [
      { find: `  private killed = false;`, replace: `  private killed = false;\n  private isRestarted = false;` },
      {
        find: `    this.currentTerm = saved.currentTerm;`,
        replace: `    this.isRestarted = true;\n    this.currentTerm = saved.currentTerm;`,
      },
      {
        find: `...entries.slice(i)];\n      this.persist();`,
        replace: `...entries.slice(i)];\n      if (!this.isRestarted) this.persist();`,
      },
    ],
  },
  {
    name: "heartbeat-acknowledges-unsaved-entries",
    lab: "2c",
    sin: "Entries are saved in the background. A heartbeat that arrives meanwhile is answered as if they were saved.",
    rule: "saved-before-answered",
    source: "Raft §5.5, Figure 2",
    changes: [
      {
        find: `  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {`,
        replace: `  async appendEntries(args: AppendEntriesArgs): Promise<AppendEntriesReply> {`,
      },
      {
        find: `    this.store(args.prevLogIndex, args.entries);
`,
        replace: `    if (this.store(args.prevLogIndex, args.entries)) {
      await new Promise((resolve) => setTimeout(resolve, 3));
      if (this.currentTerm !== args.term) return { term: this.currentTerm, success: false };
      this.persist();
    }
`,
      },
      {
        find: `entries: LogEntry[]): void {
    for (const [i`,
        replace: `entries: LogEntry[]): boolean {
    for (const [i`,
      },
      {
        find: `      this.persist();
      return;
    }
  }`,
        replace: `      return true;
    }
    return false;
  }`,
      },
    ],
  },
  {
    name: "saved-mark-survives-a-cut",
    lab: "2c",
    sin: "Truncating the log doesn't lower the durable index, so the replacement entries count as already saved.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "rabbitmq/ra#637",
    folder: "variants/background-saves",
    changes: [{ find: `      this.durable = Math.min(this.durable, index - 1);\n`, replace: `` }],
  },
  {
    name: "leader-counts-itself-before-the-save",
    lab: "2c",
    sin: "A leader counts its own copy of an entry before it has saved it.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Ongaro's thesis §10.2.1",
    report: "deventlab/d-engine#447",
    folder: "variants/background-saves",
    changes: [{ find: `peer === this.me ? this.durable : match`, replace: `peer === this.me ? this.last : match` }],
  },
  {
    name: "empty-message-acknowledges-what-isnt-saved",
    lab: "2c",
    sin: "A follower's reply to a heartbeat acknowledges entries that are still being saved.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "cloud-software-foundation/c5#263",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    if (this.durable >= upTo) this.acknowledge();`,
        replace: `    if (entries.length === 0) this.tell(from, { kind: "stored", upTo });
    else if (this.durable >= upTo) this.acknowledge();`,
      },
    ],
  },
  {
    name: "old-save-overwrites-a-vote",
    lab: "2c",
    sin: "A background save that started before a vote finishes after it, and overwrites the vote with the older state.",
    rule: "saved-before-answered",
    source: "Raft §5.1, Figure 2",
    report: "robustmq/robustmq#2039, NodeDB-Lab/nodedb#161",
    folder: "variants/background-saves",
    changes: [
      { find: `    this.saving = undefined;\n    this.durable = this.last;`, replace: `    this.durable = this.last;` },
    ],
  },
  {
    name: "vote-saved-in-the-background",
    lab: "2c",
    sin: "A vote is sent while it is still being saved.",
    rule: "saved-before-answered",
    source: "Raft §5.1, Figure 2",
    report: "robustmq/robustmq#2039",
    folder: "variants/background-saves",
    changes: [
      {
        find: `      this.vote = from;\n      this.saveNow();`,
        replace: `      this.vote = from;\n      this.saveSoon();`,
      },
    ],
  },
  {
    name: "save-under-way-counts-for-its-replacement",
    lab: "2c",
    sin: "If entries are replaced while they are being saved, their replacements count as saved when that save finishes.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "rabbitmq/ra#516, etcd-io/etcd#1690",
    folder: "variants/background-saves",
    changes: [
      // A new term doesn't cancel a save in progress. That is safe as long as the save counts only for the entries that
      // it wrote.
      {
        find: `    this.saveNow();\n    if (wasLeader)`,
        replace: `    this.persister.save(this.state);\n    if (wasLeader)`,
      },
      {
        find: `    this.persister.save(saving.state);`,
        replace: `    const [, , ...log] = JSON.parse(saving.state) as unknown[];
    this.persister.save(JSON.stringify([this.term, this.vote, ...log]));`,
      },
      {
        find: `      if (this.saving !== undefined) this.saving.last = Math.min(this.saving.last, index - 1);\n`,
        replace: ``,
      },
    ],
  },
  // S2 is unreachable. S1's reply for entry 1 is late, so S0 sends entries 1 and 2. S1 acknowledges entry 2 without
  // saving it, and restarts. S0 crashes, and S1 and S2 continue without the committed entry 2.
  {
    name: "partly-known-message-not-saved",
    lab: "2c",
    sin: "A follower that already has the first entries of a message appends the rest, but doesn't save them.",
    rule: "saved-before-answered",
    source: "Raft §5.5, Figure 2 (Persistent state)",
    report: "camunda/camunda#6784",
    changes: [
      ...unacknowledgedAgain,
      {
        find: `...entries.slice(i)];\n      this.persist();`,
        replace: `...entries.slice(i)];\n      if (i === 0) this.persist();`,
      },
    ],
  },
  // S2 leads and learns of a new term from S1's reply. S0 and S1 are candidates in that term. S2 votes for S0 and
  // restarts. S1's request arrives late, and S2 votes for S1 as well. Both become leaders.
  {
    name: "vote-alone-isnt-saved",
    lab: "2c",
    sin: "A vote is saved only together with a new term or new entries.",
    rule: "saved-before-answered",
    source: "Raft §5.5, Figure 2 (votedFor)",
    report: "tikv/tikv#1610",
    folder: "variants/outbox",
    changes: [{ find: `votedFor === before.votedFor && `, replace: `` }],
  },
  // S0 asks S1 for its vote, and retries after 5 ms. The second grant is sent before the vote is saved, and S0 becomes
  // leader. S1 crashes, restarts, and votes for S2 in the same term, so S2 becomes leader too.
  {
    name: "repeated-request-answered-before-the-save",
    lab: "2c",
    sin: "A candidate's repeated request for a granted vote is answered immediately, even before that vote is saved.",
    rule: "saved-before-answered",
    source: "Raft §5.5, Figure 2 (Persistent state)",
    report: "valkey-io/valkey#3887",
    folder: "variants/group-commit",
    changes: [
      // Makes a save slower than a retry.
      { find: `const SAVE_AFTER_MS = 2;`, replace: `const SAVE_AFTER_MS = 10;` },
      {
        find: `    for (const peer of this.others()) void this.canvass(peer, args, votes);`,
        replace: `    const ask = (): void => {
      for (const peer of this.others()) if (!votes.has(peer)) void this.canvass(peer, args, votes);
    };
    ask();
    setTimeout(ask, 5);`,
      },
      {
        find: `    this.adopt(args.term);`,
        replace: `    this.adopt(args.term);
    const isRepeated = args.term === this.d.term && this.d.votedFor === args.candidateId;`,
      },
      {
        find: `    const reply = { term: this.d.term, voteGranted };\n    await this.saved();`,
        replace: `    const reply = { term: this.d.term, voteGranted };\n    if (!isRepeated) await this.saved();`,
      },
    ],
  },
  // S0 is cut off and saves entries up to 30. It comes back and gets S1's snapshot at 10. S2 is cut off. S0
  // acknowledges entry 11 at once and crashes before the save ends. S1 applies it and disconnects. S0 and S2 commit
  // another entry 11.
  {
    name: "saved-mark-survives-the-snapshot",
    lab: "2d",
    sin:
      "When a snapshot replaces a longer log, the durable index stays at the old log's end, so new entries below it " +
      "count as saved.",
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
      // Correct by itself: only a conflict lowers the durable index. Without this change, the next entry would hide the
      // bug.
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
  // S2 is cut off. S1 acknowledges entry 2, and S0 applies it. S1 crashes before the next heartbeat, and S0 is
  // disconnected. S1 restarts without the entry, and commits another entry 2 with S2.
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
  // Only S0 has saved entry 1 of term 1. S1 replaces it in term 2; S0 acknowledges that, and never writes it. S0
  // restarts, is told to commit entry 1, and applies the old one.
  {
    name: "stable-mark-stays-above-a-cut",
    lab: "2c",
    sin: "Truncating the log doesn't lower the stable index, so the replacement entries count as already written.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (Persistent state)",
    report: "rabbitmq/ra#637",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    this.stable = Math.min(this.stable, keep);
`,
        replace: ``,
      },
    ],
  },
  // S0 comes back with an entry of its own, and takes a snapshot. During that 3 ms write, it receives S1's entry for
  // the same index. The new entry counts as stable, but the disk keeps the old one. S0 restarts, and applies the old
  // entry.
  {
    name: "finished-write-vouches-for-its-replacement",
    lab: "2d",
    sin: "When a write finishes, a server checks only that the written index still exists, not that its entry is still the same.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (Persistent state)",
    report: "redpanda-data/redpanda#16105",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `if (this.has(written))`,
        replace: `if (this.termAt(written.index) !== undefined)`,
      },
    ],
  },
  // S1 gets entry 1 and S0's next, empty append within 3 ms, after a delay or a pause. It acknowledges entry 1 in reply
  // to the second, and crashes before the write ends. S0 commits. After the restart a heartbeat commits beyond S1's
  // log, and S1 throws.
  {
    name: "append-without-news-overtakes-the-write",
    lab: "2c",
    sin: "A follower immediately acknowledges an append with no new entries, although the earlier entries may not be saved yet.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (Persistent state)",
    report: "yugabyte/yugabyte-db#32875",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `  append(args: AppendArgs): Promise<Reply> {`,
        replace: `  append(args: AppendArgs): Promise<Reply> {
    const known = [args.prev, ...args.entries].every((entry) => this.log.has(entry));
    if (known && args.term === this.disk.term && this.follow(args)) {
      return Promise.resolve({ ...this.takeEntries(args), term: this.term });
    }`,
      },
    ],
  },
  // S0 is cut off, and saves exactly one entry of its own. S1 commits another entry at that index in term 2. S0
  // restarts, and applies its old entry.
  {
    name: "disk-cannot-cut-just-its-last-entry",
    lab: "2c",
    sin: "The disk misses a conflict at its very last entry, and keeps the old one.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (Persistent state)",
    report: "qdrant/qdrant#2508",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    const { base, last, stable, committed, snapshot } = this.log;`,
        replace: `    const { base, last, committed, snapshot } = this.log;
    const end = this.disk.entries.at(-1)?.index ?? 0;
    const stable = this.log.stable + 1 < end ? this.log.stable : Math.max(end, this.log.stable);`,
      },
    ],
  },
  // S0 has saved entries 1 to 3 from term 1. S1 leads term 2, with S2 now cut off, and replaces them with y at index 1.
  // S0 acknowledges y without saving it, and S1 applies y. S0 restarts with its old entries, is elected with S2's vote,
  // and commits them.
  {
    name: "flushed-mark-stays-above-the-cut",
    lab: "2c",
    sin: "Truncating the log doesn't lower the durable index, so the replacement entries count as already saved.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "redpanda-data/redpanda#2937",
    folder: "variants/replicators",
    changes: [
      {
        find: `    this.durableIndex = Math.min(this.durableIndex, index - 1);
`,
        replace: ``,
      },
    ],
  },
  // S2 is cut off. A delayed batch with x and its retry reach S1 together. S1 acknowledges the second at once, and
  // crashes before the write. S0 applies x and is cut off. S1 and S2 commit y in its place.
  {
    name: "batch-without-news-overtakes-the-writer",
    lab: "2c",
    sin: "A follower immediately acknowledges a request with no new entries, although the earlier entries aren't saved yet.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "cloud-software-foundation/c5#263",
    folder: "variants/replicators",
    changes: [
      {
        find: `    entries.forEach(`,
        replace: `    const hasNews = entries.some((entry, i) => this.termAt(prevLogIndex + 1 + i) !== entry.term);
    entries.forEach(`,
      },
      {
        find: `await this.flush(end);`,
        replace: `if (hasNews) await this.flush(end);`,
      },
    ],
  },
  // S2 is cut off. S1 acknowledges x, and restarts before the next heartbeat. S0 applies x and is cut off. S1 and S2
  // commit y in its place.
  {
    name: "follower-flushes-only-on-commit",
    lab: "2c",
    sin: "A follower saves entries when they are committed, instead of before it acknowledges them.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "camunda/camunda#4160",
    folder: "variants/replicators",
    changes: [
      {
        find: `    await this.flush(end);
`,
        replace: ``,
      },
      {
        find: `  private commitTo(index: number): void {`,
        replace: `  private commitTo(index: number): void {
    if (index > this.durableIndex) this.save();`,
      },
    ],
  },
  // S0 and S2 are candidates in term 1. S1 votes for S0 and crashes before its disk has saved the vote. It restarts and
  // grants S2's slow request, and both lead term 1.
  {
    name: "vote-reply-overtakes-the-disk",
    lab: "2c",
    sin: "A server replies to a RequestVote while its vote is still in the disk's write queue.",
    rule: "saved-before-answered",
    source: "Raft §5.2, Figure 2",
    report: "NodeDB-Lab/nodedb#161",
    folder: "variants/actor",
    changes: [
      {
        find: `this.replyWhenStored(reply, { term: this.term, voteGranted });`,
        replace: `reply({ term: this.term, voteGranted });`,
      },
    ],
  },
  // S1 receives an entry from the leader S0, and then a heartbeat or a duplicate while it is still saving the entry. It
  // acknowledges the second message immediately and crashes, and S0 applies the entry. S0 is disconnected, and S1 and
  // S2 commit another command at that index.
  {
    name: "nothing-to-write-so-no-wait",
    lab: "2c",
    sin: "A follower immediately acknowledges a message with no new entries, although the earlier entries aren't saved yet.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "yugabyte/yugabyte-db#32875",
    folder: "variants/actor",
    changes: [
      {
        find: `    this.merge(args);`,
        replace: `    const submitted = this.disk.submitted;
    this.merge(args);`,
      },
      {
        find: `matched <= this.storedIndex) reply(answer);`,
        replace: `this.disk.submitted === submitted) reply(answer);`,
      },
    ],
  },
  // S0 accepts a command, S1 acknowledges it, and S0 applies it. S0 crashes before its next tick and comes back without
  // the entry. While S1 is unreachable, S0 and S2 commit another command at that index.
  {
    name: "leader-counts-its-unflushed-copy",
    lab: "2c",
    sin: "A leader saves new entries only at its next tick, but counts its own copy at once.",
    rule: "saved-before-answered",
    source: "Raft §5.5",
    report: "deventlab/d-engine#329",
    folder: "variants/role-objects",
    changes: [
      {
        find: `command: structuredClone(command) });
    this.node.save();
`,
        replace: `command: structuredClone(command) });
    this.unsaved = true;
`,
      },
      {
        find: `  private flushTimer?: Timer | undefined;
`,
        replace: `  private flushTimer?: Timer | undefined;
  private unsaved = false;
`,
      },
      {
        find: `  private tick(): void {
`,
        replace: `  private tick(): void {
    if (this.unsaved) this.node.save();
    this.unsaved = false;
`,
      },
    ],
  },
  // S0 has saved entries 2 to 5, which no other server has. The new leader S1 replaces them with its own entry 2. S0
  // acknowledges that entry without saving it, and S1 commits it. S0 restarts with its old tail and elects S2, which
  // lacks the entry.
  {
    name: "durable-mark-outlives-the-cut",
    lab: "2c",
    sin: "A follower doesn't lower its durable index when it truncates its log, so it treats the new entries as already saved.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2 (Persistent state)",
    report: "rabbitmq/ra#637",
    folder: "variants/flusher",
    changes: [{ find: `    this.durableIndex = Math.min(this.durableIndex, index - 1);\n`, replace: `` }],
  },
  // S0 is cut off as leader and saves entries up to 40, and later a snapshot at 20 from S1 replaces its whole log. It
  // acknowledges entry 21 without a save, and S1 commits it while S2 is unreachable. S0 restarts and elects S2, which
  // lacks it.
  {
    name: "durable-mark-outlives-an-installed-snapshot",
    lab: "2d",
    sin: "When a snapshot replaces a longer log, the durable index stays at the end of the discarded log.",
    rule: "saved-before-answered",
    source: "Raft §7, Figure 13",
    report: "redpanda-data/redpanda#2937",
    folder: "variants/flusher",
    changes: [
      {
        find: `Math.min(Math.max(this.durableIndex, index), this.lastIndex())`,
        replace: `Math.max(this.durableIndex, index)`,
      },
    ],
  },
  // S2 is unreachable, and S0's request with an entry reaches S1 twice, or just before a heartbeat. S1 answers the
  // second at once, S0 commits, and S1 crashes before its flush. S1 and S2 then commit something else at that index.
  {
    name: "nothing-new-so-no-wait-for-the-disk",
    lab: "2c",
    sin: "A follower waits for its flush only if the request contains an entry that it didn't already have in memory.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (Persistent state)",
    report: "yugabyte/yugabyte-db#32875",
    folder: "variants/flusher",
    changes: [
      {
        find: `    const lastNew = args.prevLogIndex + args.entries.length;`,
        replace: `    const lastNew = args.prevLogIndex + args.entries.length;
    const hasNews = args.entries.some((entry, i) => this.termAt(args.prevLogIndex + 1 + i) !== entry.term);`,
      },
      { find: `if (this.durableIndex < lastNew) await`, replace: `if (hasNews && this.durableIndex < lastNew) await` },
    ],
  },
  // S0 and S2 both become candidates in term 1, and S0 wins with S1's vote. S0 crashes before it accepts a command, and
  // restarts in term 0. S2's request reaches it, and S2 becomes a second leader of term 1.
  {
    name: "real-campaign-is-not-saved",
    lab: "2c",
    sin: "A candidate doesn't save its new term and its vote for itself.",
    rule: "saved-before-answered",
    source: "Raft §5.2, Figure 2 (Persistent state)",
    report: "wenweihu86/raft-java#57",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    if (!preVote) this.enterTerm(term, this.me);`,
        replace: `    if (!preVote) {
      this.currentTerm = term;
      this.votedFor = this.me;
      this.incoming = undefined;
    }`,
      },
    ],
  },
  // S0 has a saved stale tail, and the leader S1 replaces it with entries that S2 lacks. S0 treats those indices as
  // saved, confirms at once and crashes, and S1 applies them. S1 is disconnected, and S0 and S2 commit other commands
  // there.
  {
    name: "stored-mark-outlives-truncation",
    lab: "2c",
    sin:
      "A follower doesn't lower its stored index when it truncates its log, so it acknowledges new entries before " +
      "saving them.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "rabbitmq/ra#637",
    folder: "variants/actor",
    changes: [
      {
        find: `    this.storedIndex = Math.min(this.storedIndex, index);
`,
        replace: ``,
      },
    ],
  },
  // S0 is elected in term 1 by S1, and crashes before it accepts a command. It comes back in term 0 without a vote. S2,
  // which has heard nothing, is elected in term 1 by S0.
  {
    name: "candidacy-stays-in-memory",
    lab: "2c",
    sin: "A server that starts an election doesn't save its new term or its own vote.",
    rule: "saved-before-answered",
    source: "Raft §5.5",
    report: "wenweihu86/raft-java#57",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    this.node.votedFor = this.node.me;
    this.node.save();
`,
        replace: `    this.node.votedFor = this.node.me;
`,
      },
    ],
  },
  // S0 has saved uncommitted entries 2 to 4, and a heartbeat has told it S1's term. It replaces entry 2 and
  // acknowledges without a save, so S1 commits. S0 crashes, comes back with its old log, and elects a leader with S2
  // that lacks the entry.
  {
    name: "disk-mark-stays-above-the-cut",
    lab: "2c",
    sin: "Truncating the log doesn't lower the saved index, so the replacement entries are acknowledged before they are saved.",
    rule: "saved-before-answered",
    source: "Raft Figure 2",
    report: "rabbitmq/ra#637",
    folder: "variants/signals",
    changes: [
      {
        find: `    this.disk.index = Math.min(this.disk.index, index - 1);
`,
        replace: ``,
      },
    ],
  },
  // A delayed request from S0 and its retry reach S1 within a few milliseconds. S1 acknowledges the second immediately
  // and crashes before its save, while S0 commits. S1 and S2 then commit another command at that index.
  {
    name: "repeat-overtakes-the-pending-write",
    lab: "2c",
    sin:
      "A follower immediately acknowledges a request with no new entries, although the entries that it covers aren't " +
      "saved yet.",
    rule: "saved-before-answered",
    source: "Raft Figure 2",
    report: "cloud-software-foundation/c5#263",
    folder: "variants/signals",
    changes: [
      {
        find: `    const lastNew = prev + args.entries.length;`,
        replace: `    const lastNew = prev + args.entries.length;
    const addsEntries = args.entries.some((entry, i) => this.termAt(prev + 1 + i) !== entry.term);`,
      },
      {
        find: `await this.durable(success ? lastNew : 0);`,
        replace: `await this.durable(success && addsEntries ? lastNew : 0);`,
      },
    ],
  },
  // S1 receives an entry from S0 and, during the save, a heartbeat whose prevLogIndex is that entry. S1 acknowledges
  // the heartbeat and crashes, and S0 commits. S1 restarts without the entry, and S1 and S2 elect a leader that lacks
  // it.
  {
    name: "actor-heartbeat-acknowledges-unsaved-entries",
    lab: "2c",
    sin: "A follower replies to a heartbeat immediately, although the reply acknowledges entries that are still being saved.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    folder: "variants/actor",
    changes: [
      {
        find: `this.storedTerm === this.term && matched <= this.storedIndex`,
        replace: `this.storedTerm === this.term && (args.entries.length === 0 || matched <= this.storedIndex)`,
      },
    ],
  },
];

/** The unsaved-vote bugs again, in a server that uses pre-votes. */
const afterAsking = unsaved
  .filter(({ name }) => ["vote-not-saved", "own-vote-not-saved"].includes(name))
  .map((mutant) => ({
    ...mutant,
    name: `${mutant.name}-after-a-pre-vote`,
    sin: `The servers use pre-vote. ${mutant.sin}`,
    changes: [...preVote, ...mutant.changes],
  }));

export const saving: readonly Mutant[] = [...unsaved, ...afterAsking];
