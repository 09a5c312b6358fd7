/** Mistakes in the Raft beside this file. */
import type { OwnBug } from "../frozen-rafts";

export const bugs: readonly OwnBug[] = [
  {
    name: "old-friends",
    lab: "2a",
    rule: "majority-elects",
    sin: "A candidate keeps the votes of its last election.",
    changes: [{ find: "    this.friends = new Set();\n    this.rest();", replace: "    this.rest();" }],
  },
  {
    name: "choice-not-looked-at",
    lab: "2a",
    rule: "one-vote-a-term",
    sin: "A server votes for every candidate whose log is up to date.",
    changes: [{ find: "    if (shared.choice !== null && shared.choice !== from) return;\n", replace: "" }],
  },
  {
    name: "beats-settle-anything",
    lab: "2b",
    rule: "commit-to-the-last-new-entry",
    sin: "A heartbeat commits entries that may differ from the leader's.",
    changes: [
      {
        find: "    const safe = Math.min(settled, this.shared.records.length);\n    if (this.shared.roundOf(safe) === this.shared.round) this.apply(safe);",
        replace: "    this.apply(Math.min(settled, this.shared.records.length));",
      },
    ],
  },
  {
    name: "stored-is-the-whole-log",
    lab: "2b",
    rule: "match-index-is-acknowledged",
    sin: "A follower confirms its whole log, and not only what was sent.",
    changes: [
      {
        find: 'shared.tell(from, "stored", { count: after + records.length });',
        replace: 'shared.tell(from, "stored", { count: shared.records.length });',
      },
    ],
  },
  {
    name: "records-always-replaced",
    lab: "2b",
    rule: "matching-entries-kept",
    sin: "A follower cuts its log after the previous entry, even where the new entries are there already.",
    changes: [
      {
        find: "const differs = records.findIndex((record, n) => shared.records[after + n]?.round !== record.round);",
        replace: "const differs = records.length > 0 ? 0 : -1;",
      },
    ],
  },
  {
    name: "old-rounds-settle",
    lab: "2b",
    rule: "own-term-commits",
    sin: "A leader commits an entry of an earlier term as soon as a majority has it.",
    changes: [
      {
        find: "    const safe = counts[Math.floor(counts.length / 2)];\n    if (shared.roundOf(safe) === shared.round) this.apply(safe);",
        replace: "    this.apply(counts[Math.floor(counts.length / 2)]);",
      },
    ],
  },
  {
    name: "choice-of-zero-lost",
    lab: "2c",
    rule: "saved-before-answered",
    sin: "A vote for server 0 is saved as no vote, because 0 is falsy.",
    changes: [{ find: 'this.choice ?? "-"', replace: 'this.choice || "-"' }],
  },
  {
    name: "records-not-saved",
    lab: "2c",
    rule: "saved-before-answered",
    sin: "A follower doesn't save the entries that it stores.",
    changes: [
      { find: "...records.slice(differs)];\n      shared.save();\n", replace: "...records.slice(differs)];\n" },
    ],
  },
  {
    name: "beats-unheeded",
    lab: "2a",
    rule: "heartbeats-keep-the-peace",
    sin: "A heartbeat doesn't reset the election timer.",
    changes: [
      {
        find: "if (this.obeys(message)) this.replication.beaten",
        replace: "if (this.heard(message)) this.replication.beaten",
      },
    ],
  },
];
