/**
 * Finds and reads a grades folder's table of adjustments (the instructor's manual changes to points), combines it with
 * those carried over from another folder or from shards, and reports any that don't count. It warns of any other table
 * in the folder that is neither an input nor an output.
 */
import { counted } from "../../../base/text/counted";
import { indexBy } from "../../../base/index-by";
import { isFile, listFolder } from "../../../base/disk";
import { realPath } from "../../../base/real-path";
import { UsageError } from "../../../base/usage-error";
import { type Listener, noListener, emitNotice, reportList, noteSummary, warning, warnOfAll } from "../../listener";
import { hasTotal, rowProblemsOf, submissionNamesOf, type Grade, type GradesFile } from "../../result";
import { EXIT } from "../../../run/outcome";
import { NO_SUBMISSION_PREFIX } from "../../student";
import { quotedList, Table } from "../../roster/table/table";
import {
  areSameAdjustments,
  type Adjustments,
  adjustmentsOf,
  ADJUSTMENTS_FILES,
  AdjustmentsTable,
  type RowProblem,
} from "./adjustments-file";
import { AppliedRows } from "./applied-rows";
import { splitByMember } from "../own-grade";
import { isDeduction } from "./apply";
import type { RememberedOptions } from "../../folder/memory-file";
import { buildClassList, type ClassList, type EarlierNameLookup } from "./class-list";
import { gradedPartsOf, type AssignmentCheck } from "../../folder/one-assignment";
import type { EarlierGrading } from "../../folder/graded-folder";
import { statSync } from "node:fs";
import { join } from "node:path";
import { LEDGER_FILE } from "../../intake/ledger";
import { readTable, tableHeading, readSpreadsheet } from "../../roster/roster-options";
import { keyOf } from "../../roster/table/columns";
import { type Choices, optionsWithTrait } from "../../options";
import { CANVAS_FILE, GRADEBOOK_FILE, readOutputList } from "../../folder/outputs";
import { rowsBySubmission } from "../table";
import type { StudentRow } from "../row";
import { type Adjustment } from "../../../score/corrections";

const TABLE_FILE_NAME = /\.(csv|tsv|xls[xmb]?|f?ods|numbers|gsheet)(\.txt)?$|^adjustments?(\.txt)?$/i;
/** Matches hidden files, and the lock file of an open workbook. */
const HIDDEN = /^(\.|~\$)/;
const OUTPUTS = ["grades.csv", LEDGER_FILE, GRADEBOOK_FILE, CANVAS_FILE];

/**
 * Returns the path of the folder's table of adjustments, if it has one, and reports the tables that nothing reads.
 *
 * @param choices the options, which may name tables in the folder
 * @throws UsageError if it is unclear which table has the adjustments
 */
export function findAdjustmentsFile(folder: string, choices: Choices, listener: Listener): string | undefined {
  const names = findUnaccountedTables(folder, choices);
  const [name, twin] = names.filter((each) => ADJUSTMENTS_FILES.includes(each.toLowerCase()));
  if (twin !== undefined)
    throw new UsageError(
      `Both ${join(folder, name)} and ${join(folder, twin)} exist. Put all rows into one, and remove the other.`,
    );
  const others = names.filter((each) => each !== name);
  const isSuspect = (each: string): boolean => /adjustment/i.test(each) || hasAdjustments(join(folder, each));
  const suspect = name === undefined ? others.find(isSuspect) : undefined;
  if (suspect !== undefined)
    throw new UsageError(
      `${join(folder, suspect)} seems to hold adjustments: save it as ${ADJUSTMENTS_FILES.join(" or ")} if they count, and move the original out of the folder.`,
    );
  const unused = quotedList(others);
  const text = `These tables in ${folder} change no grade, because they are not adjustments.csv, the --roster or the --gradebook: ${unused}.`;
  if (others.length > 0)
    emitNotice({ stream: "note", text, key: `Unused tables: ${unused}`, isWarning: true }, listener);
  return name && join(folder, name);
}

type Memory = Pick<RememberedOptions, "fitted">;

/**
 * Returns a function that looks up a name in a folder's last grades, and then among the names that the folder has
 * saved.
 */
function makeEarlierLookup(memory: Memory | undefined, before: GradesFile | undefined): EarlierNameLookup {
  const earlier = before && buildClassList(before).forAdjustments();
  return (word) => earlier?.keysOf(word) ?? memory?.fitted?.get(word);
}

/**
 * Reads a table of adjustments, if there is one.
 *
 * @param folder the graded lab parts, and the state of the table's folder
 * @throws UsageError
 */
