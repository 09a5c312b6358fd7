/**
 * The schema of a run's outcome. It validates replies from child processes and describes the output of `--json`.
 *
 * A run is one simulation of a test with a seed. A passing run may be followed by extra runs, or follow-ups: audits,
 * which inject faults into a replay of it, and walks, which inject random faults from the start. A law is an invariant
 * that is checked against the trace. A goal is what a test tries to stage. A stall is a delay of one
 * thread.
 */
import * as z from "zod";
import { violationSchema } from "../laws/violation";
import { GOAL_CHARS_MAX, GOALS_MAX } from "../laws/goals/goal";
import { BUDGETS } from "../engine/cluster/budget";
import { LIMIT_USES_MAX } from "../engine/cluster/limit-uses";
import { MARK_CHARS_MAX, MARKS_MAX } from "../engine/cluster/marks";
import { count, list, text, texts } from "../engine/trace/bounded";
import { FAILOVERS_MAX, type FailoverSample } from "../engine/trace/failover-sample";
import { LOCKS_MAX } from "../engine/trace/stalls";
import { FAMILIES } from "../score/families";
import { COSTS_MAX } from "./costs";
import { WARNINGS_MAX } from "./limits";

export { violationSchema } from "../laws/violation";

/** `unknown` never counts as a pass. */
export const verdictSchema = z.enum(["pass", "fail", "unknown", "not-started"]);

/** The numbers in a test's `Passed` line, and a few more. */
export const statsSchema = z.object({
  virtualUs: count,
  servers: count,
  /** The number of requests sent, including those to `peers[me]`. */
  rpcs: count,
  /** The total size of arguments and replies, in UTF-8 bytes. */
  bytes: count,
  /** The highest index that any server applied. */
  commits: count,
  events: count,
});

const goalsSchema = list(
  z.object({ name: text(GOAL_CHARS_MAX), isReached: z.boolean(), error: text(GOAL_CHARS_MAX).optional() }),
  GOALS_MAX,
).optional();

const timeoutRangeSchema = z.object({ shortestMs: count, longestMs: count });

const failoversSchema: z.ZodType<FailoverSample> = z.object({
  links: z.enum(["ordinary", "slow"]),
  limitMs: count,
  timesMs: list(count, FAILOVERS_MAX),
  splitVotes: count,
  splitRounds: count,
  calmMs: count,
  needlessElections: count,
  timers: timeoutRangeSchema.extend({ heartbeatMs: count.optional() }).optional(),
  followerWaitMs: count.optional(),
  retries: timeoutRangeSchema.optional(),
  isDrawnOnce: z.literal(true).optional(),
});

export const limitUseSchema = z.object({
  what: text(200),
  value: z.number(),
  limit: z.number(),
  isLower: z.literal(true).optional(),
  why: text(200).optional(),
});

const performanceSchema = z.object({
  /** The value that came nearest to each limit that the test checked. */
  limits: list(limitUseSchema, LIMIT_USES_MAX),
  /** The highest usage of each budget. */
  budgets: z.object(Object.fromEntries(Object.keys(BUDGETS).map((name) => [name, count.optional()]))),
  costs: list(
    z.object({
      op: text(50).optional(),
      answerUs: count,
      everywhereUs: count.optional(),
      messages: count,
      saves: count,
    }),
    COSTS_MAX,
  ),
});

