import { join } from "node:path";
import { folderWith } from "../course-sources/course.fixture";
import { cloneOf, commit, read, type } from "./desk.fixture";
import { collectInstallerFiles } from "./installer";
import { limitGitTo } from "./repository";
import { kitRoot } from "../../base/kit-root";

const WRITTEN = ["README.md", "labs/2a/[a] #1 é!.png"];
const STRAYS = ["answers.txt", "labs/2a/a #1 é!.png", "labs/2a/hidden/secret.ts"];

function withFiles(paths: readonly string[], folder?: string): string {
  return folderWith(Object.fromEntries(paths.map((path) => [path, "text"])), folder);
}

/** Returns all that the next commit would have. */
function addAll(folder: string): string[] {
  return type(folder, "git add -A && git ls-files -z").split("\0").slice(0, -1);
}

test("git takes only the listed files and forced ones, but any file in a student's clone", () => {
  const handout = withFiles([...WRITTEN, ...STRAYS]);
  expect(limitGitTo(handout, WRITTEN).slice(1)).toEqual(STRAYS.map((path) => `  ${path}`));
  expect(addAll(withFiles(["later.txt"], handout))).toEqual(WRITTEN);
  type(handout, "git add --force later.txt");
  limitGitTo(handout, WRITTEN);
  expect(addAll(withFiles(["mine.ts"], cloneOf(commit(handout))))).toEqual([...WRITTEN, "later.txt", "mine.ts"]);
});

test("the list replaces the earlier one, and her own lines stay in force", () => {
  const handout = withFiles([...WRITTEN, ...STRAYS]);
  limitGitTo(handout, STRAYS);
  type(handout, "echo README.md>> .git/info/exclude");
  limitGitTo(handout, WRITTEN);
  expect(addAll(handout)).toEqual([WRITTEN[1]]);
  expect(read(handout, ".git/info/exclude")).not.toContain("answers.txt");
});

test("a .gitignore that outranks the list stops the command, and the installer's lets nothing through", () => {
  const installer = Object.fromEntries(collectInstallerFiles(kitRoot(), "{}"));
  const handout = withFiles(["tester/package/secret.cjs", "answers.txt"], folderWith(installer));
  limitGitTo(handout, Object.keys(installer));
  expect(addAll(handout)).toEqual(Object.keys(installer).sort());
  expect(() => limitGitTo(folderWith({ ".gitignore": "!*.txt\n" }, handout), [])).toThrow("didn't write: answers.txt.");
});

test("a handout inside another repository gets its own, unless that one tracks it", () => {
  const outer = commit(withFiles(["tracked/README.md"]));
  for (const name of ["new", "tracked"]) limitGitTo(withFiles([...WRITTEN, ...STRAYS], join(outer, name)), WRITTEN);
  expect(addAll(join(outer, "new"))).toEqual(WRITTEN);
  expect(addAll(withFiles(["notes.md"], outer))).toEqual(["notes.md", ...WRITTEN.map((path) => `tracked/${path}`)]);
});

test.each([0, 1])("the list of worktree %d hides nothing in the other", (index) => {
  const trees = [commit(withFiles(["README.md"])), folderWith({})];
  if (index === 0) limitGitTo(trees[0], []);
  type(trees[0], `git worktree add -q --detach "${trees[1]}"`);
  for (const tree of trees) withFiles([...WRITTEN, ...STRAYS], tree);
  limitGitTo(trees[index], WRITTEN);
  expect([addAll(trees[index]), addAll(trees[1 - index])]).toEqual([WRITTEN, [...WRITTEN, ...STRAYS].sort()]);
});

test("without git, the list waits for a later repository", () => {
  const handout = withFiles([...WRITTEN, ...STRAYS]);
  const path = jest.replaceProperty(process.env, "PATH", "");
  const told = limitGitTo(handout, WRITTEN);
  path.restore();
  expect([told, addAll(commit(handout))]).toEqual([[expect.stringContaining("git doesn't run")], WRITTEN]);
});
