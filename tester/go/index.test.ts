import { go } from "./index";

test("a grade says that the course's config.go doesn't run, but not a student's own file of that name", () => {
  const noteOn = (text: string): string => go.replacedIn([{ name: "raft/config.go", text }]);
  expect(noteOn('package raft\nimport "testing"\n')).toContain("runs its own tests in place of config.go");
  expect(noteOn("package raft\n")).not.toContain("config.go");
});
