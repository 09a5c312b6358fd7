/** Asks git which commit a campaign measures. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { EVIDENCE_FILE, POINTS_FILE, WALKS_FILE, type Checkout } from "./evidence";
import { README_FILE } from "./headline";
import { PAGE_FILE } from "./page";

/** A campaign writes these files itself, so they don't count as changes when it continues. */
const OWN_FILES = [EVIDENCE_FILE, POINTS_FILE, WALKS_FILE, PAGE_FILE, README_FILE];

/** Returns git's output, or undefined if git fails or isn't installed. */
function git(cwd: string, ...args: string[]): string | undefined {
  const { status, stdout } = spawnSync("git", args, { cwd, encoding: "utf8" });
  return status === 0 ? stdout.trim() : undefined;
}

/** Returns null if git can't tell, or if the kit is only a folder in some other repository. */
export function readCheckout(kit: string): Checkout | null {
  if (!existsSync(join(kit, ".git"))) return null;
  const commit = git(kit, "rev-parse", "HEAD");
  const excluded = OWN_FILES.map((file) => `:(exclude)${file}`);
  const changes = git(kit, "status", "--porcelain", "--untracked-files=all", "--", ...excluded);
  if (commit === undefined || changes === undefined) return null;
  return { commit, hasChanges: changes !== "" };
}
