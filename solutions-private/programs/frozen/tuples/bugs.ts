/** Mistakes in the Raft beside this file. */
import type { OwnBug } from "../frozen-rafts";

export const bugs: readonly OwnBug[] = [
  {
    name: "refusals-are-votes",
    lab: "2a",
    rule: "majority-elects",
    sin: "A candidate counts refusals as votes.",
    changes: [{ find: "votes += granted;", replace: "votes += 1;" }],
  },
  {
    name: "server-zero-is-nobody",
    lab: "2a",
    rule: "one-vote-a-term",
    sin: "A server that voted for server 0 votes again, because it takes 0 for no vote.",
    changes: [{ find: "if (this.voted_for !== -1 && this", replace: "if (this.voted_for > 0 && this" }],
  },
  {
    name: "older-last-term-accepted",
    lab: "2b",
    rule: "vote-for-up-to-date-logs",
    sin: "A voter doesn't refuse a candidate whose last entry is of an older term.",
    changes: [{ find: "    if (last_term < this.last_term()) return [this.current_term, 0];\n", replace: "" }],
  },
  {
    name: "old-leaders-obeyed",
    lab: "2b",
    rule: "lower-term-refused",
    sin: "A follower accepts entries from a leader of an older term.",
    changes: [{ find: "    if (term < this.current_term) return [this.current_term, 0, 0];\n", replace: "" }],
  },
  {
    name: "one-slot-overwritten",
    lab: "2b",
    rule: "conflicts-removed",
    sin: "A follower overwrites a conflicting entry, and keeps those after it.",
    changes: [{ find: "this.log.splice(slot, this.log.length, entries[i]);", replace: "this.log[slot] = entries[i];" }],
  },
  {
    name: "candidacy-not-saved",
    lab: "2c",
    rule: "saved-before-answered",
    sin: "A candidate asks for votes before it has saved its term and its own vote.",
    changes: [
      { find: "    this.voted_for = this.me;\n    this.save_state();\n", replace: "    this.voted_for = this.me;\n" },
    ],
  },
  {
    name: "vote-not-loaded",
    lab: "2c",
    rule: "vote-survives-a-crash",
    sin: "A restarted server has forgotten whom it voted for.",
    changes: [
      {
        find: "[this.current_term, this.voted_for, this.log] = JSON.parse(state)",
        replace: "[this.current_term, , this.log] = JSON.parse(state)",
      },
    ],
  },
  {
    name: "one-copy-short",
    lab: "2b",
    rule: "majority-commits",
    sin: "A leader counts a follower for an entry when it has the entry before it.",
    changes: [{ find: "(m) => m >= n)", replace: "(m) => m >= n - 1)" }],
  },
  {
    name: "started-entry-not-saved",
    lab: "2c",
    rule: "saved-before-answered",
    sin: "A leader doesn't save the commands that it takes.",
    changes: [
      {
        find: "      this.log.push([this.current_term, command]);\n      this.save_state();\n",
        replace: "      this.log.push([this.current_term, command]);\n",
      },
    ],
  },
];
