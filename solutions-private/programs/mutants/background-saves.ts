/** Mistakes with background saves and pipelined entries that public trackers report, in a Raft that has both. */
import type { Mutant } from "../change";

const folder = "variants/background-saves";

export const backgroundSaves: readonly Mutant[] = [
  {
    name: "saved-mark-survives-a-cut",
    lab: "2c",
    sin: "When entries are replaced, those that replace them count as saved, because the old ones were.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "rabbitmq/ra#637",
    folder,
    changes: [{ find: `      this.durable = Math.min(this.durable, index - 1);\n`, replace: `` }],
  },
  {
    name: "leader-counts-itself-before-the-save",
    lab: "2c",
    sin: "A leader counts its own copy of an entry before it has saved it.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Ongaro's thesis §10.2.1",
    report: "deventlab/d-engine#447",
    folder,
    changes: [{ find: `peer === this.me ? this.durable : match`, replace: `peer === this.me ? this.last : match` }],
  },
  {
    name: "empty-message-acknowledges-what-isnt-saved",
    lab: "2c",
    sin: "A heartbeat is answered by how long the log is, though its end is still being saved.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "cloud-software-foundation/c5#263",
    folder,
    changes: [
      {
        find: `    if (this.durable >= upTo) this.acknowledge();`,
        replace: `    if (entries.length === 0) this.tell(from, { kind: "stored", upTo });
    else if (this.durable >= upTo) this.acknowledge();`,
      },
    ],
  },
  {
    name: "acknowledges-its-whole-log",
    lab: "2b",
    sin: "A follower acknowledges up to the end of its own log, also what the leader hasn't sent and doesn't have.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2",
    report: "microsoft/CCF#6016, adjoint-io/raft#86",
    folder,
    changes: [{ find: `upTo: Math.min(this.shared, this.durable)`, replace: `upTo: this.durable` }],
  },
  {
    name: "commits-beyond-what-matches",
    lab: "2b",
    sin: "A follower commits up to the end of its log if the leader has committed that far, also entries that no message checked.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft §5.3, Figure 2 (AppendEntries 5)",
    report: "scylladb/scylladb#9965, rabbitmq/ra#508",
    folder,
    changes: [{ find: `this.commit(Math.min(commit, upTo));`, replace: `this.commit(Math.min(commit, this.last));` }],
  },
  {
    name: "old-save-overwrites-a-vote",
    lab: "2c",
    sin: "A save in the background that began before a vote ends after it, and puts the older state on the disk.",
    rule: "saved-before-answered",
    source: "Raft §5.1, Figure 2",
    report: "robustmq/robustmq#2039, NodeDB-Lab/nodedb#161",
    folder,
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
    folder,
    changes: [
      {
        find: `      this.vote = from;\n      this.saveNow();`,
        replace: `      this.vote = from;\n      this.saveSoon();`,
      },
    ],
  },
  {
    name: "window-never-empties",
    lab: "2b",
    sin: "Messages that were lost count as on their way for ever. When there are eight of them, a follower gets nothing more.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, §5.5",
    report: "sofastack/sofa-jraft#460, matrixarkai/TemporalStore#114",
    folder,
    changes: [
      {
        find: `      this.progress[peer]!.flying = [];
      this.send(peer);`,
        replace: `      const to = this.progress[peer]!;
      const after = Math.max(to.match, this.base);
      if (to.flying.length < MESSAGES_ON_THE_WAY) this.send(peer);
      else this.tell(peer, { kind: "append", after, afterTerm: this.termAt(after), entries: [], commit: this.committed });`,
      },
    ],
  },
  {
    name: "probe-waits-for-ever",
    lab: "2b",
    sin: "While it isn't known where a follower's log parts, one message goes out, and if that is lost only empty heartbeats follow.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, §5.5",
    report: "hashicorp/raft#612, hashicorp/raft#611",
    folder,
    changes: [
      {
        find: `      this.progress[peer]!.flying = [];
      this.send(peer);`,
        replace: `      const to = this.progress[peer]!;
      const after = Math.max(to.match, this.base);
      if (!to.isProbing || to.flying.length === 0) this.send(peer);
      else this.tell(peer, { kind: "append", after, afterTerm: this.termAt(after), entries: [], commit: this.committed });`,
      },
      {
        find: `    if (to.isProbing) return;
    to.next += entries.length;`,
        replace: `    if (to.isProbing && entries.length > 0) to.flying = [after + entries.length];
    if (to.isProbing) return;
    to.next += entries.length;`,
      },
      {
        find: `    if (upTo < of.match) return;`,
        replace: `    if (upTo < of.match || (of.isProbing && of.flying.length > 0)) return;`,
      },
    ],
  },
  {
    name: "refusal-counts-as-a-match",
    lab: "2b",
    sin: "A follower that refuses says where its log ends, and the leader takes all of it for its own.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3",
    report: "microsoft/CCF#5326, microsoft/CCF#3723",
    folder,
    changes: [
      {
        find: `    of.next = Math.max(of.match + 1, Math.min(retry, after));`,
        replace: `    of.match = Math.max(of.match, Math.min(retry, after) - 1);
    of.next = of.match + 1;`,
      },
    ],
  },
  {
    name: "any-overlap-cuts-the-log",
    lab: "2b",
    sin: "A message that begins before the end of the log cuts it there, also when its entries are the same.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    report: "microsoft/CCF#5991",
    folder,
    changes: [
      {
        find: `      if (index <= this.base || (index <= this.last && this.termAt(index) === entry.t)) continue;`,
        replace: `      if (index <= this.applied) continue;`,
      },
    ],
  },
  {
    name: "save-under-way-counts-for-its-replacement",
    lab: "2c",
    sin: "Entries are replaced while they are being saved. When that save ends, those that replaced them count as saved.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "rabbitmq/ra#516, etcd-io/etcd#1690",
    folder,
    changes: [
      // A new term doesn't stop a save that is under way. That is right as long as the save doesn't count for too much.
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
  {
    name: "old-save-overwrites-a-snapshot",
    lab: "2d",
    sin: "A save in the background that began before a snapshot ends after it, and puts the covered entries back into the state.",
    rule: "snapshot-saved-with-its-state",
    source: "Raft §7",
    report: "hashicorp/raft#248",
    folder,
    changes: [
      {
        find: `    this.saving = undefined;\n    this.durable = this.last;`,
        replace: `    if (snapshot === undefined) this.saving = undefined;\n    this.durable = this.last;`,
      },
    ],
  },
  {
    name: "entry-takes-the-term-of-a-moment-later",
    lab: "2b",
    sin: "A command gets its term when its batch is written. If the leader has just been deposed, that is the next leader's term.",
    rule: "start-keeps-its-word",
    source: "Raft §5.3",
    report: "camunda/camunda#5360, microsoft/CCF#8209",
    folder,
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
  {
    name: "leader-again-after-a-restart",
    lab: "2c",
    sin: "A leader that restarts leads on in its term. What it had sent and not yet saved gets other commands.",
    rule: "majority-elects",
    source: "Raft §5.2, §5.3",
    report: "apache/kafka#9348",
    folder,
    changes: [
      {
        find: `    const state = persister.readRaftState();`,
        replace: `    let wasLeader = false;\n    const state = persister.readRaftState();`,
      },
      {
        find: `as [number, number, number, number, Entry[]];
      [this.term, this.vote, this.base, this.baseTerm, this.entries] = saved;`,
        replace: `as [number, number, number, number, Entry[], boolean];
      [this.term, this.vote, this.base, this.baseTerm, this.entries, wasLeader] = saved;`,
      },
      {
        find: `    this.durable = this.last;\n    this.awaitLeader();`,
        replace: `    this.durable = this.last;\n    if (wasLeader) this.lead();\n    else this.awaitLeader();`,
      },
      {
        find: `this.baseTerm, this.entries]);`,
        replace: `this.baseTerm, this.entries, this.role === "leader"]);`,
      },
    ],
  },
  {
    name: "last-covered-entry-is-unknown",
    lab: "2d",
    sin: "A follower refuses entries that come right after its snapshot, because it looks for the entry before them in its log.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7",
    report: "hashicorp/raft#205",
    folder,
    changes: [
      {
        find: `    if (after >= this.base && this.termAt(after) !== afterTerm)`,
        replace: `    const isCovered = this.base > 0 && after === this.base;
    if (isCovered || (after >= this.base && this.termAt(after) !== afterTerm))`,
      },
    ],
  },
  {
    name: "late-entries-move-behind-the-snapshot",
    lab: "2d",
    sin: "Entries that come late, and are covered by the snapshot, are stored as if they began right after it.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7",
    report: "RedisLabs/raft#49",
    folder,
    changes: [
      {
        find: `    this.take(after + 1, entries);`,
        replace: `    this.take(Math.max(after, this.base) + 1, entries);`,
      },
    ],
  },
  {
    name: "snapshot-of-what-is-applied-already",
    lab: "2d",
    sin: "A follower installs every snapshot that is newer than its own, also one that is older than what it has applied.",
    rule: "old-snapshots-ignored",
    source: "Raft §7, Figure 13",
    report: "eBay/NuRaft#407",
    folder,
    changes: [{ find: `    if (index > this.committed) {`, replace: `    if (index > this.base) {` }],
  },
  {
    name: "entries-of-older-terms-counted",
    lab: "2b",
    sin: "A leader commits entries of older terms as soon as a majority has them.",
    rule: "own-term-commits",
    source: "Raft §5.4.2, Figure 8",
    report: "nats-io/nats-server#7955, canonical/raft#336, microsoft/CCF#3950",
    folder,
    changes: [
      {
        find: `    if (index > this.committed && this.termAt(index) === this.term) this.commit(index);`,
        replace: `    if (index > this.committed) this.commit(index);`,
      },
    ],
  },
  {
    name: "own-save-commits-nothing",
    lab: "2b",
    sin: "A leader looks for what is committed only when a follower answers, and not when its own save ends.",
    rule: "majority-commits",
    source: "Raft §5.3, Ongaro's thesis §10.2.1",
    report: "databendlabs/openraft#1964, camunda/camunda#8324",
    folder,
    changes: [
      {
        find: `    if (this.role === "leader") this.commitStored();\n    else if`,
        replace: `    if (this.role === "leader") return;\n    if`,
      },
    ],
  },
  {
    name: "shared-with-the-leader-before",
    lab: "2b",
    sin: "A follower remembers how much of its log it shares with its leader, and still believes it of the next leader.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2",
    folder,
    changes: [{ find: `    this.leader = -1;\n    this.shared = 0;`, replace: `    this.leader = -1;` }],
  },
  {
    name: "deposed-leader-sends-its-last-batch",
    lab: "2b",
    sin: "A leader is deposed just before it sends a batch. It sends the batch all the same, and in the new term.",
    rule: "leader-steps-down",
    source: "Raft §5.1, §5.3",
    report: "nats-io/nats-server#7297",
    folder,
    changes: [
      { find: `    if (this.role !== "leader" || this.isKilled) return;`, replace: `    if (this.isKilled) return;` },
    ],
  },
];
