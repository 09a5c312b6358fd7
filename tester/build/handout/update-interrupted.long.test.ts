/** Tests `make update` when it is killed, can't write, runs twice at once, or has another hash than the course. */
import { chmodSync } from "node:fs";
import { join } from "node:path";
import { folderWith } from "../course-sources/course.fixture";
import { attempt, cloneOf, commit, read, type } from "./desk.fixture";
import { downloadOf, expectUpdated, MINE, release, UPDATE } from "./update.fixture";

let course: string;
let desk: string;
beforeEach(() => {
  course = release("2a", undefined, { ".gitignore": ".raftlab/\n" });
  desk = folderWith(MINE, cloneOf(course));
  release("2b", course, { ".gitignore": ".raftlab/\n", "labs/2b/long.txt": "text\n".repeat(20_000) });
});

/** Returns the update's command, with a git that first runs a line of shell. */
function withGit(line: string): string {
  const bin = folderWith({ git: `#!/bin/sh\n${line}\nexec "${type(desk, "command -v git").trim()}" "$@"\n` });
  chmodSync(join(bin, "git"), 0o755);
  return `PATH="${bin}:$PATH" ${UPDATE}`;
}

test("if a file can't be written whole, she keeps the old release", () => {
  type(desk, "git fetch -q");
  expect(attempt(desk, `ulimit -f 40 && ${UPDATE}`).status).toBe(1);
  expect([read(desk, "README.md"), type(desk, "git status --short")]).toEqual(["2a\n", ""]);
  type(desk, UPDATE);
  expectUpdated(desk, course);
});

test("if it is killed while git holds a lock, the next run finishes it", () => {
  const killer = `[ "$1" = reset -a -d labs/2b ] && { : > .git/index.lock; kill -9 $PPID; exit 1; }`;
  expect(attempt(desk, withGit(killer)).status).not.toBe(0);
  expect(type(desk, UPDATE)).toContain("New: Lab 2B");
  expectUpdated(desk, course);
  expect(type(desk, "ls .raftlab")).toBe("");
});

test("an edit that she saves during the update stays", () => {
  const editor = `[ "$1" = checkout-index ] && echo mine > README.md`;
  expect(attempt(desk, withGit(editor)).text).toContain("README.md has changes");
  expect(read(desk, "README.md")).toBe("mine\n");
});

test("an untracked file in the way of a folder is named before any file changes", () => {
  expect(attempt(desk, `echo mine > labs/2b && ${UPDATE}`).text).toContain("Your labs/2b is in the way");
  expect(read(desk, "README.md")).toBe("2a\n");
});

test("of two updates at once, the second waits", () => {
  const said = type(desk, `${UPDATE} & ${UPDATE} && wait $!`);
  expect(said.match(/^(Nothing is new|Updated)/gm)).toEqual(["Updated", "Nothing is new"]);
  expectUpdated(desk, course);
});

test("a SHA-256 repository gets the releases of a SHA-1 course", () => {
  const copy = downloadOf(desk);
  type(copy, "git init -q --object-format=sha256");
  type(commit(copy), `${UPDATE} "${course}"`);
  release("2c", course);
  type(copy, UPDATE);
  expectUpdated(copy, course);
});