export const outcomeSchema = z.object({
  /** The replay token, `<lab>/<scenario>/<seed>`, followed by `+<edits>` if the schedule was edited. */
  token: z.string(),
  lab: z.string(),
  scenario: z.string(),
  seed: count,
  edits: z.string(),
  verdict: verdictSchema,
  /** The first violation. Absent if the run passed. */
  violation: violationSchema.optional(),
  /** For a failed run: the submission's language, unless it is TypeScript. Older files lack this field. */
  language: text(20).optional(),
  /** Set if the violated law is a safety law. Older files lack this field. */
  breaksSafety: z.literal(true).optional(),
  /**
   * For an audit or a walk whose violation isn't itself a wrong result: what happens if the run continues past it. It
   * is `repeated` if nothing does, but the same law failed in several extra runs. A grade counts `none` as a warning.
   */
  harm: z.enum(["wrong result", "stuck", "repeated", "none"]).optional(),
  /** Why the verdict is `unknown`, in one sentence. */
  reason: text().optional(),
  /**
   * `story` is the narrative, with one line for each relevant event before the violation. `logs` has the servers'
   * output.
   */
  story: texts,
  logs: texts,
  /** If a server exited: the last line that it printed, because it leaves no error and no stack. */
  lastPrint: text().optional(),
  /** For a student's own scenario: what the scenario itself printed. */
  printed: texts.optional(),
  stats: statsSchema,
  /** For the student's page of performance. Only a passing run without edits has it. */
  performance: performanceSchema.optional(),
  /** For a test that plays many failovers: how long each took, and the timers that the program showed. */
  failovers: failoversSchema.optional(),
  /** Which of the test's goals the seed's own run reached. Only a passing run without edits has them. */
  goals: goalsSchema,
  /** Which goals the seed's audits reached. */
  auditGoals: goalsSchema,
  /** How often the scenario reached or missed each milestone on the way to its goals. Older files lack this field. */
  marks: list(z.object({ name: text(MARK_CHARS_MAX), reached: count, missed: count }), MARKS_MAX).optional(),
  /**
   * For a failed run: a server that set many timers or sent many RPCs while it had no commands, and the code
   * responsible.
   */
  storm: z.object({ server: count, second: count, timers: count, calls: count, frames: texts }).optional(),
  /** For a run that failed at a limit: a clerk whose operation was overdue, and what it had tried. */
  stuckClerk: text().optional(),
  /** The virtual time at which an audit took over from the scenario. */
  auditedAtUs: count.optional(),
  /** For a run that fails only with its stalls: where the threads were delayed, unless that only made messages late. */
  stalls: texts.optional(),
  /** The number of the event of the last stall that `stalls` describes. */
  stallAt: count.optional(),
  /**
   * The places before a lock that the seed's audits with stalls reached: those with a stall, and those without. Another
   * run may have tried a place that this one didn't.
   */
  locks: z.object({ tried: list(text(500), LOCKS_MAX), untried: list(text(500), LOCKS_MAX) }).optional(),
  /**
   * The number of follow-up runs after this seed passed. If one of them didn't pass, this outcome describes that
   * follow-up.
   */
  followUps: count.optional(),
  /**
   * The families of faults (crashes, outages, ...) whose follow-up runs failed. Broken laws that the course's original
   * tests don't check form one more family. Older files lack this field.
   */
  failedFamilies: list(z.enum(FAMILIES), FAMILIES.length).optional(),
  /** Set if a server printed a source position, as in a stack trace. The trace then changes when that line moves. */
  logsLines: z.literal(true).optional(),
  /** For a counterexample: how many of its steps didn't apply. */
  skippedSteps: count.optional(),
  /** How many of the events are prints, if any. */
  prints: count.optional(),
  /**
   * Likely mistakes that a passing run showed, such as leaked threads. They cost no points. `token` names an audit or a
   * walk that showed it, and `law` is the law that it broke without harm. `isFailure` marks a failed audit that the
   * course doesn't charge for.
   */
  warnings: list(
    z.object({
      file: text(500).optional(),
      line: count.optional(),
      law: text(200).optional(),
      isFailure: z.literal(true).optional(),
      text: text(500),
      token: text().optional(),
    }),
    WARNINGS_MAX,
  ).optional(),
  /** The hex SHA-256 of the trace's JSONL. Empty if the run was killed, or if it passed and nobody needs the hash. */
  traceHash: z.string(),
  /** The run's CPU time. This is the only field that isn't deterministic. */
  cpuMs: z.number().nonnegative(),
});
