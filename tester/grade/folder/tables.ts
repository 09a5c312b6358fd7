/**
 * Accounts for the tables in a graded folder: each one is an output, an input, the table of adjustments, or reported.
 */
import { statSync } from "node:fs";
import { join } from "node:path";
import { realPath } from "../../base/real-path";
import { counted } from "../../base/text/counted";
import { UsageError } from "../../base/usage-error";
import { LEDGER_FILE } from "../intake/ledger";
import { type Listener, tellSummary, tellList } from "../listener";
import { readTable } from "../roster/roster-options";
import { spreadsheetIn } from "../roster/spreadsheet";
import { keyOf } from "../roster/table/columns";
import { listOf, Table } from "../roster/table/table";
import { ADJUSTMENTS_FILES, AdjustmentsTable, type Adjustments } from "./adjustments-file";
import { type Choices, namesWith } from "../options";
import type { ClassList } from "./class-list";
import { CANVAS_FILE, GRADEBOOK_FILE, listedOutputs } from "./outputs";
import { isFile, namesIn } from "./files";

const TABLE = /\.(csv|tsv|xls[xmb]?|f?ods|numbers|gsheet)(\.txt)?$|^adjustments?(\.txt)?$/i;
/** Matches hidden files, and the lock file of an open workbook. */
const HIDDEN = /^(\.|~\$)/;
const OUTPUTS = ["grades.csv", LEDGER_FILE, GRADEBOOK_FILE, CANVAS_FILE];

/**
 * Returns the path of the folder's table of adjustments, if it has one, and reports the tables that nothing reads.
 *
 * @param choices the options, which may name tables in the folder
 * @throws UsageError if another table seems to hold adjustments
 */
export function adjustmentsFileIn(folder: string, choices: Choices, listener: Listener): string | undefined {
  const names = tablesIn(folder, choices);
  const [name, twin] = names.filter((each) => ADJUSTMENTS_FILES.includes(each.toLowerCase()));
  if (twin !== undefined)
    throw new UsageError(`Both ${join(folder, name)} and ${join(folder, twin)} exist. Remove one of them.`);
  const others = names.filter((each) => each !== name);
  const suspect = others.find((each) => /adjustment/i.test(each) || hasAdjustments(join(folder, each)));
  if (suspect !== undefined) {
    const advice = name === undefined ? `save it as ${ADJUSTMENTS_FILES.join(" or ")}` : `copy its rows into ${name}`;
    throw new UsageError(
      `${join(folder, suspect)} seems to hold adjustments: ${advice} if they count, and move it out of the folder.`,
    );
  }
  tellList(
    listener.note,
    `These tables in ${folder} change no grade, because they are not adjustments.csv, the --roster or the --gradebook`,
    listOf(others),
  );
  return name && join(folder, name);
}

/** Reads a table of adjustments, if there is one. @throws UsageError */
export function adjustmentsFrom(file: string | undefined, list: ClassList, listener: Listener): Adjustments {
  if (file === undefined || (isFile(file) && statSync(file).size === 0)) return new Map();
  const { table, summary } = readTable(file, "table of adjustments", (source) => new AdjustmentsTable(source, list));
  tellSummary(`Adjustments ${file}: ${counted(table.adjustments.size, "grade")}.`, summary, listener);
  return table.adjustments;
}

function tablesIn(folder: string, choices: Choices): string[] {
  const inputs = namesWith("file")
    .flatMap((name) => choices[name] ?? [])
    .filter(isFile)
    .map((file) => realPath(file));
  const outputs = new Set([...OUTPUTS, ...(listedOutputs(folder)?.keys() ?? [])]);
  const isAccounted = (name: string): boolean =>
    outputs.has(name) ||
    (!ADJUSTMENTS_FILES.includes(name.toLowerCase()) && inputs.includes(realPath(join(folder, name))));
  return namesIn(folder)
    .filter((name) => TABLE.test(name) && !HIDDEN.test(name) && !isAccounted(name))
    .sort();
}

function hasAdjustments(file: string): boolean {
  if (!isFile(file)) return false;
  try {
    const keys = new Table(spreadsheetIn(file).source, ["submission"]).columns.map(({ name }) => keyOf(name));
    return keys.includes("reason") && (keys.includes("add") || keys.includes("total"));
  } catch {
    // An instructor may keep any file here. An unreadable one is reported as unused.
    return false;
  }
}
