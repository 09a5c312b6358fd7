import { join } from "node:path";
import { folderWith } from "../../grade/folder/files.fixture";
import { courseSettings } from "../../grade/settings";
import { library } from "./library";

jest.mock("../../load-course", () => ({ defaultsLine: "0.5" }));
jest.mock("../../../.raftlab/settings.js", () => ({
  ...jest.requireActual<object>("../../../.raftlab/settings.js"),
  defaults: "0.5",
}));

test("older defaults stop a script that grades a class", async () => {
  const folder = folderWith();
  await expect(library.gradeClass(folder, { out: join(folder, "out") })).rejects.toThrow("pin your earlier raftlab");
});

test("the settings that grades record don't have the line", () => {
  expect(courseSettings()).not.toHaveProperty("defaults");
});
