/** The grader's copies of the submissions. The old copies are set aside until the new grades are written. */
import { existsSync, lstatSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { withFile } from "../../base/machine-error";
import { makeFolder } from "../../base/make-folder";
import type { Backup } from "./backup";
import type { IsOfSubmission } from "./unlisted-outputs";

const COPIES = "submissions";

export class Copies {
  readonly path: string;
  private readonly aside: string;

  /**
   * Sets the old copies aside. If an interrupted command already did so, keeps that backup and discards the newer
   * copies.
   */
  constructor(folder: string) {
    this.path = join(folder, COPIES);
    this.aside = `${this.path}.before`;
    if (existsSync(this.aside)) rmSync(this.path, { recursive: true, force: true });
    else if (existsSync(this.path) && lstatSync(this.path).isDirectory())
      withFile(this.path, () => renameSync(this.path, this.aside));
  }

  /** Restores the old copies, unless {@link settle} has been called. */
  restore(): void {
    if (!existsSync(this.aside)) return;
    rmSync(this.path, { recursive: true, force: true });
    renameSync(this.aside, this.path);
  }

  /**
   * Moves the old copies that have changed to `backup`. Files that belong to no submission are put back where they
   * were.
   */
  settle(backup: Backup, isOfSubmission: IsOfSubmission): void {
    if (!existsSync(this.aside)) return;
    makeFolder(this.path);
    for (const name of readdirSync(this.aside)) {
      const [old, now] = [join(this.aside, name), join(this.path, name)];
      if (isContainedIn(old, now)) continue;
      if (existsSync(now) || isOfSubmission(name)) backup.move(old, `${COPIES}/${name}`);
      else renameSync(old, now);
    }
    rmSync(this.aside, { recursive: true });
  }
}

/** Returns whether `other` contains an identical copy of every file in `one`. */
function isContainedIn(one: string, other: string): boolean {
  if (!existsSync(other)) return false;
  const [first, second] = [lstatSync(one), lstatSync(other)];
  if (first.isFile() && second.isFile()) return readFileSync(one).equals(readFileSync(other));
  if (!first.isDirectory() || !second.isDirectory()) return false;
  return readdirSync(one).every((name) => isContainedIn(join(one, name), join(other, name)));
}
