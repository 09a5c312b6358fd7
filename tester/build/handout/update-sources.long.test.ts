/** Tests that `make update` doesn't take a student's work, her fork or another course for her course's release. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { folderWith } from "../course-sources/course.fixture";
import { attempt, cloneOf, commit, read, type } from "./desk.fixture";
import { bareCloneOf, downloadOf, expectUpdated, GIT, MINE, release, UPDATE } from "./update.fixture";

let course: string;
beforeEach(() => (course = release("2a")));

test("a partner's overlapping edit stays a conflict for git to show", () => {
  const fork = bareCloneOf(course);
  const desk = commit(folderWith(MINE, cloneOf(fork)));
  type(commit(folderWith({ "starter/raft.ts": "partner's work\n" }, cloneOf(fork))), "git push -q");
  const said = type(desk, UPDATE);
  type(desk, `${UPDATE} && ! git push -q`);
  type(desk, `! ${GIT} ${/^ {2}git (.+)$/m.exec(said)![1]}`);
  expect(read(desk, "starter/raft.ts")).toMatch(/my work\n=+\npartner's work/);
});

test.each([
  ["she points origin at the course", (url: string) => `git remote set-url origin "${url}" && ${UPDATE}`],
  [
    "an update from her fork came first",
    (url: string) => `git reset -q --hard HEAD~ && ${UPDATE} && ${UPDATE} "${url}"`,
  ],
])("her work outside starter/ stays if %s", (_, update) => {
  const fork = bareCloneOf(commit(folderWith({ "answers.md": "questions\n" }, course)));
  const own = { "mine/raft.ts": "my work\n", "answers.md": "my answers\n", "notes.md": "my notes\n" };
  const desk = commit(folderWith(own, cloneOf(fork)));
  type(desk, "git push -q");
  release("2b", course);
  type(folderWith({ "starter/new.ts": "" }, desk), update(course));
  const expected = { ...own, "README.md": "2b\n" };
  expect(Object.keys(expected).map((path) => read(desk, path))).toEqual(Object.values(expected));
});

test("her only change stays, although it is in the instructor's file and she has fetched it", () => {
  const fork = bareCloneOf(commit(folderWith({ "answers.md": "questions\n" }, course)));
  const desk = commit(folderWith({ "answers.md": "my answers\n" }, cloneOf(fork)));
  type(desk, `git push -q && git remote set-url origin "${release("2b", course)}" && ${UPDATE}`);
  expect([read(desk, "answers.md"), read(desk, "README.md")]).toEqual(["my answers\n", "2b\n"]);
});

test("her copy of another file of the course is her own work", () => {
  commit(folderWith({ "solutions/raft.ts": "solved\n" }, course));
  const desk = commit(folderWith({ "starter/raft.ts": "solved\n" }, cloneOf(course)));
  release("2b", course, { "starter/raft.ts": "better todo\n" });
  expect(type(desk, UPDATE)).toContain("starter/raft.ts.new");
  expect(read(desk, "starter/raft.ts")).toBe("solved\n");
});

test.each(["starter/raft.ts", "mine/raft.ts"])("an earlier %s that she has restored is her own work", (path) => {
  const fork = bareCloneOf(course);
  const push = (text: string, clone: string): string =>
    type(commit(folderWith({ [path]: text }, clone)), "git push -q");
  const desk = cloneOf(fork);
  push("first\n", desk);
  push("second\n", desk);
  push("third\n", cloneOf(fork));
  type(desk, `git restore -s HEAD~ ${path} && ${UPDATE}`);
  expect([read(desk, path), read(desk, `${path}.new`)]).toEqual(["first\n", "third\n"]);
});

test.each([
  ["a fork", bareCloneOf],
  ["a copy of a template", (original: string) => commit(downloadOf(original))],
])("%s gives up a release that the course takes back", (_, own) => {
  const desk = commit(folderWith(MINE, cloneOf(own(course))));
  type(desk, `${UPDATE} "${release("2b", course)}"`);
  type(course, "git reset -q --hard HEAD~");
  type(desk, UPDATE);
  expectUpdated(desk, course);
});

test("her fork doesn't take away a release that she has unpacked and not committed", () => {
  const desk = cloneOf(bareCloneOf(course));
  type(desk, `git -C "${release("2b", course)}" archive HEAD | tar x`);
  type(folderWith(MINE, desk), UPDATE);
  expectUpdated(commit(folderWith({ "notes.txt": "" }, desk)), course);
});

test("an unrelated handout that lacks her lab parts is refused until she moves them", () => {
  const desk = folderWith(MINE, cloneOf(release("2c", course)));
  const other = release("2a", undefined, { "README.md": "another course\n" });
  const state = (): string => type(desk, "git rev-parse HEAD && git status --short && git remote");
  const before = state();
  const refusal = { status: 1, text: expect.stringContaining("labs/2b, labs/2c") };
  expect(attempt(desk, `${UPDATE} "${other}"`)).toEqual(refusal);
  expect(state()).toBe(before);
  type(desk, `mv labs/2b labs/2c "${folderWith({})}" && ${UPDATE} "${other}"`);
  expect(readdirSync(join(desk, "labs"))).toEqual(["2a"]);
  expectUpdated(desk, other);
});
