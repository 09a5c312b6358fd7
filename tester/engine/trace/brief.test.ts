import { truncateToDifference } from "./brief";

test("two long strings are truncated so that their first difference is visible", () => {
  const text = (end: string): string => `{"client":"${"a".repeat(60)}","value":"${end}"}`;
  const [a, b] = truncateToDifference(text("one"), text("two"));
  expect([a, b].map((each) => each.length <= 60)).toEqual([true, true]);
  expect([a, b]).toEqual([expect.stringContaining("one"), expect.stringContaining("two")]);
  const [short, long] = truncateToDifference("a".repeat(80), `${"a".repeat(80)}, and more`);
  expect([short, long.endsWith(", and more")]).toEqual([`…${"a".repeat(20)}`, true]);
  expect(truncateToDifference("same start, one", "same start, two")).toEqual(["same start, one", "same start, two"]);
});
