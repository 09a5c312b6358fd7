import fs from "node:fs";
import { join } from "node:path";
import { filesIn, folderWith } from "../../grade/folder/files.fixture";
import { rename } from "./rename.cjs";

afterEach(() => jest.restoreAllMocks());

/** Returns a folder with a draft and a file, on a system whose next renames fail. */
function failing(system: string, code: string, times: number): string {
  const folder = folderWith({ draft: "new", file: "old", "kit/file": "" });
  jest.replaceProperty(process, "env", { RAFTLAB_SYSTEM: system });
  const renaming = jest.spyOn(fs, "renameSync");
  for (let i = 0; i < times; i++)
    renaming.mockImplementationOnce(() => {
      throw Object.assign(new Error(code), { code });
    });
  return folder;
}

test.each(["EPERM", "EACCES", "EBUSY"])("on Windows, it outlasts a scanner that causes %s", (code) => {
  const folder = failing("win32", code, 2);
  rename(join(folder, "draft"), join(folder, "file"));
  expect(filesIn(folder)).toEqual({ file: "new", "kit/file": "" });
});

test("it gives up if the file stays in use, and keeps both files", () => {
  const folder = failing("win32", "EBUSY", 100);
  expect(() => rename(join(folder, "draft"), join(folder, "file"), { patienceMs: 50 })).toThrow("EBUSY");
  expect(filesIn(folder)).toMatchObject({ draft: "new", file: "old" });
});

test.each([
  ["linux", "EPERM", "file"],
  ["win32", "ENOSPC", "file"],
  ["win32", "EPERM", "kit"],
])("on %s, it doesn't wait after %s for the %s", (system, code, to) => {
  const folder = failing(system, code, 1);
  expect(() => rename(join(folder, "draft"), join(folder, to))).toThrow(code);
});
