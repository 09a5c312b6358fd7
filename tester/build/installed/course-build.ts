/**
 * Checks and builds a course's kit, which is raftlab's sources with the course's own labs and settings laid over them.
 * course-kit.ts runs it as `course-build.js DRAFT COURSE SOURCE...`: DRAFT is the folder to build in, and each SOURCE
 * is a file of the course to type-check. The last line of its output is JSON: the first error in the course's files, or
 * null.
 */
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { isUsageError, UsageError } from "../../base/usage-error";
import { describeMachineError } from "../../base/machine-error";
import { toCodeMistake } from "../../base/mistake";
import { builtPath, COURSE_NOTES, OUTPUTS, outputsOf } from "../../base/outputs";
import { kitRoot, SETTINGS_FILE } from "../../base/kit-root";
import { runCourseBundle, loadCourseSource, SOURCE_MAP_OPTIONS } from "../../grade/course-code";
import { objectionToShape } from "../../grade/settings";
import { buildOutputs, bundleInMemory } from "../bundling";
import { describeUnusedFiles } from "../course-sources/lab-files";
import { mistakeInSettings } from "./whole-settings";
import { optimizeLate } from "../../base/platform/optimize-late";

/** Entry points that a course's kit doesn't need, because it neither runs jest nor builds another course. */
const NOT_NEEDED = /^tester\/(dev|cli\/(jest|own)|build\/installed)\//;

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

async function build([draft, course, ...sources]: readonly string[]): Promise<void> {
  const typed = checkTypes(
    draft,
    sources.filter((path) => !path.endsWith(".test.ts")),
  );
  // An error from bundling is clearer, so it comes first.
  typed.catch(() => undefined);
  throwIfSettingsError(course, objectionToShape(loadCourseSource(draft, SETTINGS_FILE)));
  const [{ text }] = await bundleInMemory(draft, ["course-check.js"], SOURCE_MAP_OPTIONS);
  const names = outputsOf("kit").filter((name) => !NOT_NEEDED.test(OUTPUTS[name].entry));
  await buildOutputs(draft, names, { logLevel: "silent" });
  await typed;
  throwIfSettingsError(course, runCourseBundle(text, draft).objection as string | undefined);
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
