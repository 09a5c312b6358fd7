/**
 * Finds the imports of a source file in labs/, and the tests, laws and lab parts that it defines, without running it.
 * The build uses this to discover tests, and to report files that would never run.
 */
import { posix } from "node:path";
import { UsageError } from "../../base/usage-error";
import { readText } from "../../base/read-text";
import { Precomputed } from "../precomputed";
import { parseSources } from "./parse-sources";
import { factsOf, type SourceFacts } from "./source-facts";

/** Matches the extensions of source files, including the `.txt` that some editors append. */
export const CODE = /\.[cm]?[jt]sx?(\.txt)?$/i;

export const KIT = "raftlab/kit";

const knownFacts = new Precomputed<SourceFacts>("lab-sources");

export class LabSource {
  readonly hasSyntaxError: boolean;
  readonly hasDefaultExport: boolean;
  private importedPaths: string[] | undefined;

  private constructor(
    readonly path: string,
    private readonly text: string,
    readonly facts: SourceFacts,
  ) {
    this.hasSyntaxError = facts.hasSyntaxError;
    this.hasDefaultExport = facts.exports.includes("default");
  }

  /**
   * @throws UsageError for a UTF-16 file, in which no definitions would be found, so that it would pass for a helper
   *   file
   */
  static readAll(root: string, paths: readonly string[]): LabSource[] {
    const texts = paths.map((path) => readText(root, path));
    const unreadable = paths.find((_, i) => texts[i].includes("\0"));
    if (unreadable !== undefined) throw new UsageError(`${unreadable} can't be read: save it as UTF-8 text.`);
    const files = paths.map((path, i) => ({ path, text: texts[i], key: `${path}\0${texts[i]}` }));
    const unknown = files.filter(({ key }) => knownFacts.get(key) === undefined);
    const unknownPaths = unknown.map(({ path }) => path);
    const parsed = unknown.length === 0 ? [] : parseSources(root, unknownPaths);
    unknown.forEach(({ key }, i) => knownFacts.set(key, factsOf(parsed[i])));
    return files.map(({ path, text, key }) => new LabSource(path, text, knownFacts.get(key)!));
  }

  /** Returns the paths that the file's relative imports may refer to. */
  imports(): string[] {
    return (this.importedPaths ??= this.facts.imports.flatMap((name) => this.candidatePaths(name)));
  }

  /** Like {@link imports}, but only for unused default imports. */
  unusedImports(): string[] {
    return this.facts.unusedImports.flatMap((name) => this.candidatePaths(name));
  }

  /** Like {@link imports}, but only for `import *` and `export *`. */
  namespaceImports(): string[] {
    return this.facts.namespaceImports.flatMap((name) => this.candidatePaths(name));
  }

  /** Returns how often a name is written. */
  count(name: string): number {
    return Object.hasOwn(this.facts.counts, name) ? this.facts.counts[name] : 0;
  }

  callsDefiner(): boolean {
    return this.hasSyntaxError ? this.usesKit() : this.facts.callsDefiner;
  }

  /** Whether the file is a jest suite, and not a test of a lab part. */
  isSuite(): boolean {
    return /\.test\.\w+$/.test(this.path) && (this.facts.hasTests || this.hasSyntaxError);
  }

  /** Whether the file exports nothing and imports `run`, which accepts a scenario that isn't part of any lab. */
  isScript(): boolean {
    return this.facts.importsRun && this.facts.exports.length === 0;
  }

  usesKit(): boolean {
    return this.hasSyntaxError ? this.text.includes(KIT) : this.facts.imports.includes(KIT);
  }

  private candidatePaths(name: string): string[] {
    if (!name.startsWith(".")) return [];
    const path = posix.join(posix.dirname(this.path), name);
    const endings = [".ts", ".tsx", ".js", "/index.ts", "/index.js"];
    return [path, path.replace(/js(x?)$/, "ts$1"), ...endings.map((ending) => posix.normalize(path + ending))];
  }
}
