/** Starts watch mode again when the tests or the settings change. They are built into the running program. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join, relative } from "node:path";
import { courseFolder, kitRoot, projectRoot, SETTINGS_FILE } from "../../../base/kit-root";
import { system } from "../../../base/platform/system";
import { line } from "../../../base/text/shown";
import { listFiles } from "../../../build/course-sources/list-files";
import { readImportedFiles } from "../../../build/installed/imported-packages";
import { EXIT } from "../../../run/outcome";
import { say, whenPrinted } from "../../say";
import { stampOf } from "../watched-sources";

const POLL_MS = 1_000;

/** A handout's tester has no labs/. Its tests are fixed, and those beside it are only copies to read. */
function hasSources(): boolean {
  return existsSync(join(kitRoot(), "labs"));
}

/** Returns undefined if the files can't be read, as with a broken link. The next build then says why. */
function stampOfTests(): string | undefined {
  const root = projectRoot();
  try {
    const sources = listFiles(root, "labs").filter((path) => /\.([cm]?[jt]s|json)$/.test(path));
    const packages = readImportedFiles(kitRoot()).map((file) => relative(root, file));
    return stampOf(root, [SETTINGS_FILE, ...sources, ...packages]);
  } catch {
    return undefined;
  }
}

/** Returns the program that builds before it runs. In a course, that is the one that the user has started. */
function launcher(): string {
  return courseFolder() === undefined ? join(kitRoot(), "tester/build/raftlab.cjs") : process.argv[1];
}

/** Windows can't replace a process, so there the old one waits for the new one. */
function startAgain(): never {
  const args = [launcher(), ...process.argv.slice(2)];
  if (system.name !== "Windows") process.execve!(process.execPath, [process.execPath, ...args]);
  process.exit(spawnSync(process.execPath, args, { stdio: "inherit" }).status ?? EXIT.unknown);
}

export class Reloader {
  private readonly loaded = hasSources() ? stampOfTests() : undefined;
  private seen = this.loaded;

  /** @param onChanged is called once for each change */
  constructor(onChanged: () => void) {
    if (!hasSources()) return;
    setInterval(() => {
      const before = this.seen;
      this.seen = stampOfTests();
      if (this.seen !== before) onChanged();
    }, POLL_MS).unref();
  }

  get isStale(): boolean {
    return hasSources() && stampOfTests() !== this.loaded;
  }

  /** Builds the tests, and runs the command again. It returns only if they have an error, or have changed meanwhile. */
  async reload(signal: AbortSignal, release: () => void): Promise<void> {
    this.seen = stampOfTests();
    say(line`\nThe tests have changed. Loading them ...`);
    await new Promise<void>(whenPrinted);
    const { status } = spawnSync(process.execPath, [launcher(), "list"], { stdio: ["ignore", "ignore", "inherit"] });
    // A Ctrl-C during the build arrives only now.
    await new Promise((resolve) => setTimeout(resolve, 10));
    if (signal.aborted || stampOfTests() !== this.seen) return;
    if (status !== 0) return say(line`Waiting for a change in the tests.`);
    release();
    if (process.stdin.isTTY) process.stdin.setRawMode(false);
    startAgain();
  }
}