export function readAdjustmentsFile(
  file: string | undefined,
  list: ClassList,
  listener: Listener,
  folder: Pick<Folder, "before" | "hasLegacyNames"> & {
    parts?: readonly string[] | undefined;
    memory?: Memory | undefined;
  } = {},
): Pick<AdjustmentsTable, "adjustments" | "words" | "problems"> {
  if (file === undefined || (isFile(file) && statSync(file).size === 0))
    return { adjustments: new Map(), words: new Map(), problems: [] };
  const known = list.forAdjustments(makeEarlierLookup(folder.memory, folder.before), folder.before?.grades);
  const applied = new AppliedRows(folder.before?.grades ?? [], known);
  const { table, summary, cautions } = readTable(
    file,
    "table of adjustments",
    (source, encoding) =>
      new AdjustmentsTable(source, known, folder.parts, (name, row) => applied.has(name, row), {
        ...encoding,
        isClassLegacy: folder.hasLegacyNames,
      }),
  );
  const count = counted(table.adjustments.size, "grade");
  noteSummary({ ...tableHeading("Adjustments", file, count), details: summary }, listener);
  warnOfAll("In the adjustments:", cautions, listener);
  reportList(
    warning(listener).note,
    "These adjustments are skipped, because their students aren't in the class",
    quotedList([...table.skipped]),
  );
  const problems = table.problems.map((each) => ({ ...each, text: `${file}, ${each.text}.` }));
  const adjustments = new Map([...table.adjustments].map(([name, rows]) => [name, applied.complete(name, rows)]));
  return { adjustments, words: table.words, problems };
}

function findUnaccountedTables(folder: string, choices: Choices): string[] {
  const inputs = optionsWithTrait("file")
    .flatMap((name) => choices[name] ?? [])
    .filter(isFile)
    .map((file) => realPath(file));
  const outputs = new Set([...OUTPUTS, ...(readOutputList(folder)?.keys() ?? [])]);
  const isAccounted = (name: string): boolean =>
    outputs.has(name) ||
    (!ADJUSTMENTS_FILES.includes(name.toLowerCase()) && inputs.includes(realPath(join(folder, name))));
  return listFolder(folder)
    .filter((name) => TABLE_FILE_NAME.test(name) && !HIDDEN.test(name) && !isAccounted(name))
    .sort();
}

function hasAdjustments(file: string): boolean {
  if (!isFile(file)) return false;
  try {
    const keys = new Table(readSpreadsheet(file).source, ["submission"], new Map()).columns.map(({ name }) =>
      keyOf(name),
    );
    return keys.includes("reason") && (keys.includes("add") || keys.includes("total"));
  } catch {
    // An instructor may keep any file here. An unreadable one is reported as unused.
    return false;
  }
}

interface Folder extends Pick<GradesFile, "hasLegacyNames"> {
  out: string;
  memory: RememberedOptions;
  /** In a merge, the shards' adjustments, which belong to the grades that they come with. */
  fromShards?: Adjustments | undefined;
  /** The table of students from before this command, if it may have changed whose the submissions are. */
  students?: readonly StudentRow[];
  /** The folder's last grades. */
  before?: GradesFile | undefined;
}

/**
 * Collects a folder's adjustments. A submission's rows in the table replace those carried over from another folder,
 * until they are carried over again.
 *
 * @returns the adjustments that apply, and the folder's memory with those that are still carried
 * @throws UsageError
 */
export function collectAdjustments(
  { out, memory, fromShards, students = [], before, hasLegacyNames }: Folder,
  list: ClassList,
  check: AssignmentCheck,
  listener: Listener,
): { adjustments: Adjustments; memory: RememberedOptions } {
  const file = findAdjustmentsFile(out, memory.choices, listener);
  const {
    adjustments: fromTable,
    words,
    problems,
  } = readAdjustmentsFile(file, list, listener, { parts: check.parts, memory, before, hasLegacyNames });
  check.checkAdjustments(fromTable, `move ${file} out of this one`);
  const inherited = withCurrentSubmissionNames(fromShards ?? memory.carried ?? new Map(), students, list);
  const carried = new Map(inherited.filter(([name]) => !fromTable.has(name)));
  if (fromShards === undefined) check.checkAdjustments(carried, "add --forget adjustments");
  const replaced = inherited
    .filter(([name, each]) => fromTable.has(name) && !areSameAdjustments(fromTable.get(name), each))
    .map(([name]) => name);
  if (carried.size > 0)
    listener.note(`Adjustments are carried over from another folder for ${quotedList([...carried.keys()])}.`);
  if (replaced.length > 0)
    warning(listener).note(`The table replaces another folder's adjustments for ${quotedList(replaced)}.`);
  const matchedNames = new Map([...(memory.fitted ?? []), ...words]);
  // A row that can't be used withholds its submission's total. That submission keeps the adjustments of its last grade,
  // so that nothing else about it changes.
  const withheldAdjustments = [...adjustmentsOf(before?.grades ?? [])].filter(([name]) =>
    problems.some(({ submissions }) => submissions.includes(name)),
  );
  return {
    adjustments: Object.assign(new Map([...carried, ...fromTable, ...withheldAdjustments]), { problems }),
    memory: { ...memory, carried, fitted: matchedNames },
  };
}

