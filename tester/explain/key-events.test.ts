import { foldRepeats } from "./wording/story/key-events";

test("a run of equal lines becomes its first line, with a count", () => {
  const lines = ["a", "b", "b", "b", "a"].map((text, n) => ({ n, atUs: n, text }));
  expect(foldRepeats(lines).map(({ n, text }) => `${n} ${text}`)).toEqual(["0 a", "1 b (3 times)", "4 a"]);
});
