/**
 * Instruments a compiled submission to report each error that a `try` statement could swallow. When servers share a
 * frozen JavaScript context, the kit must know of a failed write to a built-in, even if the submission catches the
 * error (inside/freeze.ts).
 */
import type { Node, TryStatement } from "acorn";
import { childrenOf, type Insertion } from "./insertions";

/** Returns the insertions that pass each error from a `try` block through `${name}Caught`, and throw it again. */
export function collectCatchInsertions(node: Node, name: string): Insertion[] {
  const inner = childrenOf(node).flatMap(([, child]) => collectCatchInsertions(child, name));
  if (node.type !== "TryStatement") return inner;
  const { start, end } = (node as TryStatement).block;
  const put = (at: number, text: string): Insertion => ({ from: at, to: at, text, opensAt: node.start });
  return [...inner, put(start, "{try"), put(end, `catch(${name}E){throw ${name}Caught(${name}E)}}`)];
}
