/**
 * Measures whether points follow the program: how far harmless edits move them, whether a fix raises them, and how many
 * programs tie.
 */
import { hasDeductions, labPart, scenariosOf } from "../../../tester/course/registry";
import type { Scenario } from "../../../tester/course/scenario";
import { planForProgram, planLabs, suiteOptionsOf } from "../../../tester/grade/plan";
import { Pool } from "../../../tester/run/child/pool";
import type { SpareChildren } from "../../../tester/run/child/spare-children";
import { hashCompiledProgram } from "../../../tester/run/gate/compiled-hash";
import type { ScenarioResult } from "../../../tester/run/result";
import { UNCONFINED } from "../../../tester/run/sandbox/sandbox";
import { runSuiteWith } from "../../../tester/run/suite/suite";
import { scorePart } from "../../../tester/score/part-score";
import { sourcesOf } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Changed, Mutant } from "../../programs/change";
import type { Origin, PointsEvidence } from "./evidence";

export const EDITS = 5;

/** A lab part's score is steady if the edits move it by at most this many points. */
export const STEADY_POINTS = 5;

export interface CampaignContext {
  kit: string;
  signal: AbortSignal;
  /** Keeps child processes warm from one program to the next. */
  children?: SpareChildren | undefined;
}

export interface PointsSample {
  /** A buggy program's score after each harmless edit. */
  scores?: number[];
  /** For a program with two bugs: the points that it gains when one or the other is fixed. */
  gains?: number[];
}

/**
 * Runs tests of one lab part as the grader does, after an edit that only adds an unused statement. Returns undefined
 * after an interrupt.
 */
export async function gradedTests(
  changed: Changed,
  tests: readonly Scenario[],
  edit: number | string,
  { kit, signal, children }: CampaignContext,
): Promise<ScenarioResult[] | undefined> {
  const [shared] = planLabs(tests, { key: Buffer.from("trust") });
  const built = await buildProgram(changed, labPart(shared.lab).role);
  const gated = { ...built, script: `${built.script}\n;${JSON.stringify(edit)};` };
  const plan = planForProgram(shared, hashCompiledProgram(gated));
  const { scenarios, fault } = await runSuiteWith(
    {
      impl: "",
      gated,
      newRunner: (program) => new Pool(program, 1, UNCONFINED, kit, children),
      ...suiteOptionsOf(plan),
      needsOnlyScore: () => true,
      needsHash: () => false,
      jobs: 1,
      signal,
    },
    {},
  );
  if (signal.aborted) return undefined;
  if (fault !== undefined) throw new Error(`${changed.name}: ${fault}`);
  return scenarios;
}

/** Returns the score of each program after its edit. */
async function scoresOf(
  gradings: readonly (readonly [Changed, number])[],
  lab: string,
  context: CampaignContext,
): Promise<number[] | undefined> {
  const scores: number[] = [];
  for (const [changed, edit] of gradings) {
    const tests = await gradedTests(changed, scenariosOf(lab), edit, context);
    if (tests === undefined) return undefined;
    scores.push(scorePart(tests, hasDeductions()).earned);
  }
  return scores;
}

export async function sampleEdits(mutant: Mutant, context: CampaignContext): Promise<PointsSample | undefined> {
  const gradings = Array.from({ length: EDITS }, (_, edit) => [mutant, edit] as const);
  const scores = await scoresOf(gradings, mutant.lab, context);
  return scores && { scores };
}

/** A program with the bugs of two mutants. */
export interface Pair extends Changed {
  of: readonly [Mutant, Mutant];
}

/** Returns undefined unless the mutants break different rules of one lab part, and their changes fit together. */
function pairOf(a: Mutant, b: Mutant): Pair | undefined {
  const isAlike = (["lab", "protocol", "folder", "elective", "raftOf"] as const).every((key) => a[key] === b[key]);
  if (!isAlike || a.rule === b.rule) return undefined;
  const pair = { ...a, name: `${a.name} and ${b.name}`, changes: [...a.changes, ...b.changes], of: [a, b] as const };
  try {
    sourcesOf(pair);
    return pair;
  } catch {
    // Both mutants change the same lines.
    return undefined;
  }
}

/** Pairs each mutant with the first later one that fits. No mutant is in two pairs. */
export function pairsOf(mutants: readonly Mutant[]): Pair[] {
  const left = new Set(mutants);
  const pairs: Pair[] = [];
  for (const a of left) {
    left.delete(a);
    for (const b of left) {
      const pair = pairOf(a, b);
      if (pair === undefined) continue;
      pairs.push(pair);
      left.delete(b);
      break;
    }
  }
  return pairs;
}

export async function sampleFixes(pair: Pair, context: CampaignContext): Promise<PointsSample | undefined> {
  const gradings = [pair, ...pair.of].map((changed) => [changed, 0] as const);
  const scores = await scoresOf(gradings, pair.of[0].lab, context);
  return scores && { gains: scores.slice(1).map((score) => score - scores[0]) };
}

export function figuresOf(samples: readonly PointsSample[]): Omit<PointsEvidence, keyof Origin> {
  const programs = samples.flatMap(({ scores }) => (scores === undefined ? [] : [scores]));
  const gains = samples.flatMap((sample) => sample.gains ?? []);
  const ties = Map.groupBy(programs, ([first]) => first);
  return {
    programs: programs.length,
    steady: programs.filter((scores) => Math.max(...scores) - Math.min(...scores) <= STEADY_POINTS).length,
    tied: Math.max(0, ...[...ties.values()].map(({ length }) => length)),
    fixes: gains.length,
    raised: gains.filter((gain) => gain > 0).length,
    lowered: gains.filter((gain) => gain < 0).length,
  };
}
