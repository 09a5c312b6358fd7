/** For tests: texts of any code points. */
import fc from "fast-check";

const SURROGATES_FROM = 0xd800;
const SURROGATES = 0x800;

/**
 * Any code point but half a pair. `unit: "binary"` means the same to fast-check, which builds a map of all million of them
 * for each test suite.
 */
const codePoint = fc.nat({ max: 0x10ffff - SURROGATES }).map(
  (index) => String.fromCodePoint(index < SURROGATES_FROM ? index : index + SURROGATES),
  (char) => {
    const point = typeof char === "string" ? char.codePointAt(0) : undefined;
    if (point === undefined || String.fromCodePoint(point) !== char) throw new Error("not one code point");
    return point < SURROGATES_FROM ? point : point - SURROGATES;
  },
);

/** Any text, with names such as `__proto__` among the usual ones. */
export const anyText = (lengths: { minLength?: number; maxLength?: number } = {}): fc.Arbitrary<string> =>
  fc.string({ ...lengths, unit: codePoint });
