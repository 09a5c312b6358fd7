import { kitRoot } from "../../base/kit-root";
import { listGivenAway } from "./given-away";

let mockGiven: string[] = [];
jest.mock("../../grade/settings", () => ({ courseSettings: () => ({ givenAway: mockGiven }) }));

test.each([
  ["2a", "2a", ""],
  ["2a", "1a 2a px-1", ""],
  ["2a 2b 2b/backup", "2a 2b", "2a 2b/backup"],
  ["2a 2d 3b", "3a", "2a 2d"],
  ["px-2 3a", "3a px-1 px-2", "px-2"],
])("givenAway with %s, in a release of %s, covers %j", (given, labs, covered) => {
  mockGiven = given.split(" ");
  expect(listGivenAway({ root: kitRoot(), labs: labs.split(" ") }).join(" ")).toBe(covered);
});
