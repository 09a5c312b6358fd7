/**
 * Turns the steps that a replay recorded for one task, such as a request's handler, into a listing of source lines with
 * their values. A listing of all lines that ran for an event would mix several tasks.
 *
 * A step is one evaluation of a probe (an instrumented expression), and a branch is a function or a block of the
 * source.
 */
import type { Branch } from "../../engine/runtime/program";
import { withConstantName } from "./constant-names";
import type { RanLine } from "./lines-that-ran";
import type { ProbedValue, RecordedStep } from "./probed";
import type { StepLine } from "./ran-line";
import type { Recording } from "./recording";

/** The functions that every program has, and that decide nothing: prints, and the locks around the code. */
const CLUTTER = /^(d?(print|log)(f|ln)?|debug\w*|trace|r?(un)?lock)$/i;

/** Whether a line begins with a call of one of those. */
function isClutter({ text }: RanLine): boolean {
  const path = /^\s*(?:defer )?([\w.#]+)\(/.exec(text)?.[1].split(/[.#]+/);
  return path !== undefined && (/^(console|log|fmt)$/.test(path[0]) || CLUTTER.test(path.at(-1)!));
}

/** Returns the branches that hold the steps, that their conditions chose, or that ran inside these without a step. */
function branchesOf({ code, structure, lines }: Recording, steps: readonly RecordedStep[]): Branch[] {
  const taskBranches = new Set<Branch>();
  for (const { probe, result } of steps) {
    const chosen = probe.kind === "test" ? structure.selectedBy(probe) : [];
    const taken = chosen.filter(({ test }) => `${test!.isTrue}` === result);
    for (const branch of [...structure.around(probe).slice(0, 1), ...taken]) taskBranches.add(branch);
  }
  const probed = new Set(structure.probes.map(({ within }) => code.branches![within ?? -1]));
  const ran = new Set([...new Set(steps.map(({ turn }) => turn))].flatMap((turn) => lines.branchesOf(turn)));
  const unprobed = [...ran].filter((each) => each.kind !== "function" && !each.test && !probed.has(each));
  // Of several cases of one statement, the recording doesn't say which was this task's.
  const isOnlyCase = (branch: Branch) =>
    ![...taskBranches, ...unprobed].some((each) => each !== branch && each.kind === "block" && isSibling(each, branch));
  for (const branch of unprobed)
    if (taskBranches.has(structure.around(branch)[0]) && isOnlyCase(branch)) taskBranches.add(branch);
  // A task may go on in a branch that it entered long ago, such as the function around its loop.
  return [...taskBranches].filter((branch) => ran.has(branch));
}

function isSibling(a: Branch, b: Branch): boolean {
  return a.kind === b.kind && a.file === b.file && a.decidedAt === b.decidedAt;
}

/** Whether a line is a condition whose body never ran in the whole run, such as a check for a killed server. */
function isIdle({ structure, lines }: Recording, lineSteps: readonly RecordedStep[]): boolean {
  const bodies = lineSteps.flatMap(({ probe }) => (probe.kind === "test" ? structure.selectedBy(probe) : []));
  return bodies.some((branch) => branch.kind === "block" && branch.test!.isTrue && lines.countOf(branch) === 0);
}

/** A line shows the values of its last execution, so it also has that one's outcome. */
function outcomeOf({ outcome }: RanLine, lineSteps: readonly RecordedStep[]): RanLine["outcome"] {
  const tests = lineSteps.filter(({ probe }) => probe.kind === "test");
  const isRepeated = tests.length > 1 && tests.every(({ probe }) => probe === tests[0].probe);
  return outcome !== undefined && isRepeated ? (tests.at(-1)!.result as "true" | "false") : outcome;
}

/** Lookups in a table are listed first, because a reader can least guess their values. */
function isLookup({ text }: ProbedValue): number {
  return Number(/\.get\(|\[/.test(text));
}

function countTurns({ lines }: Recording, { file, line }: RanLine, branches: readonly Branch[]): number {
  const holds = (branch: Branch) =>
    branch.file === file &&
    [...branch.lines, ...(branch.moreLines ?? []), branch.test ? branch.decidedAt : 0].includes(line);
  return Math.min(...branches.filter(holds).map((branch) => lines.countOf(branch)));
}

function valuesOf(
  run: Recording,
  line: RanLine,
  lineSteps: readonly RecordedStep[],
  hasValues: (step: RecordedStep) => boolean,
): ProbedValue[] {
  const last = lineSteps.findLast(({ probe }) => probe.kind === "read");
  if (last === undefined || !hasValues(last)) return [];
  // The line ran several times in the turn, as in a loop over the requests of all clients, so its values may be another
  // task's.
  if (lineSteps.filter(({ probe, turn }) => probe === last.probe && turn === last.turn).length > 1) return [];
  const execution = run.lines.executionOf(last).filter((step) => lineSteps.includes(step));
  const values = run.lines.valuesOf(last.turn, line, execution).map((each) => withConstantName(run, last, each));
  return values.sort((a, b) => isLookup(b) - isLookup(a));
}

/**
 * Returns the lines of some branches in reading order, without prints and locks.
 *
 * @param steps give the lines their values and outcomes, if `hasValues` allows it
 */
export function listBranchLines(
  run: Recording,
  branches: readonly Branch[],
  steps: readonly RecordedStep[] = [],
  hasValues: (step: RecordedStep) => boolean = () => true,
): StepLine[] {
  const isInClutter = (branch: Branch) => CLUTTER.test(run.structure.functionOf(branch).name ?? "");
  // Make up a turn that ran only these branches, in the format that `linesOf` expects: `,3,7`.
  const numbers = branches.flatMap((branch) => (isInClutter(branch) ? [] : `,${run.code.branches!.indexOf(branch)}`));
  let isInClutterCall = false;
  return run.lines.linesOf({ ran: numbers.join(""), frames: [] }).flatMap((line): StepLine[] => {
    isInClutterCall = isClutter(line) || (isInClutterCall && line.part === "continuation");
    if (isInClutterCall) return [];
    const lineSteps = steps.filter(({ probe }) => probe.file === line.file && probe.line === line.line);
    const values = valuesOf(run, line, lineSteps, hasValues);
    const turns = countTurns(run, line, branches);
    const outcome = lineSteps.length === 0 || lineSteps.some(hasValues) ? outcomeOf(line, lineSteps) : undefined;
    return [{ ...line, outcome, values, turns, isIdle: isIdle(run, lineSteps) }];
  });
}

export function listStepLines(
  run: Recording,
  steps: readonly RecordedStep[],
  hasValues?: (step: RecordedStep) => boolean,
): StepLine[] {
  return listBranchLines(run, branchesOf(run, steps), steps, hasValues);
}
