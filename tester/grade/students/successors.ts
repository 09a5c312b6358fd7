/** Stops a command that can't tell a student with new details from a new student who has replaced her. */
import { shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { shellWord } from "../roster/match/match";
import { inQuotes } from "../roster/table/sheet";
import { Pairs, RULES } from "./pair-up";
import { labelOfRow, personOf } from "./table";
import type { StudentRow } from "./row";

/**
 * @param stored the folder's last table
 * @param wordOf returns what a match would call a student
 * @throws UsageError if a new student without a submission resembles one who has just left hers behind
 */
export function checkSuccessors(
  rows: readonly StudentRow[],
  stored: readonly StudentRow[],
  wordOf: (row: StudentRow) => string,
): void {
  const wasListed = new Map(stored.map(({ key, listedBy }) => [key, listedBy.length > 0]));
  const left = rows.filter(
    ({ key, listedBy, submissions }) =>
      listedBy.length === 0 && wasListed.get(key) && submissions.some(({ matchedBy }) => matchedBy !== "match"),
  );
  const added = rows.filter(({ key, submissions }) => !wasListed.has(key) && submissions.length === 0);
  const { rightOf } = new Pairs<StudentRow, StudentRow>().add(RULES.alike, [left, personOf], [added, personOf]);
  const doubts = [...rightOf].map(([was, is]) => {
    const [{ name }] = was.submissions;
    const matchFor = (row: StudentRow): string => `--match ${shellWord(`${name}=${wordOf(row)}`)}`;
    return `${labelOfRow(was)} is no longer in your tables, but ${labelOfRow(is)} is new, and has the same name, id or login. If they are one student, add ${matchFor(is)}. Otherwise, add ${matchFor(was)} to leave ${inQuotes(name)} with its owner.`;
  });
  if (doubts.length > 0) throw new UsageError(doubts.map(shownLine).join("\n"));
}
