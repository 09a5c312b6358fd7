/**
 * `npm run tools -- goals`: checks that the tests reach their goals with every correct design. Bugs could hide in a
 * gap.
 */
import { sumBy } from "../../../../tester/base/sum";
import { findScenario } from "../../../../tester/course/registry";
import { sumMarks } from "../../../../tester/engine/cluster/marks";
import { mergeGoals } from "../../../../tester/laws/goals/goal";
import { findUnreachedGoals } from "../../../../tester/run/order/schedule";
import { EXIT } from "../../../../tester/run/outcome";
import { allProtocols, bankOf, electiveBank } from "../../../programs/bank";
import { say } from "../../commands";
import { nameOfTest } from "../matrix/cell";
import { ownRunsOf } from "../matrix/part";
import {
  chooseEntries,
  entryOf,
  mapEntries,
  type Entry,
  type PlanToolOptions,
  type RunTest,
  type BranchCoverage,
} from "./graded-runs";

/** The fraction of its goals that each design must reach. */
export const GOALS_TARGET = 0.98;

interface GoalsOptions extends PlanToolOptions {
  followUps?: boolean;
  marks?: boolean;
  branches?: boolean;
}

export interface GoalCounts {
  goals: number;
  /** One line for each missed goal. */
  missed: string[];
  /** One line for each run that didn't pass. */
  problems: string[];
  /** The tests that needed more than one seed. */
  retried: string[];
  /** The branches that no run took. Each is dead code, or a gap in the tests. */
  untaken: string[];
  runs: number;
  cpuMs: number;
}

export function correctEntries(): Entry[] {
  return [...allProtocols.map(bankOf), electiveBank]
    .flatMap(({ variants }) => variants)
    .map((design) =>
      entryOf(
        design,
        ownRunsOf(design, 1).map(({ lab, scenario }) => findScenario(lab, scenario)!),
      ),
    );
}

export async function countGoals(
  { tests }: Entry,
  run: RunTest,
  { salts = ["1"], followUps = false, marks, branches }: Omit<GoalsOptions, "jobs">,
): Promise<GoalCounts> {
  const counts: GoalCounts = { goals: 0, missed: [], problems: [], retried: [], untaken: [], runs: 0, cpuMs: 0 };
  const taken: BranchCoverage | undefined = branches ? new Map() : undefined;
  for (const [salt, test] of salts.flatMap((each) => tests.map((one) => [each, one] as const))) {
    const { runs, problem } = await run(test, salt, followUps, taken);
    const steps = sumMarks(marks ? runs : []).flatMap(({ name, missed }) => (missed > 0 ? `\n      ${name}` : []));
    counts.goals += mergeGoals(runs.flatMap(({ goals = [], auditGoals = [] }) => [...goals, ...auditGoals])).length;
    counts.missed.push(...findUnreachedGoals(runs).map((name) => `${runs[0].token}: ${name}${steps.join("")}`));
    if (problem !== undefined) counts.problems.push(problem);
    if (runs.length > 1) counts.retried.push(nameOfTest(test));
    counts.runs += sumBy(runs, (each) => 1 + (each.followUps ?? 0));
    counts.cpuMs += sumBy(runs, (each) => each.cpuMs);
  }
  counts.untaken = [...(taken ?? [])].flatMap(([branch, isTaken]) => (isTaken ? [] : branch));
  return counts;
}

function linesOf(name: string, { goals, missed, problems, retried, untaken, runs, cpuMs }: GoalCounts): string[] {
  return [
    `${name}: ${goals - missed.length} of ${goals} goals, ${runs} runs, ${(cpuMs / 1_000).toFixed(1)} s`,
    ...problems.map((each) => `  FAILED ${each}`),
    ...missed.map((each) => `  missed ${each}`),
    ...untaken.map((each) => `  never ${each}`),
    ...(retried.length > 0 ? [`  retried ${retried.join(" ")}`] : []),
  ];
}

export async function checkGoals(names: string[], options: GoalsOptions): Promise<number> {
  const all = await mapEntries(
    chooseEntries(correctEntries(), names, options.labs),
    options.jobs,
    async (entry, run) => {
      const counts = await countGoals(entry, run, options);
      say(...linesOf(entry.name, counts));
      return counts;
    },
  );
  const short = all.filter(({ goals, missed }) => goals - missed.length < GOALS_TARGET * goals).length;
  const failed = sumBy(all, ({ problems }) => problems.length);
  say(
    `${all.length - short} of ${all.length} programs reach ${100 * GOALS_TARGET} % of their goals.`,
    `${failed} of ${sumBy(all, ({ runs }) => runs)} runs didn't pass.`,
  );
  return short + failed === 0 ? EXIT.pass : EXIT.fail;
}
