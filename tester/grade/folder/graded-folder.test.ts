import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { findPrivateFiles } from "../../base/private-files";
import { noListener } from "../listener";
import { folderWith, put } from "./files.fixture";
import { createOutputFolder, LockedFolder, revisionOf } from "./graded-folder";

test("a grader stops if another one has written into the folder between its reading and its lock", () => {
  const out = folderWith();
  const empty = revisionOf(out);
  put(out, { "grading.json": "{}" });
  expect(() => new LockedFolder(out, noListener, empty)).toThrow("Another grader has just written into");
  expect(existsSync(join(out, "lock"))).toBe(false);
  new LockedFolder(out, noListener, revisionOf(out)).release();
});

test("a graded folder is private from the start, and can't contain the salt", () => {
  const root = folderWith();
  createOutputFolder(join(root, "part-1"));
  expect(findPrivateFiles(root)).toEqual(["part-1"]);
  expect(() => createOutputFolder(dirname(kitRoot()))).toThrow("contains the course and its salt");
});
