import { MemoryTree } from "../submission/memory-tree";
import { findSourceFolder } from "../submission/source-folder";
import { FILE_BYTES_MAX } from "../submission/source-text";
import { takeFiles, type FileSelection } from "../submission/take";

const RAFT = 'package raft\nimport "6.824/labrpc"\n';
const REAL = `${RAFT}// real`;

function handedIn(files: Record<string, string>): FileSelection {
  const tree = new MemoryTree(files);
  const place = findSourceFolder(tree, "raft");
  const taken = takeFiles(tree, place.folder);
  return { ...taken, notes: [...place.notes, ...taken.notes] };
}

const namesOf = (files: Record<string, string>): string[] => handedIn(files).files.map(({ name }) => name);

test.each([
  ["src/raft", "backup"],
  ["src/raft", "."],
  ["src/raft", "raft"],
  ["src/raft", "src/raft_old"],
  ["src/raft", "src/raft1"],
  ["src/raft", "src/raft/v1"],
  ["lab/src/raft", "old/src/raft"],
  ["course/labs/2024/src/raft", "notes"],
  [".", "backup/raft"],
])("%s is chosen over %s, with a note", (real, other) => {
  const [taken, left] = [real, other].map((folder) => `${folder}/raft.go`.replace(/^\.\//, ""));
  const { files, notes } = handedIn({ [taken]: REAL, [left]: `${RAFT}// a longer draft` });
  expect(files).toEqual([{ name: "raft/raft.go", text: REAL }]);
  expect(notes[0]).toBe(`The submission is written in Go. The grader uses ${taken} and ignores ${left}.`);
});

test("prefers the package from the newer edition, then the one with more code", () => {
  const newer = 'package raft\nimport "6.5840/tester1"';
  const older = { "src/raft/raft.go": REAL, "src/kvraft/server.go": 'package kvraft\nimport "6.824/raft"' };
  expect(namesOf({ ...older, "src/raft1/raft.go": newer })).toEqual(["raft1/raft.go"]);
  expect(handedIn({ "a/raft/raft.go": RAFT, "b/raft/raft.go": REAL }).files[0].text).toBe(REAL);
});

test("thousands of logs beside raft.go don't hide it", () => {
  const logs = Array.from({ length: 1_500 }, (_, i): [string, string] => [`src/raft/run-${i}.log`, ""]);
  expect(namesOf({ "src/go.mod": "", "src/raft/raft.go": RAFT, ...Object.fromEntries(logs) })).toContain(
    "raft/raft.go",
  );
});

test("a missing go.mod is mentioned", () => {
  expect(handedIn({ "raft.go": RAFT }).notes[1]).toMatch(/^The submission has no go\.mod, .* each loop iteration/);
  expect(handedIn({ "raft.go": RAFT, "go.mod": "" }).notes).toHaveLength(1);
});

test("a file excluded by its build constraint is listed as ignored", () => {
  const { files, ignored } = handedIn({ "raft.go": RAFT, "old.go": "// +build ignore\n\npackage raft" });
  expect([files.length, ignored]).toEqual([1, ["old.go (excluded by its build constraint)"]]);
});

test.each([
  ["tools/trace", undefined],
  ["github.com/ann/labs/tools/trace", undefined],
  ["6.824/src/tools/trace", undefined],
  ["labs/tools/trace", "module labs"],
  ["example.com/tools/trace", "module labs\nreplace example.com/tools v1.0.0 => ./tools\n"],
])("the import of %s finds the student's own package", (path, goMod) => {
  const files = { "raft/raft.go": `${RAFT}import "${path}"`, "tools/trace/trace.go": "package trace" };
  expect(namesOf({ ...files, ...(goMod && { "go.mod": goMod }) })).toContain("tools/trace/trace.go");
});

test("data files are collected only if they are embedded", () => {
  const others = ["a.txt", "b.txt", "c.md", "data/x.json", "data/.hidden", "my notes"];
  const files = Object.fromEntries(others.map((name) => [`raft/${name}`, "text"]));
  const source = `${RAFT}//go:embed [^b]*.txt data\n//go:embed "my notes"\nvar files embed.FS`;
  expect(namesOf({ ...files, "raft/raft.go": source })).toEqual(
    ["a.txt", "data/x.json", "my notes", "raft.go"].map((name) => `raft/${name}`),
  );
});

test("an oversized file is reported, and blocks all labs only if it is in the Raft package", () => {
  const large = "/".repeat(FILE_BYTES_MAX + 1);
  expect(handedIn({ "raft/raft.go": RAFT, "raft/table.go": large })).toMatchObject({
    files: [],
    problem: "raft/table.go can't be used: larger than 256 KiB.",
  });
  const { files, notes } = handedIn({ "raft/raft.go": RAFT, "kvraft/table.go": large });
  expect([files.length, notes.at(-1)]).toEqual([1, "kvraft/table.go can't be used: larger than 256 KiB."]);
});

test("a raft.go that is built isn't reported as ignored, and only a note without a choice is routine", () => {
  const files = { "src/raft/raft.go": RAFT, "src/kvraft/raft.go": "package kvraft" };
  const note = "The submission is written in Go. The grader uses src/raft/raft.go.";
  expect(findSourceFolder(new MemoryTree(files), "raft")).toMatchObject({ notes: [note], routineNote: note });
  expect(findSourceFolder(new MemoryTree({ ...files, "src/old/raft.go": RAFT }), "raft")).toMatchObject({
    notes: [expect.stringMatching(/ and ignores src\/old\/raft\.go\.$/)],
    routineNote: undefined,
  });
});

test("the course's tester doesn't count toward the limit on bytes", () => {
  const large = `package raft\nimport "testing"\n//${"x".repeat(250_000)}`;
  const files = Object.fromEntries(["a", "b", "c", "config", "raft"].map((name) => [`raft/${name}.go`, large]));
  expect(handedIn(files).files).toHaveLength(5);
});

test.each([
  ["func f() { least(1, 2) }", true],
  ["var _ = second", true],
  ["func (rf *Raft) f() { rf.dump() }", true],
  ['var _ = "least" // dump', false],
  ["func least() {}", false],
  ["func f(second *int) { least, err := g(); h(least) }", false],
  ["type log struct { first []int }", false],
  ["func f(n int) int { return n * second * first }", true],
  ["var _ = RaftElectionTimeout", false],
  ["var _ = outside", false],
])("with %j, the test files are taken: %s", (code, isTaken) => {
  const helpers = "func least() {}\nconst (\n\tfirst, second = 1, 2\n)\nfunc (rf *Raft) dump() {}";
  const names = namesOf({
    "raft/raft.go": RAFT + code,
    "raft/own_test.go": `package raft\n${helpers}`,
    "raft/test_test.go": "package raft\nconst RaftElectionTimeout = 1",
    "raft/outer_test.go": "package raft_test\nvar outside int",
  });
  expect(names).toEqual(isTaken ? ["raft/own_test.go", "raft/raft.go", "raft/test_test.go"] : ["raft/raft.go"]);
});
