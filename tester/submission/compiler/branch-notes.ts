/**
 * Instruments a compiled script to record which of the submission's branches run. Each branch gets a variable whose
 * name appears nowhere in the submission. The first time a branch runs, it notifies inside/steps.ts. If the variable
 * starts as NaN, the branch notifies every time it runs. The inserted code (a "note") contains no assignment, because
 * V8 names an anonymous function after the assignment's target.
 *
 * V8's own coverage needs the inspector, counts for a whole process, and doesn't exist in QuickJS. Istanbul's counters
 * are a global, which a submission could change.
 *
 * Within a block, only a statement that may wait, leave or be caught gets a note after it, because more notes would
 * slow all runs. So after a caught exception, the lines up to the next note count as run.
 */
import type { AnyNode, Function as FunctionNode, Identifier, IfStatement, Node, SwitchCase, TryStatement } from "acorn";
import type { Branch, Control } from "../../engine/runtime/program";
import type { Positions } from "../../engine/runtime/source-map";
import { childrenOf, type Insertion } from "./insertions";
import { isExportList, isQuoted } from "./syntax";

/**
 * The maximum number of recorded branches. QuickJS allows 65,535 variables per function, and a typical Raft needs about
 * 200.
 */
const BRANCHES_MAX = 10_000;

const EXITS: Partial<Record<string, Control["kind"]>> = {
  ReturnStatement: "return",
  ThrowStatement: "throw",
  BreakStatement: "break",
  ContinueStatement: "continue",
};
const WAIT_EXPRESSION = /^(Await|Yield)Expression$/;
const SIMPLE = /^(ExpressionStatement|VariableDeclaration)$/;
const LOOP = /^(While|DoWhile|For|ForIn|ForOf)Statement$/;

/** Returns the kind of branch that starts at this field of a node, if any. */
function branchKindAt(node: AnyNode, field: string, child: Node): Branch["kind"] | undefined {
  if (field === "body" && node.type.includes("Function")) return "function";
  if (field === "body") return node.type === "CatchClause" || LOOP.test(node.type) ? "block" : undefined;
  if (field === "cases") return (child as SwitchCase).consequent.length > 0 ? "block" : undefined;
  if (node.type === "IfStatement") return field === "test" ? undefined : "block";
  if (node.type === "ConditionalExpression") return field === "test" ? undefined : "operand";
  return field === "right" && isShortCircuit(node, child) ? "operand" : undefined;
}

function isShortCircuit(node: AnyNode, right: Node): boolean {
  // A function or a class that we wrapped in parentheses would no longer be named after its variable.
  if (node.type === "AssignmentExpression" && /Function|Class/.test(right.type)) return false;
  return "operator" in node && /^(&&|\|\||\?\?)=?$/.test(node.operator);
}

/** Whether the statements after this one run only if its condition is false. */
function isGuard(node: AnyNode): boolean {
  if (node.type !== "IfStatement" || node.alternate) return false;
  const last = node.consequent.type === "BlockStatement" ? node.consequent.body.at(-1) : node.consequent;
  return last !== undefined && last.type in EXITS;
}

function isInStatementList({ type }: AnyNode, field: string): boolean {
  return type === "BlockStatement" || (type === "SwitchCase" && field === "consequent");
}

/** Returns the value of the node's condition that leads to this field, or undefined if the node has no condition. */
function outcomeAt(node: AnyNode, field: string): boolean | undefined {
  if (node.type === "IfStatement" || node.type === "ConditionalExpression") return field === "consequent";
  const isTested = (node.type === "WhileStatement" || node.type === "ForStatement") && node.test;
  return isTested && isTested.type !== "Literal" ? true : undefined;
}

/** Returns the name that a node gives to the function it contains. esbuild passes a variable's name to `__name`. */
function nameIn(node: AnyNode): string | undefined {
  const isNaming = node.type === "CallExpression" && (node.callee as Identifier).name?.startsWith("__name");
  const name = isNaming ? node.arguments[1] : "key" in node ? node.key : "id" in node ? node.id : undefined;
  return name?.type === "Literal" ? String(name.value) : (name as Identifier | undefined)?.name;
}

