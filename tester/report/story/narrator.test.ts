import { condensed } from "./narrator";

test("a step drops none of its effects silently", () => {
  expect(condensed(["applies", "replies", "replies"])).toEqual(["applies", "replies (2 times)"]);
  expect(condensed(["a", "b", "c", "d", "e", "f"])).toEqual(["does 3 other things", "d", "e", "f"]);
});
