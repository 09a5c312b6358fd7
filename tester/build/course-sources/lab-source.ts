/**
 * Finds the imports of a source file in labs/, and the tests, laws (invariants) and lab parts that it defines, without
 * running it. The build uses this to discover tests, and to report files that would never run.
 */
import { posix } from "node:path";
import type { AnyNode, CallExpression, ImportDeclaration, VariableDeclarator } from "acorn";
import { UsageError } from "../../base/usage-error";
import { readText } from "../../base/read-text";
import { parseSources, type ParsedSource } from "./parse-sources";

/** Matches the extensions of source files, including the `.txt` that some editors append. */
export const CODE = /\.[cm]?[jt]sx?(\.txt)?$/i;

export const KIT = "raftlab/kit";

/** The functions of raftlab/kit that define a test, a law and a lab part. */
const DEFINERS = ["scenario", "law", "lab"];

/** A value that a top-level statement computes, and its variable. The name is `""` if there is none. */
interface TopValue {
  name: string;
  value: AnyNode | null | undefined;
}

/** Adds a node and all nodes below it to `found`. */
function collect(node: unknown, found: AnyNode[]): AnyNode[] {
  if (typeof node !== "object" || node === null) return found;
  if ("type" in node) found.push(node as AnyNode);
  for (const child of Object.values(node)) collect(child, found);
  return found;
}

/** Returns `b` for both `b` and `a.b`. */
function nameOf(node: AnyNode): string {
  if (node.type === "MemberExpression") return nameOf(node.property);
  return node.type === "Identifier" ? node.name : "";
}

/** Returns `a` for `a`, `a.b` and `a.b()`. */
function firstNameIn(node: AnyNode): string {
  if (node.type === "CallExpression") return firstNameIn(node.callee);
  return node.type === "MemberExpression" ? firstNameIn(node.object) : nameOf(node);
}

function valuesOf(node: AnyNode): TopValue[] {
  const declared = ({ id, init }: VariableDeclarator): TopValue => ({ name: nameOf(id), value: init });
  switch (node.type) {
    case "ExportNamedDeclaration":
    case "ExportDefaultDeclaration":
      return node.declaration ? valuesOf(node.declaration) : [];
    case "VariableDeclaration":
      return node.declarations.map(declared);
    case "ExpressionStatement":
      return valuesOf(node.expression);
    case "AssignmentExpression":
      return valuesOf(node.right);
    default:
      return [{ name: "", value: node }];
  }
}

/** Caches the parsed files, keyed by path and text. A build or a handout asks for each of them repeatedly. */
const parsedSources = new Map<string, LabSource>();

export class LabSource {
  /**
   * A file with a syntax error may define anything. It counts as a definition, so that the build loads it and shows the
   * error.
   */
  readonly hasSyntaxError: boolean;
  readonly hasDefaultExport: boolean;
  private readonly statements: readonly AnyNode[];
  private readonly nodes: readonly AnyNode[];
  /** The paths in the file's imports and in its calls of `require`, as written. */
  private readonly specifiers: readonly string[];

  private constructor(
    readonly path: string,
    private readonly text: string,
    private readonly parsed: ParsedSource | undefined,
  ) {
    this.hasSyntaxError = parsed === undefined;
    this.hasDefaultExport = parsed?.exports.includes("default") ?? true;
    this.statements = parsed?.tree.body ?? [];
    this.nodes = collect(this.statements, []);
    // esbuild lists the calls of `require` only in a bundle.
    const required = this.callsOf(["require"]).flatMap(({ arguments: [first] }) =>
      first?.type === "Literal" ? [String(first.value)] : [],
    );
    this.specifiers = [...(parsed?.imports ?? []), ...required];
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
    const unknown = files.filter(({ key }) => !parsedSources.has(key));
    const unknownPaths = unknown.map(({ path }) => path);
    const parsed = unknown.length === 0 ? [] : parseSources(root, unknownPaths);
    unknown.forEach(({ path, text, key }, i) => parsedSources.set(key, new LabSource(path, text, parsed[i])));
    return files.map(({ key }) => parsedSources.get(key)!);
  }

  /** Returns the paths that the file's relative imports may refer to. */
  imports(): string[] {
    return this.specifiers.flatMap((name) => this.candidatePaths(name));
  }

