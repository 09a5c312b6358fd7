import { CAMPAIGNS, campaignsLeft } from "./campaigns";

const namesLeft = (...given: Parameters<typeof campaignsLeft>): string[] =>
  campaignsLeft(...given).map(({ name }) => name);

test("no two campaigns write the same file, and all are planned within a day", () => {
  expect(new Set(CAMPAIGNS.map(({ name }) => name)).size).toBe(CAMPAIGNS.length);
  expect(CAMPAIGNS.reduce((sum, { minutes }) => sum + minutes, 0)).toBeLessThan(24 * 60);
});

test("what is done isn't run again, and the matrix only for a campaign that reads it", () => {
  const isDone = (name: string): boolean => name !== "grade-1001" && name !== "oracle";
  expect(namesLeft(isDone, "", true)).toEqual(["grade-1001", "oracle"]);
  expect(namesLeft(isDone, "grade", false)).toEqual(["matrix", "grade-1001"]);
  expect(namesLeft(isDone, "oracle", false)).toEqual(["oracle"]);
});
