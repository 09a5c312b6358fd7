/** Holds each part of the source to its budget. CONTRIBUTING.md says how to raise one. */
import { kitRoot } from "../../../tester/base/kit-root";
import budgets from "./budgets.json";
import { countTokens, sizesIn } from "./size";

test("a word, a quoted string and any other character each count once, and comments not at all", () => {
  expect(countTokens(`const größe_1 = "a // b" + 'c\\'d'; // one\n/* two\nthree */ f()`)).toBe(10);
});

test.each(Object.entries(sizesIn(kitRoot())))("%s is within its budget of tokens", (part, size) => {
  expect(size).toBeLessThanOrEqual((budgets.tokens as Record<string, number>)[part] ?? 0);
});
