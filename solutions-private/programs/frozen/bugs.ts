/**
 * The frozen bugs: small mistakes in right Rafts that were written without a look at the diagnosis.
 *
 * They measure the diagnosis on programs that nobody tuned it on. Don't change them or their rules to suit it.
 */
import type { RuleName } from "../../../tester/explain/raft/rule";
import type { Lab } from "../../../tester/course/registry";
import type { Change } from "../change";

/** The right programs, each in a folder of its name. */
export const STYLES = ["go-port", "closures", "object-oriented"] as const;

type Style = (typeof STYLES)[number];

/** One mistake in a copy of one right program. */
export interface FrozenBug {
  /** Unique; lower case, with hyphens. */
  name: string;
  style: Style;
  /** The lab whose tests find it. */
  lab: Lab;
  /** What the program does wrong, in one sentence. */
  mistake: string;
  /** The rule that one would tell the student about. Written down from the mistake, not from what a diagnosis says. */
  rule: RuleName;
  changes: readonly Required<Change>[];
}

const file = "raft.ts";

export const BUGS: readonly FrozenBug[] = [
  {
    name: "old-votes-counted",
    style: "go-port",
    lab: "2a",
    mistake: "A candidate counts votes that it was given in an earlier term.",
    rule: "stale-replies-ignored",
    changes: [
      {
        file,
        find: "if (this.role !== Role.Candidate || this.currentTerm !== args.Term) return;",
        replace: "if (this.role !== Role.Candidate) return;",
      },
    ],
  },
  {
    name: "log-cut-at-every-append",
    style: "go-port",
    lab: "2b",
    mistake: "A follower cuts its log after the previous entry even where the new entries are there already.",
    rule: "matching-entries-kept",
    changes: [
      { file, find: "      if (at < this.log.length && this.log[at].Term === entry.Term) continue;\n", replace: "" },
    ],
  },
  {
    name: "match-indices-sorted-as-text",
    style: "go-port",
    lab: "2b",
    mistake: "A leader sorts matchIndex as text, 10 before 2, and so commits what no majority has.",
    rule: "majority-commits",
    changes: [{ file, find: ".sort((a, b) => b - a)", replace: ".sort().reverse()" }],
  },
  {
    name: "candidacy-not-saved",
    style: "go-port",
    lab: "2c",
    mistake: "A candidate asks for votes without having saved its new term and its vote for itself.",
    rule: "saved-before-answered",
    changes: [
      { file, find: "    this.votedFor = this.me;\n    this.persist();\n", replace: "    this.votedFor = this.me;\n" },
    ],
  },
  {
    name: "longer-log-wins",
    style: "closures",
    lab: "2b",
    mistake: "A voter takes a longer log for up to date, though its last entry is of an older term.",
    rule: "vote-for-up-to-date-logs",
    changes: [
      {
        file,
        find: "m.newest > newest() || (m.newest === newest() && m.size >= epochs.length)",
        replace: "m.newest > newest() || m.size >= epochs.length",
      },
    ],
  },
  {
    name: "old-tail-left-behind",
    style: "closures",
    lab: "2b",
    mistake: "A follower overwrites conflicting entries in place, and keeps those that follow the new ones.",
    rule: "conflicts-removed",
    changes: [
      {
        file,
        find: "epochs = [...epochs.slice(0, m.at + differs), ...news.map(([e]) => e)];",
        replace: "epochs.splice(m.at + differs, news.length, ...news.map(([e]) => e));",
      },
      {
        file,
        find: "values = [...values.slice(0, m.at + differs), ...news.map(([, value]) => value)];",
        replace: "values.splice(m.at + differs, news.length, ...news.map(([, value]) => value));",
      },
    ],
  },
  {
    name: "any-term-commits",
    style: "closures",
    lab: "2b",
    mistake: "A leader commits an entry of an earlier term as soon as a majority has it.",
    rule: "own-term-commits",
    changes: [{ file, find: "if (epochs[size - 1] === epoch) settle(size);", replace: "settle(size);" }],
  },
  {
    name: "commit-index-saved",
    style: "closures",
    lab: "2c",
    mistake: "A server saves its commit index, and after a restart applies only what follows it.",
    rule: "restored-as-saved",
    changes: [
      {
        file,
        find: "JSON.stringify([epoch, choice, epochs, values])",
        replace: "JSON.stringify([epoch, choice, epochs, values, safe])",
      },
      {
        file,
        find: "[epoch, choice, epochs, values] = JSON.parse(text)",
        replace: "[epoch, choice, epochs, values, safe] = JSON.parse(text)",
      },
    ],
  },
  {
    name: "vote-never-free-again",
    style: "object-oriented",
    lab: "2a",
    mistake: "A server that adopts a higher term keeps the vote that it cast in the old one.",
    rule: "higher-term-adopted",
    changes: [
      { file, find: "    this.term = term;\n    this.vote = undefined;\n", replace: "    this.term = term;\n" },
    ],
  },
  {
    name: "match-index-from-the-present-log",
    style: "object-oriented",
    lab: "2b",
    mistake: "On success a leader takes all of its present log for stored, also what it appended since it sent.",
    rule: "match-index-is-acknowledged",
    changes: [
      {
        file,
        find: "this.accepted(response.lastIndex)",
        replace: "this.accepted(this.journal.lastIndex)",
      },
    ],
  },
  {
    name: "heartbeats-with-the-first-commit-index",
    style: "object-oriented",
    lab: "2b",
    mistake: "A leader's heartbeats go on telling the commit index that it had when it was elected.",
    rule: "commit-told-to-followers",
    changes: [
      {
        file,
        find: "    const beat = () => this.replicators.forEach((replicator) => void replicator.beat(this.committed));",
        replace:
          "    const { committed } = this;\n" +
          "    const beat = () => this.replicators.forEach((replicator) => void replicator.beat(committed));",
      },
    ],
  },
  {
    name: "vote-for-server-zero-lost",
    style: "object-oriented",
    lab: "2c",
    mistake: "A vote for server 0 is saved as no vote, because 0 is falsy.",
    rule: "saved-before-answered",
    changes: [{ file, find: 'this.vote ?? "-"', replace: 'this.vote || "-"' }],
  },
];
