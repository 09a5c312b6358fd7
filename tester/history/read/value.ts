/**
 * The keys and values in a history file. They follow EDN, the Clojure data notation that Jepsen writes, whatever the
 * file's format is.
 *
 * Values are equal only if they have the same type and tag, but the notation doesn't matter: `2/4` equals `1/2`, and a
 * vector equals a list with the same elements. Sets and maps have no order, and timestamps (`#inst`) are equal if they
 * denote the same instant.
 */

/** The kinds of scalar values, other than strings. */
type AtomKind = "nil" | "boolean" | "number" | "keyword" | "symbol" | "character";

/**
 * A value in a history, from any format. Values are compared only by their canonical form, which {@link canonicalForm}
 * returns.
 */
export type Value =
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: AtomKind; readonly spelling: string }
  /** A vector or a list. EDN treats the two as equal. */
  | { readonly kind: "sequence"; readonly items: readonly Value[] }
  /** A set, stored as the canonical forms of its elements. */
  | { readonly kind: "set"; readonly elements: ReadonlySet<string> }
  /** A map, keyed by the canonical forms of its keys. */
  | { readonly kind: "map"; readonly entries: ReadonlyMap<string, Value> }
  | { readonly kind: "tagged"; readonly tag: string; readonly of: Value };

export const NIL: Value = { kind: "nil", spelling: "nil" };

export function textValue(text: string): Value {
  return { kind: "text", text };
}

/**
 * Returns a value's canonical form in EDN. Two values are equal exactly when their forms are equal. The form shows the
 * type (`1`, `1.0`, `1N`, `"1"`, `:a`, `":a"`), writes lists as vectors, and sorts sets and maps. Recursion is safe
 * here, because a value nests at most `DEPTH_MAX` levels deep.
 */
export function canonicalForm(value: Value): string {
  switch (value.kind) {
    case "text":
      return JSON.stringify(value.text);
    case "sequence":
      return `[${value.items.map(canonicalForm).join(" ")}]`;
    case "set":
      return `#{${[...value.elements].sort().join(" ")}}`;
    case "map":
      return `{${[...value.entries]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([key, each]) => `${key} ${canonicalForm(each)}`)
        .join(", ")}}`;
    case "tagged":
      return `#${value.tag} ${canonicalForm(value.of)}`;
    default:
      return value.spelling;
  }
}
