/** Plans a program's runs and divides them into parts, one per child process. */
import { type Lab, labPart, labNames } from "../../../../tester/course/registry";
import type { Role } from "../../../../tester/submission/compiler/compile";
import { scheduleFor, type SeedChoice } from "../../../../tester/course/tiers";
import { scenariosOf } from "../../../../tester/course/registry";
import type { Scenario } from "../../../../tester/course/scenario";
import { electiveOf, labsOfProgram } from "../../../programs/references";
import { nameOfCell } from "./cell";
import type { Change, Changed, Mutant, Variant } from "../../../programs/change";

export interface PlannedRun {
  lab: string;
  scenario: string;
  seed: number;
  /** The seed's position among the scenario's seeds, starting at 1. */
  number: number;
  /** Set if the run is needed only while the test has a goal that it hasn't reached. */
  isRetry?: true;
}

/**
 * A batch of one program's runs. One child process executes them in order, and the journal stores them as one entry.
 */
export interface Part {
  role: Role;
  runs: readonly PlannedRun[];
}

/** The scenarios and seeds to run. */
export interface Field {
  seeds: SeedChoice;
  base: number;
  isIn: (scenario: Scenario) => boolean;
  /** Whether to run each mutant only in its own lab part, skipping later ones. */
  isOwnLabAlone?: boolean;
  /** For each mutant, the tests to run first. This only reorders the runs, so that kills come sooner. */
  likely?: ReadonlyMap<string, readonly string[]> | undefined;
}

/**
 * The maximum number of runs in a part. A full part takes at least 30 s, so V8's one-second warm-up in a new child
 * process hardly matters. With only 500 runs per part, warm-up would take a tenth of the time.
 */
const RUNS_PER_PART = 2_000;

/** Returns a lab part and the later parts that load the same files of the same reference. */
export function labsFrom(lab: Lab): readonly Lab[] {
  const { role, protocol } = labPart(lab);
  const isAlike = (later: Lab): boolean =>
    labPart(later).role === role && labPart(later).protocol === protocol && electiveOf(later) === electiveOf(lab);
  return labNames().slice(labNames().indexOf(lab)).filter(isAlike);
}

/** Returns a mutant's runs, in parts. The tests that are likely to kill it come first. */
export function partsOfMutant({ name, lab }: Mutant, field: Field): Part[] {
  const met = field.isOwnLabAlone === true ? [lab] : labsFrom(lab);
  const runs = runsOf(
    met.flatMap((each) => scenariosOf(each)),
    field,
  );
  const likely = field.likely?.get(name) ?? [];
  const rankOf = (run: PlannedRun): number => (likely.includes(nameOfCell(run)) ? 0 : 1);
  return partsOf(
    labPart(lab).role,
    runs.sort((a, b) => rankOf(a) - rankOf(b)),
  );
}

/**
 * Whether a program uses the reference's Raft. If so, its Lab 2 runs are identical to the reference's and add no
 * evidence.
 */
function hasReferencesRaft({ folder, changes }: Changed): boolean {
  const isOfService = ({ file }: Change): boolean => file === "server.ts" || file === "client.ts";
  return folder === undefined && changes.length > 0 && changes.every(isOfService);
}

/**
 * Returns a correct program's runs, in parts: every lab in which it differs from the reference, minus its exempt tests.
 */
export function partsOfVariant(variant: Changed & Partial<Variant>, field: Field): Part[] {
  const { exempt = [] } = variant;
  if (variant.elective) return partsOfLabs(labsOfProgram(variant), field);
  const own = labsOfProgram(variant)
    .flatMap((lab) => scenariosOf(lab))
    .filter(({ lab, name }) => !exempt.includes(`${lab}/${name}`));
  const roles: readonly Role[] = hasReferencesRaft(variant) ? ["kv"] : ["raft", "kv"];
  return partsByRole(roles, own, field);
}

/** Returns the runs for the first `count` seeds. A mutant gets only the runs of its own lab part. */
export function ownRunsOf(changed: Mutant | Variant, count: number): PlannedRun[] {
  const field: Field = { seeds: { kind: "count", count }, base: 1, isIn: () => true, isOwnLabAlone: true };
  return ("lab" in changed ? partsOfMutant(changed, field) : partsOfVariant(changed, field)).flatMap(
    ({ runs }) => runs,
  );
}

export function partsOfLabs(labs: readonly Lab[], field: Field): Part[] {
  const roles = [...new Set(labs.map((lab) => labPart(lab).role))];
  return partsByRole(roles, labs.flatMap(scenariosOf), field);
}

function partsByRole(roles: readonly Role[], scenarios: readonly Scenario[], field: Field): Part[] {
  return roles.flatMap((role) => {
    const own = scenarios.filter(({ lab }) => labPart(lab).role === role);
    return partsOf(role, runsOf(own, field));
  });
}

function partsOf(role: Role, runs: readonly PlannedRun[]): Part[] {
  if (runs.length === 0) return [];
  const size = Math.ceil(runs.length / Math.ceil(runs.length / RUNS_PER_PART));
  const parts: Part[] = [];
  for (let i = 0; i < runs.length; i += size) parts.push({ role, runs: runs.slice(i, i + size) });
  return parts;
}

/** Returns the runs in seed order: every scenario on its first seed, then every scenario on its second, and so on. */
function runsOf(scenarios: readonly Scenario[], { seeds: choice, base, isIn }: Field): PlannedRun[] {
  const runs = scenarios.filter(isIn).flatMap((scenario): PlannedRun[] => {
    const { seeds, retries = [] } = scheduleFor(choice, base, scenario);
    return [...seeds, ...retries].map((seed, i) => ({
      lab: scenario.lab,
      scenario: scenario.name,
      seed,
      number: i + 1,
      ...(i >= seeds.length && { isRetry: true }),
    }));
  });
  return runs.sort((a, b) => a.number - b.number);
}
