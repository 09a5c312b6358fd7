/** Tests how `make update` merges, with real git and a tiny handout whose installer does nothing. */
import { cpSync, existsSync } from "node:fs";
import { join } from "node:path";
import { HANDOUT_PACKAGE, kitRoot } from "../../base/kit-root";
import { updateFolder } from "../../base/written-folder";
import { folderWith } from "../course-sources/course.fixture";
import { attempt, cloneOf, commandsBelow, commit, read, type } from "./desk.fixture";
import { collectInstallerFiles } from "./installer";

const INSTALLER = {
  ...Object.fromEntries(collectInstallerFiles(kitRoot(), "{}")),
  [`${HANDOUT_PACKAGE}/install.cjs`]: "",
};
const UPDATE = `node ${HANDOUT_PACKAGE}/update.cjs`;

const manifest = (dependencies: object): string => `${JSON.stringify({ dependencies }, undefined, 2)}\n`;
const FIRST = { "starter/raft.ts": "todo\n", "labs/2a/README.md": "A\n", "package.json": manifest({ jest: "1" }) };
const SECOND = { ...INSTALLER, ...FIRST, "labs/2b/README.md": "B\n" };
const MINE = { "starter/raft.ts": "my work\n" };

function release(files: Record<string, string>, course = folderWith({})): string {
  updateFolder(course, new Map(Object.entries(files).map(([path, text]) => [path, Buffer.from(text)])), {
    force: true,
  });
  return commit(course);
}

function copyOf(course: string): string {
  const copy = folderWith({});
  cpSync(course, copy, { recursive: true, filter: (path) => !path.endsWith(".git") });
  return commit(copy);
}

function expectUpdated(desk: string): void {
  expect([read(desk, "starter/raft.ts"), read(desk, "labs/2b/README.md")]).toEqual(["my work\n", "B\n"]);
}

let course: string;
beforeEach(() => (course = release({ ...INSTALLER, ...FIRST })));

test.each([
  ["a fork", cloneOf],
  ["a copy of a template", copyOf],
])("%s names the course once, and gets every later release", (_, own) => {
  const desk = commit(folderWith(MINE, cloneOf(own(course))));
  release(SECOND, course);
  expect(type(desk, UPDATE)).toContain("make update FROM=URL");
  type(desk, `${UPDATE} "${course}"`);
  expectUpdated(desk);
  release({ ...SECOND, "labs/2c/README.md": "C\n" }, course);
  expect(type(desk, UPDATE)).toContain("New: Lab 2C");
});

test("if both have changed a file, hers stays and the course's lies next to it", () => {
  const desk = folderWith({ ...MINE, "starter/server.ts": "my server\n" }, cloneOf(course));
  release({ ...SECOND, "starter/raft.ts": "better todo\n", "starter/server.ts": "todo\n" }, course);
  expect(type(desk, UPDATE)).toContain("the course's is starter/raft.ts.new");
  expectUpdated(desk);
  const files = ["raft.ts.new", "server.ts", "server.ts.new"].map((name) => read(desk, `starter/${name}`));
  expect(files).toEqual(["better todo\n", "my server\n", "todo\n"]);
});

test("a commit that isn't a release arrives, even if a release after it was taken back", () => {
  const desks = [cloneOf(course), copyOf(course)].map((desk) => commit(folderWith(MINE, desk)));
  release(SECOND, course);
  commit(folderWith({ "deadlines.txt": "soon" }, course));
  release({ ...INSTALLER, ...FIRST }, course);
  for (const desk of desks) type(desk, `${UPDATE} "${course}"`);
  expect(desks.map((desk) => read(desk, "deadlines.txt"))).toEqual(["soon", "soon"]);
});

test("her packages and the course's are merged", () => {
  const desk = commit(folderWith({ "package.json": manifest({ jest: "1", lodash: "4" }) }, cloneOf(course)));
  release({ ...SECOND, "package.json": manifest({ jest: "2" }) }, course);
  type(desk, UPDATE);
  expect(read(desk, "package.json")).toBe(manifest({ jest: "2", lodash: "4" }));
});

test("a conflict between two people's edits is left for them to resolve", () => {
  const desk = folderWith(MINE, cloneOf(course));
  commit(folderWith({ "starter/raft.ts": "my partner's work\n" }, course));
  expect(attempt(desk, UPDATE)).toMatchObject({
    status: 1,
    text: expect.stringContaining("conflicts in starter/raft.ts"),
  });
  expect(read(desk, "starter/raft.ts")).toMatch(/my work[^]*my partner's work/);
});

test("another repository is refused, and nothing changes", () => {
  const desk = folderWith(MINE, cloneOf(course));
  const other = commit(folderWith({ "other.txt": "" }));
  expect(attempt(desk, `${UPDATE} "${other}"`)).toMatchObject({
    status: 1,
    text: expect.stringContaining("doesn't come"),
  });
  expect([existsSync(join(desk, "other.txt")), type(desk, "git remote")]).toEqual([false, "origin\n"]);
});

test("the manual's command updates a handout that has no installer yet", () => {
  const older = release(FIRST);
  const desk = commit(folderWith(MINE, cloneOf(older)));
  release(SECOND, older);
  type(desk, commandsBelow("Update an older handout", read(kitRoot(), "docs/instructors/older-releases.md")));
  expectUpdated(desk);
  expect(type(desk, "git status --short")).toBe("");
});
