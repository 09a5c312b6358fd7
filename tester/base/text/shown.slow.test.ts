import * as fc from "fast-check";
import { escapeDeep } from "./displayed";
import { anyNasty, leastIndent, NASTY, findControlSequences } from "./nasty.fixture";
import { cutShown, HANGING, line, splitShown, paragraph, shown, shownLine, shownLines } from "./shown";

test.each([
  ["\u001b[2J", "\\u001b[2J"],
  ["\u009b31m", "\\u009b31m"],
  ["a\u202eb", "a\\u202eb"],
  ["\u2066x\u2069", "\\u2066x\\u2069"],
  ["a\u200bb\u200dc", "a\\u200bb\\u200dc"],
  ["tab\there", "tab\\there"],
  ["lone \r", "lone \\r"],
  ["line\u2028end", "line\\u2028end"],
  ["\ud83d", "\\ud83d"],
  ["\u{e0041}", "\\udb40\\udc41"],
  ["a\r\nb", "a\n        b"],
  ["a\nb\n\nc", "a\n        b\n\n        c"],
  ["::error::x", "\\u003a:error::x"],
  ["a\n  ::stop-commands::x", "a\n          \\u003a:stop-commands::x"],
  ["a ##[group]b", "a \\u0023#[group]b"],
  ["a ##vso[task.complete]", "a \\u0023#vso[task.complete]"],
  ["## title", "\\u0023# title"],
])("%j is shown as %j", (text, expected) => expect(shown(text)).toBe(expected));

test.each(["S0 threw TypeError: x is not a function", "שלום", "مرحبا", "é 日本語 👍", "a::b", "C# x", "std::move(x)"])(
  "%s is unchanged",
  (text) => expect([shown(text), shownLine(text), shownLines(text)]).toEqual([text, text, text]),
);

test("control and invisible characters are always escaped, and continuation lines are indented", async () => {
  await fc.assert(
    fc.property(anyNasty, (text) => {
      for (const output of [shown(text), shownLine(text), shownLines(text)])
        expect(findControlSequences(output)).toEqual([]);
      expect(shownLine(text)).not.toContain("\n");
      for (const each of shown(text).split("\n").slice(1)) expect(each).toMatch(/^( {8}|$)/);
    }),
    { numRuns: 2_000, examples: NASTY.map((text): [string] => [text]) },
  );
});

test("escaping is idempotent", async () => {
  await fc.assert(
    fc.property(anyNasty, (text) => {
      expect(shown(shown(text))).toBe(shown(text));
      expect(shownLine(shownLine(text))).toBe(shownLine(text));
      expect(shownLines(shown(text))).toBe(shown(text));
    }),
    { numRuns: 1_000 },
  );
});

test("escaped JSON parses to the same value", async () => {
  await fc.assert(
    fc.property(anyNasty, (text) =>
      expect(JSON.parse(shown(JSON.stringify({ [text]: text })))).toEqual({ [text]: text }),
    ),
  );
});

test("truncation doesn't split a surrogate pair", async () => {
  await fc.assert(
    fc.property(anyNasty, fc.integer({ min: 2, max: 9 }), (text, width) => {
      const cut = cutShown(shown(`${text}👍👍👍`), width);
      expect(cut).not.toMatch(/\p{Cs}/u);
      expect(cut.length).toBeLessThanOrEqual(width);
    }),
  );
});

test("joined fragments can't form a CI workflow command", () => {
  expect(paragraph([line`${shown(":")}${shown(":error::x")}`])).toBe("\\u003a:error::x");
  expect(findControlSequences(paragraph(["ab:", ":error::x"].map(shown)))).toEqual([]);
});

test("nested strings and keys are escaped, while type tags and a message's layout are kept", () => {
  const data = { kind: "throw" as const, n: 3, text: "\u001b", more: [{ "\u202e": "a\nb" }], message: "a\n  b\u0007" };
  expect(escapeDeep(data)).toEqual({
    kind: "throw",
    n: 3,
    text: "\\u001b",
    message: "a\n  b\\u0007",
    more: [{ "\\u202e": "a\n        b" }],
  });
  expect(leastIndent(escapeDeep({ text: "a\nINSIDE" }).text)).toBe(HANGING);
  expect(splitShown(shown("a\nb\n\nc"))).toEqual(["a", "b", "", "c"]);
});
