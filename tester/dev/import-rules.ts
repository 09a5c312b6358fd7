/**
 * The rules for which file may import which. A test enforces them, and docs/internals/architecture.md lists the
 * modules.
 *
 * We don't use dependency-cruiser, which takes seven times as long, and adds 43 packages.
 *
 * Laws must be able to judge a saved trace, and the simulator must know nothing of Raft. So the modules have one order,
 * instead of a list of allowed pairs with exceptions.
 *
 * The core's modules may import any of each other's files, but protocols and scripts use only the public files of the
 * trace and the laws. Tests and the maintainers' tools may import any file. Only tests may import a script or a
 * bundle's entry point, because loading it may run it.
 *
 * Only entry points import the course, through load-course.ts. Other files use the registry in course/, and a run gets
 * all that it needs from its scenario. The exception is engine/cluster/bounds.ts, which imports the settings directly.
 */
import { globSync } from "node:fs";
import { isBuiltin } from "node:module";
import { posix, sep } from "node:path";
import ts from "typescript";
import { readText } from "../base/read-text";
import { OUTPUTS, type OutputName } from "../base/outputs";
import { importsOf } from "../build/sources";
import { findPublic } from "./public-files";

/** The top-level modules of tester/, with their jobs. A module may import only from those listed above it. */
export const MODULES: Readonly<Record<string, string>> = {
  "api.ts": "`raftlab`: the API for submissions",
  "settings.ts": "the types of `raftlab.config.ts`",
  "realm/": "the globals available to a submission; students' `tsconfig.json` refers to this path",
  "base/": "text, files, errors, the journal and the checkpoint; `platform/` wraps Node's APIs",
  "score/": "turns results and rules into a score sheet",
  "engine/": "virtual time, the trace, the network, the realms, the cluster and its faults",
  "submission/": "selects, compiles and type-checks a submission's files",
  "laws/": "the laws, one per file, and the linearizability checker",
  "protocols/": "the checks that are specific to Raft, VR and Paxos",
  "course/": "the course, its lab parts and scenarios; tokens and tiers",
  "run/": "one run, a suite of runs, child processes and their sandboxes",
  "extra-runs/": "walks, audits and lists of steps: their scripts, their order, and what they cost",
  "kit.ts": "`raftlab/kit`: the API for labs",
  "go/": "takes, builds and runs a submission in Go",
  "load-languages.ts": "registers the languages with `submission/`",
  "load-course.ts": "registers the labs and the settings with `course/`",
  "explain/": "the diagnosis: finds the first mistake in a trace, and its place in the code",
  "extra-runs/search/": "searches for failing runs, and shrinks them",
  "report/": "turns results into text, timelines and JSON",
  "history/": "`check-history`",
  "grade/": "grades a class: intake, rosters, the queue, formats and pages",
  "lms/": "`download` and `upload`: git, and the web services of Canvas and Moodle",
  "live/": "runs the servers as real processes, in real time",
  "playground/": "runs the tests in a browser",
  "build/": "bundles, the kit's hashes, handouts and the site",
  "cli/": "the commands: options and printing",
  "cli.ts": "the list of commands",
  "dev/": "fuzzing, and checks of the docs and the imports; not shipped",
  "released/": "the names and files of each release, and tests that they still work",
};

const ORDER = Object.keys(MODULES);

const LOADER = /^tester\/load-(course|languages)\.ts$/;
const SETTINGS = "raftlab.config.ts";
const BOUNDS = "tester/engine/cluster/bounds.ts";
const CURRENT_COURSE = "tester/course/course.ts";

/** The files that execute a run and its follow-up runs. */
export const RUNS = ["tester/run/run-once.ts", "tester/extra-runs/phases.ts"];

/** The only imports of extra runs from the modules that they build on. */
const UPWARD: Readonly<Record<string, string>> = {
  // The seam: it plans and plays a run of any kind.
  "tester/run/run-once.ts": "tester/extra-runs/kinds.ts",
  "tester/run/build-outcome.ts": "tester/extra-runs/kinds.ts",
  // These two look up the names in a token.
  "tester/run/child/pool.ts": "tester/extra-runs/family.ts",
  "tester/run/child/validate-messages.ts": "tester/extra-runs/audits/stories/library.ts",
  // An entry point puts a whole program together.
  "tester/run/child/child.ts": "tester/extra-runs/handle-request.ts",
};

