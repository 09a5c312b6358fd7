/** The kinds of value that have no parts, texts apart. */
type AtomKind = "nil" | "boolean" | "number" | "keyword" | "symbol" | "character";

/**
 * A value of a history, whichever format it came in. Its {@link spell}ing says of which kind it is. Values are compared by
 * their spellings, and by nothing else.
 */
export type Value =
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: AtomKind; readonly spelling: string }
  /** A vector or a list: EDN takes them for equal. */
  | { readonly kind: "sequence"; readonly items: readonly Value[] }
  /** The spellings of its elements: no two are equal. */
  | { readonly kind: "set"; readonly elements: ReadonlySet<string> }
  /** By the spellings of its keys. */
  | { readonly kind: "map"; readonly entries: ReadonlyMap<string, Value> }
  | { readonly kind: "tagged"; readonly tag: string; readonly of: Value };

export const NIL: Value = { kind: "nil", spelling: "nil" };

export function textValue(text: string): Value {
  return { kind: "text", text };
}

/**
 * The one spelling of a value, in EDN: two values are equal exactly where their spellings are. It shows the kind (`1`,
 * `1.0`, `1N`, `"1"`, `:a`, `":a"`). Vectors and lists are spelled alike. The parts of sets and maps are sorted.
 *
 * Recursive: a value nests no deeper than `DEPTH_MOST`.
 */
export function spell(value: Value): string {
  switch (value.kind) {
    case "text":
      return JSON.stringify(value.text);
    case "sequence":
      return `[${value.items.map(spell).join(" ")}]`;
    case "set":
      return `#{${[...value.elements].sort().join(" ")}}`;
    case "map":
      return `{${[...value.entries]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([key, each]) => `${key} ${spell(each)}`)
        .join(", ")}}`;
    case "tagged":
      return `#${value.tag} ${spell(value.of)}`;
    default:
      return value.spelling;
  }
}
