/** Inserts text into a compiled script, and reports how far the insertions shift the code after them. */
import type { AnyNode, Node } from "acorn";
import type { Shifts } from "../../engine/runtime/source-map";

/** A single line of text that replaces the range between two offsets of the script. */
export interface Insertion {
  from: number;
  to: number;
  text: string;
  /**
   * The start of the node that the text belongs to. If two insertions share an offset, the inner node's comes first.
   */
  opensAt: number;
}

/** Returns an insertion that replaces nothing. */
export function insertAt(at: number, text: string, opensAt: number): Insertion {
  return { from: at, to: at, text, opensAt };
}

const LINE_BREAK = /\r\n?|[\n\u2028\u2029]/;

export function withInsertions(script: string, insertions: Insertion[]): { text: string; shifts: Shifts } {
  const shifts: Shifts = {};
  let text = "";
  let at = 0;
  let line = 1;
  let column = 1;
  for (const { from, to, text: added } of insertions.sort((a, b) => a.from - b.from || b.opensAt - a.opensAt)) {
    const before = script.slice(at, from);
    const lines = before.split(LINE_BREAK);
    line += lines.length - 1;
    column = (lines.length > 1 ? 1 : column) + lines.at(-1)!.length;
    if (script[to] !== "\n") (shifts[line] ??= []).push([column, added.length - (to - from)]);
    text += before + added;
    column += to - from;
    at = to;
  }
  return { text: text + script.slice(at), shifts };
}

/** Returns a node's direct children, each with the name of its field. */
export function childrenOf(node: Node): [field: string, child: AnyNode][] {
  const children: [string, AnyNode][] = [];
  for (const field in node) {
    const value: unknown = node[field as keyof Node];
    if (typeof value !== "object" || field === "loc") continue;
    for (const each of Array.isArray(value) ? (value as unknown[]) : [value])
      if (typeof each === "object" && each !== null && "type" in each) children.push([field, each as AnyNode]);
  }
  return children;
}
