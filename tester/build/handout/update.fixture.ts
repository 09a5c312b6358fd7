/** For tests of `make update`: a tiny course whose installer does nothing, and a student's ways to get it. */
import { cpSync, readdirSync } from "node:fs";
import { HANDOUT_PACKAGE, kitRoot } from "../../base/kit-root";
import { updateFolder } from "../../base/written-folder";
import { folderWith } from "../course-sources/course.fixture";
import { commit, read, type } from "./desk.fixture";
import { collectInstallerFiles } from "./installer";

type Texts = Record<string, string>;

export const UPDATE = `node ${HANDOUT_PACKAGE}/update.cjs`;
export const GIT = "git -c user.name=A -c user.email=a@example.com";
export const NO_INSTALL = { [`${HANDOUT_PACKAGE}/install.cjs`]: "" };
export const INSTALLER = { ...Object.fromEntries(collectInstallerFiles(kitRoot(), "{}")), ...NO_INSTALL };
export const MINE = { "starter/raft.ts": "my work\n" };

export function manifest(dependencies: object): string {
  return `${JSON.stringify({ dependencies }, undefined, 2)}\n`;
}

/** Returns a handout without its installer. Its tester and its README change with each lab part. */
export function labsUpTo(last: "2a" | "2b" | "2c"): Texts {
  const labs = ["2a", "2b", "2c"].filter((lab) => lab <= last);
  return {
    ".gitattributes": "* text=auto eol=lf\n",
    "README.md": `${last}\n`,
    "package.json": manifest({ jest: "1" }),
    "raftlab-1.0.0.tgz": `\0${last}`,
    "starter/raft.ts": "todo\n",
    ...Object.fromEntries(labs.map((lab) => [`labs/${lab}/README.md`, `${lab}\n`])),
  };
}

export function writeHandout(files: Texts, folder = folderWith({})): string {
  const contents = new Map(Object.entries(files).map(([path, text]) => [path, Buffer.from(text)]));
  updateFolder(folder, contents, { force: true });
  return folder;
}

export function release(last: "2a" | "2b" | "2c", course?: string, others: Texts = {}): string {
  return commit(writeHandout({ ...INSTALLER, ...labsUpTo(last), ...others }, course));
}

/** Returns a folder with the same files, and no repository. */
export function downloadOf(course: string): string {
  const copy = folderWith({});
  cpSync(course, copy, { recursive: true, filter: (path) => !path.endsWith(".git") });
  return copy;
}

export function bareCloneOf(repository: string): string {
  const clone = folderWith({});
  type(clone, `git clone -q --bare "${repository}" .`);
  return clone;
}

/** Expects her work, the course's version of every other file, no other tester, and nothing to commit. */
export function expectUpdated(desk: string, course: string): void {
  const paths = type(course, "git ls-files").trim().split("\n");
  const textsIn = (folder: string): Texts => Object.fromEntries(paths.map((path) => [path, read(folder, path)]));
  expect(textsIn(desk)).toEqual({ ...textsIn(course), ...MINE });
  expect(readdirSync(desk).filter((name) => name.startsWith("raftlab-"))).toHaveLength(1);
  expect(type(desk, "git status --short && ! git rev-parse -q --verify MERGE_HEAD")).toBe("");
}
