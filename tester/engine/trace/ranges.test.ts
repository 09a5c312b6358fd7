import { groupIntoRanges } from "./ranges";

test("consecutive numbers form one range, regardless of order and duplicates", () => {
  expect(groupIntoRanges([4, 3, 9, 5, 4])).toEqual([[3, 5], [9]]);
  expect(groupIntoRanges([])).toEqual([]);
});
