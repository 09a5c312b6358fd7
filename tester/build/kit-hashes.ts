/**
 * Computes the kit's hashes, once per build. They identify the code and settings that a verdict depends on, so that a
 * stored result is reused only while they are the same. docs/internals/architecture.md explains what they cover.
 *
 * The hashes of the lab parts and of the kit share a base:
 *
 * - the code that a run, the compiler or the type check uses, in the modules from api.ts to load-course.ts
 * - the versions of the packages that this code imports, such as the type checker
 * - the types that a submission is checked against, and the kit's files in other languages
 * - the settings `bounds`, `raft` and `scope`
 *
 * Comments, formatting, types and paths don't affect a hash, except for the file name of a test or law that a course
 * has added. So a lab part's hash without hidden tests is the same in the kit's checkout, a course's folder and a
 * student's repository. A law's `often` text counts as an explanation if it is a single string literal.
 *
 * For the grader's own code, only raftlab's version counts. Reconsider this if code outside the hashed modules decides
 * a verdict.
 */
import { build } from "esbuild";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join, relative, sep } from "node:path";
import { compileFunction } from "node:vm";
import { OUTPUTS } from "../base/outputs";
import type { KitHashes } from "../run/kit-identity";
import type { Bounds, TestSettings } from "../settings";
import { LANGUAGES } from "../submission/language-list";
import { DECLARATIONS } from "../submission/type-check/declarations";
import { CodeHasher, hashOf, tokensOf } from "./code-hash";
import { findLabs, type LabFiles } from "./course-sources/lab-files";
import { insideFiles } from "./inside-files";
import { readUnixText } from "../base/read-text";

/** Matches the modules that determine a verdict. No grade depends on a search. */
const VERDICT_MODULES =
  /^tester\/((api|kit|load-course|load-languages)\.ts$|(base|score|engine|submission|laws|protocols|course|run)\/|extra-runs\/(?!search\/))/;

/** Excluded from the code hash, because they only locate files. */
const PATH_HELPERS = ["tester/base/outputs.ts", "tester/base/kit-root.ts"];

/** Scenarios that no graded test uses: those for `explore`, the playground and students' own tests. */
const UNGRADED_SCENARIOS = ["tester/course/explored.ts", "tester/course/by-hand.ts", "tester/course/own-scenario.ts"];

/** Files that match `VERDICT_MODULES` but don't affect grades. Anything that only they import is excluded too. */
const NOT_AFFECTING_GRADES = [
  ...UNGRADED_SCENARIOS,
  "tester/run/coverage.ts",
  "tester/run/library.ts",
  "tester/submission/type-check/call-warnings.ts",
  "tester/submission/type-check/promise-warnings.ts",
];

function affectsVerdict(path: string): boolean {
  const isOwnTest = path.startsWith("tester/run/own-scenarios/");
  const isLanguage = LANGUAGES.some(({ id }) => path.startsWith(`tester/${id}/`));
  return (
    (VERDICT_MODULES.test(path) || isLanguage) &&
    !isOwnTest &&
    !PATH_HELPERS.includes(path) &&
    !NOT_AFFECTING_GRADES.includes(path)
  );
}

const RUN_PROGRAMS = [
  "child.js",
  "watcher.js",
  "inside.js",
  "node-modules.js",
  "compile-child.js",
  "typecheck-child.js",
] as const;

/** The entry points of the code that determines a verdict. A handout has all of them. */
const VERDICT_ENTRIES = [
  ...RUN_PROGRAMS.map((name) => OUTPUTS[name].entry),
  "tester/run/suite-in-children.ts",
  "tester/course/added.ts",
  "tester/kit.ts",
];

/**
 * The entry points of the code that writes a grading's messages and timelines. Handouts have no
 * grader, so they lack some.
 */
const EXPLANATION_ENTRIES = [
  "tester/grade/execute/failure.ts",
  "tester/grade/pages/timelines.ts",
  OUTPUTS["timeline-page.js"].entry,
  OUTPUTS["timeline-page.css"].entry,
];

/** The settings that a verdict depends on, before validation. */
interface VerdictSettings {
  bounds?: Partial<Bounds>;
  raft?: unknown;
  scope?: unknown;
  tests?: Record<string, TestSettings | undefined>;
}

async function loadSettings(kit: string): Promise<VerdictSettings> {
  const file = join(kit, OUTPUTS["settings.js"].entry);
  const options = { bundle: true, platform: "node", write: false, logLevel: "silent" } as const;
  const { outputFiles } = await build({ ...options, entryPoints: [file] });
  const module = { exports: {} };
  compileFunction(outputFiles[0].text, ["module", "require"]).call(undefined, module, createRequire(file));
  return module.exports;
}

