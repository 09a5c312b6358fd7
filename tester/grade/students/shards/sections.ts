/**
 * Lets `raftlab merge` combine course sections that were graded separately, each with its own roster. It checks that
 * they share no student, and rewrites them as shards: gradings that list the whole class, but grade only a part.
 */
import { groupsBy } from "../../../base/lists";
import { byName } from "../../../base/sort-by";
import { indexBy } from "../../../base/index-by";
import { shownLine } from "../../../base/text/shown";
import { UsageError } from "../../../base/usage-error";
import type { ShardGrades } from "../../merge";
import { possiblyOwnedSubmissions, type Grade } from "../../result";
import { isNoTeam, teamKey } from "../../roster/table/person";
import { inQuotes } from "../../roster/table/sheet";
import { studentKey } from "../../student";
import { pairRows } from "../join/join";
import { combineRows, exportedFactsOf } from "./merge-tables";
import type { StudentRow } from "../row";
import { isOnRoster, labelOfRow, rowsBySubmission } from "../table";
import { quotedList } from "../../roster/table/table";

function rosterOf({ students = [] }: ShardGrades): StudentRow[] {
  return students.filter(isOnRoster);
}

/**
 * Whether the folders are separate sections instead of shards of one class: each one's roster has a student whom no
 * other roster lists.
 */
export function areSections(folders: readonly ShardGrades[]): boolean {
  if (folders.length < 2 || folders.some((each) => !each.ledger || each.provenance?.shard || each.hasInferredStudents))
    return false;
  const rosters = folders.map(rosterOf);
  return rosters.every((rows, i) => {
    const others = rosters.filter((_, j) => j !== i).map((other) => pairRows(rows, other).rightOf);
    return rows.some((row) => others.every((twins) => !twins.has(row)));
  });
}

/**
 * Each shard lists the whole class, and keeps only the grades that its section decides.
 *
 * @throws UsageError if the sections disagree about a submission or the gradebook, or share a student or a team
 */
export function sectionsToShards(sections: readonly ShardGrades[]): ShardGrades[] {
  checkRosters(sections);
  checkTeams(sections);
  const students = mergeStudents(sections);
  for (const section of sections) checkExport(section, students);
  const owners = rowsBySubmission(students);
  const graders = assignGradesToSections(sections, owners);
  for (const section of sections) checkMatches(section, owners);
  const all = sections.flatMap(({ provenance }) => provenance!.submissions);
  const latest = indexBy(all, "name");
  for (const { name, hash } of all) if (latest.get(name)!.hash !== hash) throw conflictError(name, "its files");
  const submissions = [...latest.values()].sort(byName);
  const absent = sections.flatMap((each) => each.absent ?? []);
  const entries = sections.flatMap((each) =>
    each.ledger!.filter((row) => (graders.get(row.submission) ?? each) === each),
  );
  const ledger = [...new Map(entries.map((row) => [JSON.stringify(row), row])).values()];
  return sections.map((section) => {
    const grades = section.grades.filter(({ submission }) => graders.get(submission) === section);
    const moved = grades.find((grade) => !grade.isAbsent && !hasOwners(grade, owners.get(grade.submission)));
    if (moved !== undefined) throw conflictError(moved.submission, "its students");
    return { ...section, provenance: { ...section.provenance!, submissions }, grades, students, absent, ledger };
  });
}

function checkRosters(sections: readonly ShardGrades[]): void {
  for (const [i, section] of sections.entries())
    for (const other of sections.slice(0, i)) {
      const [rows, others] = [section, other].map(rosterOf);
      const { rightOf } = pairRows(rows, others);
      const keys = indexBy(others, "key");
      const shared = rows.filter((row) => rightOf.has(row) || keys.has(row.key));
      if (shared.length === 0) continue;
      throw new UsageError(
        shownLine(
          `The rosters of ${other.folder} and ${section.folder} both list ${quotedList(shared.map(labelOfRow))}. Keep each student on one roster, and grade those sections again.`,
        ),
      );
    }
}

/** Returns the groups whose members were graded on different files, and so are no teams. */
function findTutorialGroups(section: ShardGrades): string[] {
  const filesOf = ({ submissions }: StudentRow): string => submissions.map(({ hash }) => hash).join();
  const groups = Map.groupBy(rosterOf(section), ({ roster }) => teamKey(roster!.team));
  return [...groups].filter(([, rows]) => new Set(rows.map(filesOf)).size > 1).map(([name]) => name);
}

