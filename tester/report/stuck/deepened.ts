/** Follows a condition to the variable that decided it. */
import type { NodeId } from "../../engine/trace/event";
import type { Report } from "../branches/probed";
import { turnsOf } from "./blocker";
import { conditionBefore } from "./conditions";
import { placeOf, type Period } from "./period";
import { waitBefore, type Blocker } from "./waits";

/**
 * Returns the last operand that an expression read, if that is a boolean. With `&&` and `||`, it decides the result.
 */
function decidingRead(execution: readonly Report[] = []): Report | undefined {
  const read = execution.findLast(({ probe }) => probe.kind === "read");
  return /^(true|false)$/.test(read?.result ?? "") ? read : undefined;
}

/** Moves to the line that computed a local variable. */
function definitionOf(period: Period, blocker: Blocker, name: string): Blocker {
  const { file, line, within } = blocker.line;
  const sets = period.outline.spotsOf(new RegExp(String.raw`\b${name.replace(/\d+$/, "")}\d*(: \w+)? :?=(?!=)`));
  const set = sets.findLast((spot) => spot.file === file && spot.line < line && spot.line > within.line);
  if (set === undefined || !period.hasRun(blocker.turn, set.branch)) return blocker;
  const execution = period.run.lines.executionsOf(blocker.turn, set).at(-1);
  const timed = { turn: blocker.turn, event: period.run.events[blocker.n] };
  const moved = { ...blocker, ...period.hitAt(timed, set, 0.3, execution), says: blocker.says };
  const next = decidingRead(execution)?.probe.text ?? "";
  return /^\w+$/.test(next) ? definitionOf(period, moved, next) : moved;
}

/** Moves to what kept a flag from being reset. */
function resetOf(period: Period, blocker: Blocker, { probe, result }: Report, peer: NodeId | undefined): Blocker {
  const [, flag] = /\.(#?\w+)(?:\[.*\]|\.has\(.*\))?$/.exec(probe.text) ?? [];
  if (flag === undefined) return blocker;
  const opposite = result === "true" ? "false" : "true";
  const resets = period.outline.spotsOf(new RegExp(String.raw`\.${flag}(\[.*\])? = ${opposite}|\.${flag}\.delete\(`));
  // The flag may have been set long before it mattered, and the check of the flag itself isn't the answer.
  const life = period.since(period.life[0].n);
  const others = turnsOf(life, peer).flatMap((turn) => conditionBefore(life, resets, [turn]) ?? []);
  const cause =
    others.find(({ line }) => line.line !== blocker.line.line) ?? waitBefore(period, resets, period.openWaits());
  if (cause === undefined) return blocker;
  // A flag that is rightly set while a request is under way shouldn't hold back the next one for long.
  return {
    ...(cause.kind === "wait" ? blocker : cause),
    says: `${probe.text} was ${result} at ${placeOf(blocker.line)}. ${cause.says}`,
  };
}

/** If a variable decided a condition, goes on to the line that computed it, or to what kept a flag from being reset. */
export function deepened(period: Period, blocker: Blocker | undefined, peer?: NodeId): Blocker | undefined {
  const read = blocker?.kind === "condition" ? decidingRead(blocker.execution) : undefined;
  if (blocker === undefined || read === undefined) return blocker;
  const { text } = read.probe;
  return /^\w+$/.test(text) ? definitionOf(period, blocker, text) : resetOf(period, blocker, read, peer);
}
