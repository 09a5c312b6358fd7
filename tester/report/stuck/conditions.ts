/** Finds the condition that turned a node away from a line. */
import type { Branch } from "../../engine/realm/program";
import type { Report } from "../branches/probed";
import type { Outline, Spot } from "./outline";
import { placeOf, timeOf, type Period, type Timed } from "./period";
import type { Blocker } from "./waits";

/** A decision on the way to a spot. It leads away if `detour` runs, or if the loop `skipped` ends without a pass. */
type Fork = ({ detour: Branch; skipped?: undefined } | { skipped: Branch; detour?: undefined }) & { endsLoop?: true };

/** Every program skips itself in a loop over the peers. */
const SKIPS_ITSELF = /^[^&|]*[=!]==? [\w.#]*\b(me|self)\b[^&|]*$|^[^&|]*\b(me|self) [=!]==? [^&|]*$/;

function leaves(outline: Outline, { file, lines }: Branch, how: RegExp): boolean {
  return lines.some((line) => how.test(outline.textAt({ file, line })));
}

/** Returns the decisions that can keep `branch` from running, once the branch around it runs. */
function forksAt(outline: Outline, branch: Branch, own: readonly Branch[]): Fork[] {
  const blocks = own.filter(({ kind }) => kind === "block");
  if (branch.kind === "rest") {
    const earlier = blocks.filter(
      (each) => each.decidedAt >= branch.decidedAt && own.indexOf(each) < own.indexOf(branch),
    );
    return earlier.filter((each) => leaves(outline, each, /\b(return|continue)\b/)).map((detour) => ({ detour }));
  }
  if (!outline.isLoop(branch)) {
    const isOther = (each: Branch): boolean =>
      each !== branch && each.test !== undefined && each.test.id === branch.test?.id;
    return own.filter(isOther).map((detour) => ({ detour }));
  }
  const loopOf = (each: Branch): Branch | undefined => outline.around(each).find((outer) => outline.isLoop(outer));
  const exits = blocks.filter(
    (each) =>
      each !== branch &&
      outline.around(each).includes(branch) &&
      leaves(outline, each, loopOf(each) === branch && each.test ? /\b(return|break)\b/ : /\breturn\b/),
  );
  return [{ skipped: branch }, ...exits.map((detour) => ({ detour, endsLoop: true as const }))];
}

/** Returns the decisions on the way to a spot within its function, the nearest first. */
function forksBefore(outline: Outline, { branch }: Spot): Fork[] {
  const around = outline.around(branch);
  const own = outline.branchesIn(around.at(-1)!);
  return around.slice(0, -1).flatMap((each) => forksAt(outline, each, own));
}

/** Returns the last evaluation of a condition in a turn that had this result. */
function evaluationOf(
  period: Period,
  { turn }: Timed,
  { file, decidedAt }: Branch,
  result: boolean,
): Report[] | undefined {
  return period.run.lines
    .executionsOf(turn, { file, line: decidedAt })
    .findLast((reports) => reports.some((each) => each.probe.kind === "test" && each.result === String(result)));
}

function blockerIn(period: Period, timed: Timed, { detour, skipped, endsLoop }: Fork, spot: Spot): Blocker | undefined {
  const branch = detour ?? skipped;
  const place = { file: branch.file, line: branch.decidedAt };
  if (period.hasRun(timed.turn, branch) !== (branch === detour)) return undefined;
  if (SKIPS_ITSELF.test(period.outline.textAt(place))) return undefined;
  const result = detour?.test?.isTrue ?? false;
  const execution = evaluationOf(period, timed, branch, result);
  if (skipped !== undefined && execution === undefined) return undefined;
  const when = `At ${timeOf(timed)}, ${period.name}`;
  if (endsLoop || branch.test === undefined) {
    const exit = { file: branch.file, line: branch.lines.at(-1) ?? branch.line };
    const says = `${when} ${endsLoop ? "left its loop" : `didn't reach ${placeOf(spot)}, because it left`} at ${placeOf(exit)}.`;
    return { ...period.hitAt(timed, exit, 0.5), kind: "condition", says };
  }
  const hit = period.hitAt(timed, place, 0.5, execution);
  const says =
    spot.line === place.line || period.hasRun(timed.turn, spot.branch)
      ? `${when} found the condition at ${placeOf(place)} ${result}.`
      : `${when} didn't reach ${placeOf(spot)}, because the condition at ${placeOf(place)} was ${result}.`;
  return { ...hit, line: { ...hit.line, outcome: `${result}` }, kind: "condition", says };
}

/**
 * Returns the nearest decision that led away from one of the spots, in the first of the turns in which any did.
 *
 * @param isOfLoops whether to look only at decisions that end a loop
 */
export function conditionBefore(
  period: Period,
  spots: readonly Spot[],
  turns: readonly Timed[],
  isOfLoops = false,
): Blocker | undefined {
  const all = spots.flatMap((spot) => forksBefore(period.outline, spot).map((fork) => ({ spot, fork })));
  const forks = all.filter(({ fork }) => !isOfLoops || fork.endsLoop || fork.skipped);
  for (const timed of turns)
    for (const { spot, fork } of forks) {
      const blocker = blockerIn(period, timed, fork, spot);
      if (blocker !== undefined) return blocker;
    }
  return undefined;
}
