import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "./kit-root";
import { EXTERNALS, OUTPUTS, outputsOf } from "./outputs";
import { collectImportClosure, packagesIn } from "../build/sources";

const readKitFile = (file: string) => readFileSync(join(kitRoot(), file), "utf8");
const manifest = JSON.parse(readKitFile("package.json")) as Record<string, Record<string, string>>;

test("config files and scripts refer only to built files listed in OUTPUTS", () => {
  const settings = [
    "package.json",
    "Makefile",
    "tester/kit.mk",
    "tester/build/raftlab.cjs",
    "jest.config.cjs",
    "labs/jest.config.json",
    ".vscode/launch.json",
    "tester/build/gradescope/setup.sh",
    "tester/build/gradescope/run_autograder",
  ];
  const named = settings.flatMap((file) =>
    [...readKitFile(file).matchAll(/\.raftlab\/([\w-]+\.(?:js|css))\b(?!on)/g)].map(([, name]) => name),
  );
  expect(named).toContain("cli.js");
  expect(named.filter((name) => !(name in OUTPUTS))).toEqual([]);
});

test("the install-time build needs no dev dependencies", () => {
  const entries = outputsOf("kit").map((name) => OUTPUTS[name].entry);
  const packages = packagesIn(kitRoot(), collectImportClosure(kitRoot(), ["tester/build/build.ts", ...entries]));
  const isBundled = (name: string) => !(name in EXTERNALS) && !name.startsWith("@jest/");
  expect([...packages].filter((name) => isBundled(name) && !(name in manifest.dependencies))).toEqual([]);
});

test("every entry point exists, unless solutions-private was deleted", () => {
  const entries = Object.values(OUTPUTS).map(({ entry }) => entry);
  const isMissing = (entry: string) => !existsSync(join(kitRoot(), entry));
  const isDeleted = (entry: string) => entry.startsWith("solutions-private/") && isMissing("solutions-private");
  expect(entries.filter((entry) => isMissing(entry) && !isDeleted(entry))).toEqual([]);
});
