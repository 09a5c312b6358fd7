import { check } from "../../laws/linearizability/check";
import { readHistory } from "./history";

/** Values that look alike but have different types, so no two are equal. */
const UNLIKE = [
  "1",
  '"1"',
  "1.0",
  "1N",
  "1M",
  "\\1",
  ":1",
  "#n 1",
  "[1]",
  "#{1}",
  '"[1]"',
  "1/2",
  "[1 2]",
  "[1.0 2]",
  "[[1] 2]",

  "a",
  ":a",
  '":a"',
  '"a"',
  "\\a",
  ":n/a",
  "n/a",
  '"nil"',
  "true",
  '"true"',
  ":true",
  "false",
  "{1 2}",
  "#{1 2}",
  "{2 1}",
  "9007199254740992",
  "9007199254740993",
  '""',
  "[]",
  "{}",
  "[nil]",
  '"\\""',
  '#inst "2020-01-01T00:00:00Z"',
];
/** Pairs of equal values, written differently. */
const ALIKE = [
  ["1", "+1"],
  ["1.0", "1.00"],
  ["[1 2]", "(1, 2)"],
  ["#{1 2}", "#{2 1}"],
  ["{:a 1, :b (2)}", "{:b [2] :a 1}"],
  ['"a\\u0062"', '"ab"'],
  ["1.50M", "1.5M"],
  ["2/4", "1/2"],
  ['#inst "2020-01-01T01:00:00+01:00"', '#inst "2020-01-01T00:00:00.000Z"'],
];

type HistoryRow = [process: number, type: string, f: string, value: string];

function edn(lines: readonly HistoryRow[], key = ""): string {
  return lines
    .map(([process, type, f, value]) => `{:process ${process}, :type :${type}, :f :${f}, ${key} :value ${value}}`)
    .join("\n");
}

function log(lines: readonly HistoryRow[]): string {
  return lines
    .map(([process, type, f, value]) => `INFO  jepsen.util - ${process}\t:${type}\t:${f}\t${value}`)
    .join("\n");
}

function verdictOf(text: string): string {
  const { model, hints, operations, problems } = readHistory(text);
  expect(problems).toEqual([]);
  return check(model, operations, undefined, hints).kind;
}

/** Returns the invocation and the completion of one operation. */
function did(process: number, f: string, answer: string, asked = "nil"): HistoryRow[] {
  return [
    [process, "invoke", f, asked],
    [process, "ok", f, answer],
  ];
}

/** Returns a write of one value, followed by a read of another. */
function writeThenRead(first: string, second: string, [write, read] = ["write", "read"], asked = "nil"): HistoryRow[] {
  return [...did(0, write, "nil", first), ...did(1, read, second, asked)];
}

const FORMATS: [string, (first: string, second: string) => string][] = [
  ["a register", (first, second) => edn(writeThenRead(first, second), ":key 0,")],
  ["a key", (first, second) => edn(writeThenRead(first, second, ["put", "get"]), ":key 0,")],
  // Without a key, a two-element vector would be read as a key and its value.
  ["a register of a log", (first, second) => log(writeThenRead(`[0 ${first}]`, `[0 ${second}]`, undefined, "[0 nil]"))],
];

test.each(FORMATS)("%s: reading a different type than was written is not linearizable", (_, history) => {
  for (const first of UNLIKE) {
    for (const second of UNLIKE) {
      const verdict = first === second ? "linearizable" : "not";
      expect([first, second, verdictOf(history(first, second))]).toEqual([first, second, verdict]);
    }
  }
});

test.each(FORMATS)("%s: different notations for one value are equal", (_, history) => {
  for (const [first, second] of ALIKE) {
    expect([first, verdictOf(history(first, second))]).toEqual([first, "linearizable"]);
    expect([first, verdictOf(history(second, first))]).toEqual([first, "linearizable"]);
  }
});

test("keys of different types are distinct even if they look alike", () => {
  const put = (key: string, value: string) => edn(did(0, "put", value, value), `:key ${key},`);
  const get = (key: string, value: string) => edn(did(0, "get", value), `:key ${key},`);
  for (const [i, key] of UNLIKE.entries()) {
    const other = UNLIKE[(i + 1) % UNLIKE.length];
    const text = [put(key, '"x"'), get(other, "nil"), get(key, '"x"')].join("\n");
    const { operations, model } = readHistory(text);
    expect([key, new Set(operations.map(({ input }) => model.partOf(input))).size]).toEqual([key, 2]);
    expect([key, verdictOf(text)]).toEqual([key, "linearizable"]);
  }
  for (const [one, same] of ALIKE) {
    expect([one, verdictOf([put(one, '"x"'), get(same, "nil")].join("\n"))]).toEqual([one, "not"]);
  }
});

test("types also distinguish register keys, cas values and clients", () => {
  const tuples = (first: string, second: string) =>
    edn([...did(0, "write", "nil", `[${first} 3]`), ...did(0, "read", `[${second} nil]`, `[${second} nil]`)]);
  expect(verdictOf(tuples("1", '"1"'))).toBe("linearizable");
  expect(verdictOf(tuples("1", "+1"))).toBe("not");
  expect(readHistory(edn(did(0, "read", '["1" 3]', "[1 nil]"))).problems[0].text).toBe(
    "completes a read with a different key than its invocation",
  );
  const cas = (from: string) => edn([...did(0, "write", "1", "1"), ...did(0, "cas", "nil", `[${from} 2]`)]);
  expect(["1", "1.0", '"1"', "1N"].map((from) => verdictOf(cas(from)))).toEqual(["linearizable", "not", "not", "not"]);
  const [asked] = edn(did(0, "read", "1")).split("\n");
  expect(readHistory(`${asked}\n${asked.replace("0,", '"0",')}`).problems).toEqual([]);
  expect(readHistory(`${asked}\n${asked}`).problems).toHaveLength(1);
});

test("an unwritten key reads as nil or the empty string, but a stored empty string is not nil", () => {
  const key = ":key 1,";
  const got = (value: string) => did(1, "get", value);
  expect(verdictOf(edn(got("nil"), key))).toBe("linearizable");
  expect(verdictOf(edn(got('""'), key))).toBe("linearizable");
  expect(verdictOf(edn(got("0"), key))).toBe("not");
  expect(verdictOf(edn(writeThenRead('""', "nil", ["put", "get"]), key))).toBe("not");
  expect(verdictOf(edn(writeThenRead("nil", "nil", ["put", "get"]), key))).toBe("linearizable");
  expect(verdictOf(edn([...writeThenRead('"x"', '"x"', ["append", "get"]), ...got("nil")], key))).toBe("not");
});

test("append doesn't convert a non-string value to a string", () => {
  const key = ":key 1,";
  const appended = (first: string, seen: string) =>
    edn([...writeThenRead(first, first, ["put", "get"]), ...writeThenRead('"b"', seen, ["append", "get"])], key);
  expect(verdictOf(appended('"a"', '"ab"'))).toBe("linearizable");
  expect(verdictOf(appended("nil", '"b"'))).toBe("linearizable");
  expect(verdictOf(appended("1", '"1b"'))).toBe("not");
  expect(verdictOf(appended("1", "1b"))).toBe("not");
  expect(verdictOf(appended("1", "1"))).toBe("not");
});

test("values are printed in the notation of their type", () => {
  const { operations, model } = readHistory(edn(writeThenRead("1.0", '":a"', ["put", "get"]), ':key "1",'));
  expect(operations.map(({ input, output }) => model.tell(input, output))).toEqual([
    'put("1", 1.0)',
    'get("1") → ":a"',
  ]);
});
