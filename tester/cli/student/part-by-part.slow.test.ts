import { labNames } from "../../course/registry";
import { testsByPart } from "./part-by-part";

const options = { impl: "starter", base: "1", sandbox: "none" };

test("every lab part runs, beginning with the one at which a handout says to start", () => {
  const parts = testsByPart([], options).map(([name]) => name.split("/")[0]);
  expect(parts.slice(0, 7)).toEqual(["2a", "2b", "2c", "2d", "3a", "3b", "1a"]);
  expect(parts.toSorted()).toEqual(labNames());
});

test("a part is skipped if none of its tests has the requested name", () => {
  expect(testsByPart(["2"], { ...options, name: "disconnected-follower" })).toEqual([["2b/disconnected-follower"]]);
});
