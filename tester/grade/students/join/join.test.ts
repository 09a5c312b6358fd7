import { openGradebook } from "../../roster/gradebook-rows";
import { Roster } from "../../roster/roster";
import { joinStudents } from "./join";
import { UNPUBLISHED } from "../published";
import type { StudentRow } from "../row";

const CANVAS = "Student,ID,SIS User ID,SIS Login ID";

/** A table is its header, followed by its rows. Semicolons separate them. */
function join(roster: string | undefined, book: string | undefined, stored: StudentRow[] = []): StudentRow[] {
  const gradebookStudent = book?.includes("Kennung") ? "Kennung" : undefined;
  const rowsFor = (order: (rows: string[]) => string[]): StudentRow[] => {
    const textOf = (table: string): string => [table.split(";")[0], ...order(table.split(";").slice(1))].join("\n");
    const entries =
      book === undefined ? undefined : openGradebook(textOf(book), { parts: [], gradebookStudent }).entries;
    return joinStudents({
      roster: roster === undefined ? undefined : new Roster(textOf(roster)).students,
      entries,
      stored,
    }).rows;
  };
  const rows = rowsFor((all) => all);
  expect(rowsFor((all) => all.reverse())).toEqual(rows);
  return rows.map((row) => ({ ...row, published: UNPUBLISHED }));
}

const summaryOf = (rows: readonly StudentRow[]): string =>
  rows.map(({ key, gradebook, isGuess }) => `${key}=${gradebook?.login ?? ""}${isGuess ? "?" : ""}`).join(" ");

test.each([
  ["a user number outranks a login", `${CANVAS};Ann A,1,,a;Bob B,2,,b`, "Ann A,1,,b;Bob B,2,,a", "a=b b=a"],
  ["an id outranks a login", "name,id,login;Kim Lee,7,a;Kim Lee,8,b", "Kim Lee,1,7,b;Kim Lee,2,8,a", "a=b b=a"],
  ["two user numbers are two students", `${CANVAS};Ann A,1,,a`, "Ann A,2,,a", "a= a-2=a"],
  ["a name alone is a guess", "name;Ann A", "Ann A,1,,a", "Ann A=a?"],
  ["a row that two students could have goes to neither", "name,id;Kim Lee,7;Kim Lee,8", "Kim Lee,1,,k", "7= 8= k=k"],
  [
    "a login doesn't count if the name is another student's",
    "name,login;Ann A,b",
    "Ann A,1,,a;Bob B,2,,b",
    "a=a b= b-2=b",
  ],
])("%s", (_, roster, book, expected) => {
  const found = summaryOf(join(roster, `${CANVAS};${book}`)).split(" ");
  expect(found.map((each) => each.replace(/-2/, "")).sort()).toEqual(expected.replace(/-2/g, "").split(" ").sort());
});

test.each([
  [CANVAS, "Ann A,51,,ann", "Jo Smith,51,,smith"],
  ["Identifier,Full name", "Participant 7,Ann A", "Teilnehmer/in7,Ann A"],
  ["name,id,login", "Ann A,,ann", "Ann Smith,51,ann"],
  ["name,id,login", "Ann A,7051,ann", "Ann Smith,7051,smith"],
  ["name,login", "Ann A,ann", "Jo Smith,ann"],
  ["Identifier,Full name,Email address", "Participant 7,Ann A,a@example.edu", "Participant 7,Ann S,s@example.edu"],
  ["name,Kennung", "Ann A,repo1", "Ann A,repo2"],
])("with the columns %s, a student keeps her key if %j becomes %j", (header, before, after) => {
  const stored = join(undefined, `${header};${before}`);
  expect(join(undefined, `${header};${after}`, stored).map(({ key }) => key)).toEqual([stored[0].key]);
});

test.each([
  "name,id;Jo Smith,jsmith2;Mo Jones,mjones2",
  "name,id,login;Kim Lee,1,guest;Kim Lee,2,guest",
  "name,Kennung;Kim Lee,k1;Kim Lee,k2",
])("the students of %j have different keys", (book) => {
  expect(new Set(join(undefined, book).map(({ key }) => key)).size).toBe(2);
});

test.each(["name,id", "Full name,Identifier"])(
  "under %s, two ids that end in one number are two students",
  (header) => {
    const stored = join(undefined, `${header};Jo Smith,jsmith1`);
    expect(join(undefined, `${header};Al Smith,asmith1`, stored)).toHaveLength(2);
  },
);

test("a roster with an old login still finds the row that it had", () => {
  const stored = join("login;ann", `${CANVAS};Ann A,1,,ann`);
  expect(summaryOf(join("login;ann", `${CANVAS};Ann Smith,1,,smith`, stored))).toBe("ann=smith");
});

test("a new student with a former student's login gets a key of her own", () => {
  const stored = join(undefined, `${CANVAS};Ann A,1,,ann`);
  expect(join(undefined, `${CANVAS};Ann A,1,,smith;Ann B,2,,ann`, stored)).toMatchObject([
    { key: "ann", gradebook: { canvasId: "1" }, formerLogins: ["ann"] },
    { key: "ann-2", gradebook: { canvasId: "2" } },
  ]);
});

test("two rows become one once the roster has her login in the gradebook", () => {
  const book = `${CANVAS};Ann A,1,,ann`;
  const stored = join("name,login;Ann A,wizard", book);
  expect(stored).toHaveLength(2);
  expect(summaryOf(join("name,login,username;Ann A,wizard,ann", book, stored))).toBe("ann=ann");
});
