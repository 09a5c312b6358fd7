/** Mistakes in the Raft beside this file. */
import type { OwnBug } from "../frozen-rafts";

export const bugs: readonly OwnBug[] = [
  {
    name: "ballot-not-looked-at",
    lab: "2a",
    rule: "one-vote-a-term",
    sin: "A server votes for every candidate whose log is up to date.",
    changes: [{ find: "(ballot === null || ballot === poll.who) && fresh", replace: "fresh" }],
  },
  {
    name: "friends-of-an-older-poll",
    lab: "2a",
    rule: "stale-replies-ignored",
    sin: "A candidate counts votes that it was given in an earlier term.",
    changes: [
      {
        find: 'if (role !== "asking" || epoch !== asked || !answer.yes) return;',
        replace: 'if (role !== "asking" || !answer.yes) return;',
      },
    ],
  },
  {
    name: "longest-log-wins",
    lab: "2b",
    rule: "vote-for-up-to-date-logs",
    sin: "A voter compares only the lengths of the logs.",
    changes: [
      {
        find: "const fresh = poll.tipEpoch > epochAt(tip()) || (poll.tipEpoch === epochAt(tip()) && poll.tip >= tip());",
        replace: "const fresh = poll.tip >= tip();",
      },
    ],
  },
  {
    name: "old-lines-stay-behind",
    lab: "2b",
    rule: "conflicts-removed",
    sin: "A follower overwrites a conflicting entry, and keeps those after it.",
    changes: [{ find: "      for (let old = tip(); old >= at; old -= 1) log.delete(old);\n", replace: "" }],
  },
  {
    name: "any-epoch-settles",
    lab: "2b",
    rule: "own-term-commits",
    sin: "A leader commits an entry of an earlier term as soon as a majority has it.",
    changes: [{ find: "at > safe && epochAt(at) === epoch;", replace: "at > safe;" }],
  },
  {
    name: "ballot-not-kept",
    lab: "2c",
    rule: "saved-before-answered",
    sin: "A vote is answered and never saved.",
    changes: [{ find: "      ballot = poll.who;\n      keep();\n", replace: "      ballot = poll.who;\n" }],
  },
  {
    name: "lines-not-kept",
    lab: "2c",
    rule: "saved-before-answered",
    sin: "A follower doesn't save the entries that it stores.",
    changes: [{ find: "    if (isChanged) keep();\n", replace: "" }],
  },
  {
    name: "has-the-whole-log",
    lab: "2b",
    rule: "match-index-is-acknowledged",
    sin: "On success a leader takes all of its present log for stored.",
    changes: [{ find: "Math.max(has.get(id)!, after + lines.length)", replace: "Math.max(has.get(id)!, tip())" }],
  },
  {
    name: "deaf-to-heartbeats",
    lab: "2a",
    rule: "heartbeats-keep-the-peace",
    sin: "A heartbeat doesn't reset the election timer.",
    changes: [{ find: "    follow(sent.epoch);\n    snooze();\n", replace: "    follow(sent.epoch);\n" }],
  },
  {
    name: "ballot-not-read",
    lab: "2c",
    rule: "vote-survives-a-crash",
    sin: "A restarted server has forgotten whom it voted for.",
    changes: [{ find: "    ballot = saved.ballot;\n", replace: "" }],
  },
  {
    name: "same-feed-again",
    lab: "2b",
    rule: "next-index-backs-up",
    sin: "After a refusal the leader sends the same entries with the next heartbeat.",
    changes: [
      { find: "        next.set(id, Math.max(1, Math.min(after, answer.tip + 1)));\n        feed(id);\n", replace: "" },
    ],
  },
];
