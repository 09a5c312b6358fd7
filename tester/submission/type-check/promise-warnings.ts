/**
 * Finds promises that lack an `await`. It flags only uses that can't work, since correct code often sends without
 * waiting.
 *
 * The usual lint rule reports every promise that isn't awaited. That is how Raft sends to all peers, so students would
 * learn to ignore it. This check reuses the program that TypeScript has read, so handouts need no linter.
 */
import * as ts from "typescript";
import type { RoleInterface } from "../../engine/runtime/entries";

export interface CodeWarning {
  at: ts.Node;
  text: string;
}

const ALWAYS_TRUE = "this condition is always true, because it is a promise: await it first";
const NO_PAUSE = "this sleep has no effect: put await before it";
const NO_TEXT = "this string shows a promise, not its value: await it first";
const DONE_EARLY = "returns before this call finishes: await it";

/** Array methods that treat their callback's result as a boolean. */
const PREDICATE_METHODS = new Set(["filter", "some", "every", "find", "findIndex", "findLast", "findLastIndex"]);

class PromiseFinder {
  readonly found: CodeWarning[] = [];

  constructor(
    private readonly checker: ts.TypeChecker,
    private readonly role: RoleInterface,
  ) {}

  visit(node: ts.Node): void {
    this.checkConditions(node);
    if (ts.isExpressionStatement(node)) this.checkStatement(node.expression);
    if (ts.isTemplateSpan(node) && this.isPromise(node.expression)) this.add(node.expression, NO_TEXT);
    if (ts.isMethodDeclaration(node)) this.checkOperation(node);
    ts.forEachChild(node, (child) => this.visit(child));
  }

  private add(at: ts.Node, text: string): void {
    this.found.push({ at, text });
  }

  private isPromise(node: ts.Node): boolean {
    return this.checker.getTypeAtLocation(node).getSymbol()?.name === "Promise";
  }

  private checkConditions(node: ts.Node): void {
    const condition = conditionOf(node);
    if (condition !== undefined && this.isPromise(condition)) this.add(condition, ALWAYS_TRUE);
    if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return;
    const [callback] = node.arguments;
    const isTest =
      PREDICATE_METHODS.has(node.expression.name.text) && callback !== undefined && ts.isFunctionLike(callback);
    if (isTest && callback.modifiers?.some(({ kind }) => kind === ts.SyntaxKind.AsyncKeyword))
      this.add(callback, ALWAYS_TRUE);
  }

  /** Warns about a sleep that isn't awaited, whether it is written in place or inside a helper such as `sleep(10)`. */
  private checkStatement(expression: ts.Expression): void {
    const pause = ts.isCallExpression(expression) ? this.soleExpressionOf(expression) : expression;
    const isSleep = pause !== undefined && (isPause(pause) || this.isNodeTimer(pause));
    if (isSleep || this.isNodeTimer(expression)) this.add(expression, NO_PAUSE);
  }

  /** Whether a node calls a function of `node:timers/promises`. */
  private isNodeTimer(node: ts.Node): boolean {
    const declaration = ts.isCallExpression(node) ? this.checker.getResolvedSignature(node)?.declaration : undefined;
    return ts.findAncestor(declaration, ts.isModuleDeclaration)?.name.text === "timers/promises";
  }

  /**
   * If the called function only returns or awaits one expression, such as `new Promise(…)`, returns that expression.
   */
  private soleExpressionOf(call: ts.CallExpression): ts.Node | undefined {
    const declaration = this.checker.getResolvedSignature(call)?.declaration;
    if (declaration === undefined || !("body" in declaration) || declaration.body === undefined) return undefined;
    const body = declaration.body as ts.Node;
    if (!ts.isBlock(body)) return body;
    const [only, ...more] = body.statements;
    if (only === undefined || more.length > 0) return undefined;
    if (ts.isReturnStatement(only)) return only.expression;
    return ts.isExpressionStatement(only) && ts.isAwaitExpression(only.expression)
      ? only.expression.expression
      : undefined;
  }

  /** Warns about a clerk operation that awaits nothing and discards a promise. */
  private checkOperation(method: ts.MethodDeclaration): void {
    if (this.role === "raft") return;
    const { clerk, operations } = this.role;
    const isClerkMethod = ts.isClassDeclaration(method.parent) && method.parent.name?.text === clerk.className;
    if (!isClerkMethod || !Object.hasOwn(operations, method.name.getText()) || method.body === undefined) return;
    if (/\bawait\b|\breturn\b/.test(method.body.getText())) return;
    for (const statement of method.body.statements)
      if (ts.isExpressionStatement(statement) && this.isPromise(statement.expression))
        this.add(statement.expression, `${method.name.getText()} ${DONE_EARLY}`);
  }
}

/** Returns the child that a node evaluates as a boolean, if any. */
function conditionOf(node: ts.Node): ts.Node | undefined {
  if (ts.isIfStatement(node) || ts.isWhileStatement(node) || ts.isDoStatement(node)) return node.expression;
  if (ts.isForStatement(node) || ts.isConditionalExpression(node)) return node.condition;
  if (ts.isPrefixUnaryExpression(node) && node.operator === ts.SyntaxKind.ExclamationToken) return node.operand;
  const isAnd = ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.AmpersandAmpersandToken;
  return isAnd ? node.left : undefined;
}

/** Whether a node is a promise that only sleeps, such as `new Promise((resolve) => setTimeout(resolve, 10))`. */
function isPause(node: ts.Node): boolean {
  if (!ts.isNewExpression(node) || node.expression.getText() !== "Promise") return false;
  const [executor] = node.arguments ?? [];
  if (executor === undefined || !ts.isArrowFunction(executor)) return false;
  const [resolve] = executor.parameters;
  const text = executor.body.getText().replace(/^\{\s*|;?\s*\}$/g, "");
  return resolve !== undefined && text.startsWith(`setTimeout(${resolve.name.getText()},`);
}

/** Returns the warnings for one file. The program must have no type errors. */
export function findPromiseWarnings(program: ts.Program, source: ts.SourceFile, role: RoleInterface): CodeWarning[] {
  const finder = new PromiseFinder(program.getTypeChecker(), role);
  finder.visit(source);
  return finder.found;
}
