import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { collectSubmission } from "../../../tester/grade/candidate/submission";
import { writeClass } from "./classroom";

let folder: string;
beforeAll(() => (folder = join(mkdtempSync(join(tmpdir(), "raftlab-class-")), "class")));
afterAll(() => rmSync(join(folder, ".."), { recursive: true }));

test("a class has three hundred submissions, each with a unique name", () => {
  const count = writeClass(folder);
  expect(count).toBe(303);
  expect(readdirSync(folder)).toHaveLength(count);
});

test("a copy of the handout is graded by its starter/, and unfinished programs name their stubs", () => {
  const { files, notes } = collectSubmission(join(folder, "copy-of-the-handout"));
  expect(files.map(({ name }) => name)).toEqual(["client.ts", "raft.ts", "server.ts"]);
  expect(notes.join()).toContain("runs its own tester");
  const [, raft] = collectSubmission(join(folder, "without-raft-start")).files;
  expect(raft.text).toContain('return todo("2b", "Raft.start")');
  expect(raft.text).toContain('import { todo } from "raftlab";');
});
