import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { EXTERNALS, OUTPUTS, outputsOf, packagesFor } from "../base/outputs";
import { lockFor, NEVER_LOADED, type LockFile } from "./lock-part.cjs";
import { closureOf, packagesIn } from "./sources";

const { firstLock } = createRequire(__filename)("./install.cjs") as { firstLock: (lock: LockFile) => LockFile };
const whole = JSON.parse(readFileSync(join(kitRoot(), "package-lock.json"), "utf8")) as LockFile;
const { "": top, ...first } = firstLock(whole).packages;
const has = (name: string): boolean => `node_modules/${name}` in first;

test("the first install step has the packages needed to build the kit and tools and run the labs", () => {
  const entries = [...outputsOf("kit"), "tools.js" as const].map((name) => OUTPUTS[name].entry);
  const imported = packagesIn(kitRoot(), closureOf(kitRoot(), ["tester/build/build.ts", ...entries]));
  const bundled = [...imported].filter((name) => `node_modules/${name}` in whole.packages && !(name in EXTERNALS));
  const loaded = [...packagesFor("handout"), "ts-node", "jest", "fs-native-extensions"];
  expect([...bundled, ...loaded].filter((name) => !has(name))).toEqual([]);
});

test("the first install step omits the editor, the linter and the browser driver", () => {
  expect(["codemirror", "esbuild-wasm", "oxlint", "prettier", "playwright-core", "bullmq"].filter(has)).toEqual([]);
});

test("the first install step takes its packages from the lock file, as a handout does", () => {
  const dependencies = { ...top.dependencies, ...top.optionalDependencies };
  const leftOut = new RegExp(`${NEVER_LOADED.source}|^@sinclair/typebox$`);
  const { "": _, ...expected } = lockFor({ dependencies }, whole, leftOut).packages;
  expect(first).toEqual(expected);
});
