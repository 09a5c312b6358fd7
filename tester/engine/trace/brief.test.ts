import { brief, truncateToDifference } from "./brief";

test("two long strings are truncated so that their first difference is visible", () => {
  const text = (end: string): string => `{"client":"${"a".repeat(60)}","value":"${end}"}`;
  const [a, b] = truncateToDifference(text("one"), text("two"));
  expect([a, b].map((each) => each.length <= 60)).toEqual([true, true]);
  expect([a, b]).toEqual([expect.stringContaining("one"), expect.stringContaining("two")]);
  const [short, long] = truncateToDifference("a".repeat(80), `${"a".repeat(80)}, and more`);
  expect([short, long.endsWith(", and more")]).toEqual([`…${"a".repeat(20)}`, true]);
  expect(truncateToDifference("same start, one", "same start, two")).toEqual(["same start, one", "same start, two"]);
});

test("a string that is cut keeps its quotes", () => {
  expect(brief('{"value":"abcdefghij"}', 16)).toBe('{"value":"abc…"');
  expect(brief('{"a":"say \\"hello\\" twice"}', 18)).toBe('{"a":"say \\"hel…"');
  expect(brief('{"a":"b","count":123456}', 22)).toBe('{"a":"b","count":12…');
  expect(truncateToDifference(`"${"a".repeat(80)}b"`, `"${"a".repeat(80)}c"`)[0]).toBe(`"…${"a".repeat(20)}b"`);
});
