/**
 * Instruments a compiled submission to report each constructor's fourth argument. A service constructs its replica
 * itself, and that is how the kit learns which ApplyChannel the replica got (inside/channels.ts).
 *
 * A program may have other channels, so the replica's fields or the order of messages would give only a guess.
 */
import type { AnyNode } from "acorn";
import { childrenOf, insertAt, type Insertion } from "./insertions";

const NOTE = 'globalThis[Symbol.for("raftlab.onNew")]?.(new.target,arguments[3]);';

export function collectConstructorInsertions(node: AnyNode): Insertion[] {
  const inner = childrenOf(node).flatMap(([, child]) => collectConstructorInsertions(child));
  if (node.type !== "MethodDefinition" || node.kind !== "constructor") return inner;
  const { params, body } = node.value;
  if (params.length < 4 && params.at(-1)?.type !== "RestElement") return inner;
  return [...inner, insertAt(body.start + 1, NOTE, node.start)];
}
