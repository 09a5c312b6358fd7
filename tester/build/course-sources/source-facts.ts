/** Reads from a source file's syntax tree what the build must know about it. */
import type { AnyNode, CallExpression, ImportDeclaration, VariableDeclarator } from "acorn";
import type { ParsedSource } from "./parse-sources";

/** Plain data, so that it can be stored. Paths are as the file writes them. */
export interface SourceFacts {
  /**
   * A file with a syntax error may define anything. It counts as a definition, so that the build loads it and shows the
   * error.
   */
  hasSyntaxError: boolean;
  exports: readonly string[];
  /** The paths in the file's imports and in its calls of `require`. */
  imports: readonly string[];
  /** The unused default imports, which the bundler drops. */
  unusedImports: readonly string[];
  /** The paths after `import *` and `export *`. */
  namespaceImports: readonly string[];
  /** How often each name is written. */
  counts: Readonly<Record<string, number>>;
  /** Whether the file calls `scenario`, `law` or `lab` anywhere. */
  callsDefiner: boolean;
  /** The top-level variables that such a call defines. A call without a variable yields `""`. */
  definitions: readonly string[];
  /** Whether a named export is the result of a call, which could be a definition made through a helper. */
  exportsCall: boolean;
  /** Whether it has tests for jest. */
  hasTests: boolean;
  importsRun: boolean;
}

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

function callsOf(nodes: readonly AnyNode[], names: readonly string[]): CallExpression[] {
  return nodes.filter((node) => node.type === "CallExpression").filter(({ callee }) => names.includes(nameOf(callee)));
}

/** Returns the names under which the file imports these. */
function aliasesOf(nodes: readonly AnyNode[], names: readonly string[]): string[] {
  return nodes
    .filter((node) => node.type === "ImportSpecifier")
    .filter(({ imported }) => names.includes(nameOf(imported)))
    .map(({ local }) => local.name);
}

/** The tree has two nodes for a shorthand such as `{ name }`, so this counts places. */
function countNames(nodes: readonly AnyNode[]): Record<string, number> {
  const identifiers = nodes.filter((node) => node.type === "Identifier");
  const byName = [...Map.groupBy(identifiers, ({ name }) => name)];
  return Object.fromEntries(byName.map(([name, uses]) => [name, new Set(uses.map(({ start }) => start)).size]));
}

function findUnusedImports(statements: readonly AnyNode[], counts: SourceFacts["counts"]): string[] {
  const isUnused = ({ specifiers: [first, ...rest] }: ImportDeclaration): boolean =>
    first?.type === "ImportDefaultSpecifier" && rest.length === 0 && counts[first.local.name] === 1;
  const unused = statements.filter((node) => node.type === "ImportDeclaration").filter(isUnused);
  return unused.map(({ source }) => String(source.value));
}

function findNamespaceImports(statements: readonly AnyNode[]): string[] {
  return statements
    .filter((node) => node.type === "ImportDeclaration" || node.type === "ExportAllDeclaration")
    .filter((node) => !("specifiers" in node) || node.specifiers.at(-1)?.type === "ImportNamespaceSpecifier")
    .map(({ source }) => String(source.value));
}

function hasJestTests(nodes: readonly AnyNode[]): boolean {
  const calls = nodes.filter((node) => node.type === "CallExpression");
  // A jest suite calls `lab("2a")` with a name, while a definition calls `lab({…})`.
  const runsLab = callsOf(nodes, ["lab"]).some(({ arguments: [first] }) => first?.type === "Literal");
  return runsLab || calls.some((call) => ["test", "it", "describe"].includes(firstNameIn(call)));
}

/** Returns the lab parts that the file's calls of `todo` name. */
export function listTodoParts({ tree }: ParsedSource): string[] {
  const nodes = collect(tree.body, []);
  const imported = aliasesOf(nodes, ["todo"]);
  return callsOf(nodes, ["todo", ...imported])
    .filter(({ callee }) => callee.type === "MemberExpression" || imported.includes(nameOf(callee)))
    .flatMap(({ arguments: [first] }) => {
      if (first?.type === "TemplateLiteral") return first.quasis[0].value.raw;
      return first?.type === "Literal" ? String(first.value) : [];
    });
}

/** @param parsed undefined if the file has a syntax error */
export function factsOf(parsed: ParsedSource | undefined): SourceFacts {
  const statements: readonly AnyNode[] = parsed?.tree.body ?? [];
  const nodes = collect(statements, []);
  // esbuild lists the calls of `require` only in a bundle.
  const required = callsOf(nodes, ["require"]).flatMap(({ arguments: [first] }) =>
    first?.type === "Literal" ? [String(first.value)] : [],
  );
  const counts = countNames(nodes);
  const definerCalls = callsOf(nodes, [...DEFINERS, ...aliasesOf(nodes, DEFINERS)]);
  const defined = statements.flatMap(valuesOf).filter(({ value }) => definerCalls.some((call) => call === value));
  const exported = statements.filter(({ type }) => type === "ExportNamedDeclaration").flatMap(valuesOf);
  return {
    hasSyntaxError: parsed === undefined,
    exports: parsed?.exports ?? ["default"],
    imports: [...(parsed?.imports ?? []), ...required],
    unusedImports: findUnusedImports(statements, counts),
    namespaceImports: findNamespaceImports(statements),
    counts,
    callsDefiner: definerCalls.length > 0,
    definitions: defined.map(({ name }) => name),
    exportsCall: exported.some(({ value }) => value?.type === "CallExpression"),
    hasTests: hasJestTests(nodes),
    importsRun: aliasesOf(nodes, ["run"]).length > 0,
  };
}
