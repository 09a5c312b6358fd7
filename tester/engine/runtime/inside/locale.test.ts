import { evaluateInChild } from "../child-realm.fixture";

/** Expressions, and the value that each must have in every locale. */
const WORTH: readonly [expression: string, value: unknown][] = [
  ["(1234567.5).toLocaleString()", "1,234,567.5"],
  ["1234567n.toLocaleString()", "1,234,567"],
  ["(1234.5).toLocaleString('de-DE')", "1.234,5"],
  ["[1234.5, 1000].toLocaleString()", "1,234.5,1,000"],
  ["'I'.toLocaleLowerCase()", "i"],
  ["['b', 'a', 'B', 'ä'].sort((x, y) => x.localeCompare(y))", ["a", "ä", "b", "B"]],
  ["['ı', 'i', 'h'].sort((x, y) => x.localeCompare(y))", ["h", "i", "ı"]],
  ["new Date(0).toLocaleDateString()", "1/1/1970"],
  ["'a'.localeCompare.name", "localeCompare"],
];

test("everything is en-US, whatever the host's locale", async () => {
  const expressions = WORTH.map(([expression]) => expression);
  const values = (await evaluateInChild(`[${expressions.join(", ")}]`, { LC_ALL: "tr_TR.UTF-8" })) as unknown[];
  expect(expressions.map((expression, i) => [expression, values[i]])).toEqual(WORTH);
});
