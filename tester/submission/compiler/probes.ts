/**
 * Instruments a compiled script to report its reads, writes, calls, conditions and waits to
 * inside/inspection/probes.ts. Each probe wraps an expression in a call that returns the expression's value, so nothing
 * is evaluated twice or out of order. For example, a read of `args.term` becomes `$stepsProbe.read(7,(args.term))`,
 * where 7 is the probe's index in `probes`.
 *
 * The probes need a second copy of the script. V8's debugger would need none, but browsers don't offer it.
 */
import type { AnyNode, Node, ObjectExpression } from "acorn";
import type { Probe } from "../../engine/runtime/program";
import type { Positions } from "../../engine/runtime/source-map";
import { childrenOf, insertAt, type Insertion } from "./insertions";
import { isExportList, isQuoted } from "./syntax";

/** A typical Raft needs about 1,500 probes. */
const PROBES_MAX = 20_000;
/** A longer expression is no easier to read than the line itself, so only its parts are reported. */
const READ_MAX = 48;
const TEXT_MAX = 200;

const READS = /^(Identifier|(Member|Chain|Call)Expression)$/;
/** The methods of arrays, maps, sets and timers that change their object. */
const CHANGING_METHODS = /^(push|pop|splice|(un)?shift|sort|reverse|fill|copyWithin|set|add|delete|clear|refresh)$/;
const CLEARS_TIMER = /^clear(Timeout|Interval|Immediate)$/;
/** Matches an expression that starts with `this`, or a pattern that stores into it. */
const OF_THIS = /^([{[].*\b)?this\b/;
/** The fields that hold a name or a target, and not a value. */
const NON_VALUE_FIELDS = new Set([
  "id",
  "params",
  "param",
  "label",
  "meta",
  "superClass",
  "callee",
  "tag",
  "object",
  "body",
]);

/** Whether the child in this field is evaluated for a value that the code then uses. */
function isValue(node: AnyNode, field: string): boolean {
  if (
    NON_VALUE_FIELDS.has(field) ||
    /^(ExpressionStatement|(Chain|Await|Update)Expression|RestElement)$/.test(node.type)
  )
    return false;
  if (field === "key" || field === "property") return "computed" in node && node.computed;
  if (field === "left") return node.type === "BinaryExpression" || node.type === "LogicalExpression";
  return node.type !== "UnaryExpression" || !/^(delete|typeof|void)$/.test(node.operator);
}

function isCondition({ type }: AnyNode, field: string): boolean {
  return field === "test" && type !== "SwitchCase";
}

/** Returns the class that `this` belongs to inside a node, given the one around it. */
function classInside(node: AnyNode, parent: AnyNode | undefined, around: string | undefined): string | undefined {
  if (node.type === "ClassDeclaration" || node.type === "ClassExpression") {
    // The bundler turns a declaration into `var Raft = class _Raft {}`.
    const name = parent?.type === "VariableDeclarator" ? parent.id : node.id;
    return name?.type === "Identifier" ? name.name : undefined;
  }
  const hasOwnThis = node.type === "FunctionDeclaration" || node.type === "FunctionExpression";
  return hasOwnThis && parent?.type !== "MethodDefinition" ? undefined : around;
}

/** Returns what a call of a built-in function changes. `last` is its last argument. */
function changedBy(callee: AnyNode, last: Node): Node | undefined {
  if (callee.type === "Identifier") return CLEARS_TIMER.test(callee.name) ? last : undefined;
  if (callee.type !== "MemberExpression" || callee.property.type !== "Identifier" || callee.computed) return undefined;
  return CHANGING_METHODS.test(callee.property.name) ? callee.object : undefined;
}

export class Probes {
  readonly probes: Probe[] = [];
  readonly insertions: Insertion[] = [];
  /**
   * Maps a property's key to the source text of the object that it sets: `this` for a class field, and `state` for
   * `term` in `{ ...state, term }`.
   */
  private readonly owners = new Map<Node, string>();
  /** The class of `this` at the node that is being visited. */
  private thisClass: string | undefined;

  /**
   * @param tree must be parsed with locations
   * @param name the prefix of the inserted names
   * @param files the files to instrument
   * @param holders for each syntax node, the number of the branch that contains it
   */
  constructor(
    tree: AnyNode,
    private readonly script: string,
    private readonly name: string,
    private readonly positions: Positions,
    private readonly files: ReadonlySet<string>,
    private readonly holders: ReadonlyMap<Node, number | undefined>,
  ) {
    this.visit(tree, false);
  }

  private visit(node: AnyNode, isInQuote: boolean, parent?: AnyNode): void {
    if (isExportList(node) || node.type.endsWith("Pattern") || node.type === "MetaProperty") return;
    if (node.type === "ObjectExpression") this.recordSpreadOwner(node);
    if (node.type === "Property" && node.shorthand) return isInQuote ? undefined : this.probeShorthand(node.key);
    // No probe may go into code that V8 quotes in an error message, since the message would change. V8 quotes neither a
    // function's body, nor a call's arguments, nor the operand of an `await`.
    const endsQuote = node.type.includes("Function") || node.type === "AwaitExpression";
    const thisClass = classInside(node, parent, this.thisClass);
    for (const [field, child] of childrenOf(node)) {
      this.thisClass = thisClass;
      const isChildQuoted = !endsQuote && field !== "arguments" && (isInQuote || isQuoted(node, field));
      if (!isChildQuoted) this.probeChild(node, field, child);
      this.visit(child, isChildQuoted, node);
    }
  }

  /** A program with immutable state writes a field by copying the object that holds it. */
  private recordSpreadOwner({ properties: [first, ...others] }: ObjectExpression): void {
    if (first?.type !== "SpreadElement") return;
    for (const each of others) if (each.type === "Property") this.owners.set(each.key, this.sourceText(first.argument));
  }

  private probeChange(node: AnyNode, field: string, child: AnyNode): void {
    // V8 names an anonymous function after its target, unless a call is in between.
    if (/Function|Class/.test(child.type)) return;
    if (node.type === "VariableDeclarator" && field === "init") this.wrap("write", child, node.id);
    if (node.type === "PropertyDefinition") this.owners.set(node.key, "this");
    if ("key" in node && field === "value") this.wrap("field", child, node.key);
    if (child.type === "AssignmentExpression") this.wrap("write", child, child.left);
    if (child.type === "UpdateExpression")
      this.wrap("write", child, child.argument, "update", child.prefix ? "0," : `${child.operator[0]}1,`);
  }

  /** A call reports after its last argument, so that the callee's reports follow directly. */
  private probeCall(node: AnyNode, field: string, child: AnyNode): void {
    if (node.type === "CallExpression" && child === node.arguments.at(-1) && child.type !== "SpreadElement")
      this.wrap("call", child, node.callee, "step");
    // A call with no argument to wrap, as in `f()` or `f(...args)`, reports just before it instead. Nothing is inserted
    // within a chain such as `a?.f().b`.
    const call = child.type === "ChainExpression" ? child.expression : child;
    if (call.type !== "CallExpression" || node.type === "ChainExpression" || field === "object") return;
    const hasWrappedLastArgument = call.arguments.length > 0 && call.arguments.at(-1)!.type !== "SpreadElement";
    const number = hasWrappedLastArgument ? undefined : this.addProbe("call", call.callee, child);
    if (number !== undefined) this.surround(child, `(${this.name}Probe.step(${number}),`, ")");
  }

  /** Adds every probe that applies to one child of a node. `field` is the property of `node` that holds the child. */
  private probeChild(node: AnyNode, field: string, child: AnyNode): void {
    if (node.type === "AwaitExpression") this.wrap("wait", child, child, "wait", `${this.name}Probe.mark(),`);
    if (isCondition(node, field) && child.type !== "Literal") this.wrap("test", child, child, "test");
    this.probeChange(node, field, child);
    if (isValue(node, field) && READS.test(child.type) && child.end - child.start <= READ_MAX)
      this.wrap("read", child, child, "read");
    this.probeCall(node, field, child);
  }

  /**
   * Expands `{ term }` to `{ term: … }`, with a probe for the read and one for the field. `__proto__` is left alone,
   * because it means something else once expanded.
   */
  private probeShorthand(value: Node): void {
    const numbers =
      this.sourceText(value) === "__proto__" ? [] : [this.addProbe("field", value), this.addProbe("read", value)];
    if (numbers[1] === undefined) return;
    const text = `:${this.name}Probe.write(${numbers[0]},${this.name}Probe.read(${numbers[1]},${this.sourceText(value)}))`;
    this.insertions.push(insertAt(value.end, text, value.start));
  }

  /**
   * Adds a probe, and wraps `node` in a call that reports its value.
   *
   * @param named the node that gives the probe its position and its text, such as the target of an assignment
   * @param reporter the method of the realm's `Probe` object to call
   */
  private wrap(kind: Probe["kind"], node: Node, named: Node, reporter = "write", extraArguments = ""): void {
    const number = this.addProbe(kind, named, node);
    if (number !== undefined) this.surround(node, `${this.name}Probe.${reporter}(${number},${extraArguments}(`, "))");
  }

  private surround({ start, end }: Node, before: string, after: string): void {
    // The call opens after everything else that is inserted at its start, because that belongs to an enclosing node.
    this.insertions.push(insertAt(start, before, -1));
    this.insertions.push(insertAt(end, after, start));
  }

  /** Adds a probe and returns its number, or undefined for code that may not be shown. */
  private addProbe(kind: Probe["kind"], named: Node, node = named): number | undefined {
    const origin = this.positions.exactly(named.loc!.start.line, named.loc!.start.column + 1);
    if (origin === undefined || !this.files.has(origin.file) || this.probes.length === PROBES_MAX) return undefined;
    const text = this.sourceText(named);
    const within = this.holders.get(kind === "call" ? named : node);
    const owner = kind === "field" ? this.owners.get(named) : undefined;
    const probe: Probe = { kind, ...origin, text, within, id: kind === "test" ? node.end : undefined };
    if (kind === "test")
      probe.lastColumn = this.positions.columnIn(origin.line, node.loc!.end.line, node.loc!.end.column);
    if (owner !== undefined) Object.assign(probe, { kind: "write", text: `${owner}.${text}` });
    const changed = kind === "call" ? changedBy(named as AnyNode, node) : undefined;
    if (changed !== undefined) probe.changes = this.sourceText(changed);
    return this.probes.push({ ...probe, ...this.ownershipOf(probe) }) - 1;
  }

  private ownershipOf({ kind, changes, text }: Probe): Pick<Probe, "owner" | "isReceiver"> {
    const isOfThis = (kind === "write" || kind === "call") && OF_THIS.test(changes ?? text);
    return isOfThis && this.thisClass !== undefined ? { owner: this.thisClass, isReceiver: true } : {};
  }

  private sourceText({ start, end }: Node): string {
    return this.script.slice(Math.max(start, end - TEXT_MAX), end).replace(/\s+/g, " ");
  }
}
