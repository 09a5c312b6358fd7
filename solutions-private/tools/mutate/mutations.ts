/** Lists the possible mutations of a TypeScript file. No mutation changes line numbers. */
import * as ts from "typescript";

type Operator = "drop" | "negate" | "weaken" | "shift";

export interface Mutation {
  /** An id such as `raft.ts:88:negate`. The second mutation of that kind on the line is `raft.ts:88:negate2`. */
  id: string;
  file: string;
  operator: Operator;
  /** The first and the last line of the changed code. */
  line: number;
  lastLine: number;
  /** The name of the enclosing function. */
  within: string;
  /** The affected lines before and after the change, each joined into one line. */
  before: string;
  after: string;
}

export interface Mutant {
  mutation: Mutation;
  /** The whole text of the changed file. */
  text: string;
  /** The first line of the statement with the change. */
  statementLine: number;
  /** The line of the innermost `if` that has the change in one of its branches. */
  ifLine: number | undefined;
}

/** Replaces a node, or the text from `from` to `to`. */
interface Edit {
  operator: Operator;
  node: ts.Node;
  text: string;
  from?: number;
  to?: number;
}

const { SyntaxKind } = ts;

const BOUNDARIES: Readonly<Record<string, string | undefined>> = { "<": "<=", "<=": "<", ">": ">=", ">=": ">" };

const DROPPED = new Set([
  SyntaxKind.ExpressionStatement,
  SyntaxKind.ReturnStatement,
  SyntaxKind.BreakStatement,
  SyntaxKind.ContinueStatement,
  SyntaxKind.ThrowStatement,
]);

function operatorOf(node: ts.Node): string {
  return ts.isBinaryExpression(node) ? node.operatorToken.getText() : "";
}

function drops(node: ts.Node): Edit[] {
  if (!DROPPED.has(node.kind) || /^(console\.|super\()/.test(node.getText())) return [];
  return [{ operator: "drop", node, text: "statements" in node.parent ? ";" : "{}" }];
}

function conditionOf(node: ts.Node): ts.Expression | undefined {
  if (ts.isIfStatement(node) || ts.isWhileStatement(node) || ts.isDoStatement(node)) return node.expression;
  return ts.isConditionalExpression(node) || ts.isForStatement(node) ? node.condition : undefined;
}

function negations(parent: ts.Node): Edit[] {
  const node = conditionOf(parent);
  if (node === undefined || node.kind === SyntaxKind.TrueKeyword) return [];
  return [{ operator: "negate", node, text: `!(${node.getText()})` }];
}

/** Drops one operand of `&&` or `||`. */
function weakenings(node: ts.Node): Edit[] {
  if (!ts.isBinaryExpression(node) || !["&&", "||"].includes(operatorOf(node))) return [];
  const { left, right } = node;
  const withoutRight: Edit = { operator: "weaken", node: right, text: "", from: left.end };
  // In `a && b && c`, dropping `a` or `b` is handled by the inner expression.
  if (operatorOf(left) === operatorOf(node)) return [withoutRight];
  return [{ operator: "weaken", node: left, text: "", to: right.getStart() }, withoutRight];
}

/** Whether the node is a value that is assigned, returned, or put into an object. */
function isStored(node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isBinaryExpression(parent)) return operatorOf(parent) === "=" && parent.right === node;
  return ts.isReturnStatement(parent) || ("initializer" in parent && parent.initializer === node);
}

function isStep(node: ts.Node): node is ts.BinaryExpression {
  return ts.isBinaryExpression(node) && ["+", "-"].includes(operatorOf(node)) && node.right.getText() === "1";
}

/** Shifts the boundary of a comparison, drops a `+ 1` or a `- 1`, or adds 1 to a stored number. */
function shifts(node: ts.Node, checker: ts.TypeChecker): Edit[] {
  const operator = "shift";
  const boundary = BOUNDARIES[operatorOf(node)];
  if (boundary !== undefined) return [{ operator, node: (node as ts.BinaryExpression).operatorToken, text: boundary }];
  if (isStep(node)) return [{ operator, node: node.right, text: "", from: node.left.end }];
  if (!isStored(node) || !(checker.getTypeAtLocation(node).flags & ts.TypeFlags.NumberLike)) return [];
  // Literals above 1 are usually durations, and one extra millisecond isn't a bug.
  if (ts.isNumericLiteral(node) && Number(node.text) > 1) return [];
  const isLoose = ts.isBinaryExpression(node) || ts.isConditionalExpression(node);
  return [{ operator, node, text: isLoose ? `(${node.getText()}) + 1` : `${node.getText()} + 1` }];
}

function nameAround(node: ts.Node): string {
  for (let at = node.parent; !ts.isSourceFile(at); at = at.parent) {
    if (ts.isConstructorDeclaration(at)) return "constructor";
    const name = ts.isFunctionLike(at) || ts.isClassLike(at) ? ts.getNameOfDeclaration(at) : undefined;
    if (name !== undefined) return name.getText();
  }
  return "the module";
}

function oneLine(text: string, first: number, last: number): string {
  const lines = text.split("\n").slice(first - 1, last);
  return lines.join(" ").replace(/\s+/g, " ").trim();
}

function mutantOf({ operator, node, text: put, from = node.getStart(), to = node.end }: Edit, file: string): Mutant {
  const { text: original } = node.getSourceFile();
  const lineAt = (position: number): number => original.slice(0, position).split("\n").length;
  const lineOf = (each: ts.Node | undefined): number | undefined => each && lineAt(each.getStart());
  const first = lineAt(from);
  const last = lineAt(to);
  const lostLines = "\n".repeat(last - first + 1 - put.split("\n").length);
  // A line break right after `return` would end the statement, so the returned value is put in parentheses.
  const isReturned = lostLines !== "" && /\breturn\s*$/.test(original.slice(0, from));
  const end = isReturned ? node.parent.end : to;
  const middle = isReturned ? `(${put}${lostLines}${original.slice(to, end)})` : put + lostLines;
  const text = original.slice(0, from) + middle + original.slice(end);
  const change = { before: oneLine(original, first, last), after: oneLine(text, first, last) };
  const place = { file, line: lineOf(node)!, lastLine: lineAt(node.end), within: nameAround(node) };
  const branch = ts.findAncestor(node, (at) => at.parent?.kind === SyntaxKind.IfStatement && ts.isStatement(at));
  return {
    mutation: { id: `${file}:${place.line}:${operator}`, operator, ...place, ...change },
    text,
    statementLine: lineOf(ts.findAncestor(node, ts.isStatement))!,
    ifLine: lineOf(branch?.parent),
  };
}

/** Returns the mutants of a file, in a fixed order. `checker` must come from a program that includes the file. */
export function mutantsOf(file: string, source: ts.SourceFile, checker: ts.TypeChecker): Mutant[] {
  const edits: Edit[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isTypeNode(node) && !ts.isExpressionWithTypeArguments(node)) return;
    edits.push(...drops(node), ...negations(node), ...weakenings(node), ...shifts(node, checker));
    ts.forEachChild(node, visit);
  };
  ts.forEachChild(source, visit);
  const counts = new Map<string, number>();
  return edits.map((edit) => {
    const mutant = mutantOf(edit, file);
    const { id } = mutant.mutation;
    counts.set(id, (counts.get(id) ?? 0) + 1);
    if (counts.get(id)! > 1) mutant.mutation.id += String(counts.get(id));
    return mutant;
  });
}
