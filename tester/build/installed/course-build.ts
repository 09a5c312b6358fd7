/**
 * Checks and builds a course's kit, which is raftlab's sources with the course's own labs and settings laid over them.
 * course-kit.ts runs it as `course-build.js DRAFT COURSE SOURCE...`: DRAFT is the folder to build in, and each SOURCE
 * is a file of the course to type-check. The last line of its output is JSON: the first error in the course's files, or
 * null.
 */
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { isUsageError, UsageError } from "../../base/usage-error";
import { describeMachineError } from "../../base/machine-error";
import { toCodeMistake } from "../../base/mistake";
import { builtPath, COURSE_NOTES, outputsOfCourse } from "../../base/outputs";
import { kitRoot, SETTINGS_FILE } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import { runCourseBundle, loadCourseSource } from "../../grade/course-code";
import { objectionToShape } from "../../grade/settings";
import { bundleInMemory } from "../bundling";
import { describeUnusedFiles, findLabs } from "../course-sources/lab-files";
import { LICENSES, Licenses } from "../licenses";
import { IMPORTED_PACKAGES } from "./imported-packages";
import { CourseLinker, needsCourse } from "./link-course";
import { mistakeInSettings } from "./whole-settings";
import { optimizeLate } from "../../base/platform/optimize-late";

/**
 * Throws `objection`, if any, as a settings error. The line number is that of the setting or name that the message
 * mentions.
 */
function throwIfSettingsError(course: string, objection: string | undefined): void {
  if (objection === undefined) return;
  // A message may start with a setting's path, as in `grading.late: …`, and may quote a name. These are the words to
  // find in the file.
  const path = /^(\S+): /.exec(objection)?.[1].split(".") ?? [];
  const name = /"(.+?)"/.exec(objection)?.slice(1) ?? [];
  const words = /Unrecognized/.test(objection) || path.length === 0 ? [...path, ...name] : path;
  throw mistakeInSettings(course, words, objection);
}

async function checkTypes(draft: string, sources: readonly string[]): Promise<void> {
  if (sources.length === 0) return;
  const worker = new Worker(join(kitRoot(), builtPath("course-types.js")), { workerData: [draft, ...sources] });
  const [mistake] = (await once(worker, "message")) as [string | undefined];
  if (mistake !== undefined) throw new UsageError(mistake);
}

/** Turns the draft's copies of the package's outputs into the course's own. */
async function writeOutputs(draft: string, settings: object): Promise<CourseLinker> {
  const parts = findLabs(draft);
  const licenses = new Licenses(draft);
  const linker = await CourseLinker.of(draft, parts, settings, licenses.plugin);
  for (const file of outputsOfCourse().map((name) => join(draft, builtPath(name)))) {
    const program = readFileSync(file);
    if (needsCourse(program)) writeFileSync(file, linker.link(program.toString()));
  }
  const computed = await bundleInMemory(draft, ["settings.js", "hashes.json"], { logLevel: "silent" }, parts);
  for (const { path, contents } of computed) writeFileSync(path, contents);
  writeFileSync(join(draft, builtPath(LICENSES)), licenses.text(readText(draft, builtPath(LICENSES))));
  return linker;
}

async function build([draft, course, ...sources]: readonly string[]): Promise<void> {
  const typed = checkTypes(
    draft,
    sources.filter((path) => !path.endsWith(".test.ts")),
  );
  // An error from bundling is clearer, so it comes first.
  typed.catch(() => undefined);
  const settings = loadCourseSource(draft, SETTINGS_FILE);
  throwIfSettingsError(course, objectionToShape(settings));
  const linker = await writeOutputs(draft, settings);
  writeFileSync(join(draft, IMPORTED_PACKAGES), linker.importedFiles.join("\n"));
  await typed;
  const check = linker.link(readText(kitRoot(), builtPath("course-check.js"))) + linker.sourceMap;
  throwIfSettingsError(course, runCourseBundle(check, draft).objection as string | undefined);
  writeFileSync(join(draft, COURSE_NOTES), JSON.stringify(describeUnusedFiles(draft)));
}

optimizeLate();
build(process.argv.slice(2)).then(
  () => process.stdout.write("\nnull"),
  (thrown: unknown) => {
    const error = toCodeMistake(thrown);
    if (isUsageError(error)) {
      process.stdout.write(`\n${JSON.stringify(error.message)}`);
      return;
    }
    process.stderr.write(describeMachineError(error) ?? String(error));
    process.exitCode = 1;
  },
);