/** Returns carried adjustments under the names that their submissions have now. A new attempt may rename one. */
export function withCurrentSubmissionNames(
  carried: Adjustments,
  students: readonly StudentRow[],
  list: ClassList,
): [string, readonly Adjustment[]][] {
  const earlier = rowsBySubmission(students);
  return [...carried].map(([name, adjustments]) => {
    const [now, other] = list.has(name) ? [] : list.submissionsOf((earlier.get(name) ?? []).map(({ key }) => key));
    return [now !== undefined && other === undefined && !carried.has(now) ? now : name, adjustments];
  });
}

/** Reports the adjustments that reach no total, and the unusable rows that withhold none. @returns the exit code */
export function reportUnusedAdjustments(
  adjustments: Adjustments,
  grades: readonly Grade[],
  listener: Listener,
): number {
  const byName = indexBy(grades, "submission");
  const problems = problemsWithoutGrade(adjustments, grades);
  for (const { text } of problems) listener.result(`${text} That row has no effect.`);
  for (const [reason, names] of Map.groupBy(adjustments.keys(), (name) =>
    whyUnused(name, adjustments.get(name)!, byName.get(name)),
  ))
    if (reason !== undefined)
      listener.result(`These adjustments have no effect, because ${reason}: ${quotedList(names)}.`);
  return problems.length > 0 ? EXIT.unknown : EXIT.pass;
}

/** Returns the unusable rows that withhold no grade. */
export function problemsWithoutGrade({ problems = [] }: Adjustments, grades: readonly Grade[]): RowProblem[] {
  return problems.filter(({ submissions }) => !grades.some(({ submission }) => submissions.includes(submission)));
}

function whyUnused(name: string, rows: readonly Adjustment[], grade: Grade | undefined): string | undefined {
  if (grade === undefined && name.startsWith(NO_SUBMISSION_PREFIX))
    return isDeduction(rows)
      ? "there is no submission to deduct from"
      : "it isn't settled which submission is this student's";
  if (grade === undefined) return "the submission is in another shard, or no longer in the class";
  if (grade.isForNobody) return "the submission counts for nobody";
  return splitByMember([grade]).some(hasTotal) || rowProblemsOf(grade).length > 0
    ? undefined
    : "the submission has no grade yet";
}

export interface Shard extends EarlierGrading {
  folder: string;
}

/** If the shards disagree, the one that graded the submission wins, or else the last one. @throws UsageError */
export function mergeShardAdjustments(shards: readonly Shard[], list: ClassList, listener: Listener): Adjustments {
  const tables = shards.map((shard) => ({ shard, rows: [...readCurrentAdjustments(shard, list, listener)] }));
  const own = tables.flatMap(({ shard, rows }) => {
    const graded = new Set(submissionNamesOf(shard.before?.grades ?? []));
    return rows.filter(([name]) => graded.has(name));
  });
  const all = new Map([...tables.flatMap(({ rows }) => rows), ...own]);
  for (const { shard, rows } of tables) {
    const lost = rows.filter(([name, each]) => !areSameAdjustments(all.get(name), each)).map(([name]) => name);
    reportList(
      warning(listener).note,
      `These adjustments in ${shard.folder} have no effect, because another shard's replace them`,
      quotedList(lost),
    );
  }
  return all;
}

/** An inferred table of students lacks some ids and logins, so adjustments that it rejects may be valid. */
function knowsAllAliases(grades: Shard["before"]): boolean {
  return grades?.ledger !== undefined && !grades.hasInferredStudents;
}

/** Returns the adjustments that another folder has now. @throws UsageError */
export function readCurrentAdjustments(
  { folder, before, memory }: Pick<Shard, "folder" | "before" | "memory">,
  list: ClassList,
  listener: Listener,
): Adjustments {
  const file = findAdjustmentsFile(folder, memory?.choices ?? {}, listener);
  const stored = adjustmentsOf(before?.grades ?? []);
  if (file === undefined) return stored;
  try {
    const own = readAdjustmentsFile(file, list, noListener, { parts: before && gradedPartsOf(before), memory, before });
    if (own.problems.length > 0) throw new UsageError(own.problems[0].text);
    return new Map([...(memory?.carried ?? []), ...own.adjustments]);
  } catch (error) {
    if (!(error instanceof UsageError) || knowsAllAliases(before)) throw error;
    warning(listener).note(`${error.message} That folder keeps the adjustments that it was graded with.`);
    return stored;
  }
}
