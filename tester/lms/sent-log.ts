/**
 * A graded folder's record of what `raftlab upload` has sent from it. It tells this folder's grades from those of
 * another copy, and it knows the pages that the platform doesn't show.
 */
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { FolderLock } from "../base/folder-lock";
import { getOrInsert } from "../base/get-or-insert";
import { withFile } from "../base/machine-error";
import { tryParseJson } from "../base/text/json";
import { parsePageName } from "./page-name";
import type { Cell } from "./service";

const entrySchema = z.object({
  user: z.string(),
  /** The name of the grade's page, even if only its points were sent. It is "" for a grade that was taken back. */
  page: z.string(),
  /** Set once unseen feedback was replaced by this page: the cell's stamp just afterward. */
  stamp: z.string().optional(),
  /** Set once its points were read back. They have then replaced those of all earlier entries. */
  hasArrived: z.boolean().optional(),
});

type Entry = z.infer<typeof entrySchema>;

export class SentLog {
  private readonly file: string;
  private readonly byUser = new Map<string, Entry[]>();

  constructor(out: string) {
    this.file = join(out, "uploads.jsonl");
    const text = existsSync(this.file) ? withFile(this.file, () => readFileSync(this.file, "utf8")) : "";
    // A kill may have cut a line short. Its grade was never sent.
    for (const line of text.split("\n")) {
      const { data } = entrySchema.safeParse(tryParseJson(line));
      if (data !== undefined) this.entriesOf(data.user).push(data);
    }
  }

  /** @throws UsageError if another upload is sending from this folder */
  lock(): FolderLock {
    return FolderLock.take(`${this.file}.lock`);
  }

  add(entry: Entry): void {
    withFile(this.file, () => appendFileSync(this.file, `\n${JSON.stringify(entry)}`));
    this.entriesOf(entry.user).push(entry);
  }

  /** Returns the pages whose points may have arrived, oldest first. */
  pagesOf(user: string): string[] {
    return this.entriesOf(user).map(({ page }) => page);
  }

  /** Returns the pages whose points the last upload may have left: her newest one, or later ones that are waiting. */
  latestOf({ user, pages }: Cell): (string | undefined)[] {
    const sent = this.pagesOf(user);
    const shownAt = sent.lastIndexOf(pages.at(-1)!);
    const arrivedAt = this.entriesOf(user).findLastIndex(({ hasArrived }) => hasArrived);
    return [...(shownAt < 0 ? [pages.at(-1)] : []), ...sent.slice(Math.max(0, shownAt, arrivedAt))];
  }

  /**
   * Adds to a cell what the platform doesn't show. A page replaces all feedback files, so it waits if someone else may
   * have attached one.
   */
  complete(cell: Cell): Cell {
    const { user, unseen } = cell;
    if (unseen === undefined) return cell;
    const attached = this.entriesOf(user).findLast(({ stamp }) => stamp !== undefined);
    const isUntouched = unseen.stamp === "" || unseen.stamp === attached?.stamp;
    return {
      ...cell,
      points: unseen.hasPoints ? parsePageName(this.pagesOf(user).at(-1))?.points : cell.points,
      pages: attached?.page && unseen.stamp !== "" ? [attached.page] : [],
      pageWaitsUntil: cell.pageWaitsUntil ?? (isUntouched ? undefined : cell.hiddenUntil),
    };
  }

  private entriesOf(user: string): Entry[] {
    return getOrInsert(this.byUser, user, () => []);
  }
}
