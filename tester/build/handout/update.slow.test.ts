/** Tests what `make update` does to each file, and when it stops. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { folderWith } from "../course-sources/course.fixture";
import { attempt, cloneOf, commandsBelow, commit, read, type } from "./desk.fixture";
import {
  downloadOf,
  expectUpdated,
  GIT,
  labsUpTo,
  manifest,
  MINE,
  release,
  UPDATE,
  writeHandout,
} from "./update.fixture";

let course: string;
beforeEach(() => (course = release("2a")));

test("if both have changed a file, hers stays, and she is offered the course's once", () => {
  const desk = folderWith({ ...MINE, "starter/server.ts": "my server\n" }, commit(downloadOf(course)));
  release("2b", course, { "starter/server.ts": "todo\n" });
  commit(folderWith({ "starter/raft.ts": "better todo\n" }, course));
  expect(type(desk, `${UPDATE} "${course}"`)).toContain("the course's is starter/raft.ts.new");
  const files = ["raft.ts", "raft.ts.new", "server.ts", "server.ts.new"].map((name) => read(desk, `starter/${name}`));
  expect(files).toEqual(["my work\n", "better todo\n", "my server\n", "todo\n"]);
  expect(type(desk, `rm starter/*.new && ${UPDATE}`)).toMatch(/^Nothing is new/);
});

test("changes to different lines and to different packages are merged, also after the course starts over", () => {
  const lines = (first: string, last: string): string => `${first}\n\n\n\n${last}\n`;
  release("2a", course, { Makefile: lines("a", "z") });
  const own = { Makefile: lines("mine", "z"), "package.json": manifest({ jest: "1", lodash: "4" }) };
  const desk = commit(folderWith(own, cloneOf(course)));
  type(course, "rm -rf .git");
  release("2b", course, { Makefile: lines("a", "new"), "package.json": manifest({ jest: "2" }) });
  type(desk, UPDATE);
  expect(read(desk, "Makefile")).toBe(lines("mine", "new"));
  expect(read(desk, "package.json")).toBe(manifest({ jest: "2", lodash: "4" }));
});

test("a file that she has deleted comes back only if the labs need it", () => {
  const desk = cloneOf(course);
  type(desk, `rm starter/raft.ts labs/2a/README.md raftlab-1.0.0.tgz && ${UPDATE}`);
  const found = ["starter/raft.ts", "labs/2a/README.md", "raftlab-1.0.0.tgz"].map((path) =>
    existsSync(join(desk, path)),
  );
  expect(found).toEqual([false, true, true]);
});

test("a file that the course has deleted stays only if she has changed it", () => {
  release("2a", course, { "a.md": "a\n", "b.md": "b\n" });
  const desk = folderWith({ "b.md": "my notes\n" }, cloneOf(course));
  release("2b", course);
  type(desk, UPDATE);
  expect([existsSync(join(desk, "a.md")), read(desk, "b.md")]).toEqual([false, "my notes\n"]);
});

test("her staged and unstaged versions are both committed, and her other files are left alone", () => {
  const desk = folderWith({ "starter/raft.ts": "staged\n" }, cloneOf(course));
  type(desk, "git add starter");
  folderWith({ ...MINE, "notes.txt": "private" }, desk);
  release("2b", course);
  type(desk, UPDATE);
  const shown = type(desk, "git show HEAD~2:starter/raft.ts HEAD:starter/raft.ts && git status --short");
  expect(shown).toBe("staged\nmy work\n?? notes.txt\n");
});

test("an archive of her own isn't taken for the tester", () => {
  const desk = commit(folderWith({ "raftlab-2a.tgz": "my submission" }, cloneOf(course)));
  release("2b", course);
  type(desk, UPDATE);
  expect(read(desk, "raftlab-2a.tgz")).toBe("my submission");
});

test("the installer follows the course, even if her formatter has changed the same lines", () => {
  const path = "tester/package/jest-preset.cjs";
  const desk = commit(folderWith({ ...MINE, [path]: "formatted\n" }, cloneOf(course)));
  release("2b", course, { [path]: "newer\n" });
  type(desk, UPDATE);
  expectUpdated(desk, course);
});

test.each([`${UPDATE} FROM=URL`, `FROM=URL ${UPDATE}`])("without make, she can name the course with %s", (command) => {
  const desk = commit(folderWith(MINE, downloadOf(course)));
  release("2b", course);
  type(desk, command.replace("URL", `"${course}"`));
  expectUpdated(desk, course);
});

test("a commit that isn't a release arrives, even if a release after it was taken back", () => {
  const desks = [cloneOf(course), downloadOf(course)].map((desk) => commit(folderWith(MINE, desk)));
  release("2b", course);
  commit(folderWith({ "deadlines.txt": "soon" }, course));
  release("2a", course);
  for (const desk of desks) type(desk, `${UPDATE} "${course}"`);
  expect(desks.map((desk) => read(desk, "deadlines.txt"))).toEqual(["soon", "soon"]);
});

const CONFLICT = `git switch -qc other HEAD~ && echo other > starter/raft.ts && ${GIT} commit -qam other && git switch -q -`;

test.each([
  ["a merge", `${CONFLICT} && ! ${GIT} merge other`],
  ["a rebase", `${CONFLICT} && ! ${GIT} rebase other`],
  ["a detached HEAD", "git branch my-work && git switch -q --detach"],
])("in %s, it changes nothing, and the command that it names helps", (_, setUp) => {
  const desk = commit(folderWith(MINE, cloneOf(course)));
  release("2b", course);
  type(desk, setUp);
  const state = (): string => type(desk, "git rev-parse HEAD && git status --short");
  const before = state();
  const { status, text } = attempt(desk, UPDATE);
  expect([status, state()]).toEqual([1, before]);
  type(desk, `${/^ {2}(git .+)$/m.exec(text)![1]} && ${UPDATE}`);
  expectUpdated(desk, course);
});

test.each([
  ["a file in the way of a folder", "echo mine > labs/2b && git add labs", "", "labs/2b is in the way"],
  ["a lock that git has left", "touch .git/index.lock", "", "index.lock"],
  ["a wrong address", "true", "nowhere", "make update FROM=URL"],
  ["another repository", `git init -q other && ${GIT} -C other commit -q --allow-empty -m a`, "other", "no handout"],
])("%s is named, and nothing changes", (_, setUp, from, message) => {
  const desk = folderWith(MINE, cloneOf(course));
  release("2b", course);
  type(desk, setUp);
  const state = (): string => type(desk, "git rev-parse HEAD && git status --short && git remote");
  const before = state();
  expect(attempt(desk, `${UPDATE} ${from}`)).toEqual({ status: 1, text: expect.stringContaining(message) });
  expect(state()).toBe(before);
});

test("the manual's command updates a handout that has no installer yet", () => {
  const older = commit(writeHandout(labsUpTo("2a")));
  const desk = commit(folderWith(MINE, cloneOf(older)));
  release("2b", older);
  type(desk, commandsBelow("Update an older handout", read(kitRoot(), "CHANGELOG.md")));
  expectUpdated(desk, older);
});
