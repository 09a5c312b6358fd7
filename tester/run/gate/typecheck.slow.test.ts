import { readFileSync } from "node:fs";
import { join } from "node:path";
import "../../load-course";
import { kitRoot } from "../../base/kit-root";
import { folderWith } from "../../build/course/course.fixture";
import { acceptanceOf } from "../../cli/student/submit-check/acceptance";
import { Typecheck, type TypecheckOptions } from "./typecheck";
import { WarmChecker } from "./warm-checker";

const starter = readFileSync(join(kitRoot(), "starter", "raft.ts"), "utf8");
const starterWith = (code: string): string => folderWith({ "raft.ts": `${starter}\n${code}\n` });

const checker = new WarmChecker();
afterAll(() => checker.close());

const inTest = (dir: string, options: TypecheckOptions) =>
  new Typecheck(dir, "raft", { kind: "none" }, options).problems;

/** For this type, TypeScript 7 infers the string's first code point, and version 6 its first UTF-16 code unit. */
const ONLY_FOR_7 = `type First<T> = T extends \`\${infer F}\${string}\` ? F : never;
export const first: First<"\\u{1F600}a"> = "\\u{1F600}";`;

test.each([
  ["`using`", "{ using nothing = null; }", 0],
  ["code that only TypeScript 7 accepts", ONLY_FOR_7, 1],
])("grading, watch mode and submit-check agree on %s", async (_, code, count) => {
  const dir = starterWith(code);
  const graded = await new Typecheck(dir, "raft", { kind: "process" }).problems;
  expect(graded).toHaveLength(count);
  expect(await inTest(dir, { checker })).toEqual(graded);
  expect((await acceptanceOf(dir, ["2a"])).parts[0].problems).toEqual(graded);
});

test("if the watch-mode checker exits, another process runs the check", async () => {
  const problems = inTest(starterWith('export const n: number = "";'), { checker });
  checker.close();
  expect(await problems).toMatchObject([{ text: expect.stringContaining("not assignable") as unknown }]);
});
