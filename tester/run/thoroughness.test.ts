import { thoroughnessOfTests } from "./thoroughness";

test("a situation that two tests meet once each isn't rare", () => {
  const tests = [{ situations: [[1, 2], [1]] }, { situations: [[2, 3]] }];
  expect(thoroughnessOfTests(tests)).toEqual({ runs: 3, situations: 3, once: 1, unseen: 1 / 5 });
});

test("nothing is estimated without runs", () => {
  expect(thoroughnessOfTests([{}, { situations: [] }])).toBeUndefined();
});
