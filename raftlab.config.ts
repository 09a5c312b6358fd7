/** The settings of your course. docs/instructors/settings.md explains them. Run `make build` after a change. */
import type { Bounds, Grading, RaftRules, Scope, TestSettings } from "./tester/settings";

/** Limits for every submission. Write a new handout after a change: it says these numbers. */
export const bounds = {
  leaderWithinMs: {
    is: 5_000,
    because:
      "This allows five election rounds with timeouts of up to a second. Fewer than 1 in 30 rounds ends in a split vote.",
  },
  leaderUnderLossWithinMs: {
    is: 20_000,
    because: "A lost vote can cost a whole round, and only one server more than a bare majority is up.",
  },
  agreeWithinMs: {
    is: 5_000,
    because:
      "Two heartbeats, a second apart, carry an entry and its commit. The remaining time allows for a change of leader.",
  },
  agreeUnderLossWithinMs: {
    is: 20_000,
    because: "Each message may have to be sent several times.",
  },
  quietMessagesASecond: {
    is: 30,
    because: "A heartbeat every 100 ms is enough, and some programs send their replies as separate requests.",
  },
} satisfies Bounds;

/** Your rules of Raft: the paper's ("raft"), or a dialect from docs/instructors/dialects-and-hunts.md. */
export const raft: RaftRules = "raft";

/**
 * How much the tests demand: "all" that the kit has, or only what MIT's "go-labs" do. With "auto", grades and handouts take
 * all, and `make test-2a` takes "go-labs" for a submission in Go.
 */
export const scope: Scope = "auto";

/** With false, an audit only cuts the power or cuts servers off. It plays no second reign, no old messages and no silence. */
export const continuations: boolean = true;

/** Points and seeds of single tests: `"2a/re-election": { points: 7, grade: 100 }`. The points of a lab part add up to 100. */
export const tests: Readonly<Record<string, TestSettings>> = {};

/** What `raftlab grade` does where its options say nothing. */
export const grading = {
  labs: { "2a": 100, "2b": 100, "2c": 100, "2d": 100, "3a": 100, "3b": 100 },
  credit: "all",
  safetyCap: 80,
  pages: { timelines: "first", showHiddenRuns: false },
  late: { due: {}, percentADay: 0 },
} satisfies Grading;

/**
 * The address of your course's playground, such as https://raft.example.edu/. `make site` writes its pages. Failures then name
 * the command that makes a link to them. Empty: there is none.
 */
export const playground: string = "";