/**
 * Refuses a team whose members are on several rosters. Each section would have graded it without the other members,
 * whose submissions, times and extensions count for the whole team. A tutorial group may span sections.
 */
function checkTeams(sections: readonly ShardGrades[]): void {
  const all = sections.flatMap((section) => rosterOf(section).map((row) => ({ section, row, team: row.roster!.team })));
  const tutorials = new Set(sections.flatMap(findTutorialGroups));
  for (const { row, team } of all)
    if (row.submissions.some(({ matchedBy }) => matchedBy === "teammate")) tutorials.delete(teamKey(team));
  const members = all.filter(({ team }) => !isNoTeam(team) && !tutorials.has(teamKey(team)));
  for (const [first, ...others] of groupsBy(members, ({ team }) => teamKey(team))) {
    const other = others.find(({ section }) => section !== first.section);
    if (other === undefined) continue;
    const who = [first, other].map(({ row, section }) => `${labelOfRow(row)} in ${section.folder}`).join(" and ");
    throw new UsageError(
      shownLine(
        `The team ${inQuotes(first.team)} is on two rosters, with ${who}. Put all its members on one roster, or give separate teams different names. Then grade those sections again.`,
      ),
    );
  }
}

/** A student's row comes from the section whose roster has her, or else from one that has her submission. */
function mergeStudents(sections: readonly ShardGrades[]): StudentRow[] {
  const tables = sections.map(({ students = [] }) => students.filter((row) => !isOnRoster(row)));
  const submitters = tables.map((rows) => rows.filter(({ submissions }) => submissions.length > 0));
  return [...submitters, ...tables].reduce(
    (rows, others) => combineRows(rows, others, (row) => row),
    sections.flatMap(rosterOf),
  );
}

/** The merged folder fills in one export, which mustn't undo what a student's own section knows, such as an excuse. */
function checkExport({ folder, students: own = [] }: ShardGrades, students: readonly StudentRow[]): void {
  const { rightOf } = pairRows(students, own);
  for (const row of students.filter(({ listedBy }) => listedBy.includes("roster") && listedBy.includes("gradebook"))) {
    const twin = rightOf.get(row);
    if (twin !== undefined && exportedFactsOf(twin) === exportedFactsOf(row)) continue;
    throw new UsageError(
      shownLine(
        `${folder} has ${twin ? "another" : "no"} row in the gradebook for ${labelOfRow(row)}. Grade each section again with the same --gradebook.`,
      ),
    );
  }
}

/** Returns the section that decides each grade: the one whose student it is or may be, or else one that agrees. */
function assignGradesToSections(
  sections: readonly ShardGrades[],
  owners: ReadonlyMap<string, StudentRow[]>,
): Map<string, ShardGrades> {
  const graders = new Map<string, ShardGrades>();
  for (const section of sections) {
    const owned = rowsBySubmission(rosterOf(section));
    const awaited = possiblyOwnedSubmissions(section);
    const claimed = section.grades.filter(({ submission }) => owned.has(submission) || awaited.has(submission));
    for (const { submission } of claimed) {
      if (graders.has(submission)) throw conflictError(submission, "which section it belongs to");
      graders.set(submission, section);
    }
  }
  const all = sections.flatMap((section) => section.grades.map((grade) => ({ section, grade })));
  const agreeing = all.filter(({ grade }) => hasOwners(grade, owners.get(grade.submission)));
  for (const { section, grade } of [...agreeing, ...all])
    if (!graders.has(grade.submission)) graders.set(grade.submission, section);
  return graders;
}

/** A match to a student of another section counts only if that section agrees. */
function checkMatches({ students = [] }: ShardGrades, owners: ReadonlyMap<string, StudentRow[]>): void {
  const attempts = students.flatMap(({ submissions }) => submissions);
  const lost = attempts.find(({ name, matchedBy }) => matchedBy === "match" && !owners.has(name));
  if (lost !== undefined) throw conflictError(lost.name, "its students");
}

function hasOwners({ students = [] }: Grade, rows: readonly StudentRow[] = []): boolean {
  return students.length === rows.length && students.every((each) => rows.some(({ key }) => key === studentKey(each)));
}

function conflictError(submission: string, subject: string): UsageError {
  return new UsageError(
    shownLine(
      `${inQuotes(submission)} can't be merged, because the folders disagree about ${subject}. Grade the whole class with one roster.`,
    ),
  );
}
