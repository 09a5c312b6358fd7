import { Majority } from "./majority";

test("by default, more than half of the servers are a majority", () => {
  expect([1, 2, 3, 4, 5, 7].map((servers) => new Majority(servers, undefined).size)).toEqual([1, 2, 2, 3, 3, 4]);
});

test("a group counts only its own servers' votes, with weights indexed from its first server", () => {
  const majority = new Majority(4, { votes: (server) => (server === 0 ? 2 : 1) }, 3);
  const asked = [[3, 6], [4, 6], [4, 5, 6], [3], [0, 1, 2, 7, 3]];
  expect(asked.map((members) => majority.isMadeBy(members))).toEqual([true, false, true, false, false]);
  expect(majority.size).toBe(3);
});
