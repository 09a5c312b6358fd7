import { nameAmong, spellLike, whyNotNew } from "./file-names";

test("a new name is spelled like the files and folders that differ from it only in case", () => {
  const spelled = ["Raft.ts", "UTIL/New.ts", "Utility.ts"].map((name) => spellLike(["raft.ts", "util/log.ts"], name));
  expect(spelled).toEqual(["raft.ts", "util/New.ts", "Utility.ts"]);
});

test("two opened files whose names differ only in case both stay", () => {
  const { files, notes } = nameAmong(["raft.ts"], { "Raft.ts": "second", "raft.ts": "first" });
  expect(files).toEqual({ "raft.ts": "first", "Raft-2.ts": "second" });
  expect(notes).toEqual([expect.stringContaining("Raft.ts opens as Raft-2.ts")]);
});

test("a new file can't hide the others from the grader", () => {
  const why = (name: string) => whyNotNew({ "raft.ts": "" }, name, { protocol: "raft", main: "raft.ts", entries: [] });
  expect(["util/raft.ts", "starter/raft.ts", "raft.ts/a.ts"].map(why)).toEqual([
    undefined,
    expect.stringContaining("only the files in starter/"),
    expect.stringContaining("a file and a folder"),
  ]);
});