export class BranchNotes {
  /** Indexed by branch number. An outer branch comes before the branches inside it. */
  readonly branches: Branch[] = [];
  readonly insertions: Insertion[] = [];
  /** For each syntax node, the number of the branch that contains it. */
  readonly holders = new Map<Node, number | undefined>();
  /**
   * The number of `return`, `throw`, `break`, `continue`, `await` and `yield` nodes seen so far in the current
   * function.
   */
  private exits = 0;
  /** The ancestors of the current node. */
  private readonly path: AnyNode[] = [];

  /**
   * @param tree must be parsed with locations
   * @param name the prefix of the inserted variables
   * @param positions maps places in the script back to the submission's files
   */
  constructor(
    tree: AnyNode,
    private readonly name: string,
    private readonly positions: Positions,
  ) {
    this.visit(tree, undefined, false);
  }

  /**
   * Records the branches in a node and below it.
   *
   * @param within the number of the branch that contains the node
   * @param isInQuote whether V8 may quote this code in an error message, as in `a.b is not a function`. A note there
   *   would change the message, so such code gets none.
   * @returns the branch that contains the code after the node
   */
  private visit(node: AnyNode, within: number | undefined, isInQuote: boolean): number | undefined {
    if (isExportList(node)) return within;
    this.holders.set(node, within);
    if (within !== undefined) {
      this.addLine(node, this.branches[within]);
      this.addControl(node, this.branches[within]);
    }
    if (node.type in EXITS || WAIT_EXPRESSION.test(node.type)) this.exits++;
    const { exits } = this;
    this.path.push(node);
    this.visitChildren(node, within, isInQuote);
    this.path.pop();
    // A `return` or an `await` in a nested function doesn't leave the outer one.
    if (node.type.includes("Function")) this.exits = exits;
    return node.type === "IfStatement" && !node.alternate ? this.addElse(node, within) : within;
  }

  private visitChildren(node: AnyNode, enclosingBranch: number | undefined, isInQuote: boolean): void {
    const children = childrenOf(node);
    let currentBranch = enclosingBranch;
    for (const [field, child] of children) {
      const kind = branchKindAt(node, field, child);
      // V8 quotes neither a function's body nor a call's arguments, so those may have notes again.
      const isChildQuoted = kind !== "function" && field !== "arguments" && (isInQuote || isQuoted(node, field));
      const childBranch =
        kind === undefined || isChildQuoted ? undefined : this.addBranch(kind, node, child, enclosingBranch, field);
      if (childBranch !== undefined) this.insertNote(child, childBranch);
      const { exits } = this;
      const branchAfterChild = this.visit(child, childBranch ?? currentBranch, isChildQuoted);
      // After `if (x) return;`, the remaining statements belong to that `if`'s implicit `else`.
      if (childBranch === undefined && isGuard(child)) currentBranch = branchAfterChild;
      else if (isInStatementList(node, field))
        currentBranch = this.addRest(child, currentBranch, this.exits > exits, child === children.at(-1)![1]);
    }
  }

  private originOf({ loc }: Node): { file: string; line: number } | undefined {
    return this.positions.exactly(loc!.start.line, loc!.start.column + 1);
  }

  /** Adds a node's source line to its branch: to `lines` if a statement starts there, and otherwise to `moreLines`. */
  private addLine(node: Node, branch: Branch): void {
    const origin = /^(Block|Empty)Statement$/.test(node.type) ? undefined : this.originOf(node);
    const { file, lines } = branch;
    if (origin?.file !== file || lines.at(-1) === origin.line) return;
    if (/Statement$|^VariableDeclaration$/.test(node.type)) lines.push(origin.line);
    else if (branch.moreLines?.at(-1) !== origin.line) (branch.moreLines ??= []).push(origin.line);
  }

