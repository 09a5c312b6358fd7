/**
 * Finds the condition that kept a stuck node from reaching some code (the target), in the replay of a failed run.
 *
 * A branch is a function or a block of the source, a probe is an instrumented expression, and a turn is a node's
 * handling of one event.
 */
import type { Branch, Probe } from "../../engine/runtime/program";
import { readsOf } from "../replay/flow";
import type { LoggedTurn } from "../replay/logged-turns";
import { endOfPath } from "../replay/names";
import type { RecordedHit } from "../replay/probed";
import type { ProgramStructure } from "../replay/program-structure";
import type { Recording } from "../replay/recording";
import { isKind } from "../search-lists";
import type { BlockingHit } from "./waits";

/** A condition on the way to a target, and the result that leads away from it. */
interface Fork {
  branch: Branch;
  result: boolean;
  /** Whether it ends a loop that holds the target. */
  endsLoop?: boolean;
}

/** Returns the decisions that can keep `branch` from running, once the branch around it runs. */
function forksAt(structure: ProgramStructure, branch: Branch): Fork[] {
  const own = structure.branchesIn(structure.functionOf(branch));
  const isLoop = structure.isLoop(branch);
  const isExit = (each: Branch) => {
    // A "rest" branch is the code that follows a statement which may exit early, so the earlier returns and continues
    // can skip it.
    if (branch.kind === "rest")
      return (
        each.decidedAt >= branch.decidedAt &&
        own.indexOf(each) < own.indexOf(branch) &&
        each.controls?.some(isKind("return", "continue"))
      );
    return isLoop && structure.around(each).includes(branch) && each.controls?.some(isKind("return", "break"));
  };
  const exits = own.filter((each) => each.kind === "block" && isExit(each));
  return [
    ...(branch.test === undefined ? [] : [{ branch, result: !branch.test.isTrue, endsLoop: isLoop }]),
    ...exits.map((exit) => ({ branch: exit, result: exit.test?.isTrue === true, endsLoop: isLoop })),
  ];
}

/**
 * Whether a condition is like `peer === this.me`. Every program skips itself in a loop over the peers, so that is never
 * the cause.
 */
function skipsItself(run: Recording, test: RecordedHit): boolean {
  const reads = readsOf(run, test);
  return reads.length === 2 && reads.some(({ probe }) => /^(me|self|id)$/.test(endOfPath(probe)));
}

/** Returns the hit at which a turn took this fork away from the target, or undefined if it didn't. */
function blockingHitIn(
  run: Recording,
  turn: LoggedTurn,
  { branch, result }: Fork,
  target: Probe,
): BlockingHit | undefined {
  const hasRun = run.lines.branchesOf(turn).includes(branch);
  const hits = run.lines.hitsOf(turn);
  const tests = run.structure.testsOf(branch);
  const isReached = run.lines.branchesOf(turn).includes(run.structure.around(target)[0]);
  // The exit has no condition of its own, as in a `case` or a `catch`, so point to its last line.
  if (branch.test === undefined) {
    const exit = { file: branch.file, line: branch.lines.at(-1) ?? branch.line };
    const remark = { kind: "exited", turn, target, exit } as const;
    return hasRun && !isReached ? { ...run.hitAtLine(turn, exit), kind: "condition", remark } : undefined;
  }
  const test = hits.findLast(({ probe, result: actual }) => tests.includes(probe) && actual === `${result}`);
  // A loop that has made a pass ends in the ordinary way.
  if (test === undefined || skipsItself(run, test) || (hasRun && run.structure.isLoop(branch))) return undefined;
  const isMissed = target.line !== test.probe.line && !isReached;
  return { ...test, kind: "condition", remark: { kind: "condition", test, target: isMissed ? target : undefined } };
}

/**
 * Returns the nearest decision that led away from one of the targets, in the first of the turns in which any did.
 *
 * @param onlyLoopExits whether to look only at decisions that end a loop
 */
export function findBlockingCondition(
  run: Recording,
  targets: readonly Probe[],
  turns: readonly LoggedTurn[],
  onlyLoopExits = false,
): BlockingHit | undefined {
  const { structure } = run;
  const forks = targets
    .flatMap((target) =>
      structure.around(target).flatMap((each) => forksAt(structure, each).map((fork) => ({ target, fork }))),
    )
    .filter(({ fork }) => !onlyLoopExits || fork.endsLoop);
  for (const turn of turns)
    for (const { target, fork } of forks) {
      const blocking = blockingHitIn(run, turn, fork, target);
      if (blocking !== undefined) return blocking;
    }
  return undefined;
}
