/**
 * The layout of a Raft in memory. inside/realm/layout.go describes its types once, but what an interface holds is known
 * only while the program runs.
 */
import { isAtomic, isSubmissionType, WORD_BYTES, type RuntimeType, type RuntimeTypes } from "./runtime-types";

export interface GoType {
  kind: string;
  size: number;
  elem?: GoType;
  fields?: [name: string, offset: number, shape: GoType][];
}

/** A value in memory. */
export interface MemoryValue {
  at: number;
  shape: GoType;
}

/** Enough for a struct, its list of pointers, their entries, and the fields of those. */
const DEPTH = 4;

/** Returns what the interface at this address holds or points to. Returns undefined for nil, or without methods. */
export function behindInterface(types: RuntimeTypes, at: number): MemoryValue | undefined {
  const table = types.word(at);
  const target = types.word(at + WORD_BYTES);
  // A table of methods starts with the interface's type and the value's. Without methods, there is no table.
  if (table === 0 || target === 0 || types.at(types.word(table)).kind !== "interface") return undefined;
  const type = types.at(types.word(table + WORD_BYTES));
  if (type.kind === "pointer") return { at: target, shape: describe(types, types.at(type.elem), DEPTH) };
  return type.isDirect ? undefined : { at: target, shape: describe(types, type, DEPTH) };
}

function describe(types: RuntimeTypes, type: RuntimeType, depth: number): GoType {
  const own = { kind: type.kind === "float" ? "float64" : type.kind, size: type.size };
  const inner = (address: number): GoType => describe(types, types.at(address), depth - 1);
  if (depth === 0) return own;
  if (type.kind === "slice" || type.kind === "pointer") return { ...own, elem: inner(type.elem) };
  if (type.kind !== "struct" || !(isSubmissionType(type) || isAtomic(type))) return own;
  return { ...own, fields: type.fields.map((field) => [field.name, field.offset, inner(field.type)]) };
}
