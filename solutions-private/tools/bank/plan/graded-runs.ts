/**
 * Runs tests on programs exactly as a grade with a salt would, but in warm child processes and without a type check.
 */
import { createHash } from "node:crypto";
import { resolve } from "node:path";
import { UsageError } from "../../../../tester/base/usage-error";
import { chooseScenarios } from "../../../../tester/course/choose-tests";
import { labPart, protocolOfLab } from "../../../../tester/course/registry";
import type { Scenario } from "../../../../tester/course/scenario";
import type { Program } from "../../../../tester/engine/runtime/program";
import { planForProgram, planLabs, scheduleOf } from "../../../../tester/grade/plan";
import { compile } from "../../../../tester/run/gate/compile";
import { Tally } from "../../../../tester/run/order/tally";
import type { RunOutcome } from "../../../../tester/run/outcome";
import { formatProblem } from "../../../../tester/submission/compiler/problem";
import { buildProgram } from "../../../programs/build";
import type { Changed } from "../../../programs/change";
import { frozenKit } from "../frozen-kit";
import { nameOfTest } from "../matrix/cell";
import { WarmChild } from "../warm-child";
import { NEVER, type BranchTimes } from "../../../../tester/run/branch-log";
import { runCampaign } from "../../campaign";

export interface PlanToolOptions {
  labs?: string[];
  salts?: string[];
  jobs: number;
}

/** A program of the bank or a folder, with the tests to run on it. */
export interface Entry {
  name: string;
  source: Changed | string;
  tests: readonly Scenario[];
}

interface TestRuns {
  runs: RunOutcome[];
  /** Describes the run that didn't pass, if any. */
  problem?: string | undefined;
  /** Whether that run counts against the program. An error of the kit doesn't. */
  isFailed: boolean;
}

/** Whether some run has taken each branch, by its place and its line's text. */
export type BranchCoverage = Map<string, boolean>;

/** @param taken collects the branches of the runs */
export type RunTest = (test: Scenario, salt: string, followsUp: boolean, taken?: BranchCoverage) => Promise<TestRuns>;

function noteBranches({ branches = [], texts = {} }: Program, times: BranchTimes = [], taken?: BranchCoverage): void {
  if (taken === undefined) return;
  for (const [i, { file, line, kind }] of branches.entries()) {
    const nth = branches
      .slice(0, i + 1)
      .filter((each) => each.file === file && each.line === line && each.kind === kind);
    const key = `${file}:${line} ${kind} ${nth.length}: ${texts[file]?.split("\n")[line - 1].trim()}`;
    taken.set(key, taken.get(key) === true || (times[i] ?? NEVER) !== NEVER);
  }
}

/** Programs of different protocols may share a name. */
export function keyOf({ name, protocol }: Changed): string {
  return protocol === undefined ? name : `${protocol}:${name}`;
}

export function entryOf(source: Changed, tests: readonly Scenario[]): Entry {
  return { name: keyOf(source), source, tests };
}

/** Returns the named programs, or the whole bank, with only the tests in `labs`. */
export function chooseEntries(bank: readonly Entry[], names: readonly string[], labs: string[] | undefined): Entry[] {
  const tests = chooseScenarios(labs ?? []);
  const named = names.flatMap((name) => {
    if (name.includes("/")) return { name, source: resolve(process.env.INIT_CWD ?? ".", name), tests };
    const found = bank.filter((entry) => entry.name === name || entry.name.endsWith(`:${name}`));
    if (found.length === 0) throw new UsageError(`The bank has no such program: ${name}`);
    return found;
  });
  return (names.length === 0 ? bank : named)
    .map((entry) => ({ ...entry, tests: entry.tests.filter((test) => labs === undefined || tests.includes(test)) }))
    .filter((entry) => entry.tests.length > 0);
}

export async function programOf({ source }: Entry, lab: string): Promise<Program> {
  if (typeof source !== "string") return buildProgram(source, labPart(lab).role);
  const compiled = await compile(source, labPart(lab).role, protocolOfLab(lab));
  if (compiled.ok) return compiled.program;
  throw new UsageError(`${source} doesn't compile: ${compiled.problems.map(formatProblem).join("; ")}`);
}

export function testRunner(entry: Entry, child: WarmChild): RunTest {
  const programs = new Map<string, Program>();
  return async (test, salt, followsUp, taken) => {
    const { lab, name: scenario } = test;
    if (!programs.has(lab)) programs.set(lab, await programOf(entry, lab));
    const program = programs.get(lab)!;
    const [plan] = planLabs([test], { key: createHash("sha256").update(salt).digest() });
    const [planned] = planForProgram(plan, "any program").tests;
    const tally = new Tally(planned, scheduleOf(planned), { stopsAt: "any failure" });
    for (let next = tally.take(); next !== undefined; next = tally.take()) {
      const run = { lab, scenario, seed: next.seed, edits: "", branches: taken && (true as const) };
      const walks = tally.hasLargerWalkBudget(next.seed) ? "grade" : "quick";
      const followUpPlan = followsUp ? ({ audits: "until one fails", walks } as const) : undefined;
      const ending = await child.run(program, { ...run, followUpPlan, trace: "never" });
      if (ending.kind !== "reply") {
        const problem = `${nameOfTest(test)}/${next.seed}: ${JSON.stringify(ending)}`;
        return { runs: [], problem, isFailed: ending.kind === "cpu" || ending.kind === "memory" };
      }
      noteBranches(program, ending.reply.branches, taken);
      tally.recordReply(next.position, ending.reply);
    }
    const { runs, verdict, shown } = tally.result();
    const problem = verdict === "pass" ? undefined : `${shown?.token}: ${shown?.violation?.what ?? shown?.reason}`;
    return { runs, problem, isFailed: verdict === "fail" || verdict === "not-started" };
  };
}

/** Works on `jobs` programs at a time, and returns the results in order. */
export async function mapEntries<Result>(
  entries: readonly Entry[],
  jobs: number,
  work: (entry: Entry, run: RunTest) => Promise<Result>,
): Promise<Result[]> {
  const kit = frozenKit();
  const idle: WarmChild[] = [];
  const step = (entry: Entry): Promise<Result> => {
    const child = idle.pop() ?? new WarmChild(kit);
    return work(entry, testRunner(entry, child)).finally(() => idle.push(child));
  };
  try {
    return await runCampaign(entries, step, { jobs, bar: { unit: "programs", total: entries.length } });
  } finally {
    for (const child of idle) child.stop();
  }
}
