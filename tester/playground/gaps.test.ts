import { gapsIn } from "./gaps";

test("lists the todo stubs of one lab part and skips those in comments", () => {
  const text = ['// todo("2a", "done");', "", '  return todo("2a", "Raft.getState");', 'todo("2b", "Raft.start");'];
  expect(gapsIn({ "raft.ts": text.join("\n"), "log.ts": 'todo(\n  "2a",\n  "the log",\n);' }, "2a")).toEqual([
    { lab: "2a", what: "Raft.getState", file: "raft.ts", line: 3 },
    { lab: "2a", what: "the log", file: "log.ts", line: 1 },
  ]);
});
