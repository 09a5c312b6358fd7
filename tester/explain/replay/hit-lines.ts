/**
 * Turns the hits that a replay recorded for one task, such as a request's handler, into a listing of source lines with
 * their values. A listing of all lines that ran for an event would mix several tasks.
 *
 * A hit is one evaluation of a probe (an instrumented expression), and a branch is a function or a block of the
 * source.
 */
import type { Branch } from "../../engine/runtime/program";
import type { ProbedValue, RecordedHit } from "./probed";
import type { HitLine, RanLine } from "./ran-line";
import type { Recording } from "./recording";
import { readsOf } from "./flow";

/** The functions that every program has, and that decide nothing: prints, and the locks around the code. */
const CLUTTER = /^(d?(print|log)(f|ln)?|debug\w*|trace|r?(un)?lock)$/i;

/** Whether a line begins with a call of one of those. */
function isClutter({ text }: RanLine): boolean {
  const path = /^\s*(?:defer )?([\w.#]+)\(/.exec(text)?.[1].split(/[.#]+/);
  return path !== undefined && (/^(console|log|fmt)$/.test(path[0]) || CLUTTER.test(path.at(-1)!));
}

/** Returns the branches that hold the hits, that their conditions chose, or that ran inside these without a hit. */
function branchesOf({ code, structure, lines }: Recording, hits: readonly RecordedHit[]): Branch[] {
  const taskBranches = new Set<Branch>();
  for (const { probe, result } of hits) {
    const chosen = probe.kind === "test" ? structure.selectedBy(probe) : [];
    const taken = chosen.filter(({ test }) => `${test!.isTrue}` === result);
    for (const branch of [...structure.around(probe).slice(0, 1), ...taken]) taskBranches.add(branch);
  }
  const probed = new Set(structure.probes.map(({ within }) => code.branches![within ?? -1]));
  const ran = new Set([...new Set(hits.map(({ turn }) => turn))].flatMap((turn) => lines.branchesOf(turn)));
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
function isIdle({ structure, lines }: Recording, lineHits: readonly RecordedHit[]): boolean {
  const bodies = lineHits.flatMap(({ probe }) => (probe.kind === "test" ? structure.selectedBy(probe) : []));
  return bodies.some((branch) => branch.kind === "block" && branch.test!.isTrue && lines.countOf(branch) === 0);
}

/** A line shows the values of its last execution, so it also has that one's outcome. */
function outcomeOf({ outcome }: RanLine, lineHits: readonly RecordedHit[]): RanLine["outcome"] {
  const tests = lineHits.filter(({ probe }) => probe.kind === "test");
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
  lineHits: readonly RecordedHit[],
  hasValues: (hit: RecordedHit) => boolean,
): ProbedValue[] {
  const last = lineHits.findLast(({ probe }) => probe.kind === "read");
  if (last === undefined || !hasValues(last)) return [];
  // The line ran several times in the turn, as in a loop over the requests of all clients, so its values may be another
  // task's.
  if (lineHits.filter(({ probe, turn }) => probe === last.probe && turn === last.turn).length > 1) return [];
  const execution = run.lines.executionOf(last).filter((hit) => lineHits.includes(hit));
  const values = run.lines.valuesOf(last.turn, line, execution).map((each) => withConstantName(run, last, each));
  return values.sort((a, b) => isLookup(b) - isLookup(a));
}

/**
 * Returns the lines of some branches in reading order, without prints and locks.
 *
 * @param hits give the lines their values and outcomes, if `hasValues` allows it
 */
export function listBranchLines(
  run: Recording,
  branches: readonly Branch[],
  hits: readonly RecordedHit[] = [],
  hasValues: (hit: RecordedHit) => boolean = () => true,
): HitLine[] {
  const isInClutter = (branch: Branch) => CLUTTER.test(run.structure.functionOf(branch).name ?? "");
  // Make up a turn that ran only these branches, in the format that `linesOf` expects: `,3,7`.
  const numbers = branches.flatMap((branch) => (isInClutter(branch) ? [] : `,${run.code.branches!.indexOf(branch)}`));
  let isInClutterCall = false;
  return run.lines.linesOf({ ran: numbers.join(""), frames: [] }).flatMap((line): HitLine[] => {
    isInClutterCall = isClutter(line) || (isInClutterCall && line.part === "continuation");
    if (isInClutterCall) return [];
    const lineHits = hits.filter(({ probe }) => probe.file === line.file && probe.line === line.line);
    const values = valuesOf(run, line, lineHits, hasValues);
    const turns = countTurns(run, line, branches);
    const outcome = lineHits.length === 0 || lineHits.some(hasValues) ? outcomeOf(line, lineHits) : undefined;
    return [{ ...line, outcome, values, turns, isIdle: isIdle(run, lineHits) }];
  });
}

export function listHitLines(
  run: Recording,
  hits: readonly RecordedHit[],
  hasValues?: (hit: RecordedHit) => boolean,
): HitLine[] {
  return listBranchLines(run, branchesOf(run, hits), hits, hasValues);
}

const FIELD = /^[\w.#]+\.(\w+)$/;

/** Adds the name of the constant that was last assigned to a field, if the field still has that value at `hit`. */
export function withConstantName(run: Recording, hit: RecordedHit, read: ProbedValue): ProbedValue {
  const field = /^-?\d+$/.test(read.value) ? FIELD.exec(read.text)?.[1] : undefined;
  const write = field === undefined ? undefined : run.lastBefore(hit, run.structure.writersOf(field));
  if (write?.result !== read.value) return read;
  const assignment = new RegExp(`\\b${field}(?:: \\w+)? *[=:] *([A-Za-z_][\\w.]*) *(?:[;,}]|//|$)`);
  const name = assignment.exec(run.structure.textAt(write.probe))?.[1];
  // A compiler replaces an enum's member with its number, so the assignment reads nothing.
  const isConstant = name !== undefined && (/^[A-Z]/.test(name) || readsOf(run, write).length === 0);
  return isConstant ? { ...read, value: `${read.value} (${name})` } : read;
}
