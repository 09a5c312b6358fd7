import { buildHistogram } from "./sections/points-section";

test.each([
  [7.27, 7.5, "7"],
  [0.3, 0.5, "<1"],
  [2.3, 2.8, "2"],
  [7.5, 7.5, "7.5"],
  [12.6, 125, "1–12"],
  [99.5, 100, "90–99"],
])("%d of %d points belong to the bin %s", (value, most, label) => {
  expect(buildHistogram([value], most).filter(({ count }) => count > 0)).toEqual([{ label, count: 1 }]);
});