/** The entry points of all bundles. */
const ENTRIES = Object.values(OUTPUTS).map(({ entry }) => entry);

/** Matches files that also run in a browser. They use Node only through base/platform/. */
const IN_BROWSER =
  /^(labs\/|tester\/(api\.ts|base\/text\/|engine\/(sim|trace|net|cluster|faults|runtime\/inside)\/|(laws|protocols|explain|report\/(timeline|cluster-view))\/|extra-runs\/(?!search\/)|(.*\/)?page\/))/;

/** Matches the core: the code that decides a verdict. Its modules mostly import each other's files directly. */
const CORE =
  /^tester\/((base|score|engine|submission|laws|protocols|course|run)\/|extra-runs\/(?!search\/)|kit\.ts|load-)/;

/** Within the core, protocols and the scripts of extra runs use only the public files of the trace and the laws. */
const BUILT_ON_CORE = /^tester\/(protocols|extra-runs\/(scripting|walks|steps|audits\/stories))\//;
const TRACE_OR_LAWS = /^tester\/(engine\/trace|laws)\//;

/** The entry points that only export names, so that importing them is harmless. */
const LIBRARIES = ["tester/api.ts", SETTINGS, "tester/build/kit-hashes.ts", "tester/build/licenses.ts"];

/** The files that may start working as soon as they are loaded. */
const SCRIPTS = [
  ...ENTRIES.filter((file) => !LIBRARIES.includes(file)),
  "tester/build/build.ts",
  "tester/build/fresh.cjs",
  "tester/build/install.cjs",
  "tester/build/raftlab.cjs",
  "tester/build/serve-site.ts",
];

/** Matches the optional modules. The kit builds and grades without them. */
const OPTIONAL_MODULE = /^tester\/(history|lms|live|playground)\//;

/**
 * Files that load one of the kit's built files by path. The rules treat that as an import of the built file's entry
 * point.
 */
const LOADS_BUILT: Readonly<Record<string, OutputName>> = {
  "tester/cli.ts": "instructors.js",
  "tester/cli/instructor/site.ts": "site.js",
  "tester/cli/library/load-library.ts": "library.js",
  "tester/build/installed/delegate.ts": "course-kit.js",
};

/**
 * Files that load code from outside the kit, or load the whole kit from outside. No other file may use a computed
 * import.
 */
const LOADS_FOREIGN: Readonly<Record<string, string>> = {
  "tester/base/platform/code-cache.ts": "the dependencies of a cached module",
  "tester/base/platform/stack-writer.ts": "a built-in Node module",
  "tester/build/installed/whole-settings.ts": "the default settings",
  "tester/build/kit-hashes.ts": "the course's settings",
  "tester/grade/course-code.ts": "the course's settings and labs",
  "tester/grade/settings.ts": "the course's settings",
  "tester/run/library.ts": "loads the built raftlab/kit if a script imported the TypeScript source instead",
  "tester/run/own-scenarios/script.ts": "the Node modules that a student's scenario imports",
};

/** The placeholder for an import whose target isn't a string literal. */
const COMPUTED = "a computed name";

/** The imports of each source file. All of the kit's files are identified by their paths relative to the kit. */
export type ImportGraph = ReadonlyMap<string, readonly string[]>;

/** Returns why `file` may not import `target`, or undefined if this rule allows it. */
type ImportRule = (file: string, target: string) => string | undefined;

function isTest(file: string): boolean {
  return /\.(test|fixture)\.ts$/.test(file);
}

/**
 * Returns the position of a file's module in MODULES: -1 if it isn't listed, and undefined for a file outside tester/.
 */
function rankOf(file: string): number | undefined {
  return file.startsWith("tester/") ? ORDER.findLastIndex((module) => file.startsWith(`tester/${module}`)) : undefined;
}

const modulesInOrder: ImportRule = (file, target) => {
  const from = rankOf(file);
  const to = rankOf(target);
  if (isTest(file) || from === undefined || to === undefined || LOADER.test(target)) return undefined;
  if (UPWARD[file] === target) return undefined;
  if (from < 0) return "its module isn't listed in tester/dev/import-rules.ts";
  if (to < 0) return "import one of the module's public files, not its folder";
  return to > from ? "a module may import only from modules listed above it" : undefined;
};

