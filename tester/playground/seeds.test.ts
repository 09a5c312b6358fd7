import { parseSeedsField } from "./seeds";

test("one seed may have edits", () => {
  expect(parseSeedsField("7+f3")).toEqual({ seeds: { kind: "range", first: 7, last: 7 }, edits: "f3" });
});

test.each(["", "0", "9..2", "99999999999", "3+x"])('"%s" is not a valid seed selection', (text) => {
  expect(parseSeedsField(text)).toBeUndefined();
});
