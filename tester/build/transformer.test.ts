import { join } from "node:path";
import { compileFunction } from "node:vm";
import type { TransformOptions } from "@jest/transform";
import { counted } from "../base/text/counted";
import { folderWith } from "./course-sources/course.fixture";
import { LAB_LIST } from "./course-sources/lab-list";
import transformer from "./transformer";

jest.mock("../base/text/counted", () => ({ counted: () => "mocked" }));

test("jest.mock takes effect although it follows the import", () => expect(counted(1, "run")).toBe("mocked"));

test.each([
  ["a named import loads at its first use", "raftlab-kit", "a.ts", [["effect"], ["effect", "named"]]],
  ["a fixture imports at once", "raftlab-kit", "a.fixture.ts", Array(2).fill(["named", "effect"])],
  ["users' code imports at once", "mine", "a.ts", Array(2).fill(["named", "effect"])],
])("%s", (_, id, path, expected) => {
  const source = 'import { one } from "named"; import "effect"; export const two = () => one + one;';
  const { code } = transformer.process(source, path, { config: { id } } as TransformOptions);
  const loaded: string[] = [];
  const module = { exports: { two: () => 0 } };
  compileFunction(code, ["module", "require"])(module, (name: string) => (loaded.push(name), { one: 1 }));
  const before = [...loaded];
  expect(module.exports.two()).toBe(2);
  expect([before, loaded]).toEqual(expected);
});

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
