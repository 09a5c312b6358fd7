import * as fc from "fast-check";
import { JSON_DEPTH_MAX } from "./json-depth";
import { isJson, parseJson } from "./json-text";

function parses(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** JSON with a few characters changed, removed or inserted. Most results are invalid. */
const mangled = fc
  .tuple(
    fc.json({ maxDepth: 5 }),
    fc.array(fc.tuple(fc.nat(), fc.nat({ max: 2 }), fc.constantFrom(...'{}[]",:\\-+.eEu0019\n tfn')), { maxLength: 3 }),
  )
  .map(([json, changes]) =>
    changes.reduce((text, [at, remove, insert]) => {
      const place = at % (text.length + 1);
      return text.slice(0, place) + insert + text.slice(place + remove);
    }, json),
  );

test("agrees with JSON.parse on which strings are valid", async () => {
  await fc.assert(
    fc.property(mangled, (text) => expect(isJson(text)).toBe(parses(text))),
    { seed: 1, numRuns: 5_000 },
  );
});

test.each([
  "",
  " ",
  "01",
  "1.",
  ".5",
  "-",
  "1e",
  "1e+",
  '"\\x"',
  '"\\u12g4"',
  '"a',
  '"\n"',
  "[1,]",
  "[,1]",
  '{"a"}',
  '{"a":1,}',
  "{a:1}",
  "nul",
  "truex",
  "[1] 2",
  "NaN",
  "\u00a01",
])("%p isn't JSON", (text) => {
  expect([isJson(text), parses(text)]).toEqual([false, false]);
});

test("nesting depth is limited for arrays and objects alike", () => {
  const nested = (open: string, close: string, depth: number): string => open.repeat(depth) + "1" + close.repeat(depth);
  for (const [open, close] of [
    ["[", "]"],
    ['{"a":', "}"],
  ]) {
    expect(isJson(nested(open, close, JSON_DEPTH_MAX))).toBe(true);
    expect(isJson(nested(open, close, JSON_DEPTH_MAX + 1))).toBe(false);
    expect(isJson(nested(open, close, 1_000_000))).toBe(false);
  }
});

test("parseJson returns undefined for invalid JSON", () => {
  expect(parseJson('{"a":[1]}')).toEqual({ a: [1] });
  expect(parseJson("{")).toBeUndefined();
});

test("agrees with JSON.parse on every short token sequence", () => {
  const tokens = ["{", "}", "[", "]", ",", '"a"', '"a":', "0", "-", '"\\'];
  const parses = (text: string): boolean => {
    try {
      JSON.parse(text);
      return true;
    } catch {
      return false;
    }
  };
  let texts = [""];
  for (let length = 1; length <= 3; length++)
    texts = ["", ...texts.flatMap((text) => tokens.map((each) => text + each))];
  const all = texts.flatMap((text) => [text, `[${text}]`, `{${text}}`, `{"a":0${text}}`]);
  expect(all.filter((text) => isJson(text) !== parses(text))).toEqual([]);
});
