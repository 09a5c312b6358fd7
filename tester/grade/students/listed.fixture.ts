/** Checks a command's list of changes against the totals that its folder had before, and has afterwards. */
import { readGradesFile, hasGrades } from "../folder/grades-file";
import { noListener, type Listener } from "../listener";
import { hasTotal, type GradesFile } from "../result";
import { sheetOf } from "../sheet";
import { studentKey } from "../student";
import { recipientsOf, splitByMember } from "./own-grade";
import { gradeFinder, isInOtherShard } from "./published";
import { labelOfRow } from "./table";

const HEADING = /^(First grading|No (grade|total) changes|\d+ of \d+ grades? changes?):$/;

function totalsIn({ grades }: GradesFile): Map<string, number> {
  const owned = splitByMember(grades)
    .filter(hasTotal)
    .flatMap((grade) => (recipientsOf(grade) ?? []).map((student) => ({ grade, student })));
  const single = owned.filter(({ student }) => student.submissions === undefined);
  return new Map(single.map(({ grade, student }) => [studentKey(student), sheetOf(grade).earned]));
}

/** Hears one command that writes into `out`. */
export class Hearing {
  readonly said: string[] = [];
  readonly listener: Listener;
  private readonly before: GradesFile | undefined;

  constructor(private readonly out: string) {
    const hear = (sentence: string): void => void this.said.push(sentence);
    this.listener = { ...noListener, note: hear, result: hear };
    this.before = hasGrades(out) ? readGradesFile(out) : undefined;
  }

  /** The lines of the list of changes, with two spaces between their columns. */
  get listed(): string[] {
    const start = this.said.findIndex((line) => HEADING.test(line));
    const rest = start < 0 ? [] : this.said.slice(start + 1);
    const end = rest.findIndex((line) => !line.startsWith("  "));
    return rest.slice(0, end < 0 ? undefined : end).map((line) => line.trim().replace(/ {2,}/g, "  "));
  }

  /** Expects one line, with the old and the new points, for each student whose total has changed. */
  checked<T>(result: T): T {
    if (this.before === undefined) return result;
    const files = [this.before, readGradesFile(this.out)];
    const [old, now] = files.map(totalsIn);
    const rows = new Map(files.flatMap(({ students = [] }) => students).map((row) => [row.key, row]));
    const gradeOf = gradeFinder(files[1].grades);
    for (const [key, row] of rows) {
      const hasMoved = files[1].students?.includes(row) && isInOtherShard(row, gradeOf(row));
      if (old.get(key) === now.get(key) || hasMoved) continue;
      const label = labelOfRow(row);
      const points = this.listed.filter((line) => line.startsWith(`${label}  `)).map((line) => line.split("  ")[1]);
      expect({ label, points }).toEqual({ label, points: [`${old.get(key) ?? "none"} → ${now.get(key) ?? "none"}`] });
    }
    return result;
  }
}
