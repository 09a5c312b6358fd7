/** The settings of your course. docs/instructors/settings.md explains them. */
import type { Bounds, Grading, RaftRules, Scope, TestSettings } from "./tester/settings";

/** Limits for every submission. Regenerate the handout after a change, because it quotes these numbers. */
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

/** The rules of Raft in your labs: the paper's ("raft"), or a dialect from docs/instructors/dialects-and-hunts.md. */
export const raft: RaftRules = "raft";

/**
 * Which requirements are tested: all of them ("all"), or only those of MIT's Go labs ("go-labs"). With "auto", a
 * submission in Go gets "go-labs", and one in TypeScript gets "all".
 */
export const scope: Scope = "auto";

/** Points and seed counts for individual tests: `"2a/re-election": { points: 7, grade: 100 }`. Each lab part has 100 points. */
export const tests: Readonly<Record<string, TestSettings>> = {};

/** The defaults for `raftlab grade`. Command-line options override them. */
export const grading = {
  labs: { "2a": 100, "2b": 100, "2c": 100, "2d": 100, "3a": 100, "3b": 100 },
  deductions: true,
  pages: { timelines: "first" },
  late: { due: {}, percentADay: 0 },
} satisfies Grading;

/**
 * The URL of your course's playground, such as https://raft.example.edu/, or "" if you have none. `make site` generates its
 * pages. If it is set, failure reports show the command that creates a link to the playground.
 */
export const playground: string = "";
