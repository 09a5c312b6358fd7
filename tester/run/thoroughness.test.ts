import { thoroughnessOfTests } from "./thoroughness";

test("an abstract state that two tests meet once each isn't rare", () => {
  const tests = [{ abstractStates: [[1, 2], [1]] }, { abstractStates: [[2, 3]] }];
  expect(thoroughnessOfTests(tests)).toEqual({ runs: 3, situations: 3, once: 1, unseen: 1 / 5 });
});

test("nothing is estimated without runs", () => {
  expect(thoroughnessOfTests([{}, { abstractStates: [] }])).toBeUndefined();
});
