import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { chooseConfinement } from "../../run/sandbox/choose-confinement";
import { gradeClass } from "../commands/grade-class";
import { folderWith } from "../folder/files.fixture";
import { noListener } from "../listener";
import { LooseFiles, collectSubmission } from "../candidate/submission";
import { listSubmissions } from "./handed-in";

const course = folderWith({ "download/leekim_7_901_raft.ts": "// Kim", "download/.notes/a": "", "other/a": "" });
symlinkSync(join(course, "download"), join(course, "link"));
symlinkSync(join(course, "download", ".notes"), join(course, "other", "notes"));

test("a downloaded file is read even if its path has no directory, as with `grade .`", () => {
  const files = new LooseFiles(new Map([["raft.ts", "package.json"]]));
  expect(files.read(["raft.ts"], 100_000).toString()).toContain('"raftlab"');
});

test.each(["download/", "download/.", "download/.notes/..", "link", "link//", "other/notes/.."])(
  "a download may be named %s",
  (typed) => {
    const [{ path }] = listSubmissions(`${course}/${typed}`, folderWith(), noListener).submissions;
    expect(collectSubmission(path).files).toEqual([{ name: "raft.ts", text: "// Kim" }]);
  },
);

test.each([
  ["link", "download/grades"],
  ["download", "link/new/grades"],
])("the grades of %s can't go into %s", async (folder, out) => {
  const options = { out: join(course, out), jobs: 1, timeoutMs: 1_000, confined: chooseConfinement("none"), env: {} };
  await expect(gradeClass(join(course, folder), options)).rejects.toThrow("is inside the folder of submissions");
});

test.each([
  ["all.zip", "Download it again."],
  ["all.7z", "Unpack it"],
])("an unreadable download %s gets advice", (name, advice) => {
  expect(() => listSubmissions(join(folderWith({ [name]: "" }), name), folderWith(), noListener)).toThrow(advice);
});
