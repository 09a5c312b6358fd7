import type { ListedPerson } from "../platforms/platform";
import { Roster } from "../roster/roster";
import { rosterFromDownload } from "../roster/roster-options";
import { joinStudents } from "./join/join";
import { withListedFacts } from "./listed-facts";

const DUE = "2026-12-10T04:59:59.000Z";

test("a student keeps her row when the platform reveals her name", () => {
  const rowsOf = (person: ListedPerson, stored: Parameters<typeof joinStudents>[0]["stored"]): typeof stored => {
    const roster = withListedFacts(rosterFromDownload([person], {})!, [person]).students;
    return joinStudents({ roster, entries: undefined, stored }).rows;
  };
  const before = rowsOf({ user: "17", name: "Participant 86", id: "moodle-17", login: "" }, []);
  const after = rowsOf({ user: "17", name: "Ada Lovelace", id: "201", login: "ada" }, before);
  expect(after).toMatchObject([{ key: before[0].key, roster: { name: "Ada Lovelace" } }]);
});

test("a student gets the platform's deadline beside her extension, but nothing from namesakes", () => {
  const roster = new Roster("name,login,extension\nAda Lovelace,ada,1\nGrace Hopper,grace,\nWei Zhang,,", { dueMs: 0 });
  const people = [
    ["Ada Lovelace", "ada"],
    ["Grace Hopper", "grace"],
    ["Wei Zhang", "wei1"],
    ["Wei Zhang", "wei2"],
  ].map(([name, login], i) => ({ user: String(i), name, id: "", login, dueMs: Date.parse(DUE) }));
  expect(withListedFacts(roster, people, { dueMs: 0 }).students).toMatchObject([
    { canvasId: "0", extension: "1 days", ownDueMs: Date.parse(DUE) },
    { canvasId: "1", extension: "", ownDueMs: Date.parse(DUE) },
    { canvasId: "", extension: "" },
  ]);
});
