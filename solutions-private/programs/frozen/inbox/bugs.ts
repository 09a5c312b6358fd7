/** Mistakes in the Raft beside this file. */
import type { OwnBug } from "../frozen-rafts";

export const bugs: readonly OwnBug[] = [
  {
    name: "half-is-enough",
    lab: "2a",
    rule: "majority-elects",
    sin: "Half of the votes make a leader.",
    changes: [{ find: "supporters.size <= this.peers.length / 2", replace: "supporters.size < this.peers.length / 2" }],
  },
  {
    name: "vote-outlives-its-term",
    lab: "2a",
    rule: "higher-term-adopted",
    sin: "A server that adopts a higher term keeps the vote that it cast in the old one.",
    changes: [{ find: "      this.hard.vote = undefined;\n", replace: "" }],
  },
  {
    name: "previous-item-not-compared",
    lab: "2b",
    rule: "previous-entry-checked",
    sin: "A follower doesn't compare the term of the entry before the new ones.",
    changes: [{ find: "if (this.termAt(req.prev.at) !== req.prev.term) {", replace: "if (req.prev.at < 0) {" }],
  },
  {
    name: "items-always-replaced",
    lab: "2b",
    rule: "matching-entries-kept",
    sin: "A follower cuts its log after the previous entry, even where the new entries are there already.",
    changes: [
      {
        find: "const fresh = req.items.findIndex((item) => this.termAt(item.at) !== item.term);",
        replace: "const fresh = req.items.length > 0 ? 0 : -1;",
      },
    ],
  },
  {
    name: "answers-with-its-own-end",
    lab: "2b",
    rule: "match-index-is-acknowledged",
    sin: "A follower confirms its whole log, and not only what was sent.",
    changes: [
      {
        find: "    reply.upTo = req.prev.at + req.items.length;\n    this.commit = Math.max(this.commit, Math.min(req.commit, reply.upTo));",
        replace:
          "    reply.upTo = this.end;\n    this.commit = Math.max(this.commit, Math.min(req.commit, req.prev.at + req.items.length));",
      },
    ],
  },
  {
    name: "sorted-as-text",
    lab: "2b",
    rule: "majority-commits",
    sin: "A leader sorts the confirmed indices as text, 10 before 2.",
    changes: [{ find: ".sort((a, b) => b - a)", replace: ".sort().reverse()" }],
  },
  {
    name: "one-beat",
    lab: "2a",
    rule: "heartbeats-keep-the-peace",
    sin: "A new leader sends one heartbeat, and no more.",
    changes: [{ find: '    this.timer = setTimeout(() => this.post({ type: "beat" }), 90);\n', replace: "" }],
  },
];
