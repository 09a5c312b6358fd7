import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { folderWith } from "./course-sources/course.fixture";

jest.mock("../base/kit-root", () => ({ ...jest.requireActual<object>("../base/kit-root"), kitRoot: jest.fn() }));

/** Returns a table as a new process finds it. */
function tableIn(kit: string) {
  jest.resetModules();
  jest.requireMock<{ kitRoot: jest.Mock }>("../base/kit-root").kitRoot.mockReturnValue(kit);
  return new (jest.requireActual<typeof import("./precomputed")>("./precomputed").Precomputed<number>)("lengths");
}

test("a saved result is found only for the same input and the same analysis", () => {
  const kit = folderWith({ "package.json": "{}", "tester/build/length.ts": "1" });
  const first = tableIn(kit);
  first.set("abc", 3);
  first.save();
  expect(["abc", "abd"].map((input) => tableIn(kit).get(input))).toEqual([3, undefined]);
  writeFileSync(join(kit, "tester/build/length.ts"), "2");
  expect(tableIn(kit).get("abc")).toBeUndefined();
});
