/**
 * Carries out the plan of `raftlab upload`, which sends grades and report pages to Canvas or Moodle. Each student's
 * cell (her entry in the gradebook) is read just before it is written, and again afterward.
 */
import { groupBy } from "../base/group-by";
import { Failures } from "./failures";
import { mapInParallel } from "./in-parallel";
import type { Session } from "./open-service";
import { decide, type Result, type Step } from "./plan";
import type { OnProgress } from "./service";

/**
 * Sends the planned grades, and returns a new `Step` for each of those students. Its kind is `same` only if a fresh
 * reading shows that the platform has her mark (her points and report page). A failure gives the kind `held`, with its
 * reason.
 */
export async function uploadMarks(
  session: Session,
  plan: readonly Step[],
  results: ReadonlyMap<string, Result>,
  onProgress: OnProgress,
): Promise<Step[]> {
  const cells = plan.filter(({ kind }) => kind === "send").map(({ cell }) => cell);
  const failures = new Failures();
  const outcomes = new Map<string, Step>();
  // Members of a group take turns, because each one's write changes the others' cells.
  await mapInParallel([...groupBy(cells, (cell) => cell.group ?? cell).values()], async (members) => {
    for (const cell of members) {
      const hold = (error: unknown): Step => ({ cell, kind: "held", why: `failed: ${failures.explain(error)}` });
      outcomes.set(cell.user, await deliver(session, cell.user, results.get(cell.user)).catch(hold));
      onProgress(outcomes.size, cells.length);
    }
  });
  return cells.map(({ user }) => outcomes.get(user)!);
}

/** Every try starts by reading, so a write whose answer was lost isn't repeated. */
function deliver({ service, retry }: Session, user: string, result: Result | undefined): Promise<Step> {
  const check = async (): Promise<Step> => decide(await service.readCell(user), result, service.assignment);
  return retry(async () => {
    const before = await check();
    if (before.kind !== "send") return before;
    await service.save(user, before.mark);
    const after = await check();
    if (after.kind !== "send") return after;
    const { cell } = after;
    const found =
      cell.points === before.mark.points ? "shows another page or status" : `shows ${cell.points ?? "no grade"}`;
    return { cell, kind: "held", why: `failed: ${before.mark.points} was saved, but the platform ${found}` };
  });
}
