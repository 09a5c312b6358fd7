/** The folder `earlier/N`, in which a command backs up the files that it replaces. */
import { copyFileSync, existsSync, readdirSync, renameSync } from "node:fs";
import { dirname, join } from "node:path";
import { withFile } from "../../base/machine-error";
import { makeFolder } from "../../base/make-folder";

const EARLIER = "earlier";

/** One command's backup folder. It is created with the next free number when the first file is backed up. */
export class Backup {
  /** The backup folder, or undefined if nothing has been backed up. */
  path: string | undefined;

  constructor(private readonly folder: string) {}

  copy(path: string): void {
    const place = this.placeOf(path);
    if (!existsSync(place)) withFile(place, () => copyFileSync(join(this.folder, path), place));
  }

  /** Moves a file or a folder into the backup, under `path`. */
  move(from: string, path: string): void {
    const place = this.placeOf(path);
    withFile(place, () => renameSync(from, place));
  }

  private placeOf(path: string): string {
    this.path ??= this.next();
    const place = join(this.path, path);
    makeFolder(dirname(place));
    return place;
  }

  private next(): string {
    const all = join(this.folder, EARLIER);
    const numbers = (existsSync(all) ? readdirSync(all) : []).filter((name) => /^\d{1,9}$/.test(name)).map(Number);
    return join(all, String(Math.max(0, ...numbers) + 1));
  }
}
