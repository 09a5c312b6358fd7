/**
 * An installed raftlab package doesn't run commands itself. It delegates to the course's kit, a copy of raftlab that it
 * builds with the course's own labs and settings (course-kit.ts).
 */
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { builtPath, type OutputName } from "../../base/outputs";
import { MachineError } from "../../base/fault";
import { kitRoot } from "../../base/kit-root";
import type { WarmChecker } from "../../run/gate/warm-checker";
import { isForAnotherSystem } from "../packages.cjs";
import { findCourse } from "./find-course";

/**
 * Returns the exports of a built file of the course's kit. Returns undefined if the running kit is already the right
 * one, as in a checkout, a handout, a bundle or a course's kit.
 *
 * @throws UsageError if there is no course, or one of its files has an error
 */
export function loadFromCourseKit(name: OutputName): unknown {
  const kit = kitRoot();
  const builder = join(kit, builtPath("course-kit.js"));
  if (!existsSync(builder)) return undefined;
  const course = findCourse({ kit, program: resolve(process.argv[1] ?? "script"), cwd: process.cwd() });
  if (course === undefined) return undefined;
  // A handout would install them now. But this program is itself in node_modules.
  if (isForAnotherSystem(kit))
    throw new MachineError("The course's packages were installed for another system. Run npm ci in its folder.");
  const load = createRequire(builder);
  const { kitOfCourse } = load(builder) as { kitOfCourse(kit: string, course: string): string };
  return load(join(kitOfCourse(kit, course), builtPath(name)));
}

/** The exports of cli.js. */
export interface Cli {
  main(checker?: WarmChecker): void;
  reportError(error: unknown): number;
}

/**
 * Runs the command. In a course folder, it uses the kit that was built for that course. Help and `init` need no course.
 *
 * @param loadOwn loads this kit's commands, which a course doesn't need
 * @param startChecker starts a type checker for them
 */
export function startCommand(loadOwn: () => Cli, startChecker?: () => WarmChecker | undefined): void {
  const [first = "help", ...rest] = process.argv.slice(2);
  const needsNoCourse = ["help", "init"].includes(first) || isHelpOrVersion([first, ...rest]);
  try {
    const cli = needsNoCourse ? undefined : (loadFromCourseKit("cli.js") as Cli | undefined);
    const checker = needsNoCourse || cli !== undefined ? undefined : startChecker?.();
    (cli ?? loadOwn()).main(checker);
  } catch (error) {
    process.exitCode = loadOwn().reportError(error);
  }
}

/** Returns whether the arguments ask for help or for the version. */
export function isHelpOrVersion(args: readonly string[]): boolean {
  return args.some((word) => /^(-[hV]|--help|--version)$/.test(word));
}
