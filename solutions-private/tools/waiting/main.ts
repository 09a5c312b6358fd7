/** `make bench`: compares how long users wait with this kit and with an older one. See docs/internals/speed.md. */
import { chmodSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { availableParallelism, cpus, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { UsageError } from "../../../tester/base/usage-error";
import { COMMITS } from "../../../tester/released/commits";
import { EXIT } from "../../../tester/run/outcome";
import { say } from "../commands";
import { finished } from "../timer";
import { commands } from "./commands";
import { type Bench, type Figure } from "./figure";
import { floodingProgram } from "./flood";
import { gradeInGo, oneGrade, wholeClass } from "./grading";
import { playground } from "./playground";
import { firstFailure, kitTests, labInGo, labParts } from "./rows";
import { comparedLine, HEAD_LINE, pageTable } from "./tables";
import { turnsASecond } from "./turns";

/** The last release. */
const BEFORE = Object.values(COMMITS).at(-1)!;

const ROWS = {
  lab: labParts,
  failure: firstFailure,
  commands,
  flood: floodingProgram,
  go: labInGo,
  grade: oneGrade,
  turns: turnsASecond,
  class: wholeClass,
  "go-grade": gradeInGo,
  playground,
  test: kitTests,
};
type RowName = keyof typeof ROWS;

export interface WaitingOptions extends Omit<Bench, "kits" | "scratch"> {
  /** A built checkout of the older commit, to use instead of a new clone. */
  old?: string;
}

/**
 * Clones and builds the older commit. It installs all packages now, so that `raftlab grade` doesn't do so while it is
 * timed.
 */
async function olderKit(scratch: string): Promise<string> {
  const kit = join(scratch, BEFORE);
  await finished(["git", "clone", "--quiet", "--no-checkout", kitRoot(), kit], scratch, /^$/);
  await finished(["git", "checkout", "--quiet", "--detach", BEFORE], kit, /^$/);
  await finished(["make", "build"], kit);
  await finished(["make", "test-2a"], kit, /^Lab 2A/m);
  return kit;
}

function rowNamed(name: string): RowName {
  if (Object.hasOwn(ROWS, name)) return name as RowName;
  throw new UsageError(`There is no row "${name}". The rows are ${Object.keys(ROWS).join(", ")}.`);
}

/** Prints each row when it is done. */
export async function measureWaiting(asked: readonly string[], options: WaitingOptions): Promise<number> {
  const names = new Set((asked.length === 0 ? Object.keys(ROWS) : asked).map(rowNamed));
  const missing = [options.old, options.impl, options.go, options.class, options.failing, options.baseline].find(
    (folder) => folder !== undefined && !existsSync(folder),
  );
  if (missing !== undefined) throw new UsageError(`There is no file or folder ${missing}.`);
  const scratch = mkdtempSync(join(tmpdir(), "raftlab-bench-"));
  // Under root, the strict sandbox runs as another user, who must be able to read the kits in here.
  chmodSync(scratch, 0o755);
  process.once("exit", () => rmSync(scratch, { recursive: true, force: true, maxRetries: 3 }));
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(EXIT.unknown));
  say(
    `Node ${process.versions.node}, ${availableParallelism()} x ${cpus()[0]?.model ?? "?"}`,
    `Times are medians: of ${options.rounds} rounds for a lab part, and of ${options.wrong} buggy programs for a failure.`,
    "CPU time covers the whole machine.",
    `The older kit is ${options.old ?? BEFORE}.`,
    "",
    HEAD_LINE,
  );
  const old = options.old === undefined ? await olderKit(scratch) : resolve(options.old);
  const bench = { ...options, scratch, kits: [old, kitRoot()] as const };
  const figures: Figure[] = [];
  for (const name of names)
    for await (const figure of ROWS[name](bench)) {
      say(comparedLine(figure));
      if ("values" in figure && figure.unit !== "turns") figures.push(figure);
    }
  say("", "For docs/internals/speed.md:", "", ...pageTable(figures));
  return EXIT.pass;
}
