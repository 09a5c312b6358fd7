import { openGradebook } from "./gradebook-students";

function keysIn(header: string, rows: string) {
  const gradebookStudent = header.includes("Kennung") ? "Kennung" : undefined;
  return openGradebook(`${header}\n${rows}`, { gradebookStudent }).entries.map(({ key }) => key);
}

test.each([
  ["name,id", "Jo Smith,jsmith2\nMo Jones,mjones2"],
  ["name,id,login", "Kim Lee,1,guest\nKim Lee,2,guest"],
  ["name,Kennung", "Kim Lee,k1\nKim Lee,k2"],
])("with the columns %s, the students %j have different keys", (header, rows) => {
  expect(new Set(keysIn(header, rows)).size).toBe(2);
});

test.each([
  ["Student,ID,SIS Login ID", "Ann A,51,ann", "Ann Smith,51,smith"],
  ["Identifier,Full name,Email address", "Participant 7,Ann A,a@example.edu", "Participant 7,Ann S,s@example.edu"],
  ["name,id,login", "Ann A,,ann", "Ann Smith,51,ann"],
  ["name,Kennung", "Ann A,repo1", "Ann A,repo2"],
])("with the columns %s, a student keeps her key if %j becomes %j", (header, before, after) => {
  expect(keysIn(header, after)).toEqual([keysIn(header, before)[0]]);
});
