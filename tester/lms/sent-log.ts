/**
 * A graded folder's record of what `raftlab upload` has sent from it. It tells this folder's grades from those of
 * another copy or of a person, and it knows the pages that the platform doesn't show.
 */
import { join } from "node:path";
import { FolderLock } from "../base/folder-lock";
import { getOrInsert } from "../base/get-or-insert";
import { appendUploads, readUploads, UPLOADS_FILE, type UploadEntry } from "../grade/folder/uploads-file";
import { hasPointsOf, parsePageName } from "./page-name";
import type { Cell, Mark } from "./service";

/** `nobody` has never graded her, whereas a `person` may also have cleared her grade. */
export type Grader = "nobody" | "this folder" | "another folder" | "person";

function disagreementOf({ user, version, points }: Cell, mark: Mark): string {
  return JSON.stringify([user, version, points, mark.points]);
}

export class SentLog {
  private readonly byUser: Map<string, UploadEntry[]>;

  /** The grades by hand that an upload has reported. */
  private readonly kept: ReadonlySet<string | undefined>;

  constructor(private readonly out: string) {
    const all = [...readUploads(out).values()].flat();
    this.byUser = Map.groupBy(
      all.filter(({ kept }) => !kept),
      ({ user }) => user,
    );
    this.kept = new Set(all.map(({ kept }) => kept));
  }

  addKept(cell: Cell, mark: Mark): void {
    appendUploads(this.out, [{ user: cell.user, page: mark.page.name, kept: disagreementOf(cell, mark) }]);
  }

  /** Whether the instructor was told of this grade by hand, and has left it alone. */
  isKept(cell: Cell, mark: Mark): boolean {
    return this.kept.has(disagreementOf(cell, mark));
  }

  /** @throws UsageError if another upload is sending from this folder */
  lock(): FolderLock {
    return FolderLock.take(join(this.out, `${UPLOADS_FILE}.lock`));
  }

  /** @param outcome what a reading after the write has shown */
  add(cell: Cell, mark: Mark, outcome: Partial<UploadEntry> = {}): void {
    const { user, version, pages, isPenalized, dueMs = 0 } = cell;
    const penalizedFromMs = isPenalized && !mark.isFinal ? dueMs : undefined;
    this.append({ user, page: mark.page.name, attached: pages.at(-1) ?? "", version, penalizedFromMs, ...outcome });
  }

  /** Records that her correction is over. */
  addRestored(user: string): void {
    this.append({ ...this.lastOf(user)!, frozenStage: undefined });
  }

  private append(entry: UploadEntry): void {
    appendUploads(this.out, [entry]);
    this.entriesOf(entry.user).push(entry);
  }

  lastOf(user: string): UploadEntry | undefined {
    return this.entriesOf(user).at(-1);
  }

  /** Returns who has put the cell into its present state. @param maximum the assignment's */
  graderOf(cell: Cell, maximum: number): Grader {
    const { user, points, pages, formerPoints } = cell;
    if (points === undefined) {
      const wasGraded = pages.length > 0 || !!this.entriesOf(user).findLast(({ hasArrived }) => hasArrived)?.page;
      return wasGraded && formerPoints === undefined ? "person" : "nobody";
    }
    if (this.latestOf(cell).some(({ page }) => hasPointsOf(page, points, maximum))) return "this folder";
    return hasPointsOf(pages.at(-1), points, maximum) ? "another folder" : "person";
  }

  /**
   * Adds to a cell what the platform doesn't show. A page replaces all feedback files, so it waits if someone else may
   * have attached one.
   */
  complete(cell: Cell): Cell {
    const { user, unseen } = cell;
    if (unseen === undefined) return cell;
    const entries = this.entriesOf(user);
    const known = entries.findLast((each) => (each.attached ?? each.hasArrived ?? each.stamp) !== undefined);
    const attached = known?.attached ?? known?.page;
    const isUntouched = unseen.stamp === "" || unseen.stamp === entries.findLast(({ stamp }) => stamp)?.stamp;
    return {
      ...cell,
      points: unseen.hasPoints ? parsePageName(entries.at(-1)?.page)?.points : cell.points,
      pages: attached && unseen.stamp !== "" ? [attached] : [],
      pageWaitsUntil: cell.pageWaitsUntil ?? (isUntouched ? undefined : cell.hiddenUntil),
    };
  }

  /** Returns the entries whose points she may have now: none from before her newest page, or before an arrival. */
  private latestOf({ user, pages }: Cell): UploadEntry[] {
    const entries = this.entriesOf(user);
    const shown = pages.at(-1);
    const shownAt = entries.findLastIndex(({ page }) => page === shown);
    const arrivedAt = entries.findLastIndex(({ hasArrived }) => hasArrived);
    const latest = entries.slice(Math.max(0, shownAt, arrivedAt));
    return shown === undefined || shownAt >= 0 ? latest : latest.filter(({ attached }) => attached === shown);
  }

  private entriesOf(user: string): UploadEntry[] {
    return getOrInsert(this.byUser, user, () => []);
  }
}
