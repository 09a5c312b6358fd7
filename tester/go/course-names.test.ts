import { isCourseName } from "./course-names";

test.each([
  ["raft", "clone", true],
  ["raft1", "rfsrv", true],
  ["kvraft", "clone", false],
  ["tester", "MakeConfig", true],
  ["labrpc", "ClientEnd.Forward", true],
  ["labrpc", "ClientEnd.Send", false],
  ["constructor", "clone", false],
])("in package %s, %s is defined by the course: %s", (pkg, name, is) => {
  expect(isCourseName(pkg, name)).toBe(is);
});
