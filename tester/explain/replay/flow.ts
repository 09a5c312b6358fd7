/**
 * Traces data and control flow backward through the replay of a failed run, to find the code behind a mistake. A hit
 * is one read, write, call or condition that the replay recorded. From a hit, it finds the hits that produced its
 * values, the conditions that let it run, and the call that led to it. It pairs a read with a write by their last name
 * and their value, so it needs no identities of objects.
 *
 * A hit's `probe` is its place in the source, its `result` is the value as text (empty if it wasn't recorded), and its
 * `turn` is the handling of one event in which it ran. `pathOf` splits an expression into names: `this.log[i].term`
 * gives `this`, `log` and `term`.
 */
import { PROBE_REPORTS_MAX } from "../../engine/runtime/wire";
import type { Probe } from "../../engine/runtime/program";
import { builtField, isMessage, pathOf, targetOf, endOfPath } from "./names";
import type { RecordedHit } from "./probed";
import type { Recording } from "./recording";

const INPUTS_MAX = 40;

function inTurnOf({ turn }: RecordedHit, other: RecordedHit | undefined): RecordedHit | undefined {
  return other?.turn === turn ? other : undefined;
}

/** Returns the call of the function in which a hit ran, if that call was in the same turn. */
export function callerOf(run: Recording, hit: RecordedHit | undefined): RecordedHit | undefined {
  const enclosing = hit && run.structure.functionAround(hit.probe);
  return enclosing?.name === undefined
    ? undefined
    : inTurnOf(hit!, run.lastBefore(hit!, run.structure.callersOf(enclosing)));
}

/** Returns the calls that a hit's thread has made in its turn to reach it, innermost first. */
export function callersOf(run: Recording, hit: RecordedHit): RecordedHit[] {
  const call = callerOf(run, hit);

  return call === undefined || run.structure.hasControl(call.probe, "go") ? [] : [call, ...callersOf(run, call)];
}

/** Returns the conditions in a hit's own function that let it run, the nearest first. */
function guardsOf(run: Recording, hit: RecordedHit): RecordedHit[] {
  const { structure } = run;
  const own = structure.around(hit.probe);
  const outer = own.at(-1)?.name === undefined ? structure.around(own.at(-1) ?? {}) : [];
  return [...own, ...outer].flatMap((branch) => {
    const test = run.lastBefore(hit, structure.testsOf(branch));
    if (test === undefined || branch.test === undefined) return test ?? [];
    // A probe reports only a limited number of times in a turn. So in a long loop, the last report may be of an earlier
    // iteration, and its values would mislead. Position -1 keeps the place but drops the values.
    const passes = run.lines.hitsOf(test.turn).filter(({ probe }) => probe === test.probe);
    const isOwn = test.result === `${branch.test.isTrue}` && test !== passes.at(PROBE_REPORTS_MAX - 1);
    return isOwn ? test : { ...test, position: -1 };
  });
}

/** Returns the conditions that let a hit run, in its function and in its callers, the nearest first. */
export function conditionsOf(run: Recording, hit: RecordedHit | undefined): RecordedHit[] {
  return hit === undefined ? [] : [...guardsOf(run, hit), ...conditionsOf(run, callerOf(run, hit))];
}

/**
 * Returns the hit that decided that `hit` should run. That is the hit itself, unless it is in a helper that several
 * places call. Then it is the call.
 */
export function findDecidingHit(run: Recording, hit: RecordedHit | undefined): RecordedHit | undefined {
  const caller = callerOf(run, hit);
  const isHelper =
    caller !== undefined && run.structure.callersOf(run.structure.functionAround(hit!.probe)!).length > 1;
  return isHelper && guardsOf(run, hit!).length <= 1 ? findDecidingHit(run, caller) : hit;
}

/** Returns the values that a hit's statement read. */
export function readsOf(run: Recording, hit: RecordedHit): RecordedHit[] {
  return run.lines.executionOf(hit).filter(({ probe }) => probe.kind === "read");
}

