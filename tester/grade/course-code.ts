/** Loads a course's own code, and reports any error in it as a file, a line and a one-sentence message. */
import { createRequire, SourceMap, type SourceMapPayload, type SourceMapping } from "node:module";
import { join, posix } from "node:path";
import { compileFunction } from "node:vm";
import { buildSync, type BuildOptions } from "esbuild";
import { BUILT } from "../base/outputs";
import { isUsageError, UsageError } from "../base/usage-error";
import { mistakeAt, toCodeMistake } from "../base/mistake";

/** The bundler options for course code. The source map traces an exception back to the line in the course's source. */
export const SOURCE_MAP_OPTIONS = {
  sourcemap: "inline",
  sourcesContent: false,
  logLevel: "silent",
} satisfies BuildOptions;

/** The bundle's file name in stack traces. */
const BUNDLE_NAME = "course-code";

/** Returns the innermost stack frame that is in the course's own files. */
function findCourseFrame(stack: string, code: string): { file: string; line: number } | undefined {
  const payload = Buffer.from(code.slice(code.lastIndexOf("base64,") + "base64,".length), "base64").toString();
  const map = new SourceMap(JSON.parse(payload) as SourceMapPayload);
  return [...stack.matchAll(new RegExp(`${BUNDLE_NAME}:(\\d+):(\\d+)`, "g"))]
    .map(([, line, column]) => map.findEntry(Number(line) - 1, Number(column) - 1) as Partial<SourceMapping>)
    .map(({ originalSource = "", originalLine = 0 }) => ({
      file: posix.join(BUILT, originalSource),
      line: originalLine + 1,
    }))
    .find(({ file }) => !/^(tester\/|\.|labs\/(labs|course)\.ts)|node_modules\//.test(file));
}

/**
 * Runs a bundle as if it were in the build output folder of `root`, and returns its exports. Build it with
 * {@link
 * SOURCE_MAP_OPTIONS}.
 *
 * @throws UsageError if the course's code throws
 */
export function runCourseBundle(code: string, root: string): Record<string, unknown> {
  const folder = join(root, BUILT);
  const module = { exports: {} };
  const run = compileFunction(code, ["module", "require", "__dirname"], { filename: BUNDLE_NAME });
  try {
    Reflect.apply(run, undefined, [module, createRequire(join(folder, BUNDLE_NAME)), folder]);
    return { ...module.exports };
  } catch (error) {
    const { stack = "", message = String(error) } = Object(error) as Partial<Error>;
    const place = findCourseFrame(stack, code);
    if (place !== undefined) throw mistakeAt(place.file, place.line, message);
    throw isUsageError(error) ? error : new UsageError(`The course can't be loaded: ${message}`);
  }
}

/** Bundles a source file. `isAlone` says that it imports no other file. @throws UsageError if it has an error */
export function bundleCourseSource(root: string, file: string): { code: string; isAlone: boolean } {
  const places = { entryPoints: [file], absWorkingDir: root, outdir: BUILT, tsconfigRaw: {} };
  try {
    const options = { bundle: true, platform: "node", write: false, metafile: true } as const;
    const { outputFiles, metafile } = buildSync({ ...SOURCE_MAP_OPTIONS, ...places, ...options });
    return { code: outputFiles[0].text, isAlone: Object.keys(metafile.inputs).length === 1 };
  } catch (error) {
    throw toCodeMistake(error);
  }
}

/** Bundles and runs a source file, and returns its exports. @throws UsageError if the file has an error */
export function loadCourseSource(root: string, file: string): Record<string, unknown> {
  return runCourseBundle(bundleCourseSource(root, file).code, root);
}
