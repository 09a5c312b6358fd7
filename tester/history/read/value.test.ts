import * as fc from "fast-check";
import { anyText } from "../../base/text/any-text.fixture";
import { EdnReader } from "./edn/reader";
import { canonicalForm } from "./value";

/** The test's own representation of a value, independent of the code under test. */
type ValueTree =
  | { kind: "atom"; text: string }
  | { kind: "long" | "big"; value: number }
  | { kind: "double"; value: number }
  | { kind: "decimal"; value: number; zeros: number }
  | { kind: "text"; value: string }
  | { kind: "sequence" | "set" | "map"; items: ValueTree[] }
  | { kind: "tagged"; tag: string; items: ValueTree[] };

const small = fc.integer({ min: -1, max: 2 });
const leaf: fc.Arbitrary<ValueTree> = fc.oneof(
  fc
    .constantFrom("nil", "true", "false", ":a", ":a/b", "a", "\\a", "\\1")
    .map((text): ValueTree => ({ kind: "atom", text })),
  fc.record({ kind: fc.constantFrom("long", "big"), value: small }) as fc.Arbitrary<ValueTree>,
  small.map((value): ValueTree => ({ kind: "double", value })),
  fc
    .tuple(small, fc.integer({ min: 0, max: 2 }))
    .map(([value, zeros]): ValueTree => ({ kind: "decimal", value, zeros })),
  fc
    .constantFrom("", "1", "1.0", "a", ":a", "nil", "[1]", '"', "\\a")
    .map((value): ValueTree => ({ kind: "text", value })),
);
const { tree } = fc.letrec<{ tree: ValueTree }>((tie) => {
  const items = fc.array(tie("tree"), { maxLength: 3 });
  return {
    tree: fc.oneof(
      { depthSize: "small" },
      leaf,
      items.map((some): ValueTree => ({ kind: "sequence", items: some })),
      items.map((some): ValueTree => ({ kind: "set", items: unlike(some) })),
      items.map((some): ValueTree => ({
        kind: "map",
        items: unlike(some).flatMap((key, i) => [key, some[some.length - 1 - i]]),
      })),
      fc
        .tuple(fc.constantFrom("a", "b"), tie("tree"))
        .map(([tag, of]): ValueTree => ({ kind: "tagged", tag, items: [of] })),
    ),
  };
});

/**
 * A slow but obviously correct equality check to compare against. It walks both values, and searches one set for each
 * element of the other.
 */
function isSame(a: ValueTree, b: ValueTree): boolean {
  if (a.kind !== b.kind) return false;
  if ("value" in a && "value" in b) return a.value === b.value;
  if (a.kind === "atom" && b.kind === "atom") return a.text === b.text;
  if (!("items" in a) || !("items" in b) || a.items.length !== b.items.length) return false;
  if (a.kind === "tagged" && b.kind === "tagged" && a.tag !== b.tag) return false;
  if (a.kind === "set") return a.items.every((one) => b.items.some((other) => isSame(one, other)));
  if (a.kind !== "map") return a.items.every((one, i) => isSame(one, b.items[i]));
  return entries(a.items).every(([key, each]) =>
    entries(b.items).some(([otherKey, other]) => isSame(key, otherKey) && isSame(each, other)),
  );
}

function unlike(items: readonly ValueTree[]): ValueTree[] {
  return items.filter((each, i) => !items.slice(0, i).some((other) => isSame(each, other)));
}

function entries(items: readonly ValueTree[]): [ValueTree, ValueTree][] {
  return items.flatMap((key, i): [ValueTree, ValueTree][] => (i % 2 === 0 ? [[key, items[i + 1]]] : []));
}

/** Writes a value as EDN, in one of two equivalent styles. */
function write(value: ValueTree, isOther: boolean): string {
  const all = (items: readonly ValueTree[]) => items.map((each) => write(each, isOther));
  const sign = (number: number) => (isOther && number >= 0 ? `+${number}` : String(number));
  switch (value.kind) {
    case "atom":
      return value.text;
    case "long":
      return sign(value.value);
    case "big":
      return `${sign(value.value)}N`;
    case "double":
      return isOther ? `${value.value}e0` : `${value.value}.0`;
    case "decimal":
      return `${sign(value.value)}${value.zeros === 0 ? "" : `.${"0".repeat(value.zeros)}`}M`;
    case "text":
      return `"${value.value.replace(/["\\]/g, "\\$&")}"`;
    case "sequence":
      return isOther ? `(${all(value.items).join(", ")})` : `[${all(value.items).join(" ")}]`;
    case "set":
      return `#{${(isOther ? all(value.items).reverse() : all(value.items)).join(" ")}}`;
    case "map": {
      const pairs = entries(value.items).map(([key, each]) => `${write(key, isOther)} ${write(each, isOther)}`);
      return `{${(isOther ? pairs.reverse() : pairs).join(",\n")}}`;
    }
    case "tagged":
      return `#${value.tag} ${write(value.items[0], isOther)}`;
  }
}

function spellingOf(text: string): string {
  const value = new EdnReader(text).next();
  if (typeof value === "string") throw new Error(`${text} is ${value}`);
  return canonicalForm(value);
}

test("two values have the same canonical form if and only if they are equal", async () => {
  await fc.assert(
    fc.property(tree, tree, (a, b) => {
      expect(spellingOf(write(a, true))).toBe(spellingOf(write(a, false)));
      expect(spellingOf(write(a, true)) === spellingOf(write(b, false))).toBe(isSame(a, b));
    }),
    { numRuns: 500 },
  );
  // Use only leaves, so that many pairs are equal and many differ only in their type.
  await fc.assert(
    fc.property(leaf, leaf, (a, b) => {
      expect(spellingOf(write(a, true)) === spellingOf(write(b, false))).toBe(isSame(a, b));
    }),
    { numRuns: 1_250 },
  );
});

test("a canonical form parses as EDN to the same value", async () => {
  await fc.assert(
    fc.property(tree, (value) => {
      const spelling = spellingOf(write(value, false));
      expect(spellingOf(spelling)).toBe(spelling);
    }),
  );
  await fc.assert(
    fc.property(anyText(), (text) => {
      const spelling = canonicalForm({ kind: "text", text });
      expect(spellingOf(spelling)).toBe(spelling);
    }),
  );
});
