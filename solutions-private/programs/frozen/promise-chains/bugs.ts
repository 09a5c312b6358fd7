/** Mistakes in the Raft beside this file. */
import type { OwnBug } from "../frozen-rafts";

export const bugs: readonly OwnBug[] = [
  {
    name: "everybody-waits-500",
    lab: "2a",
    rule: "timeouts-differ",
    sin: "All servers have the same election timeout.",
    changes: [{ find: "400 + Math.floor(Math.random() * 400)", replace: "500" }],
  },
  {
    name: "votes-of-any-term",
    lab: "2a",
    rule: "stale-replies-ignored",
    sin: "A candidate counts votes that it was given in an earlier term.",
    changes: [{ find: "this.state == CANDIDATE && this.term == term && r", replace: "this.state == CANDIDATE && r" }],
  },
  {
    name: "logs-not-compared",
    lab: "2b",
    rule: "vote-for-up-to-date-logs",
    sin: "A voter doesn't compare the logs.",
    changes: [{ find: "&& ok) {", replace: ") {" }],
  },
  {
    name: "only-terms-compared",
    lab: "2b",
    rule: "vote-for-up-to-date-logs",
    sin: "A voter compares only the last terms of the logs.",
    changes: [
      {
        find: "args.lastLogTerm == this.lastTerm() && args.lastLogIndex >= this.log.length - 1",
        replace: "args.lastLogTerm == this.lastTerm()",
      },
    ],
  },
  {
    name: "cuts-always",
    lab: "2b",
    rule: "matching-entries-kept",
    sin: "A follower cuts its log after the previous entry, even where the new entries are there already.",
    changes: [
      {
        find: "if (at < this.log.length && this.log[at].term != entries[i].term)",
        replace: "if (at < this.log.length)",
      },
    ],
  },
  {
    name: "older-terms-by-counting",
    lab: "2b",
    rule: "own-term-commits",
    sin: "A leader commits an entry of an earlier term as soon as a majority has it.",
    changes: [
      {
        find: "count > this.peers.length / 2 && this.log[n].term == this.term",
        replace: "count > this.peers.length / 2",
      },
    ],
  },
  {
    name: "match-is-the-end",
    lab: "2b",
    rule: "match-index-is-acknowledged",
    sin: "On success a leader takes all of its present log for stored.",
    changes: [{ find: "next - 1 + entries.length)", replace: "this.log.length - 1)" }],
  },
  {
    name: "keeps-its-vote",
    lab: "2a",
    rule: "higher-term-adopted",
    sin: "A server that adopts a higher term keeps the vote that it cast in the old one.",
    changes: [
      { find: "    this.state = FOLLOWER;\n    this.votedFor = null;\n", replace: "    this.state = FOLLOWER;\n" },
    ],
  },
  {
    name: "heartbeats-unchecked",
    lab: "2b",
    rule: "previous-entry-checked",
    sin: "A heartbeat is answered with success, and commits, whatever the follower's log holds.",
    changes: [
      {
        find: "    const prev = args.prevLogIndex;\n",
        replace:
          "    if (!args.entries) {\n      this.commitIndex = Math.max(this.commitIndex, Math.min(args.leaderCommit, this.log.length - 1));\n      this.apply();\n      return { term: this.term, success: true };\n    }\n    const prev = args.prevLogIndex;\n",
      },
    ],
  },
];
