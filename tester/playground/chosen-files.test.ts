import { zipSync } from "fflate";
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
  const kept = { "starter/raft.ts": "a", "starter/photo.png": "\0é", "my-tests/a.ts": "b", log: "c".repeat(300_000) };
  const { files, notes } = open({ ...kept, "old/raft.ts": "d", video: "e".repeat(2 ** 20) });
  const downloaded = Object.entries(zipContents({ ...files, "raft.ts": "edited" }));
  expect(Object.fromEntries(downloaded.map(([name, bytes]) => [name, Buffer.from(bytes).toString()]))).toEqual({
    ...kept,
    "starter/raft.ts": "edited",
  });
  expect(notes.at(-1)).toBe("These stay only in the zip, so keep it: old/raft.ts, video.");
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
