/**
 * Carries out the plan of `raftlab upload`, which sends grades and report pages to Canvas or Moodle. Each student's
 * cell (her entry in the gradebook) is read just before it is written, and again afterward.
 */
import { Failures } from "./failures";
import { mapInParallel } from "./in-parallel";
import type { Session } from "./open-service";
import { pointsOnPage } from "./page-name";
import { decide, planUpload, type Decision, type Upload } from "./plan";
import type { Cell, Mark, OnProgress } from "./service";

/**
 * Sends the planned grades, and returns a new `Decision` for each of those students. Its kind is `same` only if a fresh
 * reading shows that the platform has her mark (her points and report page). A failure gives the kind `held`, with its
 * reason.
 *
 * @throws UsageError if another upload is sending, because each student would get her page twice
 */
export async function uploadMarks(
  session: Session,
  plan: readonly Decision[],
  upload: Upload,
  onProgress: OnProgress,
): Promise<Decision[]> {
  const lock = upload.log.lock();
  try {
    return await sendAll(session, plan, upload, onProgress);
  } finally {
    lock.release();
  }
}

async function sendAll(
  session: Session,
  plan: readonly Decision[],
  upload: Upload,
  onProgress: OnProgress,
): Promise<Decision[]> {
  const cells = plan.filter(({ kind }) => kind === "send").map(({ cell }) => cell);
  const failures = new Failures();
  const outcomes = new Map<string, Decision>();
  // Members of a group take turns, because each one's write changes the others' cells.
  await mapInParallel([...Map.groupBy(cells, (cell) => cell.group ?? cell).values()], async (members) => {
    const group = plan.map(({ cell }) => cell).filter(({ group }) => group !== undefined && group === members[0].group);
    let checked: Promise<Decision[]> | undefined;
    for (const cell of members) {
      try {
        const decision = (await (checked ??= checkGroup(session, group, upload))).find(
          (each) => each.cell.user === cell.user,
        );
        outcomes.set(
          cell.user,
          decision && decision.kind !== "send" ? decision : await deliver(session, cell.user, upload),
        );
      } catch (error) {
        outcomes.set(cell.user, { cell, kind: "held", why: `failed: ${failures.explain(error)}` });
      }
      onProgress(outcomes.size, cells.length);
    }
  });
  return cells.map(({ user }) => outcomes.get(user)!);
}

/** Plans again for a group that gets one grade. The first write gives all members their points, so all are logged. */
async function checkGroup({ service }: Session, group: readonly Cell[], upload: Upload): Promise<Decision[]> {
  const decisions = planUpload(await mapInParallel(group, ({ user }) => service.readCell(user)), upload);
  for (const decision of decisions)
    if (decision.kind === "send") upload.log.add({ user: decision.cell.user, page: decision.mark.page?.name ?? "" });
  return decisions;
}

/** Every try starts by reading, so a write whose answer was lost isn't repeated. */
function deliver({ service, retry }: Session, user: string, upload: Upload): Promise<Decision> {
  return retry(async () => {
    const before = decide(await service.readCell(user), upload);
    if (before.kind !== "send") return before;
    const { points, page, keepsFeedback } = before.mark;
    upload.log.add({ user, page: page?.name ?? "" });
    await service.save(user, withHistory(before.mark, before.cell, upload));
    const cell = await service.readCell(user);
    const stamp = keepsFeedback ? undefined : cell.unseen?.stamp;
    upload.log.add({ user, page: page?.name ?? "", stamp, hasArrived: cell.points === points });
    const after = decide(cell, upload);
    if (after.kind !== "send") return after;
    const found = cell.points === points ? "shows another page or status" : `shows ${cell.points ?? "no grade"}`;
    return { cell, kind: "held", why: `failed: ${points ?? "no grade"} was saved, but the platform ${found}` };
  });
}

/** Her page tells of a change only if she could see the page before it. */
function withHistory(mark: Mark, { pages, hiddenUntil }: Cell, { assignment }: Upload): Mark {
  const { page } = mark;
  const seenPoints = hiddenUntil === undefined ? pointsOnPage(pages.at(-1), assignment.maximum) : undefined;
  return { ...mark, page: page && { name: page.name, read: () => page.read(seenPoints) } };
}
