/**
 * Instruments a compiled script to report the values that it reads, its conditions and its waits to
 * inside/inspection/probes.ts. Each probe wraps an expression in a call that returns the expression's value, so nothing
 * is evaluated twice or out of order.
 */
import type { AnyNode, Node } from "acorn";
import type { Probe } from "../../engine/realm/program";
import type { Positions } from "../../engine/realm/source-map";
import { childrenOf, type Insertion } from "./insertions";
import { isExportList, isQuoted } from "./syntax";

/** A typical Raft needs about 700 probes. */
const PROBES_MAX = 20_000;
/** A longer expression is no easier to read than the line itself, so only its parts are reported. */
const READ_MAX = 48;
const TEXT_MAX = 200;

const READS = /^(Identifier|(Member|Chain|Call)Expression)$/;
/** The fields that hold a name or a target, and not a value. */
const NO_VALUE = new Set(["id", "params", "param", "label", "meta", "superClass", "callee", "tag", "object", "body"]);

/** Whether the child in this field is evaluated for a value that the code then uses. */
function isValue(node: AnyNode, field: string): boolean {
  if (NO_VALUE.has(field) || /^(ExpressionStatement|(Chain|Await|Update)Expression|RestElement)$/.test(node.type))
    return false;
  if (field === "key" || field === "property") return "computed" in node && node.computed;
  if (field === "left") return node.type === "BinaryExpression" || node.type === "LogicalExpression";
  return node.type !== "UnaryExpression" || !/^(delete|typeof|void)$/.test(node.operator);
}

function isCondition({ type }: AnyNode, field: string): boolean {
  return field === "test" && type !== "SwitchCase";
}

export class Probes {
  readonly probes: Probe[] = [];
  readonly insertions: Insertion[] = [];

  /**
   * @param tree must be parsed with locations
   * @param files the files to instrument
   */
  constructor(
    tree: Node,
    private readonly script: string,
    private readonly name: string,
    private readonly positions: Positions,
    private readonly files: ReadonlySet<string>,
  ) {
    this.visit(tree as AnyNode, false);
  }

  private visit(node: AnyNode, isInQuote: boolean): void {
    if (isExportList(node) || node.type.endsWith("Pattern") || node.type === "MetaProperty") return;
    if (node.type === "Property" && node.shorthand) return isInQuote ? undefined : this.readShorthand(node.value);
    // V8 quotes neither a function's body, nor a call's arguments, nor the operand of an `await`.
    const startsAfresh = node.type.includes("Function") || node.type === "AwaitExpression";
    for (const [field, child] of childrenOf(node) as [string, AnyNode][]) {
      const isInner = !startsAfresh && field !== "arguments" && (isInQuote || isQuoted(node, field));
      if (!isInner) this.probe(node, field, child);
      this.visit(child, isInner);
    }
  }

  private probe(node: AnyNode, field: string, child: AnyNode): void {
    if (node.type === "AwaitExpression") this.wrap("wait", child, `${this.name}Probe.mark(),`);
    if (isCondition(node, field) && child.type !== "Literal") this.wrap("test", child);
    if (isValue(node, field) && READS.test(child.type) && child.end - child.start <= READ_MAX) this.wrap("read", child);
  }

  private readShorthand(value: Node): void {
    const number = this.textOf(value) === "__proto__" ? undefined : this.add("read", value);
    if (number === undefined) return;
    const text = `:${this.name}Probe.read(${number},${this.textOf(value)})`;
    this.insertions.push({ from: value.end, to: value.end, text, opensAt: value.start });
  }

  private wrap(kind: Probe["kind"], node: Node, more = ""): void {
    const number = this.add(kind, node);
    if (number === undefined) return;
    const { start, end } = node;
    // The call opens after everything else that is inserted at its start, because that belongs to an enclosing node.
    this.insertions.push({ from: start, to: start, text: `${this.name}Probe.${kind}(${number},${more}(`, opensAt: -1 });
    this.insertions.push({ from: end, to: end, text: "))", opensAt: start });
  }

  /** Adds a probe and returns its number, or undefined for code that may not be shown. */
  private add(kind: Probe["kind"], node: Node): number | undefined {
    const origin = this.positions.exactly(node.loc!.start.line, node.loc!.start.column + 1);
    if (origin === undefined || !this.files.has(origin.file) || this.probes.length === PROBES_MAX) return undefined;
    return this.probes.push({ kind, ...origin, text: this.textOf(node) }) - 1;
  }

  private textOf({ start, end }: Node): string {
    return this.script.slice(start, Math.min(end, start + TEXT_MAX)).replace(/\s+/g, " ");
  }
}
