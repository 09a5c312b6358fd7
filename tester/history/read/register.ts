/** Interprets a history's events as operations on registers. */
import { register, registerHints } from "../../laws/linearizability/register";
import type { RegisterInput, RegisterOutput } from "../../laws/linearizability/model-operations";
import type { HistoryEvent } from "./event";
import { NIL, canonicalForm, type Value } from "./value";
import type { Vocabulary } from "./vocabulary";

interface KeyAndValue {
  /** The key in its canonical form, or "" if there is only one register. */
  key: string;
  value: Value | undefined;
}

function pairOf(value: Value | undefined): readonly [Value, Value] | undefined {
  return value?.kind === "sequence" && value.items.length === 2 ? [value.items[0], value.items[1]] : undefined;
}

/**
 * Returns an event's key and value, which jepsen.independent writes as `[key value]`. A `cas` without a key is also a
 * pair, `[from to]`, so a `cas` has a key only if its second element is itself a vector.
 */
function readKeyAndValue({ f, key, value }: HistoryEvent): KeyAndValue {
  if (key !== undefined && key.kind !== "nil") return { key: canonicalForm(key), value };
  const tuple = pairOf(value);
  if (tuple === undefined || (f === "cas" && tuple[1].kind !== "sequence")) return { key: "", value };
  return { key: canonicalForm(tuple[0]), value: tuple[1] };
}

function inputOf(event: HistoryEvent): RegisterInput | string {
  const { key, value } = readKeyAndValue(event);
  switch (event.f) {
    case "read":
      return { op: "read", key };
    case "write":
      return value === undefined ? "calls write without a value" : { op: "write", key, value: canonicalForm(value) };
    default: {
      const pair = pairOf(value);
      if (pair === undefined) return "calls cas without a vector [from to]";
      return { op: "cas", key, from: canonicalForm(pair[0]), to: canonicalForm(pair[1]) };
    }
  }
}

function outputOf(event: HistoryEvent, input: RegisterInput): { output: RegisterOutput } | string {
  const { key, value } = readKeyAndValue({ ...event, f: input.op });
  const hasValue = value !== undefined && value.kind !== "nil";
  if ((hasValue || input.op === "read") && key !== input.key) {
    return `completes a ${input.op} with a different key than its invocation`;
  }
  if (input.op === "read") {
    return value === undefined
      ? "completes a read but doesn't say what value was read"
      : { output: canonicalForm(value) };
  }
  if (hasValue) {
    const again = inputOf({ ...event, f: input.op });
    const isSame = JSON.stringify(again) === JSON.stringify(input);
    if (!isSame) return `completes a ${input.op} with a different value than its invocation`;
  }
  return { output: true };
}

/** The operations read, write and cas, on one register or on several with keys. */
export const registerVocabulary: Vocabulary<RegisterInput, RegisterOutput> = {
  name: "register",
  model: register(canonicalForm(NIL)),
  hintsOf: () => registerHints,
  functions: ["read", "write", "cas"],
  inputOf,
  outputOf,
};
