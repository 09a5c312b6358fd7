import { strFromU8, zipSync } from "fflate";
import { go } from "../go/index";
import { zipContents } from "./attachments";
import { readChosenFiles } from "./chosen-files";

function open(files: Record<string, string>): ReturnType<typeof readChosenFiles> {
  const bytes = zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])));
  return readChosenFiles([{ name: "ada.zip", bytes }]);
}

test("a zip gives every text file, also if the grader would refuse it", () => {
  const many = Object.fromEntries(Array.from({ length: 60 }, (_, n) => [`h${n}.ts`, ""]));
  const files = { ...many, "raft.ts": "a", "Raft.ts": "b", "util/spare.ts": "c", "notes.md": "d", "raft.test.ts": "e" };
  expect(open(files)).toEqual({ files, notes: [] });
});

test("the download has the files that get no tab, in their places, and those that it lacks are named", () => {
  const kept = { "starter/raft.ts": "a", "starter/photo.png": "\0é", "my-tests/a.ts": "b", log: "c".repeat(2 ** 20) };
  const { files, notes } = open({ ...kept, "old/raft.ts": "d" });
  const downloaded = Object.entries(zipContents({ ...files, "raft.ts": "edited" }));
  expect(Object.fromEntries(downloaded.map(([name, bytes]) => [name, Buffer.from(bytes).toString()]))).toEqual({
    ...kept,
    "starter/raft.ts": "edited",
  });
  expect(notes.at(-1)).toBe("These stay only in the zip, so keep it: old/raft.ts.");
});

test("the student's files come before the course's, if there are too many", () => {
  const course = Object.fromEntries(Array.from({ length: 300 }, (_, n) => [`docs/${n}.md`, ""]));
  const sums = Object.keys(course).map((path) => `${"0".repeat(64)}  ${path}\r\n`);
  const own = { "docs/report.pdf": "", "my-tests/a.ts": "", "starter/raft.ts": "", "todo.txt": "" };
  const repository = Object.entries({ ...course, ...own, SHA256SUMS: sums.join("") });
  const { files, notes } = open(Object.fromEntries(repository.map(([path, text]) => [`labs-main/${path}`, text])));
  const downloaded = Object.keys(zipContents(files));
  expect(Object.keys(own).filter((path) => !downloaded.includes(`labs-main/${path}`))).toEqual([]);
  expect(notes.at(-1)).toMatch(/^These stay only in the zip, so keep it: (labs-main\/docs\/\d+\.md[,.] ?)+$/);
});

test("the download has both notes, if two zips put one at the same path", () => {
  const first = open({ "starter/raft.ts": "", "notes.md": "first" }).files;
  const second = open({ "raft.ts": "", "Notes.md": "second", "photo.png": "\0" }).files;
  const contents = zipContents({ ...first, ...second });
  expect([contents["notes-2.md"], contents["Notes.md"]].map((bytes) => strFromU8(bytes))).toEqual(["first", "second"]);
});

test("files of a subfolder open there, together, unless the student has such a file at the top", () => {
  const expected = { protocol: "raft", main: "raft.ts", entries: ["versioned/store.ts"] };
  const texts = { "store.ts": Buffer.from("a"), "helper.ts": Buffer.from("b") };
  const singles = Object.entries(texts).map(([name, bytes]) => ({ name, bytes }));
  const namesOf = (chosen: typeof singles, ...added: string[]): string[] =>
    Object.keys(readChosenFiles(chosen, expected, [...expected.entries, ...added]).files).sort();
  const moved = ["versioned/helper.ts", "versioned/store.ts"];
  expect(namesOf(singles)).toEqual(moved);
  expect(namesOf([{ name: "1a.zip", bytes: Buffer.from(zipSync(texts)) }])).toEqual(moved);
  expect(namesOf(singles, "store.ts")).toEqual(["helper.ts", "store.ts"]);
});

test("another protocol's zip replaces nothing", () => {
  expect(open({ "replica.ts": "", "server.ts": "" })).toEqual({
    files: {},
    notes: [expect.stringContaining("is for another protocol")],
  });
});

test("a zip of Go code gets a note that the playground supports only TypeScript", () => {
  // The browser's bundle supports only TypeScript.
  for (const method of ["place", "take"] as const) jest.spyOn(go, method).mockReturnValue(undefined);
  const bytes = zipSync({ "src/raft/raft.go": Buffer.from("package raft\n") });
  expect(readChosenFiles([{ name: "ada.zip", bytes }])).toEqual({
    files: {},
    notes: [
      expect.stringMatching(/^ada\.zip has no TypeScript submission, and the playground supports only TypeScript\. /),
    ],
  });
});

test("a name in UTF-8 is read as such if the zip doesn't say so, and a damaged zip gets a note", () => {
  const plain = Buffer.from(zipSync({ "raft.ts": Buffer.from("r"), "gr____e.ts": Buffer.from("g") }));
  const bytes = Buffer.from(plain.toString("latin1").replaceAll("____", "\xc3\xb6\xc3\x9f"), "latin1");
  expect(readChosenFiles([{ name: "ada.zip", bytes }]).files).toEqual({ "raft.ts": "r", "größe.ts": "g" });
  expect(readChosenFiles([{ name: "ada.zip", bytes: bytes.subarray(0, -30) }]).notes).toEqual([
    expect.stringContaining("The zip file can't be read."),
  ]);
});
