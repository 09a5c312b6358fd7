/**
 * Finds a folder's table of adjustments, combines it with those carried over from other folders or from shards, and
 * reports any that don't count. Every other table in the folder is an output, an input, or reported.
 */
import { counted } from "../../base/text/counted";
import { groupBy, indexBy } from "../../base/group-by";
import { isFile, namesIn } from "../../base/disk";
import { realPath } from "../../base/real-path";
import { UsageError } from "../../base/usage-error";
import { type Listener, noListener, tellList, tellSummary, warning } from "../listener";
import { hasTotal, isWithheld, type Grade, type GradesFile } from "../result";
import { NO_SUBMISSION, studentKey } from "../student";
import { quotedList, Table } from "../roster/table/table";
import { areSame, type Adjustments, adjustmentsOf, ADJUSTMENTS_FILES, AdjustmentsTable } from "./adjustments-file";
import { checkShards, refreshed, shardRecordOf } from "./shard-adjustments";
import { isConverted } from "../students/shard-tables";
import type { RememberedOptions, ShardRecord } from "./memory-file";
import type { ClassList } from "./class-list";
import { gradedPartsOf, type AssignmentCheck } from "./one-assignment";
import type { EarlierGrading } from "./graded-folder";
import { statSync } from "node:fs";
import { join } from "node:path";
import { LEDGER_FILE } from "../intake/ledger";
import { readTable } from "../roster/roster-options";
import { spreadsheetIn } from "../roster/spreadsheet";
import { keyOf } from "../roster/table/columns";
import { type Choices, namesWith } from "../options";
import { CANVAS_FILE, GRADEBOOK_FILE, listedOutputs } from "./outputs";
import { labelOfRow, rowsBySubmission } from "../students/table";
import type { StudentRow } from "../students/row";
import { adjustmentInWords, type Adjustment } from "../../score/corrections";
import { sheetOf } from "../sheet";
import { shownLine } from "../../base/text/shown";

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
    throw new UsageError(
      `Both ${join(folder, name)} and ${join(folder, twin)} exist. Put all rows into one, and remove the other.`,
    );
  const others = names.filter((each) => each !== name);
  const suspect = others.find((each) => /adjustment/i.test(each) || hasAdjustments(join(folder, each)));
  if (suspect !== undefined) {
    const advice = name === undefined ? `save it as ${ADJUSTMENTS_FILES.join(" or ")}` : `copy its rows into ${name}`;
    throw new UsageError(
      `${join(folder, suspect)} seems to hold adjustments: ${advice} if they count, and move the original out of the folder.`,
    );
  }
  tellList(
    warning(listener).note,
    `These tables in ${folder} change no grade, because they are not adjustments.csv, the --roster or the --gradebook`,
    quotedList(others),
  );
  return name && join(folder, name);
}

