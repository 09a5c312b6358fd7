/**
 * Type-checks a course's own sources, which esbuild doesn't do. A type error could crash a grading or change a grade.
 * course-build.ts runs this in a thread, while it bundles. It reads the tester's declarations, not its sources.
 */
import { join, relative, resolve } from "node:path";
import { parentPort, workerData } from "node:worker_threads";
import ts from "typescript";
import { mistakeAt } from "../../base/mistake";
import { generateDeclarations } from "../handout/declarations";

function optionsOf(draft: string): ts.CompilerOptions {
  const configFilePath = join(draft, "tsconfig.json");
  const config: unknown = ts.readConfigFile(configFilePath, (file) => ts.sys.readFile(file)).config;
  const { compilerOptions } = config as { compilerOptions: object };
  const lenient = { noUnusedLocals: false, noUnusedParameters: false, noImplicitAny: false };
  const more = { allowImportingTsExtensions: true, exactOptionalPropertyTypes: false, incremental: false };
  const paths = { "raftlab/kit": ["./tester/kit"] };
  const { options } = ts.convertCompilerOptionsFromJson({ ...compilerOptions, ...lenient, ...more, paths }, draft);
  return { ...options, pathsBasePath: draft, configFilePath };
}

/** Returns a host on which each declaration stands in for its source. */
function hostFor(draft: string, options: ts.CompilerOptions): ts.CompilerHost {
  const declarations = new Map([...generateDeclarations(draft)].map(([path, text]) => [resolve(draft, path), text]));
  const isReplaced = (file: string): boolean => declarations.has(resolve(file).replace(/\.ts$/, ".d.ts"));
  return Object.assign(ts.createCompilerHost(options), {
    jsDocParsingMode: ts.JSDocParsingMode.ParseForTypeErrors,
    fileExists: (file: string) => declarations.has(resolve(file)) || (!isReplaced(file) && ts.sys.fileExists(file)),
    readFile: (file: string) => declarations.get(resolve(file)) ?? ts.sys.readFile(file),
  });
}

/** Returns the first error in the program's root files, with its file and line. */
function firstErrorIn(program: ts.Program, draft: string): string | undefined {
  for (const file of program.getRootFileNames().map((each) => program.getSourceFile(each)!)) {
    const [first] = program.getSemanticDiagnostics(file);
    if (first === undefined) continue;
    const { line } = file.getLineAndCharacterOfPosition(first.start ?? 0);
    const path = relative(draft, file.fileName).replaceAll("\\", "/");
    return mistakeAt(path, line + 1, ts.flattenDiagnosticMessageText(first.messageText, "\n")).message;
  }
  return undefined;
}

/** Node's types take a third of the time, and few tests use them. So they are read only to confirm an error. */
function findTypeError([draft, ...sources]: readonly string[]): string | undefined {
  const options = optionsOf(draft);
  const files = sources.map((path) => join(draft, path));
  const host = hostFor(draft, options);
  const check = (types: string[]) => firstErrorIn(ts.createProgram(files, { ...options, types }, host), draft);
  return check([]) && check(["node"]);
}

parentPort!.postMessage(findTypeError(workerData as string[]));
