/** Selects the mutants that make good exercises, each with a run that exposes its bug. */
import { labPart, labsAbout, scenariosOf, type Lab } from "../../../tester/course/registry";
import type { Scenario } from "../../../tester/course/scenario";
import { explain } from "../../../tester/explain/explain";
import { Pool } from "../../../tester/run/child/pool";
import { rulesBrokenBy } from "../../programs/also-broken";
import { allMutants } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Mutant, RuleName } from "../../programs/change";

/** A mutant, and a run that exposes its bug. */
export interface Bug {
  mutant: Mutant;
  token: string;
}

/** Only the first seed of each test is used, because a bug that is harder to trigger makes a poor exercise. */
const FIRST_SEED = { seed: 1, edits: "" };

/** A program that fails a larger share of its lab part's tests is too plainly broken. */
const FAILING_SHARE_MAX = 1 / 2;

/** The maximum number of a program's failing runs to inspect. */
const RUNS_TRIED = 3;

/**
 * Laws whose violations make poor exercises: an exception reveals the buggy line, and an endless loop points to no Raft
 * rule.
 */
const POOR_EXERCISES = ["submission", "budget", "endless-event", "runaway"];

/** Laws that restate a rule, so that the failure message would give away the answer. */
const RESTATED_RULES: Readonly<Partial<Record<string, RuleName>>> = {
  "terms-never-go-back": "terms-only-grow",
  "elected-by-a-majority": "majority-elects",
  "no-leader-without-majority": "majority-elects",
  "committed-by-a-majority": "majority-commits",
  "no-commit-without-majority": "majority-commits",
  "applied-in-order": "applied-once-in-order",
  "start-keeps-its-promise": "start-keeps-its-word",
  "index-of-start": "start-keeps-its-word",
  "only-started-commands": "log-holds-commands-alone",
  "state-size": "log-cut-at-the-snapshot",
  "killed-is-silent": "silent-when-killed",
};

/**
 * Returns the rules that Lab 2's READMEs teach up to a given part. The answer to every exercise is one of these rules.
 */
export function rulesTaught(lab: string): ReadonlySet<string> {
  const known = labsAbout("raft").filter((each) => each <= lab);
  return new Set(known.flatMap((each) => Object.keys(labPart(each).teaches)));
}

/**
 * Whether a mutant is based on the reference, changes only raft.ts, and has a bug that the tests are expected to catch.
 */
function isPlainMistake({ lab, changes, folder, indistinguishable }: Mutant): boolean {
  const isRaft = lab.startsWith("2") && changes.every(({ file = "raft.ts" }) => file === "raft.ts");
  return isRaft && folder === undefined && indistinguishable === undefined;
}

/** Returns the mutants that a lab part's hunt may use, if their runs turn out to suit it. */
export function mutantsFor(lab: Lab): Mutant[] {
  const taught = rulesTaught(lab);
  return allMutants.filter((each) => each.lab === lab && isPlainMistake(each) && taught.has(each.rule));
}

/** Tries the mutants in order, until `count` of them have made good exercises. Returns undefined after an interrupt. */
export async function firstBugs(
  mutants: readonly Mutant[],
  count: number,
  jobs: number,
  signal: AbortSignal,
): Promise<readonly Bug[] | undefined> {
  const bugs: Bug[] = [];
  for (let next = 0; next < mutants.length && bugs.length < count && !signal.aborted;) {
    const batch = mutants.slice(next, (next += Math.min(jobs, count - bugs.length)));
    bugs.push(...(await Promise.all(batch.map(bugIn))).filter((bug) => bug !== undefined));
  }
  return signal.aborted ? undefined : bugs;
}

function hidesAnswer(law: string, rule: RuleName): boolean {
  return !POOR_EXERCISES.includes(law) && RESTATED_RULES[law] !== rule;
}

/** Returns the tests that expose the bug without giving it away, in order, or none if too many tests fail. */
async function findExposingTests({ lab, rule }: Mutant, pool: Pool): Promise<Scenario[]> {
  const tests = scenariosOf(lab);
  const exposing: Scenario[] = [];
  let failures = 0;
  for (const test of tests) {
    const { violation } = (await pool.run({ lab, scenario: test.name, ...FIRST_SEED, trace: "never" })).outcome;
    if (violation === undefined) continue;
    if (++failures > FAILING_SHARE_MAX * tests.length) return [];
    if (hidesAnswer(violation.law, rule)) exposing.push(test);
  }
  return exposing;
}

/**
 * Finds a run whose diagnosis is certain (not a hint) and names one of the rules that the mutant breaks. Earlier tests
 * come first, because they are more general, so that their names reveal little about the bug.
 */
async function bugIn(mutant: Mutant): Promise<Bug | undefined> {
  const pool = new Pool(await buildProgram(mutant, "raft"), 1);
  try {
    for (const { lab, name } of (await findExposingTests(mutant, pool)).slice(0, RUNS_TRIED)) {
      const { outcome, trace } = await pool.run({ lab, scenario: name, ...FIRST_SEED, trace: "always" });
      const first = explain({ shown: outcome, trace }).diagnosis?.broken[0];
      if (first?.isHint !== true && rulesBrokenBy(mutant).some((rule) => rule === first?.rule))
        return { mutant, token: outcome.token };
    }
    return undefined;
  } finally {
    await pool.close();
  }
}
