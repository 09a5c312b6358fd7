/**
 * The schema of the file that `--json FILE` writes. docs/reference/json.md explains it.
 *
 * Readers must check `format` first. Adding a field keeps the format number; changing or removing one increments it.
 */
import * as z from "zod";
import { outcomeSchema, verdictSchema, violationSchema as violation } from "../run/outcome-schema";
import { count } from "../engine/trace/bounded";

const ms = z.number().nonnegative();

/** A number of points, which may be fractional. */
const amount = z.number().nonnegative();

export const deductionSchema = z.strictObject({
  name: z.string(),
  points: z.number().positive(),
  reason: z.string(),
  tests: z.array(z.string()),
});

export const problemSchema = z.strictObject({
  file: z.string().optional(),
  line: count.optional(),
  column: count.optional(),
  text: z.string(),
  isOutOfTime: z.literal(true).optional(),
});

export const violationSchema = violation.strict();

/**
 * How well the runs covered the cluster's abstract states: `situations` counts the distinct states, `once` those that
 * only one run reached, and `unseen` is `once` as a fraction of all occurrences.
 */
export const thoroughnessSchema = z.strictObject({
  runs: count,
  situations: count,
  once: count,
  unseen: z.number().min(0).max(1),
});

/** An event's index in the trace, and its virtual time in microseconds. */
const eventPosition = { n: count, atUs: count };

const brokenSchema = z.strictObject({
  rule: z.string(),
  /** A stored file may lack this and `source`. */
  words: z.string().optional(),
  source: z.string().optional(),
  servers: z.array(count),
  ...eventPosition,
  what: z.string(),
  isHint: z.literal(true).optional(),
  ranAt: z.array(count).optional(),
});

/**
 * The explanation of a failed run: the protocol's rules that were `broken` (`isHint` if only suspected), observed
 * `facts`, the steps that led to the failure (`story`), and what each server was `waiting` for at the end.
 */
const diagnosisSchema = z.strictObject({
  broken: z.array(brokenSchema),
  /** A proven mistake that the run doesn't link to the failure. */
  otherMistake: brokenSchema.optional(),
  facts: z.array(z.strictObject({ kind: z.string(), text: z.string() })).optional(),
  story: z.array(z.strictObject({ ...eventPosition, text: z.string() })),
  /** Only in stored files. */
  isStoryWhole: z.literal(true).optional(),
  waiting: z.array(z.strictObject({ server: count, sinceUs: count, text: z.string() })),
  /** The parts of the messages or the saved state that the tester couldn't interpret. */
  hidden: z.array(z.string()),
  /** In Lab 6 (membership changes): which servers were the voters. */
  voters: z.string().optional(),
  /** In some labs: whether Raft or the service is at fault. */
  layer: z.string().optional(),
  /** The section of the handout to read. It is empty after a change of voters. */
  readAgain: z.string(),
  /** The part of an earlier lab whose tests can show the mistake. */
  earlierLab: z.string().optional(),
});

/** The lines of the student's code that ran for one event. */
const ranSchema = z.strictObject({
  ...eventPosition,
  server: count,
  lines: z.array(
    z.strictObject({
      file: z.string(),
      line: count,
      text: z.string(),
      /** For a condition: how it came out. */
      outcome: z.enum(["true", "false", "both"]).optional(),
      /** Set if that outcome is unusual in this run. */
      rare: z.literal(true).optional(),
    }),
  ),
});

/** A run, without the fields that its position in the file already implies. */
const runSchema = outcomeSchema
  .omit({ logsLines: true, prints: true, performance: true, lab: true, scenario: true })
  .extend({
    violation: violationSchema.optional(),
    diagnosis: diagnosisSchema.optional(),
    ran: z.array(ranSchema).optional(),
  })
  .strict();

const scenarioSchema = z.strictObject({
  lab: z.string(),
  scenario: z.string(),
  title: z.string(),
  points: count,
  earned: amount,
  verdict: verdictSchema,
  isComplete: z.boolean(),
  seedsPlanned: count,
  wallMs: ms,
  /**
   * Without `--keep-going`, the list ends with the first run that costs the test its points, or with the first that
   * fails if `--seeds` is a count or a range. `--seeds grade` goes on with the spare seeds.
   */
  runs: z.array(runSchema),
});

export const resultsSchema = z.strictObject({
  format: z.literal("raftlab/results/1"),
  kit: z.strictObject({
    version: z.string(),
    hash: z.string(),
    nodeMajor: count,
    labs: z.record(z.string(), z.string()).optional(),
  }),
  submission: z.strictObject({ impl: z.string(), hash: z.string().optional() }),
  seeds: z.strictObject({ choice: z.string(), base: count }),
  verdict: verdictSchema,
  exitCode: count.max(3),
  isInterrupted: z.boolean(),
  fault: z.string().optional(),
  problems: z.array(problemSchema),
  labs: z.array(
    z.strictObject({
      lab: z.string(),
      earned: amount,
      points: count,
      /** Only from before 0.15. */
      cap: count.optional(),
      deductions: z.array(deductionSchema).optional(),
      atLeast: amount.optional(),
      isEstimate: z.literal(true).optional(),
      thoroughness: thoroughnessSchema.optional(),
    }),
  ),
  scenarios: z.array(scenarioSchema),
  wallMs: ms,
});

export type Results = z.infer<typeof resultsSchema>;
