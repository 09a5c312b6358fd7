/**
 * Builds a course's kit, which is the installed raftlab package combined with the course's own labs and settings, into
 * a folder named after the hash of its sources. The folder appears atomically and never changes, so two commands can
 * run at once, and an edit can't affect a grading in progress.
 *
 * Loading a course's files at run time would save the build. But each sandbox would have to read them, and a handout
 * would need a second way to find them. The package ships its built programs (link-course.ts) and what it knows about
 * its own files (../precomputed.ts), so a course bundles only labs/, and parses, hashes and type-checks only its own.
 */
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { without } from "../../base/lists";
import { removeAll } from "../../base/disk";
import { hasEnded } from "../../base/platform/scratch-folder";
import { builtPath, COURSE_NOTES } from "../../base/outputs";
import { COURSE_KITS } from "../../base/kit-root";
import { MachineError } from "../../base/fault";
import { makeFolder } from "../../base/make-folder";
import { checkIsOutsideHandouts } from "../../base/private-files";
import { readJson } from "../../base/read-text";
import { shownLine } from "../../base/text/shown";
import { systemCode } from "../../base/machine-error";
import { UsageError } from "../../base/usage-error";
import { rename } from "../../base/platform/rename.cjs";
import { readImportedFiles } from "./imported-packages";
import { Overlay } from "./overlay";
import { describeStrays } from "./stray-files";

const HOST = hostname().replace(/\W/g, "-");

/**
 * Matches the name of an in-use marker or an unfinished build. Captures the kit's hash, and the owner's host and
 * process id.
 */
const PROCESS_ENTRY = /^(\w+)\.([\w-]*)\.(\d+)\.(?:user|draft)$/;

/** A process on another machine counts as running, because there is no way to check it. */
function isRunning(host: string, pid: number): boolean {
  return host !== HOST || !hasEnded(pid);
}

/** Prevents other commands from removing a kit while this process runs. A read-only folder needs no marker. */
function markAsUsed(folder: string): void {
  const mark = `${folder}.${HOST}.${process.pid}.user`;
  try {
    writeFileSync(mark, "");
    process.once("exit", () => rmSync(mark, { force: true }));
  } catch (error) {
    if (!["EROFS", "EACCES", "EPERM"].includes(systemCode(error) ?? "")) throw error;
  }
}

/** Removes the kits that no process uses, and the leftovers of killed processes. */
function removeUnused(kits: string): void {
  const names = readdirSync(kits);
  const owned = names.flatMap((name) => {
    const [, hash, host, pid] = PROCESS_ENTRY.exec(name) ?? [];
    return hash !== undefined && isRunning(host, Number(pid)) ? [name, hash] : [];
  });
  for (const name of without(names, owned)) {
    // Rename the kit first, so that no command finds a half-deleted one.
    const gone = join(kits, `gone.${HOST}.${process.pid}.draft`);
    try {
      rename(join(kits, name), gone, { patienceMs: 0 });
      removeAll(gone);
    } catch {
      // Another command removed it first, or Windows is holding a file open. The next build tries again.
    }
  }
}

/**
 * Builds in a child process, because esbuild's plugins are asynchronous and `require("raftlab/kit")` is synchronous.
 */
function runBuild(kit: string, args: readonly string[]): void {
  const program = join(kit, builtPath("course-build.js"));
  const { status, signal, stdout, stderr, error } = spawnSync(process.execPath, [program, ...args], {
    encoding: "utf8",
  });
  if (error !== undefined) throw error;
  if (status !== 0) throw new MachineError(`The course can't be built here: ${stderr.trim() || signal}`);
  // The result is the last line, after anything that the course's code printed.
  const mistake = JSON.parse(stdout.slice(stdout.lastIndexOf("\n"))) as string | null;
  if (mistake !== null) throw new UsageError(mistake);
}

/**
 * Returns the folder of the course's built kit. Prints the notes about its settings and unused files on every call.
 *
 * @param kit the folder of the installed package
 * @throws UsageError if a file of the course has an error
 */
export function kitOfCourse(kit: string, course: string): string {
  checkIsOutsideHandouts(course);
  const overlay = new Overlay(kit, course);
  const folder = buildKitIfMissing(kit, course, overlay);
  for (const note of [...(readJson(folder, COURSE_NOTES) as string[]), ...describeStrays(course)])
    process.stderr.write(`Note: ${shownLine(note)}\n`);
  return folder;
}

function buildKitIfMissing(kit: string, course: string, overlay: Overlay): string {
  const kits = join(course, COURSE_KITS);
  let folder = join(kits, overlay.hash());
  makeFolder(kits);
  markAsUsed(folder);
  if (existsSync(folder)) return folder;
  const draft = `${folder}.${HOST}.${process.pid}.draft`;
  try {
    overlay.writeTo(draft);
    runBuild(kit, [draft, course, ...overlay.labSources()]);
    folder = join(kits, overlay.hash(readImportedFiles(draft)));
    markAsUsed(folder);
    rename(draft, folder);
  } catch (error) {
    // Another command may have built the same kit in the meantime.
    if (!existsSync(folder)) throw error;
  } finally {
    removeAll(draft);
  }
  removeUnused(kits);
  return folder;
}
