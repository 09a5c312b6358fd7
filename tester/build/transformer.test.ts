import { join } from "node:path";
import type { TransformOptions } from "@jest/transform";
import { counted } from "../base/text/counted";
import { folderWith } from "./course-sources/course.fixture";
import { LAB_LIST } from "./course-sources/lab-list";
import transformer from "./transformer";

jest.mock("../base/text/counted", () => ({ counted: () => "mocked" }));

test("jest.mock takes effect although it follows the import", () => expect(counted(1, "run")).toBe("mocked"));

test("the list of lab parts is transformed again whenever a file in labs/ is added or edited", () => {
  const kit = folderWith({ "labs/2a/lab.ts": "export default {};" });
  const keyAfter = (files: Record<string, string>) =>
    transformer.getCacheKey!("", join(folderWith(files, kit), LAB_LIST), {} as TransformOptions);
  const first = keyAfter({});
  expect(keyAfter({})).toBe(first);
  const added = keyAfter({ "labs/2a/scenarios/new.ts": "export const helper = 1;" });
  const edited = keyAfter({ "labs/2a/scenarios/new.ts": "export default 1;" });
  expect(new Set([first, added, edited]).size).toBe(3);
});
