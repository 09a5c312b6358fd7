import { boundText, upperBound } from "./bound";

test.each([1, 10, 600, 1_000_000])("with no hits in %d trials, the bound matches the closed form", (trials) => {
  expect(upperBound(0, trials)).toBeCloseTo(1 - 0.05 ** (1 / trials), 10);
});

test("with hits, the bounds match the statistical tables", () => {
  expect(upperBound(1, 10)).toBeCloseTo(0.3942, 4);
  expect(upperBound(5, 25)).toBeCloseTo(0.3754, 4);
  expect(upperBound(9, 10)).toBeCloseTo(0.95 ** 0.1, 10);
  expect(upperBound(10, 10)).toBe(1);
});

test("a large sample has a bound just above its rate", () => {
  expect(upperBound(5_000, 50_000)).toBeCloseTo(0.1022, 4);
});

test("a bound is rounded up", () => {
  expect([1, 0.3754, 0.0561, 0.000_123_4].map(boundText)).toEqual(["100 %", "38 %", "5.7 %", "0.013 %"]);
});
