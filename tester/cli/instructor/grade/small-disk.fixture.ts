/** Test helper: a small disk that can be filled. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, statfsSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** A separate in-memory file system. */
export class SmallDisk {
  private constructor(readonly folder: string) {}

  /** Returns undefined if mounting fails, as it does without root. `size` uses the syntax of mount, such as `16m`. */
  static mount(folder: string, size: string): SmallDisk | undefined {
    mkdirSync(folder);
    try {
      execFileSync("mount", ["-t", "tmpfs", "-o", `size=${size}`, "raftlab-test", folder], { stdio: "ignore" });
      return new SmallDisk(folder);
    } catch {
      return undefined;
    }
  }

  static canMount(): boolean {
    const folder = mkdtempSync(join(tmpdir(), "mount-"));
    const disk = SmallDisk.mount(join(folder, "disk"), "4k");
    disk?.unmount();
    rmSync(folder, { recursive: true });
    return disk !== undefined;
  }

  /** Changes a mount option, such as `size=16m` or `ro`. */
  remount(option: string): void {
    execFileSync("mount", ["-o", `remount,${option}`, this.folder]);
  }

  /** Fills the disk until only `leftBytes` are free. */
  fill(leftBytes: number): void {
    const { bavail, bsize } = statfsSync(this.folder);
    try {
      writeFileSync(this.filler, Buffer.alloc(Math.max(0, bavail * bsize - leftBytes)));
    } catch {
      // Another process has filled the disk in the meantime.
    }
  }

  /** Frees the space that {@link fill} used. */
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