  private addControl(node: AnyNode, branch: Branch): void {
    const kind = LOOP.test(node.type) ? "loop" : EXITS[node.type];
    if (kind === undefined) return;
    for (const part of node.type === "DoWhileStatement" ? [node, node.test] : [node]) {
      const origin = this.originOf(part);
      if (origin?.file === branch.file) (branch.controls ??= []).push({ kind, line: origin.line });
    }
  }

  /**
   * Adds a branch and returns its number, or undefined for code that isn't the submission's own.
   *
   * @param decision the node that decides whether the branch runs, such as an `if`
   * @param code the code of the branch, which is in `field` of `decision`
   */
  private addBranch(
    kind: Branch["kind"],
    decision: AnyNode,
    code: Node,
    within: number | undefined,
    field = "",
  ): number | undefined {
    const origin = this.branches.length < BRANCHES_MAX ? this.originOf(decision) : undefined;
    if (origin === undefined) return undefined;
    const line = (kind === "function" ? origin : (this.originOf(code) ?? origin)).line;
    const lines = kind === "function" && !(decision as FunctionNode).expression ? [line] : [];
    const name = kind === "function" ? (nameIn(this.path.at(-2)!) ?? nameIn(decision)) : undefined;
    const isTrue = kind === "rest" ? undefined : outcomeAt(decision, field);
    // The offset at which the condition ends identifies it. The probe of that condition has the same id (probes.ts).
    const test = isTrue === undefined ? undefined : { id: (decision as IfStatement).test.end, isTrue };
    return this.branches.push({ kind, name, file: origin.file, line, decidedAt: origin.line, lines, within, test }) - 1;
  }

  /** Adds the missing `else` to an `if`. */
  private addElse(node: IfStatement, within: number | undefined): number | undefined {
    const number = this.addBranch("no else", node, node, within);
    // The `else` must go inside any code that is wrapped around the whole statement.
    if (number !== undefined) this.insertAt(node.end, `else ${this.noteCode(number)};`, node.test);
    return number ?? within;
  }

  /**
   * Adds a branch for the code after a statement, unless that code runs whenever the enclosing branch does.
   *
   * @returns the branch that contains that code
   */
  private addRest(statement: AnyNode, within: number | undefined, hasExit: boolean, isLast: boolean) {
    const block = this.path.at(-1)!;
    // A statement in a `try` may throw and be caught, so the code after it may be skipped.
    const isInTry = (this.path.at(-2) as TryStatement).block === block;
    const hasWaited = hasExit && SIMPLE.test(statement.type);
    const isNeeded = hasWaited || ((hasExit || isInTry) && !isLast && !(statement.type in EXITS));
    const number = isNeeded ? this.addBranch("rest", statement, statement, within) : undefined;
    if (number === undefined) return within;
    // The line of an `await` runs again when it resumes, so it belongs to this branch too.
    if (hasWaited) this.branches[number].moreLines = [this.branches[number].line];
    this.insertAt(statement.end, `${this.noteCode(number)};`, block);
    return number;
  }

  /** Inserts a branch's note at the start of its code, and wraps the code in braces or parentheses if needed. */
  private insertNote(code: AnyNode, number: number): void {
    const note = this.noteCode(number);
    if (code.type === "BlockStatement") return this.insertAt(code.start + 1, `${note};`, code);
    if (code.type === "SwitchCase") return this.insertAt(code.consequent[0].start, `${note};`, code);
    const isStatement = code.type.endsWith("Statement") || code.type === "VariableDeclaration";
    this.insertAt(code.start, isStatement ? `{${note};` : `(${note},`, code);
    this.insertAt(code.end, isStatement ? "}" : ")", code);
  }

  /** Returns the note, such as `$steps7++||$stepsRan(7)`. It calls the hook only while the variable is 0 or NaN. */
  private noteCode(number: number): string {
    return `${this.name}${number}++||${this.name}Ran(${number})`;
  }

  private insertAt(at: number, text: string, { start }: Node): void {
    this.insertions.push({ from: at, to: at, text, opensAt: start });
  }
}
