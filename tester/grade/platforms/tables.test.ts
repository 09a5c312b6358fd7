import { parsePerson } from "../roster/table/person";
import { Table } from "../roster/table/table";

test.each([
  ["name,id\nJohn Smith,jsmith1", "plain", {}],
  ["id,name,status,grade\nParticipant 1,John Smith,enrolled,", "plain", {}],
  ["Identifiant,Nom\njsmith1,John Smith", "plain", {}],
  ["identifier,github_username,name\njsmith1,john,John Smith", "plain", {}],
  ["id,name,Extension (votes),Extension (log)\njsmith1,John Smith,,", "plain", {}],
  ["Seat,name,login,Phone (home),Phone (work)\n1,John Smith,jsmith1,,", "plain", {}],
  ["ID,Vollständiger Name\nTeilnehmer/in7,John Smith", "Moodle", { participant: "Teilnehmer/in7" }],
  ["Identifier,Full name,Status,Grade\nParticipant 7,John Smith,,", "Moodle", { participant: "Participant 7" }],
  [
    "ID,Vollständiger Name,Bewertung,Bestwertung\nTeilnehmer/in7,John Smith,,3",
    "Moodle",
    { participant: "Teilnehmer/in7" },
  ],
  ["Student,ID,SIS Login ID\nJohn Smith,31,jsmith1", "Canvas", { canvasId: "31" }],
  ["Student,ID,Lab (41)\nPoints Possible,,3\nJohn Smith,31,", "Canvas", { canvasId: "31" }],
  ["name,canvas_user_id,id\nJohn Smith,31,7001", "Canvas", { canvasId: "31" }],
])("the header of %j says that it is %s", (text, platform, account) => {
  const table = new Table(text);
  expect(table.platform.name).toBe(platform);
  expect(parsePerson(table, table.rows.at(-1)!)).toMatchObject({ canvasId: "", participant: "", ...account });
});
