import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { builtPath, OUTPUTS, outputsOfCourse } from "../../base/outputs";
import { folderWith } from "../course-sources/course.fixture";
import { FILES_WITH_TESTER_PATHS, COPIED_FILES } from "../handout/selection";
import { LAUNCHER } from "../launcher";
import { kitManifest } from "../runtime-lock";
import { collectImportClosure, packagesIn } from "../sources";
import { readManifest } from "./find-course";
import { listPackedFiles } from "./packed-files";

const packed = listPackedFiles(kitRoot());

test("the package has no private files, and no programs built from them", () => {
  const privates = Object.entries(OUTPUTS).filter(([, { entry }]) => /^(solutions-private|tester\/dev)\//.test(entry));
  const built = privates.map(([name]) => builtPath(name as keyof typeof OUTPUTS));
  expect(packed.filter((file) => /^(solutions-private|tester\/dev)\//.test(file) || built.includes(file))).toEqual([]);
});

test("its only tests and fixtures are those that students get", () => {
  expect(
    packed.filter((file) => /\.(test|fixture)\.ts$/.test(file) && !/^labs\/([\w-]+)\/\1\.test/.test(file)),
  ).toEqual(["my-tests/scenarios.test.ts"]);
});

test("its only submissions are the starters", () => {
  const isSubmission = (file: string) => /^import [^;]*"raftlab";/m.test(readFileSync(join(kitRoot(), file), "utf8"));
  const submissions = packed.filter((file) => /\/(raft|server|client|replica)\.ts$/.test(file) && isSubmission(file));
  expect(submissions).toContain("starter/raft.ts");
  expect(submissions.filter((file) => !file.startsWith("starter/"))).toEqual([]);
});

test("it includes the files needed to build a handout", () => {
  const isPacked = (path: string) => packed.some((file) => file === path || file.startsWith(`${path}/`));
  expect([...COPIED_FILES, ...FILES_WITH_TESTER_PATHS].filter((path) => !isPacked(path))).toEqual([
    ".gitignore",
    ".npmrc",
  ]);
});

test("it includes every file that its exports name", () => {
  const named = JSON.stringify(Object.values(kitManifest(kitRoot()).exports)).match(/(?<="\.\/)[^"]+/g)!;
  expect(named).toContain(builtPath("testing.js"));
  expect(named.filter((path) => !packed.includes(path))).toEqual([]);
});

test("it includes the launcher, and the built files that the launcher starts", () => {
  const started = readFileSync(join(kitRoot(), LAUNCHER), "utf8").match(/\.raftlab\/[\w-]+\.js/g)!;
  expect([LAUNCHER, ...started].filter((path) => !packed.includes(path))).toEqual([]);
});

test("it includes the built files from which a course's kit is made", () => {
  const needed = [...outputsOfCourse(), "course-check.js" as const].map(builtPath);
  expect(needed.filter((path) => !packed.includes(path))).toEqual([]);
});

test("the packages that a course installs are enough for the types of raftlab/kit", () => {
  const { dependencies = {}, devDependencies = {} } = readManifest(kitRoot());
  const imported = [...packagesIn(kitRoot(), collectImportClosure(kitRoot(), ["tester/kit.ts", "tester/settings.ts"]))];
  expect(imported.filter((name) => !(name in dependencies) || `@types/${name}` in devDependencies)).toEqual([]);
});

test("hidden tests and programs that were built for the bank stay out", () => {
  const kit = folderWith({
    "package.json": JSON.stringify(readManifest(kitRoot())),
    ".raftlab/bank.js": "",
    "labs/2a/hidden/secret.ts": "",
    "labs/2a/lab.ts": "",
  });
  expect(listPackedFiles(kit)).toEqual(["labs/2a/lab.ts", "package.json"]);
});
