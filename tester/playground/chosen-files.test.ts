import { zipSync } from "fflate";
import { go } from "../go/index";
import { readChosenFiles } from "./chosen-files";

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
