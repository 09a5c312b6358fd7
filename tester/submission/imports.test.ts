import { resolveRelativePath } from "./imports";

test.each([
  ["", "./raft", "raft"],
  ["raft.ts", "./log/a", "log/a"],
  ["log/a.ts", "../raft", "raft"],
  ["log/a.ts", "./../log/b", "log/b"],
  ["raft.ts", "./..hidden", "..hidden"],
  ["raft.ts", ".\\log\\a", "log/a"],
  ["raft.ts", "./log/", "log/"],
  ["log/deep/a.ts", "..", "log/"],
  ["raft.ts", ".", ""],
])("in %j, the import %j resolves to %j", (importer, specifier, path) =>
  expect(resolveRelativePath(importer, specifier)).toBe(path),
);

test.each([
  ["raft.ts", ".."],
  ["raft.ts", "../mine/raft"],
  ["raft.ts", "./log/../../mine/raft"],
  ["raft.ts", ".\\..\\mine\\raft"],
  ["log/a.ts", "../../mine/raft"],
  ["raft.ts", "/etc/passwd"],
  ["raft.ts", "fs"],
  ["raft.ts", ".hidden"],
])("in %j, the import %j doesn't resolve to a submission file", (importer, specifier) =>
  expect(resolveRelativePath(importer, specifier)).toBeUndefined(),
);
