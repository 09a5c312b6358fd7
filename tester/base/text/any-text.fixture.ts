/** Generates arbitrary Unicode strings for property tests. */
import * as fc from "fast-check";

const SURROGATES_FROM = 0xd800;
const SURROGATES = 0x800;

/**
 * Any code point except a surrogate. fast-check's `unit: "binary"` is equivalent, but builds a million-entry map in
 * every suite.
 */
const codePoint = fc.nat({ max: 0x10ffff - SURROGATES }).map(
  (index) => String.fromCodePoint(index < SURROGATES_FROM ? index : index + SURROGATES),
  (char) => {
    const point = typeof char === "string" ? char.codePointAt(0) : undefined;
    if (point === undefined || String.fromCodePoint(point) !== char) throw new Error("not one code point");
    return point < SURROGATES_FROM ? point : point - SURROGATES;
  },
);

/** Generates any string, including special names such as `__proto__`. */
export const anyText = (lengths: { minLength?: number; maxLength?: number } = {}): fc.Arbitrary<string> =>
  fc.string({ ...lengths, unit: codePoint });