class KitHasher {
  /** The hint texts of all code hashed so far. */
  private readonly hints = new Set<string>();
  private readonly hasher: CodeHasher;

  constructor(private readonly kit: string) {
    const aliases = { raftlab: "tester/api.ts", "raftlab/kit": "tester/kit.ts" };
    const files = new Map(Object.entries(aliases).map(([name, path]) => [name, join(kit, path)]));
    this.hasher = new CodeHasher(files, (file) => file.startsWith(join(kit, "labs") + sep));
  }

  /**
   * Hashes the code that determines a verdict, the declarations for the type check, and the kit's non-TypeScript
   * sources.
   */
  async engine(): Promise<string> {
    const code = await this.hash(VERDICT_ENTRIES, affectsVerdict);
    return hashOf(
      code,
      DECLARATIONS.map((path) => tokensOf(join(this.kit, path))),
      insideFiles(this.kit).map((path) => readUnixText(this.kit, path)),
    );
  }

  /** Returns two hashes: one of a lab part as students get it, and one of its hidden tests. */
  async lab({ lab, scenarios, laws, hidden }: LabFiles): Promise<[open: string, hidden: string]> {
    // An added test or law is named after its file, so these paths are part of the hash.
    const hashPaths = async (paths: readonly string[]): Promise<string> => {
      const roots = paths.map((path) => join("labs", lab, `${path}.ts`));
      return hashOf(paths, await this.hash(roots, (path) => !path.startsWith("tester/")));
    };
    const open = ["lab", ...scenarios.map((name) => `scenarios/${name}`), ...laws.map((name) => `laws/${name}`)];
    return Promise.all([hashPaths(open), hashPaths(hidden.map((name) => `hidden/${name}`))]);
  }

  hashUngraded(): Promise<string> {
    return this.hash(UNGRADED_SCENARIOS, () => false);
  }

  /**
   * Hashes the code that explains failures. Call it last, because it includes the hints from the engine and the labs.
   */
  async explanations(): Promise<string | undefined> {
    if (!EXPLANATION_ENTRIES.every((path) => existsSync(join(this.kit, path)))) return undefined;
    const code = await this.hash(
      EXPLANATION_ENTRIES,
      (path) => path.startsWith("tester/") && !PATH_HELPERS.includes(path),
    );
    return hashOf(code, [...this.hints].sort());
  }

  private async hash(roots: readonly string[], shouldInclude: (path: string) => boolean): Promise<string> {
    const files = roots.map((path) => join(this.kit, path));
    const { code, hints } = await this.hasher.hash(files, (file) =>
      shouldInclude(relative(this.kit, file).replaceAll(sep, "/")),
    );
    for (const hint of hints) this.hints.add(hint);
    return code;
  }
}

/**
 * Lists the seed counts of the public tests. The hidden tests' counts needn't be hashed, since a grading's plan records
 * them.
 */
function listSeedCounts(kit: string, parts: readonly LabFiles[], tests: VerdictSettings["tests"] = {}): string[] {
  const hidden = findLabs(kit).flatMap(({ lab, hidden }) => hidden.map((name) => `${lab}/${name}`));
  // A count is "QUICK,GRADE", so "," means that the settings give the test neither number.
  const counts = Object.entries(tests).map(([test, set]) => [test, [set?.quick, set?.grade].join()] as const);
  return counts
    .filter(
      ([test, count]) => count !== "," && !hidden.includes(test) && parts.some(({ lab }) => test.startsWith(`${lab}/`)),
    )
    .map((each) => each.join(" "))
    .sort();
}

/**
 * Returns the hashes of the kit and of each lab part. A part's `open` hash covers what students get, and its `graded`
 * hash adds the hidden tests.
 *
 * @throws Error if a source can't be read
 */
export async function hashKit(kit: string, parts: readonly LabFiles[] = findLabs(kit)): Promise<KitHashes> {
  const hasher = new KitHasher(kit);
  const [code, settings, partHashes] = await Promise.all([
    hasher.engine(),
    loadSettings(kit),
    Promise.all(parts.map((part) => hasher.lab(part))),
  ]);
  const { bounds = {}, raft, scope, tests } = settings;
  const limits = Object.entries(bounds).map(([name, bound]) => `${name} ${bound?.is}`);
  const engine = hashOf(code, limits.sort(), raft, scope);
  const labs = Object.fromEntries(
    parts.map(({ lab }, i) => [
      lab,
      {
        open: hashOf(engine, lab, partHashes[i][0]),
        graded: hashOf(engine, lab, ...partHashes[i]),
      },
    ]),
  );
  const ungraded = await hasher.hashUngraded();
  const explanations = await hasher.explanations();
  return { kit: hashOf(engine, labs, listSeedCounts(kit, parts, tests)), labs, ungraded, explanations };
}
