/**
 * Normalizes a gradebook's column header so that it names each lab part in one way. For example, `Lab 2 Part A` becomes
 * `Lab 2A`.
 */
import { parseCanvasAssignment } from "../roster/table/columns";
import type { Column } from "../roster/table/table";
import { expandLabSeries } from "../roster/table/lab-series";
import { withoutSuffix } from "../platforms/platforms";

/** Matches what stands between a lab's number and its part's letter, as in `2 Part A`, `2 (A)` or `2-A`. */
const NUMBER_LETTER_GAP =
  /(?<=(?<![\d.])\d)(?:[\s,:(–_.-]*parts?\s*|\s?[(_.-]|\s(?=[a-f]\s*(?:$|[^\p{L}\s])))(?=[a-f](?![\p{L}\d]))/giu;

/** Matches the start of `Part A` where no number comes right before it. */
const LONE_PART = /\bparts?\s*(?=[a-f](?![\p{L}\d]))/giu;

/** Returns the number of the lab that a title names, or else the one that all graded parts have. */
function labOf(title: string, graded: readonly string[]): string | undefined {
  const [only, other] = new Set(graded.map((part) => /^\d(?=[a-z]$)/.exec(part)?.[0]));
  return /\blab[ _-]?(\d)(?!\d)/i.exec(title)?.[1] ?? (other === undefined ? only : undefined);
}

/** Returns a header without what the platform has added, and with each lab part in full. */
export function normalizeTitle(column: Pick<Column, "name">, graded: readonly string[]): string {
  return expandLabSeries(withJoinedParts(column, graded));
}

/** Like {@link normalizeTitle}, but it keeps a series, such as `2A-2C`. */
export function withJoinedParts({ name }: Pick<Column, "name">, graded: readonly string[]): string {
  const title = (parseCanvasAssignment(name)?.[0] ?? withoutSuffix(name)).replace(NUMBER_LETTER_GAP, "");
  const lab = title.search(LONE_PART) >= 0 ? labOf(title, graded) : undefined;
  return lab === undefined ? title : title.replace(/\blab[ _-]?\d\b/i, "Lab").replace(LONE_PART, lab);
}
