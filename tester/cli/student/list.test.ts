import { list } from "./list";

test("list rejects a submission folder that doesn't exist", () => {
  expect(() => list(["2a"], { impl: "no-such-folder" })).toThrow("The folder no-such-folder doesn't exist.");
});
