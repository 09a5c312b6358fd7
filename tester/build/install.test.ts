import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { EXTERNALS, OUTPUTS, outputsOf, packagesFor } from "../base/outputs";
import { type LockFile } from "./lock-part.cjs";
import { closureOf, packagesIn } from "./sources";

const { firstLock, hasAll } = createRequire(__filename)("./install.cjs") as {
  firstLock: (lock: LockFile) => LockFile;
  hasAll: (record: object, lock: object) => boolean;
};
const whole = JSON.parse(readFileSync(join(kitRoot(), "package-lock.json"), "utf8")) as LockFile;
const { "": _, ...first } = firstLock(whole).packages;
const has = (name: string): boolean => `node_modules/${name}` in first;

test("the first install step has the packages needed to build the kit and tools and run the labs", () => {
  const entries = [...outputsOf("kit"), "tools.js" as const].map((name) => OUTPUTS[name].entry);
  const imported = packagesIn(kitRoot(), closureOf(kitRoot(), ["tester/build/build.ts", ...entries]));
  const bundled = [...imported].filter((name) => `node_modules/${name}` in whole.packages && !(name in EXTERNALS));
  const loaded = [...packagesFor("package"), "ts-node", "jest", "fs-native-extensions"];
  expect([...bundled, ...loaded].filter((name) => !has(name))).toEqual([]);
});

test("the first install step omits the editor, the linter and the browser driver", () => {
  expect(["codemirror", "esbuild-wasm", "oxlint", "prettier", "playwright-core", "bullmq"].filter(has)).toEqual([]);
});

test("the first install step takes its versions from the lock file", () => {
  expect(Object.keys(first).filter((path) => first[path].version !== whole.packages[path].version)).toEqual([]);
});

test.each([
  [{ a: { version: "1" } }, true],
  [{ a: { version: "1" }, b: { version: "1" } }, false],
  [{ a: { version: "2" } }, false],
  [{ b: { version: "2" } }, false],
])("with %j installed, nothing is missing: %s", (packages, expected) => {
  const lock = { packages: { "": {}, a: { version: "1" }, b: { version: "2", optional: true } } };
  expect(hasAll({ packages }, lock)).toBe(expected);
});
