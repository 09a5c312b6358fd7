/**
 * Checks and builds a course's kit, which is raftlab's sources with the course's own labs and settings laid over them.
 * course-kit.ts runs it as `course-build.js DRAFT COURSE SOURCE...`: DRAFT is the folder to build in, and each SOURCE
 * is a file of the course to type-check. The last line of its output is JSON: the first error in the course's files, or
 * null.
 */
import { join, relative } from "node:path";
import ts from "typescript";
import { isUsageError } from "../../base/usage-error";
import { describeMachineError } from "../../base/machine-error";
import { mistakeAt, toCodeMistake } from "../../base/mistake";
import { OUTPUTS, outputsOf } from "../../base/outputs";
import { SETTINGS_FILE } from "../../base/kit-root";
import { runCourseBundle, loadCourseSource, SOURCE_MAP_OPTIONS } from "../../grade/course-code";
import { objectionToShape } from "../../grade/settings";
import { buildOutputs, bundleInMemory } from "../bundling";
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

/** Type-checks the course's sources, which esbuild doesn't do. A type error could crash a grading or change a grade. */
function checkTypes(draft: string, sources: readonly string[]): void {
  if (sources.length === 0) return;
  const config: unknown = ts.readConfigFile(join(draft, "tsconfig.json"), (file) => ts.sys.readFile(file)).config;
  const { compilerOptions } = config as { compilerOptions: object };
  const lenient = { noUnusedLocals: false, noUnusedParameters: false, noImplicitAny: false, types: ["node"] };
  const more = { allowImportingTsExtensions: true, exactOptionalPropertyTypes: false, incremental: false };
  const { options } = ts.convertCompilerOptionsFromJson({ ...compilerOptions, ...lenient, ...more }, draft);
  const files = sources.filter((path) => !path.endsWith(".test.ts")).map((path) => join(draft, path));
  const program = ts.createProgram(files, {
    ...options,
    pathsBasePath: draft,
    configFilePath: join(draft, "tsconfig.json"),
  });
  for (const file of files.map((each) => program.getSourceFile(each)!)) {
    const [first] = program.getSemanticDiagnostics(file);
    if (first === undefined) continue;
    const { line } = file.getLineAndCharacterOfPosition(first.start ?? 0);
    const path = relative(draft, file.fileName).replaceAll("\\", "/");
    throw mistakeAt(path, line + 1, ts.flattenDiagnosticMessageText(first.messageText, "\n"));
  }
}

async function build([draft, course, ...sources]: readonly string[]): Promise<void> {
  throwIfSettingsError(course, objectionToShape(loadCourseSource(draft, SETTINGS_FILE)));
  const [{ text }] = await bundleInMemory(draft, ["course-check.js"], SOURCE_MAP_OPTIONS);
  checkTypes(draft, sources);
  throwIfSettingsError(course, runCourseBundle(text, draft).objection as string | undefined);
  const names = outputsOf("kit").filter((name) => !NOT_NEEDED.test(OUTPUTS[name].entry));
  await buildOutputs(draft, names, { logLevel: "silent" });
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
