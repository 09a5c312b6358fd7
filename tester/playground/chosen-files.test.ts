import { zipSync } from "fflate";
import { go } from "../go/index";
import { readChosenFiles } from "./chosen-files";

function open(files: Record<string, string>): ReturnType<typeof readChosenFiles> {
  const bytes = zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])));
  return readChosenFiles([{ name: "ada.zip", bytes }]);
}

test("a zip gives every text file, also if the grader would refuse it, and names the others", () => {
  const many = Object.fromEntries(Array.from({ length: 60 }, (_, n) => [`h${n}.ts`, ""]));
  const files = { ...many, "raft.ts": "a", "Raft.ts": "b", "util/spare.ts": "c", "notes.md": "d", "raft.test.ts": "e" };
  expect(open({ ...files, "photo.png": "\0" })).toEqual({
    files,
    notes: ["These stay only in the zip, so keep it: photo.png (not a text file)."],
  });
  expect(open({ "starter/raft.ts": "a", "my-tests/2a/a.ts": "" }).notes.at(-1)).toMatch(/: my-tests\.$/);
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
