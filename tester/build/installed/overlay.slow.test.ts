import { appendFileSync, cpSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { folderWith } from "../course-sources/course.fixture";
import { Overlay } from "./overlay";

const COURSE = {
  "raftlab.config.ts": 'export const scope = "all";\n',
  "labs/2a/scenarios/ours.ts": "1",
  "labs/2a/laws/ours.ts": "1",
  "starter/raft.ts": "1",
};

function setUp(files: Record<string, string> = COURSE) {
  const kit = folderWith({
    "package.json": '{ "files": ["tester"] }',
    "tester/a.ts": "1",
    ".raftlab/unpacked.json": "{}",
  });
  cpSync(join(kitRoot(), ".raftlab/settings.js"), join(kit, ".raftlab/settings.js"));
  const course = folderWith(files);
  return { kit, course, hash: () => new Overlay(kit, course).hash() };
}

test.each(Object.keys(COURSE))("an edit to %s gives the next command another kit", (path) => {
  const { course, hash } = setUp();
  const before = hash();
  expect(hash()).toBe(before);
  appendFileSync(join(course, path), "export const givenAway = [];");
  expect(hash()).not.toBe(before);
});

test("so does an edit to a file that the settings import", () => {
  const { course, hash } = setUp({
    "raftlab.config.ts": 'export { scope } from "./more";',
    "more.ts": 'export const scope = "all";',
  });
  const before = hash();
  writeFileSync(join(course, "more.ts"), 'export const scope = "auto";');
  expect(hash()).not.toBe(before);
});

test("so does an edit to the package that keeps the file's size and time", () => {
  const { kit, hash } = setUp();
  const file = join(kit, "tester/a.ts");
  utimesSync(file, 1, 1);
  const before = hash();
  const { ctimeMs } = statSync(file);
  while (statSync(file).ctimeMs === ctimeMs) {
    writeFileSync(file, "2");
    utimesSync(file, 1, 1);
  }
  expect(hash()).not.toBe(before);
});
