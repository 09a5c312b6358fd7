import { readFileSync } from "node:fs";
import { join } from "node:path";
import "../../load-course";
import { kitRoot } from "../../base/kit-root";
import { folderWith } from "../../build/course-sources/course.fixture";
import { checkAcceptance } from "../../cli/student/submit-check/acceptance";
import { checksumOf } from "../../submission/compiler/checksum";
import { chooseConfinement } from "../sandbox/choose-confinement";
import { ToolExecution } from "./gate-child";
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
  expect((await checkAcceptance(dir, ["2a"])).parts[0].problems).toEqual(graded);
});

test("if the watch-mode checker exits, another process runs the check", async () => {
  const problems = inTest(starterWith('export const n: number = "";'), { checker });
  checker.close();
  expect(await problems).toMatchObject([{ text: expect.stringContaining("not assignable") as unknown }]);
});

describe("a class's checker", () => {
  const { sandbox } = chooseConfinement("auto", undefined).confinement;
  const ENDLESS = readFileSync(join(kitRoot(), "solutions-private/programs/hostile/endless-types/raft.ts"), "utf8");
  let shared: WarmChecker;
  let freshChecks: jest.SpyInstance;
  beforeEach(() => {
    shared = new WarmChecker(sandbox);
    freshChecks = jest.spyOn(ToolExecution.prototype, "readOutput");
  });
  afterEach(() => {
    shared.close();
    jest.restoreAllMocks();
  });

  function inClass(dir: string, options: TypecheckOptions = {}) {
    const checksum = checksumOf([{ name: "raft.ts", contents: readFileSync(join(dir, "raft.ts")) }]);
    return new Typecheck(dir, "raft", sandbox, { checker: shared, checksum, ...options }).problems;
  }

  test("accepts correct code by itself, and leaves errors to a fresh process", async () => {
    expect(await inClass(starterWith("declare global { interface Array<T> { last(): T } }"))).toEqual([]);
    expect(freshChecks).not.toHaveBeenCalled();
    expect(await inClass(starterWith("[1].last();"))).toHaveLength(1);
    expect(freshChecks).toHaveBeenCalledTimes(1);
  });

  test("leaves code that needs much of the stack to a fresh process", async () => {
    const chainOf = (length: number): string =>
      starterWith(
        Array.from({ length }, (_, n) => `function f${n}() { return ${n + 1 < length ? `f${n + 1}()` : 0}; }`).join(
          "\n",
        ),
      );
    expect(await inClass(chainOf(40))).toEqual([]);
    expect(freshChecks).not.toHaveBeenCalled();
    // A fresh process has room for about 500 of these calls. With the same stack, a warm one would have room for more.
    expect(await inClass(chainOf(300))).toEqual([]);
    expect(freshChecks).toHaveBeenCalledTimes(1);
  });

  test("doesn't accept files that have changed", async () => {
    await expect(inClass(starterWith(""), { checksum: "other files" })).rejects.toThrow("changed during grading");
  });

  test("gives up on a check that never ends, and still answers the one that waits behind it", async () => {
    const endless = inClass(folderWith({ "raft.ts": ENDLESS }), { cpuLimitMs: 200 });
    const next = inClass(starterWith(""), { cpuLimitMs: 0 });
    expect(await endless).toMatchObject([{ isOutOfTime: true }]);
    expect(await next).toEqual([]);
  });
});
