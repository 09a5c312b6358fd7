import { listOf, rowOf } from "./json";

test("a term and a command side by side are an entry in a message, and a Map's pair on a disk", () => {
  const root = { entries: [[1, { op: "put" }]] };
  expect(rowOf(root, "entries")!.items).toEqual([[0, [1, { op: "put" }]]]);
  expect(listOf(root, "entries")!.items).toEqual([[1, { op: "put" }]]);
});
