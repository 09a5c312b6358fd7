/** Builds key/value histories for tests. */
import { keyValue, keyValueHints } from "./key-value";
import type { KeyValueInput } from "./model-operations";
import type { Operation } from "./operation";
import { Part } from "./part";

export type SampleOperation = Operation<KeyValueInput, string>;

/** An operation on key "k", with its times as event numbers. For a get, `value` is the result. */
export function makeOperation(
  op: KeyValueInput["op"],
  value: string,
  invokedAt: number,
  returnedAt?: number,
  key = "k",
): SampleOperation {
  const output = returnedAt === undefined ? undefined : op === "get" ? value : "";
  return { client: "C0", input: { op, key, value: op === "get" ? "" : value }, output, invokedAt, returnedAt };
}

export function partOf(operations: readonly SampleOperation[]): Part<unknown, unknown, string | number> {
  return new Part(keyValue, keyValueHints, operations);
}

export function times<Item>(length: number, make: (i: number) => Item): Item[] {
  return Array.from({ length }, (_, i) => make(i));
}
