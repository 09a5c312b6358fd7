/** Questions about a compiled script's syntax that several kinds of instrumentation ask. */
import type { AnyNode } from "acorn";

/**
 * Whether V8 quotes this field in errors such as `(a || b).c is not a function`. Code inserted there would show in the
 * trace.
 */
export function isQuoted(node: AnyNode, field: string): boolean {
  if (field === "callee" || field === "tag") return true;
  if (node.type === "VariableDeclarator") return node.id.type.endsWith("Pattern");
  if (node.type === "AssignmentExpression" || node.type === "AssignmentPattern")
    return node.left.type.endsWith("Pattern");
  if (node.type === "YieldExpression") return node.delegate;
  return node.type === "SpreadElement" || (node.type === "ForOfStatement" && field === "right");
}

/** Whether a node is esbuild's list of exports, which has a generated function for each export. */
export function isExportList(node: AnyNode): boolean {
  return node.type === "CallExpression" && node.callee.type === "Identifier" && /^__export\d*$/.test(node.callee.name);
}
