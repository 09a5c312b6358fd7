import { gobSize } from "./gob-size";

/** Returns what labgob writes for one value of a type. */
const encodeValue = (type: string, value: unknown) => `{"v":${JSON.stringify(type)},"v":${JSON.stringify(value)}\n}`;

const TABLE = encodeValue(
  "[]{Value string,Version int}",
  Array.from({ length: 20 }, () => ({ Value: "x", Version: 3 })),
);
/** What an encoder adds to a single byte slice. */
const WRAPPING = 8;

test("an encoder's output keeps its size inside another encoder's", () => {
  const once = encodeValue("[]uint8", TABLE);
  expect(gobSize(TABLE)).toBeLessThan(TABLE.length / 2);
  expect([once, encodeValue("[]uint8", once)].map(gobSize)).toEqual([1, 2].map((n) => gobSize(TABLE) + n * WRAPPING));
});

test.each([
  ["binary data", `base64:${Buffer.alloc(300, 255).toString("base64")}`, 300],
  ["JSON", '{"a":"b"}', 9],
])("%s in a byte slice counts by its bytes", (_, text, bytes) => {
  expect(gobSize(encodeValue("[]uint8", text))).toBe(bytes + WRAPPING);
});
