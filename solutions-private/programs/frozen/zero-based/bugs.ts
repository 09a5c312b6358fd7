/** Mistakes in the Raft beside this file. */
import type { OwnBug } from "../frozen-rafts";

export const bugs: readonly OwnBug[] = [
  {
    name: "equal-logs-refused",
    lab: "2a",
    rule: "vote-where-it-is-free",
    sin: "A voter compares an index from 0 with one from 1, and refuses a log that is as long as its own.",
    changes: [{ find: "args.lastLogIndex + 1 < this.last)", replace: "args.lastLogIndex < this.last)" }],
  },
  {
    name: "commit-one-too-few",
    lab: "2b",
    rule: "commit-to-the-last-new-entry",
    sin: "A follower takes leaderCommit, which counts from 0, for a number of entries.",
    changes: [{ find: "Math.min(args.leaderCommit + 1,", replace: "Math.min(args.leaderCommit," }],
  },
  {
    name: "snapshot-takes-one-more",
    lab: "2d",
    rule: "snapshot-replaces-its-prefix",
    sin: "A snapshot drops the entry after it, too.",
    changes: [
      {
        find: "    this.log = this.log.slice(index - this.base);\n    this.base = index;\n    this.image = snapshot;",
        replace:
          "    this.log = this.log.slice(index - this.base + 1);\n    this.base = index;\n    this.image = snapshot;",
      },
    ],
  },
  {
    name: "old-snapshots-installed",
    lab: "2d",
    rule: "old-snapshots-ignored",
    sin: "A follower installs a snapshot of entries that it has applied already.",
    changes: [{ find: "    if (index <= this.commitIndex) return { term: this.currentTerm };\n", replace: "" }],
  },
  {
    name: "any-term-commits",
    lab: "2b",
    rule: "own-term-commits",
    sin: "A leader commits an entry of an earlier term as soon as a majority has it.",
    changes: [
      {
        find: "index <= this.commitIndex || this.termAt(index) !== this.currentTerm",
        replace: "index <= this.commitIndex",
      },
    ],
  },
  {
    name: "vote-not-persisted",
    lab: "2c",
    rule: "saved-before-answered",
    sin: "A vote is answered and not saved.",
    changes: [
      {
        find: "    this.votedFor = args.candidateId;\n    this.persist();\n",
        replace: "    this.votedFor = args.candidateId;\n",
      },
    ],
  },
  {
    name: "entries-not-persisted",
    lab: "2c",
    rule: "saved-before-answered",
    sin: "A follower doesn't save the entries that it stores.",
    changes: [{ find: "    if (args.entries.length > 0) this.persist();\n", replace: "" }],
  },
  {
    name: "leader-of-a-higher-term",
    lab: "2a",
    rule: "leader-steps-down",
    sin: "A leader that hears of a higher term adopts it, and goes on leading.",
    changes: [
      {
        find: '    this.votedFor = "";\n    this.status = "follower";\n    this.persist();',
        replace: '    this.votedFor = "";\n    this.persist();',
      },
    ],
  },
  {
    name: "snapshot-not-saved",
    lab: "2d",
    rule: "snapshot-saved-with-its-state",
    sin: "A server saves the shorter log, and not the snapshot that covers the rest.",
    changes: [{ find: "    this.persister.save(this.state(), snapshot);\n", replace: "    this.persist();\n" }],
  },
  {
    name: "conflict-not-heeded",
    lab: "2b",
    rule: "next-index-backs-up",
    sin: "After a refusal the leader sends the same entries with the next heartbeat.",
    changes: [
      {
        find: "      this.nextIndex[name] = Math.max(this.matchIndex[name], Math.min(reply.conflictIndex, prev - 1)) + 1;\n      await this.replicate(name);\n",
        replace: "      return;\n",
      },
    ],
  },
];
