import { listUnder, messageListAt } from "./json";

test("a [number, command] pair is read as an entry in a message, but as a Map entry on disk", () => {
  const root = { entries: [[1, { op: "put" }]] };
  expect(messageListAt(root, "entries")!.items).toEqual([[0, [1, { op: "put" }]]]);
  expect(listUnder(root, "entries")!.items).toEqual([[1, { op: "put" }]]);
});
