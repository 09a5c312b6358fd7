/**
 * Lets `using` hold a timer's handle, which is a number. The language disposes only of objects, so `using t = f()`
 * becomes `const t = f()`, and a second variable holds the value, boxed if it is a number.
 */
import {
  parse,
  type AnyNode,
  type ForOfStatement,
  type Identifier,
  type VariableDeclaration,
  type VariableDeclarator,
} from "acorn";
import { childrenOf, withInsertions, insertAt, type Insertion } from "./insertions";

function isUsing(node: AnyNode | null | undefined): node is VariableDeclaration {
  return node?.type === "VariableDeclaration" && node.kind.endsWith("using");
}

/** Replaces a range, after all other insertions at its start. */
function put(from: number, to: number, text: string): Insertion {
  return { from, to, text, opensAt: -1 };
}

class UsingRewriter {
  readonly insertions: Insertion[] = [];

  constructor(
    private readonly script: string,
    private readonly name: string,
  ) {}

  /** @param start where the node begins, with any labels before it */
  visit(node: AnyNode, start = node.start): void {
    if (node.type === "LabeledStatement") return this.visit(node.body, start);
    if (node.type === "ForOfStatement" && isUsing(node.left)) this.rewriteForOf(node.left, node);
    else if (node.type === "ForStatement" && isUsing(node.init)) this.rewriteFor(start, node.init, node.end);
    for (const [field, child] of childrenOf(node)) {
      if (isUsing(child) && field !== "left" && field !== "init") this.rewrite(child);
      this.visit(child);
    }
  }

  /** `using a = f(), b = g()` becomes `const a = f(); HOLD a; const b = g(); HOLD b`. */
  private rewrite(declaration: VariableDeclaration, from = declaration.start, before = "", after = ""): void {
    let at = from;
    let text = before;
    for (const each of declaration.declarations) {
      this.insertions.push(put(at, each.start, `${text}const `));
      at = each.end;
      text = `;${this.hold(declaration, each)};`;
    }
    this.insertions.push(put(at, at, text.slice(0, -1) + after));
  }

  /** `for (using a of all) body` becomes `for (const a of all) { HOLD a; body }`. */
  private rewriteForOf(declaration: VariableDeclaration, { start, body }: ForOfStatement): void {
    const [variable] = declaration.declarations;
    const headEnd = this.script.lastIndexOf(")", body.start - 1);
    this.insertions.push(
      put(declaration.start, variable.start, "const "),
      put(headEnd, headEnd + 1, `){${this.hold(declaration, variable)};`),
      insertAt(body.end, "}", start),
    );
  }

  /** `for (using a = f(); ; ) body` becomes `{ const a = f(); HOLD a; for (; ; ) body }`. */
  private rewriteFor(start: number, declaration: VariableDeclaration, end: number): void {
    this.rewrite(declaration, start, "{", `;${this.script.slice(start, declaration.start)}`);
    this.insertions.push(insertAt(end, "}", start));
  }

  private hold({ kind }: VariableDeclaration, { id }: VariableDeclarator): string {
    const { name } = id as Identifier;
    return `${kind} ${this.name}Held${id.start}=typeof ${name}=="number"?{}.constructor(${name}):${name}`;
  }
}

/** @param name a prefix that appears nowhere in the script */
export function collectUsingInsertions(tree: AnyNode, script: string, name: string): Insertion[] {
  const rewriter = new UsingRewriter(script, name);
  rewriter.visit(tree);
  return rewriter.insertions;
}

/** Rewrites a script that is already instrumented. */
export function withBoxedHandles(script: string): string {
  return withInsertions(script, collectUsingInsertions(parse(script, { ecmaVersion: 2026 }), script, "$using")).text;
}
