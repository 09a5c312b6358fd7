import { execFileSync } from "node:child_process";
import { chmodSync, mkdtempSync, readFileSync, renameSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { testIf } from "../dev/skip.fixture";
import { kitRoot } from "./kit-root";
import {
  checkIsOutsideHandouts,
  findPrivateFiles,
  keepOutOfGit,
  keepSubmissionOutOfGit,
  makePrivateFolder,
  PRIVATE_IN_COURSE,
  PRIVATE_NAMES,
} from "./private-files";
import { writeWholeFile } from "./whole-file";

let mockCourse: string | undefined;
jest.mock("./kit-root", () => {
  const actual = jest.requireActual<typeof import("./kit-root")>("./kit-root");
  return { ...actual, courseFolder: () => mockCourse, projectRoot: () => mockCourse ?? actual.projectRoot() };
});

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "private-"));
  mockCourse = undefined;
});
afterEach(() => rmSync(root, { recursive: true }));

function write(texts: Record<string, string>): void {
  for (const [path, text] of Object.entries(texts)) writeWholeFile(join(root, path), text);
}

const git = (...args: string[]): string => execFileSync("git", args, { cwd: root, encoding: "utf8" });
const takenByGit = (): string[] => git("ls-files", "-z", "--others", "--exclude-standard").split("\0").slice(0, -1);
const ignoreFile = (): string => readFileSync(join(root, ".gitignore"), "utf8");

test("the kit's own .gitignore has the private names", () => {
  expect(readFileSync(join(kitRoot(), ".gitignore"), "utf8")).toContain(PRIVATE_NAMES.join("\n"));
});

test("a private folder stays out of git after it is moved into a new repository", () => {
  makePrivateFolder(join(root, "out"));
  write({ "out/students/ada.html": "", "notes.md": "" });
  renameSync(join(root, "out"), join(root, "moved"));
  git("init", "-q");
  expect(takenByGit()).toEqual(["notes.md"]);
});

test("outside a course, exactly the named paths are ignored, and no file of the repository changes", () => {
  write({ "a/list [1].txt": "", "a/list 1.txt": "", "handed in/ada/raft.ts": "" });
  git("init", "-q");
  for (const path of ["a/list [1].txt", "handed in"]) keepOutOfGit(join(root, path));
  expect(takenByGit()).toEqual(["a/list 1.txt"]);
});

test("a tested submission is ignored once, unless it is the course's own or git tracks a part of it", () => {
  mockCourse = root;
  const own = ["labs/2a/hidden/raft.ts", "ours/new.ts", "starter/raft.ts"];
  write(Object.fromEntries([...own, "ours/raft.ts", "try/ada/raft.ts"].map((path) => [path, ""])));
  git("init", "-q");
  git("add", "ours/raft.ts");
  const paths = ["try/ada", "try/ada", "ours", "starter", "labs/2a/hidden", "missing", ".", ".."];
  expect(paths.filter((path) => keepSubmissionOutOfGit(join(root, path)))).toEqual(["try/ada"]);
  expect(takenByGit()).toEqual([".gitignore", ...own]);
});

test("a course that isn't a repository yet gets the missing lines once", () => {
  mockCourse = root;
  write({ ".gitignore": "grades/", "lab2/ada/raft.ts": "", "class/ada/raft.ts": "", "unused.csv": "" });
  write({ "part-1/grading.json": "" });
  for (const path of ["lab2", "lab2", "class", "."]) keepOutOfGit(join(root, path));
  expect(ignoreFile()).toBe([...PRIVATE_IN_COURSE, "/lab2", "/part-1\n"].join("\n"));
  git("init", "-q");
  expect(takenByGit()).toEqual([".gitignore"]);
});

test("what the user tracks, or names with !, stays in git", () => {
  mockCourse = root;
  write({ ".gitignore": "!/*.csv\n", "roster.csv": "", "lab2/ada/raft.ts": "", "lab2/bob/raft.ts": "" });
  git("init", "-q");
  git("add", "lab2/ada");
  for (const path of ["lab2", "roster.csv"]) keepOutOfGit(join(root, path));
  expect(takenByGit()).toEqual([".gitignore", "roster.csv"]);
  expect(git("ls-files")).toBe("lab2/ada/raft.ts\n");
});

test("git takes no table of a course, except a lab's that no command has read", () => {
  mockCourse = root;
  write({ "admin/roster.csv": "", "a/b/late.xlsx": "", "labs/2a/times.csv": "", "labs/2a/students.csv": "" });
  git("init", "-q");
  keepOutOfGit(join(root, "labs/2a/students.csv"));
  expect(takenByGit()).toEqual([".gitignore", "labs/2a/times.csv"]);
});

testIf(process.platform !== "win32", "it needs modes")("other users lose access, unless their group shares it", () => {
  mockCourse = root;
  write({ "class/ada/raft.ts": "", "shared/grades.csv": "" });
  chmodSync(join(root, "shared"), 0o2775);
  keepOutOfGit(join(root, "class"));
  for (const name of ["out", "shared"]) makePrivateFolder(join(root, name));
  const modes = ["class", "out", "shared"].map((name) => statSync(join(root, name)).mode & 0o777);
  expect(modes).toEqual([0o700, 0o700, 0o770]);
});

test("a course can't lie in a handout, unless it is a repository of its own", () => {
  write({ "tester/package/install.cjs": "", "a/course/salt.fingerprint": "" });
  expect(findPrivateFiles(root)).toEqual(["a/course"]);
  expect(() => checkIsOutsideHandouts(join(root, "a/course"))).toThrow("students get that folder");
  git("init", "-q", "a/course");
  expect(() => checkIsOutsideHandouts(join(root, "a/course"))).not.toThrow();
});

test("private files are found by their names, and private folders by their contents", () => {
  const harmless = { "starter/raft.ts": "", "labs/2a/times.csv": "", "node_modules/x/grades.json": "", classes: "" };
  write({ ...harmless, "class/ada/raft.ts": "", "a/b/grades.json": "", "roster.xlsx": "" });
  makePrivateFolder(join(root, "jplag"));
  expect(findPrivateFiles(root)).toEqual(["a/b", "class", "jplag", "roster.xlsx"]);
});

test("a file isn't private just because it is named like a private folder", () => {
  mockCourse = root;
  write({ "class-notes.md": "", "grades-policy.html": "", "class-list.txt": "" });
  expect(findPrivateFiles(root)).toEqual([]);
  keepOutOfGit(join(root, "class-list.txt"));
  git("init", "-q");
  expect(takenByGit()).toEqual([".gitignore", "class-notes.md", "grades-policy.html"]);
});

test("a tracked placeholder doesn't bring the class beside it into git", () => {
  write({ "handed-in/.gitkeep": "", "handed-in/README.md": "" });
  git("init", "-q");
  git("add", "-A");
  write({ "handed-in/ada/raft.ts": "" });
  keepOutOfGit(join(root, "handed-in"));
  expect(takenByGit()).toEqual([]);
});