/** Returns the hit that produced a value that was read: the end of a function, a write, or a call that passed it. */
export function sourceOf(run: Recording, read: RecordedHit): RecordedHit | undefined {
  const { structure } = run;
  const path = pathOf(read.probe);
  const enclosing = structure.functionAround(read.probe);
  const previous: RecordedHit | undefined = run.lines.hitsOf(read.turn)[read.position - 1];
  const callee = previous && structure.functionAround(previous.probe);
  // The read is the result of a call, so the value comes from the called function's last hit.
  if (callee !== enclosing && callee?.name === path.at(-1)) return previous;
  // Otherwise try, in order: a write to the field, an assignment to the variable, and the call that passed it as a
  // parameter.
  const setsVariable = (probe: Probe) =>
    probe.kind !== "field" &&
    targetOf(probe).length === 1 &&
    [enclosing, undefined].includes(structure.functionAround(probe));
  const isParameter = enclosing !== undefined && structure.textAt(enclosing).split(/\W+/).includes(path[0]);
  return (
    writerOf(run, read) ??
    run.lastBefore(read, structure.findProbes(path[0], setsVariable)) ??
    (isParameter ? callerOf(run, read) : run.lastBefore(read, structure.writersOf(path[0])))
  );
}

/** Returns the last write to the field that a hit read, or else to the object that holds that field. */
export function writerOf(run: Recording, read: RecordedHit): RecordedHit | undefined {
  const path = pathOf(read.probe);
  for (const name of path.slice(1).reverse()) {
    const assigned = isMessage(path[0]) ? [] : run.structure.writersOf(name);
    const writes =
      assigned.length > 0 ? assigned : run.structure.findProbes(name, (probe) => builtField(probe) === name);
    // An element of an array, or a field of one of many objects, is recognized by its value.
    const agrees = ({ result }: RecordedHit) => name !== path.at(-1) || result === "" || result === read.result;
    const writer = run.lastBefore(read, writes, agrees);
    if (writer !== undefined) return writer;
  }
  return undefined;
}

/** Returns the reads from which a hit's values were computed, following variables and calls within its turn. */
export function inputsOf(run: Recording, hit: RecordedHit): RecordedHit[] {
  const inputs = new Set(readsOf(run, hit));
  for (const read of inputs) {
    const source = inputs.size < INPUTS_MAX ? inTurnOf(hit, sourceOf(run, read)) : undefined;
    for (const each of source === undefined ? [] : readsOf(run, source)) inputs.add(each);
  }
  return [...inputs];
}

/** Returns the fields of a server's state that some reads name, in order. */
export function fieldsIn({ structure }: Recording, reads: readonly RecordedHit[]): string[] {
  const paths = reads.map(({ probe }) => pathOf(probe)).filter(([root]) => !isMessage(root));
  return [...new Set(paths.flatMap((path) => path.findLast((name) => structure.writersOf(name).length > 0) ?? []))];
}

/** Returns the fields of a server's state from which the values of some hits were computed. */
export function fieldsBehind(run: Recording, hits: readonly RecordedHit[]): string[] {
  return fieldsIn(
    run,
    hits.flatMap((hit) => inputsOf(run, hit)),
  );
}

/**
 * Returns the hit that chose the number that a write stores. If the write only copies a parameter, as in
 * `setCommit(n)`, that is the call, and otherwise the write itself.
 */
export function findChoosingHit(run: Recording, write: RecordedHit | undefined): RecordedHit | undefined {
  const reads = write === undefined ? [] : readsOf(run, write);
  // A value that equals one of the statement's reads was copied rather than computed. That includes taking the larger
  // of two values.
  const isComputed = write?.result !== "" && !reads.some(({ result }) => result === write?.result);
  const isNumericVariable = ({ probe, result }: RecordedHit) =>
    pathOf(probe).length === 1 && /^\d+$/.test(result) && !write!.probe.text.includes(`[${probe.text}]`);
  const copied = isComputed ? undefined : reads.findLast(isNumericVariable);
  const source = copied && sourceOf(run, copied);
  return source?.probe.kind === "call" ? findChoosingHit(run, { ...source, result: copied!.result }) : write;
}

/** Follows a value that is only passed to a function, to the hit at which that function reads it. */
export function useOf(run: Recording, read: RecordedHit): RecordedHit {
  const calls = run.lines.executionOf(read).filter(({ probe }) => probe.kind === "call");
  const names = calls.map(({ probe }) => endOfPath(probe));
  const isUse = ({ probe, result }: RecordedHit) =>
    result === read.result &&
    pathOf(probe).length === 1 &&
    names.includes(run.structure.functionAround(probe)?.name ?? "");
  return (
    run.lines
      .hitsOf(read.turn)
      .slice(read.position + 1)
      .find(isUse) ?? read
  );
}
