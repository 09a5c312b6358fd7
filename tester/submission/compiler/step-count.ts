/**
 * Instruments a compiled script to count its operations, so that an endless loop can be stopped. Each loop iteration
 * and each function call is one counted operation, which the code here calls a step. The counter is a variable whose
 * name appears nowhere in the submission. inside/steps.ts resets it before each event, and is notified of each
 * operation past the limit.
 *
 * A runaway program must get the same verdict on every machine, and a timeout would be slow and depend on where a
 * debugger happens to look. Counting costs about 1 % of the CPU time in Lab 2. The parent's watchdog is only for what
 * can't be counted, such as slow built-ins and arrow functions that are a single expression. Reconsider the limit if
 * one event of a correct program takes a hundredth of it.
 */
import type { Node } from "acorn";
import { STEPS_MAX } from "../../engine/runtime/wire";
import { childrenOf, type Insertion } from "./insertions";

/** The maximum number of characters of a loop header that a message shows. */
const HEADER_MAX = 100;

type WithBody = Node & { body: Node };

function isLoop(node: Node): node is WithBody {
  return /^(While|DoWhile|For|ForIn|ForOf)Statement$/.test(node.type);
}

/** Arrow functions with an expression body aren't counted: to run forever, they need a loop or another function. */
function isFunction(node: Node): node is WithBody {
  return /Function/.test(node.type) && (node as WithBody).body.type === "BlockStatement";
}

class StepCounter {
  readonly insertions: Insertion[] = [];
  /** The number of loops and functions visited so far. An outer one is numbered before those inside it. */
  private places = 0;

  constructor(
    private readonly script: string,
    private readonly name: string,
  ) {}

  visit(node: Node): void {
    const isCounted = isLoop(node) || isFunction(node);
    const place = isCounted ? this.places++ : 0;
    for (const [, child] of childrenOf(node)) this.visit(child);
    if (isCounted) this.insertCount(node.body, this.countingCode(place, isLoop(node) ? this.headerOf(node) : ""));
  }

  private countingCode(place: number, header: string): string {
    return `if(++${this.name}>${STEPS_MAX})${this.name}Over(${place},${JSON.stringify(header)});`;
  }

  /** Returns a loop without its body: `while (votes < 2)`. */
  private headerOf({ type, start, end, body }: WithBody): string {
    const header =
      type === "DoWhileStatement" ? this.script.slice(body.end, end) : this.script.slice(start, body.start);
    return header
      .replace(/\/\* @__PURE__ \*\/ /g, "")
      .replace(/\s+/g, " ")
      .trim()
      .replace(/;$/, "")
      .slice(0, HEADER_MAX);
  }

  private insertCount({ type, start, end }: Node, code: string): void {
    const put = (from: number, to: number, text: string): void =>
      void this.insertions.push({ from, to, text, opensAt: start });
    if (type === "BlockStatement") return put(start + 1, start + 1, code);
    // A body without braces needs them. The `{` goes at the end of the previous line, or replaces the space before the
    // body, so that the body keeps its column.
    const lineStart = this.script.lastIndexOf("\n", start) + 1;
    const isFirstOnLine = this.script.slice(lineStart, start).trim() === "";
    const from = isFirstOnLine ? lineStart - 1 : start - 1;
    // Counting at the end of the body shifts no columns, but `continue` would skip it.
    const comesFirst = isFirstOnLine || /\bcontinue\b/.test(this.script.slice(start, end));
    put(from, isFirstOnLine ? from : start, comesFirst ? `{${code}` : "{");
    put(end, end, comesFirst ? "}" : `${code}}`);
  }
}

/**
 * Returns the insertions that count operations in the variable `name`. Past the limit, the script calls `${name}Over`.
 */
export function collectCountInsertions(tree: Node, script: string, name: string): Insertion[] {
  const counter = new StepCounter(script, name);
  counter.visit(tree);
  return counter.insertions;
}
