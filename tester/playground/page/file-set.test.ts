import { FileSet } from "./file-set";

test("an undo keeps the edits since the replacement for a redo, also after another replacement", () => {
  const set = new FileSet({ "raft.ts": "starter" });
  set.replace({ "raft.ts": "opened", "log.ts": "log" });
  set.edit({ "raft.ts": "a week of work" });
  set.step("undo");
  expect(set.load()).toEqual({ "raft.ts": "starter" });
  set.replace({ "notes.md": "" });
  set.step("redo");
  expect(set.load()).toEqual({ "raft.ts": "a week of work", "log.ts": "log", "notes.md": "" });
});
