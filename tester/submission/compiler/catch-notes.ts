/**
 * Instruments a compiled submission to report each error that a `try` statement could swallow. When servers share a
 * frozen JavaScript context, the kit must know of a failed write to a built-in, even if the submission catches the
 * error (inside/freeze.ts).
 */
import type { AnyNode } from "acorn";
import { childrenOf, insertAt, type Insertion } from "./insertions";

/** Returns the insertions that pass each error from a `try` block through `${name}Caught`, and throw it again. */
export function collectCatchInsertions(node: AnyNode, name: string): Insertion[] {
  const inner = childrenOf(node).flatMap(([, child]) => collectCatchInsertions(child, name));
  if (node.type !== "TryStatement") return inner;
  const { start, end } = node.block;
  return [
    ...inner,
    insertAt(start, "{try", node.start),
    insertAt(end, `catch(${name}E){throw ${name}Caught(${name}E)}}`, node.start),
  ];
}
