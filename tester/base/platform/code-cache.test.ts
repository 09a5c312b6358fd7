import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CodeCache } from "./code-cache";

const folder = mkdtempSync(join(tmpdir(), "code-cache-"));
const file = join(folder, "cache", "program.code");
beforeEach(() => rmSync(join(folder, "cache"), { recursive: true, force: true }));
afterAll(() => rmSync(folder, { recursive: true }));

/** Starts a program once. Returns its value, and whether it came from the cache. */
function start(text: string, at = file): [unknown, boolean] {
  const cache = new CodeCache(at);
  const script = cache.script(text, "program.js");
  cache.save();
  return [script.runInNewContext(), script.cachedDataRejected === false];
}

test("the second start reuses the cached code, and writes nothing", () => {
  expect(start("1 + 1")).toEqual([2, false]);
  const { ino } = statSync(file);
  expect(start("1 + 1")).toEqual([2, true]);
  expect(statSync(file).ino).toBe(ino);
});

test("different source of the same length doesn't get stale cached code", () => {
  start("1 + 2");
  expect(start("1 + 3")).toEqual([4, false]);
});

test.each<[string, (bytes: Buffer) => Buffer]>([
  ["cut short", (bytes) => bytes.subarray(0, -9)],
  ["empty", () => Buffer.alloc(0)],
  ["wrong in one byte", (bytes) => bytes.fill(bytes.at(-30)! ^ 1, bytes.length - 30, bytes.length - 29)],
])("a cache that is %s is rewritten", (_, damaged) => {
  start("2 + 3");
  writeFileSync(file, damaged(readFileSync(file)));
  expect([start("2 + 3"), start("2 + 3")]).toEqual([
    [5, false],
    [5, true],
  ]);
});

test("an unwritable cache is harmless, and no folder is created outside a project", () => {
  writeFileSync(join(folder, "cache"), "a file");
  expect(start("3 + 4")).toEqual([7, false]);
  expect(start("3 + 4", join(folder, "absent", "cache", "program.code"))).toEqual([7, false]);
  expect(existsSync(join(folder, "absent"))).toBe(false);
});