/** Reads a table of adjustments, if there is one. @throws UsageError */
export function adjustmentsFrom(
  file: string | undefined,
  list: ClassList,
  listener: Listener,
  parts?: readonly string[],
  before?: GradesFile,
): Adjustments {
  if (file === undefined || (isFile(file) && statSync(file).size === 0)) return new Map();
  const { table, summary, cautions } = readTable(
    file,
    "table of adjustments",
    (source) => new AdjustmentsTable(source, list.withAbsentees(), parts, before),
  );
  tellSummary(`Adjustments ${file}: ${counted(table.adjustments.size, "grade")}.`, summary, listener.note);
  tellSummary("In the adjustments:", cautions, warning(listener).note);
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

interface Folder {
  out: string;
  memory: RememberedOptions;
  /** In a merge, the shards' adjustments, which belong to the grades that they come with. */
  fromShards?: Adjustments;
  /** In a merge, what each shard says now. */
  records?: readonly ShardRecord[];
  /** The table of students from before this command, if it may have changed whose the submissions are. */
  students?: readonly StudentRow[];
  /** The folder's last grades. */
  before?: GradesFile | undefined;
}

/**
 * A submission's rows in the table replace its carried adjustments, until they are taken anew.
 *
 * @returns the adjustments that apply, and the folder's memory with those that are still carried
 * @throws UsageError
 */
export function adjustmentsIn(
  { out, memory, fromShards, records, students = [], before }: Folder,
  list: ClassList,
  check: AssignmentCheck,
  listener: Listener,
): { adjustments: Adjustments; memory: RememberedOptions } {
  const file = adjustmentsFileIn(out, memory.choices, listener);
  const own = adjustmentsFrom(file, list, listener, check.parts, before);
  check.checkAdjustments(own, `move ${file} out of this one`);
  const old = followingStudents(fromShards ?? memory.carried ?? new Map(), own, students, list);
  const carried = new Map(old.filter(([name]) => !own.has(name)));
  if (fromShards === undefined) check.checkAdjustments(carried, "add --forget adjustments");
  const read = (path: string | undefined): Adjustments => adjustmentsFrom(path, list, noListener, check.parts);
  const shards = records ?? (memory.shards && refreshed(out, memory.shards, read));
  checkShards(shards ?? [], memory.shards ?? [], { out, list, own, carried });
  const replaced = old.filter(([name, each]) => own.has(name) && !areSame(own.get(name), each)).map(([name]) => name);
  checkConfirmations(before?.grades.filter(({ submission }) => replaced.includes(submission)) ?? [], own);
  if (carried.size > 0)
    listener.note(`Adjustments are carried over from another folder for ${quotedList([...carried.keys()])}.`);
  if (replaced.length > 0)
    warning(listener).note(`The table replaces another folder's adjustments for ${quotedList(replaced)}.`);
  return { adjustments: new Map([...carried, ...own]), memory: { ...memory, carried, shards } };
}

/** @throws UsageError if a row that only answers a doubt would also replace carried points */
function checkConfirmations(replaced: readonly Grade[], own: Adjustments): void {
  const addsNothing = ({ kind, points }: Adjustment): boolean => kind === "add" && points === 0;
  for (const { submission, adjustments = [] } of replaced.filter(isWithheld))
    if (own.get(submission)!.every(addsNothing) && !adjustments.every(addsNothing))
      throw new UsageError(
        shownLine(
          `The row with 0 points for "${submission}" would replace its adjustments from another folder, so copy those into the table too. ${adjustments.map(adjustmentInWords).join(" ")}`,
        ),
      );
}

/**
 * Returns carried adjustments under the names that their students' submissions have now.
 *
 * @throws UsageError if a submission has passed to another student, because its adjustment could be meant for either
 */
export function followingStudents(
  carried: Adjustments,
  own: Adjustments,
  students: readonly StudentRow[],
  list: ClassList,
): [string, readonly Adjustment[]][] {
  const earlier = rowsBySubmission(students);
  return [...carried].map(([name, adjustments]) => {
    const rows = earlier.get(name) ?? [];
    const [now, other] = list.submissionsOf(rows.map(({ key }) => key));
    const owners = list.studentsOf(name);
    if (owners === undefined)
      return [now !== undefined && other === undefined && !carried.has(now) ? now : name, adjustments];
    const isTheirs = owners.some((student) => rows.some(({ key }) => key === studentKey(student)));
    if (isTheirs || rows.length === 0 || owners.length === 0 || own.has(name)) return [name, adjustments];
    throw new UsageError(
      `"${name}" has an adjustment from another folder, where it belonged to ${rows.map(labelOfRow).join(" and ")}: enter the adjustments in this folder's table, and add --forget adjustments.`,
    );
  });
}

/** Reports the adjustments that reach no total, and those that may be slips. */
export function tellOddAdjustments(adjustments: Adjustments, grades: readonly Grade[], listener: Listener): void {
  const byName = indexBy(grades, "submission");
  for (const [reason, names] of groupBy([...adjustments.keys()], (name) => whyUnused(name, byName.get(name))))
    if (reason !== undefined)
      listener.result(`These adjustments have no effect, because ${reason}: ${quotedList(names)}.`);
  const adjusted = grades.filter((grade) => grade.adjustments !== undefined && hasTotal(grade));
  for (const [heading, isOdd] of Object.entries(SLIPS))
    tellList(listener.result, heading, quotedList(adjusted.filter(isOdd).map(({ submission }) => submission)));
}

const SLIPS: Record<string, (grade: Grade) => boolean> = {
  "These totals are above the maximum. Adjustments are in the lab's points, not the gradebook's": (grade) =>
    sheetOf(grade).share > 1,
  "These submissions have the same adjustment twice, and both count": ({ adjustments = [] }) =>
    new Set(adjustments.map((each) => adjustmentInWords(each).toLowerCase())).size < adjustments.length,
};

function whyUnused(name: string, grade: Grade | undefined): string | undefined {
  if (grade === undefined && name.startsWith(NO_SUBMISSION)) return "a submission may be this student's";
  if (grade === undefined) return "the submission is in another shard, or no longer in the class";
  if (grade.isForNobody) return "the submission counts for nobody";
  return hasTotal(grade) ? undefined : "the submission has no grade yet";
}

export interface Shard extends EarlierGrading {
  folder: string;
}

/** @throws UsageError */
export function recordsOfShards(out: string, shards: readonly Shard[], list: ClassList): ShardRecord[] {
  return shards.map((shard) => shardRecordOf(out, shard.folder, currentIn(shard, list, noListener)));
}

/** If the shards disagree, the one that graded the submission wins, or else the last one. @throws UsageError */
export function adjustmentsOfShards(shards: readonly Shard[], list: ClassList, listener: Listener): Adjustments {
  const tables = shards.map((shard) => ({ shard, rows: [...currentIn(shard, list, listener)] }));
  const own = tables.flatMap(({ shard, rows }) => {
    const graded = new Set(shard.before?.grades.map(({ submission }) => submission));
    return rows.filter(([name]) => graded.has(name));
  });
  const all = new Map([...tables.flatMap(({ rows }) => rows), ...own]);
  for (const { shard, rows } of tables) {
    const lost = rows.filter(([name, each]) => !areSame(all.get(name), each)).map(([name]) => name);
    tellList(
      warning(listener).note,
      `These adjustments in ${shard.folder} have no effect, because another shard's replace them`,
      quotedList(lost),
    );
  }
  return all;
}

/** Older grades don't know all of a student's ids and logins, so a table that they reject may be valid. */
function knowsAllAliases(grades: Shard["before"]): boolean {
  return grades?.ledger !== undefined && !isConverted(grades);
}

/** Returns the adjustments that another folder has now. @throws UsageError */
export function currentIn(
  { folder, before, memory }: Pick<Shard, "folder" | "before" | "memory">,
  list: ClassList,
  listener: Listener,
): Adjustments {
  const file = adjustmentsFileIn(folder, memory?.choices ?? {}, listener);
  const stored = adjustmentsOf(before?.grades ?? []);
  if (file === undefined) return stored;
  try {
    const own = adjustmentsFrom(file, list, noListener, before && gradedPartsOf(before), before);
    return new Map([...(memory?.carried ?? []), ...own]);
  } catch (error) {
    if (!(error instanceof UsageError) || knowsAllAliases(before)) throw error;
    warning(listener).note(`${error.message} That folder keeps the adjustments that it was graded with.`);
    return stored;
  }
}
