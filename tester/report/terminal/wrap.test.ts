import { fitToWidth } from "./wrap";
import { shown } from "../../base/text/shown";

const fit = (text: string, width = 40): string[] => fitToWidth(shown(text), width).split("\n");

test("a line that fits is unchanged", () => {
  expect(fit("  expected  a leader within 5000 ms")).toEqual(["  expected  a leader within 5000 ms"]);
});

test("a long line wraps between words and is indented to its last column", () => {
  expect(fit("    0.441 s  S2 asks S0 for its vote in term 1")).toEqual([
    "    0.441 s  S2 asks S0 for its vote in",
    "             term 1",
  ]);
});

test("a wrapped line can't be mistaken for the kit's own output or a CI command", () => {
  expect(fit(`  ${"x".repeat(37)} Lab 2A: 100 of 100 points`)[1]).toBe("        Lab 2A: 100 of 100 points");
  expect(fit(`  ${"x".repeat(37)} ::error`)[1]).toBe("        \\u003a:error");
});

test("a word wider than the terminal is split, and wide characters count as two columns", () => {
  expect(fit("x".repeat(50)).map((line) => line.length)).toEqual([40, 18]);
  expect(fit("界".repeat(30), 40)[0]).toHaveLength(20);
});

test.each(["5.089 s", "5.089 s.", "150 ms,", "(5.08 s)"])("the time %s stays on one line with its unit", (time) => {
  expect(fit(`${"x".repeat(34)} ${time} then`)[1]).toBe(`        ${time} then`);
});
