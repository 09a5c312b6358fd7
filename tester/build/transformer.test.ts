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
  ["a named import loads at its first use", "fast", "a.ts", [["effect"], ["effect", "named"]]],
  ["a fixture imports at once", "fast", "a.fixture.ts", Array(2).fill(["named", "effect"])],
  ["another project imports at once", "slow", "a.ts", Array(2).fill(["named", "effect"])],
])("%s", (_, name, path, expected) => {
  const source = 'import { one } from "named"; import "effect"; export const two = () => one + one;';
  const { code } = transformer.process(source, path, {
    config: { id: "raftlab-kit", displayName: { name } },
  } as TransformOptions);
  const loaded: string[] = [];
  const module = { exports: { two: () => 0 } };
  compileFunction(code, ["module", "require"])(module, (each: string) => (loaded.push(each), { one: 1 }));
  const before = [...loaded];
  expect(module.exports.two()).toBe(2);
  expect([before, loaded]).toEqual(expected);
});

test("code that gets counters for coverage has an inline map, so that stack traces keep their lines", () => {
  const { code } = transformer.process("export {};", "a.ts", { config: {}, instrument: true } as TransformOptions);
  expect(code).toContain("sourceMappingURL=data:");
});

test("the list of lab parts is transformed again whenever a file in labs/ is added or edited", () => {
  const kit = folderWith({ "labs/2a/lab.ts": "export default {};" });
  const keyAfter = (files: Record<string, string>) =>
    transformer.getCacheKey!("", join(folderWith(files, kit), LAB_LIST), { config: {} } as TransformOptions);
  const first = keyAfter({});
  expect(keyAfter({})).toBe(first);
  const added = keyAfter({ "labs/2a/scenarios/new.ts": "export const helper = 1;" });
  const edited = keyAfter({ "labs/2a/scenarios/new.ts": "export default 1;" });
  expect(new Set([first, added, edited]).size).toBe(3);
});
