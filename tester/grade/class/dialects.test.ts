import { currentCourse } from "../../course/course";
import { Roster } from "../roster/roster";
import { withDialects } from "./dialects";

const candidate = (name: string) => ({ name, hash: "c0ffee", impl: name, notes: [] });
const rosterOf = (...dialects: string[]): Roster =>
  new Roster(["login,dialect", ...dialects.map((dialect, i) => `s${i},${dialect}`)].join("\n"));

test("a submission gets its student's dialect from the roster, or the course's if the student isn't listed", () => {
  const roster = rosterOf("raft-by-threes", "", "raft");
  const found = withDialects(["s0", "s1", "s2", "eve", "s1 + s0"].map(candidate), roster);
  expect(found.map(({ dialect }) => dialect)).toEqual([
    "raft-by-threes",
    undefined,
    undefined,
    undefined,
    "raft-by-threes",
  ]);
});

test("an unknown dialect withholds that grade, with a message that names it", () => {
  expect(withDialects([candidate("s0")], rosterOf("raft-by-three"))[0].open).toContain(
    'There is no dialect "raft-by-three". Did you mean raft-by-threes?',
  );
});

test("a student matched only by email address also gets the roster's dialect", () => {
  const held = [
    { name: "A. King_901", path: "", isLate: false, submitters: [{ name: "A. King", id: "", login: "s0" }] },
  ];
  expect(withDialects([candidate("A. King_901")], rosterOf("raft-by-threes"), held)[0].dialect).toBe("raft-by-threes");
});

test("the roster can give a student plain Raft in a course that has a dialect", () => {
  const dialect = jest.replaceProperty(currentCourse(), "raft", "raft-by-threes");
  const found = withDialects(["s0", "s1"].map(candidate), rosterOf("raft", ""));
  dialect.restore();
  expect(found.map(({ dialect }) => dialect)).toEqual(["raft", undefined]);
});
