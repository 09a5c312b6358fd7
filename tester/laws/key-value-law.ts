import type { Law } from "./law";
import { anomalyOf } from "./linearizability/anomalies";
import { keyValue, keyValueHints } from "./linearizability/key-value";
import { type KeyValueInput } from "./linearizability/model-operations";
import { linearizabilityLaw } from "./linearizable";

/**
 * The linearizability law for a store of strings with `get(key)`, `put(key, value)` and `append(key, value)`. It is
 * much faster than a custom model, and it identifies lost writes, stale reads and duplicated writes.
 */
export const keyValueLaw: Law & { often: string } = linearizabilityLaw({
  model: keyValue,
  hints: keyValueHints,
  // This allows about a second of search for each key.
  budget: { steps: 20_000_000, memoryBytes: 256 * 1024 * 1024 },
  inputOf: ({ op, key, value = "" }) => ({ op: op as KeyValueInput["op"], key: JSON.stringify(key), value }),
  outputOf: ({ value = "" }) => value,
  anomalyOf(onKey, instantOf) {
    const anomaly = anomalyOf(onKey, instantOf);
    const write = anomaly?.operations.find(({ input }) => input.op !== "get");
    return anomaly && { ...anomaly, n: anomaly.get.returnedAt, writeAt: write?.invokedAt };
  },
  evidenceOf: ({ smallest }) => smallest,
  earlier: "earlier operations on the same key",
  wordsOf({ part, smallest, stuck }, format) {
    const gets = smallest.filter(({ input }) => input.op === "get").length;
    return {
      what: `No order of the operations on ${part} explains what ${gets === 1 ? "a get" : `${gets} gets`} saw.`,
      expected: "an order in which each operation takes effect between its call and its return",
      got: `the longest valid order can't continue with ${stuck.map(format).join(" or ")}`,
    };
  },
});
