import * as fc from "fast-check";
import { columnsOf } from "./terminal/wrap";
import { createPaint } from "./terminal/paint";
import { fitCodeFrame } from "./code-frame";
import type { Site } from "../explain/locate/site";

const OPTIONS = { impl: "starter", width: 60, paint: createPaint(false) };
const SITE: Site = {
  file: "raft.ts",
  source: ["class A {", "\tring() {", "\t\tif (isLate(now)) return;", "", "\t\tbell();", "\t}", "}"],
  within: { name: "ring", first: 2, last: 6 },
  line: 3,
  n: 0,
  when: "on S0 at 1.320 s",
  note: "this was true",
  isOfCondition: true,
};

test("a frame has consecutive lines of one function, and marks the condition", () => {
  expect(fitCodeFrame(SITE, OPTIONS).rows).toEqual([
    "  starter/raft.ts:3, in ring, on S0 at 1.320 s",
    "    2 | ring() {",
    "  > 3 |   if (isLate(now)) return;",
    "      |       ^^^^^^^^^^^ this was true",
    "    4 |",
    "    5 |   bell();",
    "    6 | }",
  ]);
});

test("any source text stays within the rows and columns, and is escaped", async () => {
  const unit = fc.constantFrom("x", " ", "\t", "|", "^", "漢", "\x1b[2J", "##[error]", "\u202e");
  const text = fc.string({ unit, maxLength: 60, size: "max" });
  const property = fc.property(text, fc.nat(20), fc.option(fc.nat(90), { nil: undefined }), (code, rows, column) => {
    const frame = fitCodeFrame({ ...SITE, column, source: SITE.source.map(() => `${code};`) }, OPTIONS, rows).rows;
    expect(frame.length).toBeLessThanOrEqual(rows);
    expect(frame.filter((row) => columnsOf(row) > 60 || /\p{C}|##\[/u.test(row))).toEqual([]);
  });
  await fc.assert(property, { numRuns: 25 });
});

const LONG: Site = {
  ...SITE,
  source: Array.from({ length: 60 }, (_, i) => `step(${i + 1});`),
  within: { name: "ring", first: 1, last: 30 },
  line: 15,
  isOfCondition: false,
};

const numbersIn = (rows: readonly string[]) => rows.flatMap((row) => /^ {2}[> ] +(\d+) \|/.exec(row)?.[1] ?? []).join();

test("a frame surrounds its marked line, and stays within its function", () => {
  expect(numbersIn(fitCodeFrame(LONG, OPTIONS, 7).rows)).toBe("13,14,15,16,17");
  expect(numbersIn(fitCodeFrame({ ...LONG, line: 30 }, OPTIONS, 7).rows)).toBe("26,27,28,29,30");
});

test("a condition that was true is shown with the lines that it led to", () => {
  const site = { ...LONG, isOfCondition: true, isTrue: true };
  expect(numbersIn(fitCodeFrame(site, OPTIONS, 9).rows)).toBe("13,14,15,16,17,18,19");
  expect(numbersIn(fitCodeFrame({ ...site, isTrue: false }, OPTIONS, 9).rows)).toBe("11,12,13,14,15,16,17");
});

test("without evidence, a frame has the note and the values but no marker", () => {
  const values = [{ text: "now", value: "7" }];
  expect(fitCodeFrame({ ...SITE, isUnmarked: true, values }, OPTIONS, 5).rows).toEqual([
    "  starter/raft.ts:3, in ring, on S0 at 1.320 s",
    "    2 | ring() {",
    "    3 |   if (isLate(now)) return;",
    "      |         // this was true, now = 7",
    "    4 |",
  ]);
});
