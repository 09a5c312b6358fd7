/**
 * Carries out the plan of `raftlab upload`, which sends grades and report pages to Canvas or Moodle. Each student's
 * cell (her entry in the gradebook) is read just before it is written, and again afterward. Her page follows only once
 * her points have been read back, because a platform may take one and silently drop the other.
 */
import { Failures, mapInParallel } from "./in-parallel";
import type { Session } from "./open-service";
import { pointsOnPage } from "./page-name";
import { decide, isPenalizedTwice, planUpload, type Decision, type Upload } from "./plan";
import type { Cell, Mark, OnProgress, Service } from "./service";
import type { SentLog } from "./sent-log";

/** Returns the students' cells, after it has completed any correction that an earlier upload left halfway. */
export async function readCells({ service }: Session, log: SentLog, onProgress: OnProgress): Promise<Cell[]> {
  const cells = await service.listCells(onProgress);
  const lock = log.lock();
  return mapInParallel(cells, (cell) => withStageRestored(service, cell, log)).finally(() => lock.release());
}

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

/**
 * A correction takes a released grade out of the gradebook for a moment. If an upload stopped then, this puts the grade
 * back, whatever else is decided for her, and returns her cell as it is then.
 */
async function withStageRestored(service: Service, cell: Cell, log: SentLog): Promise<Cell> {
  const { user, isInReview } = cell;
  const stage = log.lastOf(user)?.frozenStage;
  if (stage === undefined) return cell;
  if (isInReview) await service.restoreStage!(user, log.complete(cell).points, stage);
  const restored = isInReview ? await service.readCell(user) : cell;
  if (!restored.isInReview) log.addRestored(user);
  return restored;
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
        outcomes.set(cell.user, decision && decision.kind !== "send" ? decision : await deliver(session, cell, upload));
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
  for (const decision of decisions) if (decision.kind === "send") upload.log.add(decision.cell, decision.mark);
  return decisions;
}

/** Every try starts by reading, so a write whose answer was lost isn't repeated. */
function deliver({ service, retry }: Session, planned: Cell, upload: Upload): Promise<Decision> {
  return retry(async () => {
    let decision = decide(await withStageRestored(service, await service.readCell(planned.user), upload.log), upload);
    if (decision.kind !== "send") return decision;
    const { points, keepsFeedback } = decision.mark;
    const mark = withHistory(decision.mark, planned, upload);
    // Only the write with the page waives the platform's penalty, which would meanwhile lower points that came first.
    const takesOneWrite = decision.cell.takesOneWrite || isPenalizedTwice(decision.cell, mark);
    if (keepsFeedback || (decision.cell.points !== points && !takesOneWrite)) {
      decision = await write(service, decision.cell, { ...mark, sendsPage: false }, upload);
      if (decision.kind !== "send" || decision.cell.points !== points || decision.mark.keepsFeedback)
        return confirm(decision, points);
    }
    return confirm(await write(service, decision.cell, { ...mark, sendsPage: true }, upload), points);
  });
}

/** Writes once, and decides on a new reading. Even a failed write is logged, because it may have arrived. */
async function write(
  service: Service,
  before: Cell,
  mark: Mark & { sendsPage: boolean },
  upload: Upload,
): Promise<Decision> {
  const { user, pages } = before;
  let attached = pages.at(-1);
  let cell: Cell;
  const frozenStage = mark.sendsPage ? undefined : before.frozenStage;
  upload.log.add(before, mark, { frozenStage });
  try {
    await (mark.sendsPage ? service.save(user, mark) : service.savePoints(user, mark.points));
    if (mark.sendsPage) attached = mark.page.name;
  } finally {
    cell = await service.readCell(user);
    upload.log.add(before, mark, {
      attached: (cell.unseen ? attached : cell.pages.at(-1)) ?? "",
      stamp: mark.keepsFeedback ? undefined : cell.unseen?.stamp,
      hasArrived: cell.points === mark.points,
      frozenStage: cell.isInReview ? frozenStage : undefined,
    });
  }
  return decide(cell, upload);
}

/** After a write, anything that is still to be sent has failed. */
function confirm(decision: Decision, points: number): Decision {
  if (decision.kind !== "send" && decision.kind !== "needs consent") return decision;
  const { cell } = decision;
  const found = cell.points === points ? "shows another page or status" : `shows ${cell.points ?? "no grade"}`;
  return { cell, kind: "held", why: `failed: ${points} was saved, but the platform ${found}` };
}

/** Her page tells of a change only if she could see the page before it. */
function withHistory(mark: Mark, { pages, hiddenUntil }: Cell, { assignment }: Upload): Mark {
  const { page } = mark;
  const seenPoints = hiddenUntil === undefined ? pointsOnPage(pages.at(-1), assignment.maximum) : undefined;
  return { ...mark, page: { name: page.name, read: () => page.read(seenPoints) } };
}
