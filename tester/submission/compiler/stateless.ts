/**
 * Recognizes a submission whose modules hold no state. When servers share one JavaScript context, it runs such modules
 * once and freezes their values, so that all boots use the same classes, and V8 optimizes those only once. Any other
 * modules run again in each boot.
 *
 * Isolation needs two facts: top-level.ts accepts the top level, and no code assigns to a top-level variable.
 *
 * Speed needs a third: the program doesn't write to the frozen values. This file looks for the usual ways to do that.
 * If it misses one, the write fails like a write to a built-in, and each server gets a fresh context.
 */
import type { AnyNode, MemberExpression, Program } from "acorn";
import { NODE_BUNDLE } from "../../engine/runtime/node-modules/names";
import { childrenOf, insertAt, type Insertion } from "./insertions";
import { analyzeTopLevel, type TopLevel } from "./top-level";

/** The variable that holds the bundle's exports. The submission's code is in its scope. */
export const EXPORTS_NAME = "submission";

function nameOf(node: AnyNode): string | undefined {
  return node.type === "Identifier" ? node.name : undefined;
}

function isWrittenAt(node: AnyNode, field: string): boolean {
  if (node.type === "UnaryExpression") return node.operator === "delete";
  if (node.type === "UpdateExpression") return true;
  return field === "left" && /^(AssignmentExpression|ForInStatement|ForOfStatement)$/.test(node.type);
}

/** How the code uses names. It ignores scopes and types, so it may see a change where there is none. */
class NameUses {
  /** The variables that are assigned, or whose properties are. */
  readonly written = new Set<string>();
  /** The variables that are used for more than reading a property. */
  readonly passed = new Set<string>();
  readonly writtenProperties = new Set<string | undefined>();
  readonly methods = new Set<string>();

  visit(node: AnyNode, isWritten = false, isCalled = false): void {
    if (node.type === "MemberExpression") return this.visitMember(node, isWritten, isCalled);
    if (node.type === "Identifier") (isWritten ? this.written : this.passed).add(node.name);
    if (node.type === "MethodDefinition") this.methods.add(nameOf(node.key) ?? "");
    for (const [field, child] of childrenOf(node))
      this.visit(child, isWritten || isWrittenAt(node, field), field === "callee");
  }

  private visitMember(node: MemberExpression, isWritten: boolean, isCalled: boolean): void {
    if (node.computed) this.visit(node.property);
    else if (isWritten) this.writtenProperties.add(nameOf(node.property));
    if (isWritten || isCalled || node.object.type !== "Identifier") this.visit(node.object, isWritten);
  }
}

/**
 * Whether a function or a class may change a top-level variable or its value. Only the variables matter for isolation.
 * A write to a frozen value fails, but the program then needs fresh realms, which are slow.
 */
function mayChange(code: AnyNode, { declared }: TopLevel): boolean {
  const uses = new NameUses();
  uses.visit(code);
  return (
    [...uses.written].some((name) => name === EXPORTS_NAME || declared.has(name)) ||
    // A table (an enum, or a flat object or array) that is passed on, or has a method called on it, could be modified
    // there.
    [...uses.passed].some((name) => declared.get(name)?.kind === "table") ||
    // A frozen prototype refuses `this.tick = this.tick.bind(this)`.
    [...uses.methods].some((name) => uses.writtenProperties.has(name))
  );
}

/** If the modules hold no state, returns the insertion that adds their top-level values to `${name}TopLevel`. */
export function collectSharingInsertions(tree: Program, script: string, name: string): Insertion[] {
  // Node's modules have state of their own.
  const topLevel = script.includes(NODE_BUNDLE) ? undefined : analyzeTopLevel(tree, script);
  if (topLevel === undefined) return [];
  const { declared, endsAt } = topLevel;
  if ([...declared.values()].some(({ kind, node }) => kind === "code" && mayChange(node, topLevel))) return [];
  return [insertAt(endsAt, `${name}TopLevel?.push([${[...declared.keys()].join()}]);`, endsAt)];
}
