/** Selects the mutants that make good exercises, each with a run that exposes its bug. */
import { labPart, labsAbout, type Lab } from "../../../tester/course/registry";
import { rulesBrokenBy } from "../../programs/also-broken";
import { allMutants } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import { rowOfMutant } from "../bank/matrix/campaign";
import { nameOfCell, type Cell } from "../bank/matrix/cell";
import type { Mutant, RuleName } from "../../programs/change";
import { explain } from "../../../tester/explain/explain";
import { tracedRun } from "../bank/traced-run";
import { frozenKit } from "../bank/frozen-kit";
import { playAll } from "../bank/matrix/measurement";
import type { Field } from "../bank/matrix/part";

/** A mutant, and a run that exposes its bug. */
export interface Bug {
  mutant: Mutant;
  token: string;
}

/** Only the first seed of each test is used, because a bug that is harder to trigger makes a poor exercise. */
const FIRST_SEED: Field = {
  seeds: { kind: "range", first: 1, last: 1 },
  base: 1,
  isIn: () => true,
  isOwnLabAlone: true,
};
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

/** A mutant and the tests that catch it on their first seed. */
interface Caught {
  mutant: Mutant;
  tests: readonly Cell[];
}

/**
 * Returns the middle half of the programs, ranked by how many tests catch them, so that all exercises are about equally
 * hard. With fewer than four programs, it returns them all.
 */
export function middleHalf(caught: readonly Caught[]): readonly Caught[] {
  const sorted = [...caught].sort(
    (a, b) => a.tests.length - b.tests.length || (a.mutant.name < b.mutant.name ? -1 : 1),
  );
  const quarter = Math.floor(sorted.length / 4);
  return sorted.slice(quarter, sorted.length - quarter);
}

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

/** Returns the bugs that a lab part's hunt can use, or `undefined` after an interrupt. */
export async function bugsOf(lab: Lab, jobs: number, signal: AbortSignal): Promise<readonly Bug[] | undefined> {
  const taught = rulesTaught(lab);
  const mutants = allMutants.filter((each) => each.lab === lab && isPlainMistake(each) && taught.has(each.rule));
  const rows = mutants.map((mutant) => rowOfMutant(mutant, FIRST_SEED));
  const settings = { until: "cell", jobs, seeds: FIRST_SEED.seeds, field: FIRST_SEED } as const;
  const played = await playAll(rows, settings, { isFresh: false, signal });
  if (played === undefined) return undefined;
  const caught = mutants.map((mutant, i) => ({
    mutant,
    tests: played[i].cells.filter(({ kill }) => kill !== undefined && hidesAnswer(kill.law, mutant.rule)),
  }));
  const chosen = middleHalf(caught.filter(({ tests }) => tests.length > 0));
  const bugs = [];
  for (const each of chosen) bugs.push(await bugIn(each, caught));
  return bugs.filter((bug) => bug !== undefined);
}

function hidesAnswer(law: string, rule: RuleName): boolean {
  return !POOR_EXERCISES.includes(law) && RESTATED_RULES[law] !== rule;
}

/** Finds a run whose diagnosis is certain (not a hint) and names one of the rules that the mutant breaks. */
async function bugIn({ mutant, tests }: Caught, all: readonly Caught[]): Promise<Bug | undefined> {
  const program = await buildProgram(mutant, "raft");
  // Prefer a test that catches many programs, since its name reveals little about the bug.
  const countOf = (cell: Cell): number =>
    all.filter((other) => other.tests.map(nameOfCell).includes(nameOfCell(cell))).length;
  const inOrder = [...tests].sort((a, b) => countOf(b) - countOf(a));
  for (const { lab, scenario, kill } of inOrder.slice(0, RUNS_TRIED)) {
    const reply = await tracedRun(program, { lab, scenario, seed: kill!.seed, edits: kill!.edits }, frozenKit());
    const first = reply && explain({ shown: reply.outcome, trace: reply.trace }).diagnosis?.broken[0];
    if (first?.isHint !== true && rulesBrokenBy(mutant).some((rule) => rule === first?.rule))
      return { mutant, token: reply!.outcome.token };
  }
  return undefined;
}
