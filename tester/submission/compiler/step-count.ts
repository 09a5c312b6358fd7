/**
 * Counts the steps of a compiled script: each turn of a loop and each call of a function is one.
 *
 * The count is a variable of the script's own, under a name that nothing in the submission has. inside/steps.ts sets it to 0
 * before each event, and hears of each step beyond the limit. All that is put in stands at the end of a line or in place of
 * a space, so the script's source map stays right.
 */
import { parse, type Node } from "acorn";
import { STEPS_MAX } from "../../engine/realm/wire";

/** Characters of a loop's first line that a message shows. */
const HEADER_MAX = 100;

type WithBody = Node & { body: Node };

function isLoop(node: Node): node is WithBody {
  return /^(While|DoWhile|For|ForIn|ForOf)Statement$/.test(node.type);
}

/** An arrow that is only an expression isn't counted: to go on for ever it needs a loop or another function. */
function isFunction(node: Node): node is WithBody {
  return /Function/.test(node.type) && (node as WithBody).body.type === "BlockStatement";
}

/** Puts counts into a script. */
class StepCounter {
  /** Texts to put in, each in place of what stands between two positions. */
  private readonly insertions: { from: number; to: number; text: string }[] = [];
  /** Loops and functions so far, an outer one before those inside it. */
  private places = 0;

  constructor(
    private readonly script: string,
    private readonly name: string,
  ) {}

  counted(): string {
    this.visit(parse(this.script, { ecmaVersion: 2022 }));
    let text = "";
    let at = 0;
    // Stable: what ends at the same place ends from the inside out.
    for (const { from, to, text: added } of this.insertions.sort((a, b) => a.from - b.from)) {
      text += this.script.slice(at, from) + added;
      at = to;
    }
    return text + this.script.slice(at);
  }

  private visit(node: Node): void {
    const isCounted = isLoop(node) || isFunction(node);
    const place = isCounted ? this.places++ : 0;
    for (const child of Object.values(node) as unknown[]) this.visitWithin(child);
    if (isCounted) this.countIn(node.body, this.stepAt(place, isLoop(node) ? this.headerOf(node) : ""));
  }

  private visitWithin(child: unknown): void {
    if (Array.isArray(child)) for (const each of child) this.visitWithin(each);
    else if (typeof child === "object" && child !== null && "type" in child) this.visit(child as Node);
  }

  private stepAt(place: number, header: string): string {
    return `if(++${this.name}>${STEPS_MAX})${this.name}Over(${place},${JSON.stringify(header)});`;
  }

  /** A loop without its body: `while (votes < 2)`. */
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

  private countIn({ type, start, end }: Node, step: string): void {
    if (type === "BlockStatement") return this.put(start + 1, start + 1, step);
    const lineStart = this.script.lastIndexOf("\n", start) + 1;
    const isFirstOnLine = this.script.slice(lineStart, start).trim() === "";
    const from = isFirstOnLine ? lineStart - 1 : start - 1;
    // At its end a count moves nothing, but `continue` would go around it.
    const comesFirst = isFirstOnLine || /\bcontinue\b/.test(this.script.slice(start, end));
    this.put(from, isFirstOnLine ? from : start, comesFirst ? `{${step}` : "{");
    this.put(end, end, comesFirst ? "}" : `${step}}`);
  }

  private put(from: number, to: number, text: string): void {
    this.insertions.push({ from, to, text });
  }
}

/** A script that counts its steps, and the name of the count; what hears of a step too many has it with `Over` behind. */
export function countSteps(script: string): { counted: string; name: string } {
  let name = "$steps";
  while (script.includes(name)) name += "$";
  return { counted: new StepCounter(script, name).counted(), name };
}
