import { existsSync, mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { SubmissionCopies } from "./graded-folder";
import { Backup, readOutputList, Outputs } from "./outputs";
import { filesIn, folderWith, put } from "./files.fixture";

const OLD = {
  "grades.json": "59",
  "grades.csv": "59",
  "gradebook.csv": "59",
  "autolab/ada.txt": "59",
  "students/bob/index.html": "59",
};
const NEW = { "grades.json": "74", "grades.csv": "74", "autolab/ada.txt": "74" };

/** Replaces the folder's outputs, as a grading command does. */
function replace(folder: string, files: Record<string, string>, inputs: string[] = []): string[] {
  const outputs = new Outputs(folder, readOutputList(folder) ?? new Map(), new Backup(folder), inputs);
  return outputs.replace(new Map(Object.entries(files)));
}

function makeGradedFolder(): string {
  const folder = folderWith();
  replace(folder, OLD);
  return folder;
}

const LIST = { "outputs.json": expect.any(String) };
const KEPT = { "earlier/1/grades.json": "59", "earlier/1/grades.csv": "59", "earlier/1/gradebook.csv": "59" };

test("old grades are moved to earlier/, and rewriting identical outputs makes no backup", () => {
  const folder = makeGradedFolder();
  put(folder, { "students/bob/index.html.raftlab-draft": "5" });
  replace(folder, NEW);
  replace(folder, NEW);
  expect(filesIn(folder)).toEqual({ ...NEW, ...KEPT, ...LIST });
  expect(existsSync(join(folder, "students"))).toBe(false);
  replace(folder, OLD);
  expect(filesIn(folder)).toMatchObject({ ...KEPT, "earlier/2/grades.csv": "74" });
});

test("the instructor's files stay, and one that was edited or is in the way is kept", () => {
  const folder = makeGradedFolder();
  const own = { "students/bob/remarks.txt": "mine", "autolab/notes.txt": "mine" };
  put(folder, { ...own, "students/bob/index.html": "edited", "report.html": "mine" });
  expect(replace(folder, { ...NEW, "report.html": "74" })).toEqual(["students/bob/index.html", "report.html"]);
  const kept = { "earlier/1/students/bob/index.html": "edited", "earlier/1/report.html": "mine" };
  expect(filesIn(folder)).toEqual({ ...NEW, "report.html": "74", ...own, ...KEPT, ...kept, ...LIST });
});

test("a file that the command reads stays", () => {
  const folder = makeGradedFolder();
  replace(folder, NEW, [join(folder, "gradebook.csv")]);
  expect(filesIn(folder)["gradebook.csv"]).toBe("59");
});

test("a command that can't write one output changes none", () => {
  const folder = makeGradedFolder();
  mkdirSync(join(folder, "grades.csv.raftlab-draft"));
  expect(() => replace(folder, NEW)).toThrow();
  expect(filesIn(folder)).toEqual({ ...OLD, ...LIST });
  rmSync(join(folder, "grades.csv.raftlab-draft"), { recursive: true });
  replace(folder, NEW);
  expect(filesIn(folder)).toEqual({ ...NEW, ...KEPT, ...LIST });
});

test.each(["../roster.csv", "a/../../b", "/a", "C:/a", "..\\a"])("a file list with the path %s is invalid", (path) => {
  const list = { format: "raftlab/outputs/1", files: { [path]: "00" } };
  expect(readOutputList(folderWith({ "outputs.json": JSON.stringify(list) }))).toBeUndefined();
});

describe("the copies of the submissions", () => {
  const before = {
    "submissions/ada/raft.ts": "same",
    "submissions/bob/raft.ts": "old",
    "submissions/cyd/raft.ts": "gone",
    "submissions/notes.txt": "mine",
  };
  const staged = { "submissions/ada/raft.ts": "same", "submissions/bob/raft.ts": "new" };

  test("are restored after an unfinished grading, even if an earlier one was killed", () => {
    const folder = folderWith(before);
    put(new SubmissionCopies(folder).path, { "ada/raft.ts": "half" });
    const copies = new SubmissionCopies(folder);
    put(folder, staged);
    copies.restore();
    expect(filesIn(folder)).toEqual(before);
  });

  test("are kept after being replaced", () => {
    const folder = folderWith(before);
    const copies = new SubmissionCopies(folder);
    put(folder, staged);
    copies.settle(new Backup(folder), (name) => name !== "notes.txt");
    copies.restore();
    expect(filesIn(folder)).toEqual({
      ...staged,
      "submissions/notes.txt": "mine",
      "earlier/1/submissions/bob/raft.ts": "old",
      "earlier/1/submissions/cyd/raft.ts": "gone",
    });
  });
});
