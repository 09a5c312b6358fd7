/** For tests: a disk that can fill. */
import { execFileSync } from "node:child_process";
import { mkdirSync, rmSync, statfsSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** A file system of its own in memory. */
export class SmallDisk {
  private constructor(readonly folder: string) {}

  /** @param size as mount has it, `16m` for example. @returns `undefined` where nothing may be mounted: only root may */
  static mount(folder: string, size: string): SmallDisk | undefined {
    mkdirSync(folder);
    try {
      execFileSync("mount", ["-t", "tmpfs", "-o", `size=${size}`, "raftlab-test", folder], { stdio: "ignore" });
      return new SmallDisk(folder);
    } catch {
      return undefined;
    }
  }

  /** Changes how it is mounted: `size=16m` or `ro`. */
  remount(option: string): void {
    execFileSync("mount", ["-o", `remount,${option}`, this.folder]);
  }

  /** Leaves only so much space. */
  fill(leftBytes: number): void {
    const { bavail, bsize } = statfsSync(this.folder);
    try {
      writeFileSync(this.filler, Buffer.alloc(Math.max(0, bavail * bsize - leftBytes)));
    } catch {
      // Somebody else has filled it meanwhile.
    }
  }

  /** Takes back what {@link fill} took. */
  empty(): void {
    rmSync(this.filler, { force: true });
  }

  unmount(): void {
    execFileSync("umount", [this.folder]);
  }

  private get filler(): string {
    return join(this.folder, "filler");
  }
}
