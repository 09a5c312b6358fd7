import { condenseClauses } from "./narrator";

test("a step drops none of its effects silently", () => {
  expect(condenseClauses(["applies", "replies", "replies"])).toEqual(["applies", "replies (2 times)"]);
  expect(condenseClauses(["a", "b", "c", "d", "e", "f"])).toEqual(["does 3 other things", "d", "e", "f"]);
});

test("a step keeps its effects in order, and counts each one that it leaves out", () => {
  expect(condenseClauses(["a", "b", "a"])).toEqual(["a", "b", "a"]);
  expect(condenseClauses(["a", "a", "b", "c", "d", "a"])).toEqual(["does 3 other things", "c", "d", "a"]);
});