  /** Like {@link imports}, but only for unused default imports, which the bundler drops. */
  unusedImports(): string[] {
    const isUnused = ({ specifiers: [first, ...rest] }: ImportDeclaration): boolean =>
      first?.type === "ImportDefaultSpecifier" && rest.length === 0 && this.count(first.local.name) === 1;
    const unused = this.statements.filter((node) => node.type === "ImportDeclaration").filter(isUnused);
    return unused.flatMap(({ source }) => this.candidatePaths(String(source.value)));
  }

  /** Like {@link imports}, but only for `import *` and `export *`. */
  namespaceImports(): string[] {
    const whole = this.statements
      .filter((node) => node.type === "ImportDeclaration" || node.type === "ExportAllDeclaration")
      .filter((node) => !("specifiers" in node) || node.specifiers.at(-1)?.type === "ImportNamespaceSpecifier");
    return whole.flatMap(({ source }) => this.candidatePaths(String(source.value)));
  }

  /** Returns how often a name is written. The tree has two nodes for a shorthand such as `{ name }`. */
  count(name: string): number {
    const uses = this.nodes.filter((node) => node.type === "Identifier" && node.name === name);
    return new Set(uses.map(({ start }) => start)).size;
  }

  /** Whether the file calls `scenario`, `law` or `lab` anywhere. */
  callsDefiner(): boolean {
    return this.hasSyntaxError ? this.usesKit() : this.definerCalls().length > 0;
  }

  /**
   * Returns the top-level variables defined by calling `scenario`, `law` or `lab`. A call without a variable yields
   * `""`.
   */
  definitions(): string[] {
    const calls = this.definerCalls();
    const defined = this.statements.flatMap(valuesOf).filter(({ value }) => calls.some((call) => call === value));
    return defined.map(({ name }) => name);
  }

  /** Whether a named export is the result of a call, which could be a definition made through a helper. */
  exportsCall(): boolean {
    const exported = this.statements.filter(({ type }) => type === "ExportNamedDeclaration").flatMap(valuesOf);
    return exported.some(({ value }) => value?.type === "CallExpression");
  }

  /** Whether the file is a jest suite, and not a test of a lab part. */
  isSuite(): boolean {
    if (!/\.test\.\w+$/.test(this.path)) return false;
    const calls = this.nodes.filter((node) => node.type === "CallExpression");
    const hasTests = calls.some((call) => ["test", "it", "describe"].includes(firstNameIn(call)));
    // A jest suite calls `lab("2a")` with a name, while a definition calls `lab({…})`.
    const runsLab = this.callsOf(["lab"]).some(({ arguments: [first] }) => first?.type === "Literal");
    return hasTests || runsLab || this.hasSyntaxError;
  }

  /** Whether the file exports nothing and imports `run`, which accepts a scenario that isn't part of any lab. */
  isScript(): boolean {
    return this.aliasesOf(["run"]).length > 0 && this.parsed?.exports.length === 0;
  }

  usesKit(): boolean {
    return this.hasSyntaxError ? this.text.includes(KIT) : this.specifiers.includes(KIT);
  }

  private definerCalls(): CallExpression[] {
    return this.callsOf([...DEFINERS, ...this.aliasesOf(DEFINERS)]);
  }

  private callsOf(names: readonly string[]): CallExpression[] {
    return this.nodes
      .filter((node) => node.type === "CallExpression")
      .filter(({ callee }) => names.includes(nameOf(callee)));
  }

  /** Returns the names under which the file imports these. */
  private aliasesOf(names: readonly string[]): string[] {
    return this.nodes
      .filter((node) => node.type === "ImportSpecifier")
      .filter(({ imported }) => names.includes(nameOf(imported)))
      .map(({ local }) => local.name);
  }

  private candidatePaths(name: string): string[] {
    if (!name.startsWith(".")) return [];
    const path = posix.join(posix.dirname(this.path), name);
    const endings = [".ts", ".tsx", ".js", "/index.ts", "/index.js"];
    return [path, path.replace(/js(x?)$/, "ts$1"), ...endings.map((ending) => posix.normalize(path + ending))];
  }
}