function moduleOf(file: string): string {
  return CORE.test(file) ? "core" : posix.parse(file.split("/")[1]).name;
}

/** Whether an import needs its target to be public. The fuzzers in dev/ may import any file outside the core. */
export function crossesBorder(file: string, target: string): boolean {
  if (!file.startsWith("tester/") || !/^tester\/.*\//.test(target) || isTest(file) || isTest(target)) return false;
  if (isLoadedBuilt(file, target)) return false;
  if (moduleOf(file) === "dev") return CORE.test(target);
  return moduleOf(file) !== moduleOf(target) || (BUILT_ON_CORE.test(file) && TRACE_OR_LAWS.test(target));
}

function isLoadedBuilt(file: string, target: string): boolean {
  return OUTPUTS[LOADS_BUILT[file]]?.entry === target;
}

const onlyPublicFiles: ImportRule = (file, target) =>
  crossesBorder(file, target) && findPublic(target) === undefined
    ? "that file is private to its module (tester/dev/public-files.ts lists the public ones)"
    : undefined;

// `require.main === module` is no protection, because it holds for every file in a program's bundle.
const noScripts: ImportRule = (file, target) =>
  SCRIPTS.includes(target) && !isTest(file) && !isLoadedBuilt(file, target)
    ? "importing an entry point would run it, so move the shared code to another file"
    : undefined;

const optionalModulesStayOptional: ImportRule = (file, target) => {
  const optionalModule = OPTIONAL_MODULE.exec(target)?.[0];
  if (optionalModule === undefined || file.startsWith(optionalModule) || isTest(file)) return undefined;
  return /^tester\/(cli|build)\//.test(file) ? undefined : "only cli/ and build/ may import an optional module";
};

const noComputedImports: ImportRule = (file, target) =>
  target === COMPUTED && !isTest(file) && !(file in LOADS_BUILT || file in LOADS_FOREIGN)
    ? "the import rules can't check that, so use a literal path"
    : undefined;

const onlyEntriesKnowTheCourse: ImportRule = (file, target) => {
  if (!file.startsWith("tester/") || isTest(file) || LOADER.test(file) || ENTRIES.includes(file)) return undefined;
  if (LOADER.test(target)) return "only entry points may load the course";
  const isCourse = target.startsWith("labs/") || (target === SETTINGS && file !== BOUNDS);
  return isCourse ? "the kit gets its course from the registry" : undefined;
};

const labsUseTheKit: ImportRule = (file, target) =>
  file.startsWith("labs/") && !isTest(file) && target !== "raftlab/kit" && !target.startsWith("labs/")
    ? 'labs import only "raftlab/kit" and labs'
    : undefined;

const studentsUseTheApi: ImportRule = (file, target) =>
  file.startsWith("starter/") && target !== "raftlab" && !target.startsWith("starter/")
    ? 'student code imports only "raftlab" and its own files'
    : undefined;

const noAliases: ImportRule = (_, target) =>
  target.startsWith("#") ? "a package.json alias hides the file, so use its path" : undefined;

const noSolutions: ImportRule = (_, target) =>
  target.startsWith("solutions-private/") ? "nothing may import solutions-private" : undefined;

const fixturesForTests: ImportRule = (file, target) =>
  isTest(target) && !isTest(file) && !file.startsWith("tester/dev/") ? "fixtures are for tests" : undefined;

const noNodeInBrowsers: ImportRule = (file, target) =>
  IN_BROWSER.test(file) && !isTest(file) && isBuiltin(target) ? "this file also runs in a browser" : undefined;

const RULES = [
  noComputedImports,
  noAliases,
  noSolutions,
  studentsUseTheApi,
  labsUseTheKit,
  onlyEntriesKnowTheCourse,
  fixturesForTests,
  modulesInOrder,
  optionalModulesStayOptional,
  noNodeInBrowsers,
  noScripts,
  onlyPublicFiles,
];

function findForbiddenImports(imports: ImportGraph): string[] {
  return [...imports].flatMap(([file, targets]) =>
    targets.flatMap((target) => {
      const why = RULES.map((rule) => rule(file, target)).find((each) => each !== undefined);
      return why === undefined ? [] : [`${file} imports ${target}: ${why}`];
    }),
  );
}

function findCycles(imports: ImportGraph): string[] {
  const found: string[] = [];
  const done = new Set<string>();
  const path: string[] = [];
  const visit = (file: string): void => {
    if (path.includes(file)) found.push(`an import cycle: ${[...path.slice(path.indexOf(file)), file].join(" → ")}`);
    if (done.has(file) || path.includes(file)) return;
    path.push(file);
    for (const target of imports.get(file) ?? []) visit(target === "raftlab/kit" ? "tester/kit.ts" : target);
    path.pop();
    done.add(file);
  };
  for (const file of imports.keys()) visit(file);
  return found;
}

/** Returns the shortest chain of imports from one of `starts` to a file that `isGoal` accepts, if there is one. */
function findChain(
  imports: ImportGraph,
  starts: readonly string[],
  isGoal: (file: string) => boolean,
): string | undefined {
  const chains = new Map(starts.map((file) => [file, file]));
  for (const [file, chain] of chains) {
    if (isGoal(file)) return chain;
    for (const target of imports.get(file) ?? []) if (!chains.has(target)) chains.set(target, `${chain} → ${target}`);
  }
  return undefined;
}

/** A run must get all its data from its scenario. */
function findRunImportsOfCourse(imports: ImportGraph): string[] {
  const chain = findChain(imports, RUNS, (file) => file === CURRENT_COURSE);
  return chain === undefined ? [] : [`a run imports the course, but should get that data from its scenario: ${chain}`];
}

/**
 * Grading one submission needs no download, roster, graded folder or queue. It needs only the schema of the students,
 * and the conversion of a journal's lines.
 */
function findImportsOfClassCode(imports: ImportGraph): string[] {
  const starts = [...imports.keys()].filter((file) =>
    /^tester\/grade\/(commands\/grade-one|execute\/[\w-]+)\.ts$/.test(file),
  );
  const chain = findChain(imports, starts, (file) =>
    /^tester\/grade\/(intake|roster|changes|folder|execute\/queue|students)\/(?!row\.ts|upgrade\/required-fields\.ts)/.test(
      file,
    ),
  );
  return chain === undefined ? [] : [`grading one submission imports the code for a class: ${chain}`];
}

/** Returns a message for each violation. Type imports count like any other import. */
export function findViolations(imports: ImportGraph): string[] {
  return [
    ...findForbiddenImports(imports),
    ...findCycles(imports),
    ...findRunImportsOfCourse(imports),
    ...findImportsOfClassCode(imports),
  ];
}

/** Returns all source files under a folder, relative to `root`, with forward slashes. */
export function sourcesUnder(root: string, folder: string): string[] {
  return globSync(`${folder}/**/*.{ts,tsx,mts,cts}`, { cwd: root })
    .map((path) => path.replaceAll(sep, "/"))
    .sort();
}

/** Whether a node contains a computed import, or creates a `require` function that could make one. */
function computesImport(node: ts.Node): boolean {
  if (!ts.isCallExpression(node)) return ts.forEachChild(node, computesImport) ?? false;
  const callee = node.expression.getText();
  const isComputed = /^(import|(module\.)?require)$/.test(callee) && !ts.isStringLiteral(node.arguments[0]);
  return isComputed || /\bcreateRequire$/.test(callee) || (ts.forEachChild(node, computesImport) ?? false);
}

export function targetsOf(file: string, text: string): string[] {
  // Parse a file only if it might contain a computed import. Few do, and parsing every file would take seconds.
  const mayCompute = /\b(import|require|createRequire)\(/.test(text);
  const computes = mayCompute && computesImport(ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true));
  const built = file in LOADS_BUILT ? [OUTPUTS[LOADS_BUILT[file]].entry] : [];
  const written = importsOf(text).map((name) => {
    const path = posix.join(posix.dirname(file), name);
    return !name.startsWith(".") ? name : /\.(json|css|ts|cjs)$/.test(path) ? path : `${path}.ts`;
  });
  return [...written, ...built, ...(computes ? [COMPUTED] : [])];
}

export function buildImportGraph(root: string): ImportGraph {
  const files = ["tester", "labs", "starter"].flatMap((folder) => sourcesUnder(root, folder));
  return new Map(files.map((file) => [file, targetsOf(file, readText(root, file))]));
}
