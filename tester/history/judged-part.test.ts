import { readHistory } from "./read/history";
import { BUDGET } from "../laws/linearizability/budget";
import { checkParts } from "./judged-part";

/**
 * A history that is slow to check: concurrent appends to each key, and a get that sees all but one of them. No order
 * fits.
 */
function hard(keys: readonly string[]): string {
  return keys
    .flatMap((key, k) => {
      const append = (type: string) =>
        Array.from({ length: 16 }, (_, i) => {
          return `{:process ${100 * k + i}, :type :${type}, :f :append, :key ${key}, :value "${"ab"[i % 2]}"}`;
        });
      const get = (type: string, value: string) =>
        `{:process ${100 * k}, :type :${type}, :f :get, :key ${key}, :value ${value}}`;
      return [...append("invoke"), ...append("ok"), get("invoke", "nil"), get("ok", `"${"ab".repeat(7)}"`)];
    })
    .join("\n");
}

test("keys of mixed types are checked in name order", () => {
  const keys = ['"b"', "10", '"a b"', "2", ":a", '"a"', '"10"', '"2"'];
  const names = checkParts(readHistory(hard(keys)), { ...BUDGET, steps: 10 }).map(({ name }) => name);
  const inOrder = ['"2"', "2", '"10"', "10", ":a", '"a"', '"a b"', '"b"'];
  expect([...names].sort()).toEqual(inOrder.map((key) => `key ${key}`).sort());
  expect(names.indexOf("key 2")).toBeLessThan(names.indexOf("key 10"));
  expect(names.indexOf('key "a"')).toBeLessThan(names.indexOf('key "a b"'));
  expect(names.indexOf('key "a b"')).toBeLessThan(names.indexOf('key "b"'));
});

test("the total search budget is ten times the budget for one key", () => {
  const keys = Array.from({ length: 12 }, (_, i) => String(i));
  const whys = checkParts(readHistory(hard(keys)), { ...BUDGET, steps: 1_000 }).map(({ verdict }) => {
    return verdict.kind === "unknown" ? verdict.why : verdict.kind;
  });
  const alone = "no verdict after 1,000 steps of the search";
  const together = "no verdict after 10,000 search steps across all keys";
  expect(whys.slice(0, 9)).toEqual(Array(9).fill(alone));
  expect(whys.slice(10)).toEqual([together, together]);
});
