/** An installed raftlab runs nothing itself: it hands over to the kit that it has built for the course. */
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { builtPath, type OutputName } from "../../base/outputs";
import { findCourse } from "./find-course";

/**
 * Returns what a built file of the course's kit exports. Returns undefined where the running kit is the right one: in a
 * checkout, a handout, a bundle, and a course's kit.
 * @throws UsageError if there is no course, or a file of it has a mistake
 */
export function builtForCourse(name: OutputName): unknown {
  const kit = kitRoot();
  const builder = join(kit, builtPath("course-kit.js"));
  if (!existsSync(builder)) return undefined;
  const course = findCourse({ kit, program: resolve(process.argv[1] ?? "script"), cwd: process.cwd() });
  if (course === undefined) return undefined;
  const load = createRequire(builder);
  const { kitOfCourse } = load(builder) as { kitOfCourse(kit: string, course: string): string };
  return load(join(kitOfCourse(kit, course), builtPath(name)));
}
