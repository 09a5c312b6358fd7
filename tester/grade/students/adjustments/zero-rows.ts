/** Writes the rows that give a 0 for missing work, so that they fit the folder's table of adjustments as pasted. */
import { stringify } from "csv-stringify/sync";
import { readSpreadsheet } from "../../roster/roster-options";
import { IDENTITY, keyOf, type Column } from "../../roster/table/columns";
import { Table } from "../../roster/table/table";

/** Returns the lines, with the header first. @param file the table, if the folder has one */
export function zeroRows(handles: readonly string[], file: string | undefined): string[] {
  const table = new Table(file ? readSpreadsheet(file).source : "student,add,reason", ["submission"], new Map());
  const { columns, sheet } = table;
  const named = (key: string): Column | undefined =>
    columns.find(({ name }) => keyOf(name.replace(/[([].*/s, "")) === key);
  const person = named("student") ?? named("submission") ?? columns.find(({ meaning }) => IDENTITY.includes(meaning!));
  const rows = handles.map((handle) => {
    const cells = new Map([
      [person, handle],
      [named("add") ?? named("total"), "0"],
      [named("reason"), "Nothing handed in"],
    ]);
    return columns.map((column) => cells.get(column) ?? "");
  });
  const delimiter = sheet.name === undefined ? sheet.layout.separator : "\t";
  const csv = stringify([columns.map(({ name }) => name), ...rows], { delimiter, eof: false });
  return csv.split("\n");
}
