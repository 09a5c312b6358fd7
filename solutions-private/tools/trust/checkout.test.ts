import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { writeWholeFile } from "../../../tester/base/whole-file";
import { readCheckout } from "./checkout";
import { PAGE_FILE } from "./page";

const SETTINGS = ["-c", "user.name=Ada", "-c", "user.email=ada@example.org", "-c", "commit.gpgsign=false"];

test("a campaign records the commit, and whether any file but its own has changed", () =>
  inScratchFolder((kit) => {
    const git = (...args: string[]): string =>
      execFileSync("git", [...SETTINGS, ...args], { cwd: kit, encoding: "utf8" }).trim();
    expect(readCheckout(kit)).toBeNull();
    git("init", "--quiet");
    expect(readCheckout(kit)).toBeNull();

    git("commit", "--allow-empty", "--message", "first");
    const commit = git("rev-parse", "HEAD");
    writeWholeFile(join(kit, PAGE_FILE), "a new page");
    expect(readCheckout(kit)).toEqual({ commit, hasChanges: false });

    writeWholeFile(join(kit, "labs", "law.ts"), "");
    expect(readCheckout(kit)).toEqual({ commit, hasChanges: true });
    expect(readCheckout(join(kit, "labs"))).toBeNull();
  }));
