/** Rewrites a gradebook's header so that it names each lab part in one way: `Lab 2A`. */
import { assignmentIn } from "../roster/table/columns";
import type { Column } from "../roster/table/table";

/** Matches what stands between a lab's number and its part's letter, as in `2 Part A`, `2 (A)` or `2-A`. */
const GAP =
  /(?<=(?<![\d.])\d)(?:[\s,:(–_.-]*parts?\s*|\s?[(_.-]|\s(?=[a-f]\s*(?:$|[^\p{L}\s])))(?=[a-f](?![\p{L}\d]))/giu;

/** Matches the start of `Part A` where no number comes right before it. */
const LONE_PART = /\bparts?\s*(?=[a-f](?![\p{L}\d]))/giu;

/** Matches several parts of one lab, as in `2A-2C`, `2A/B` or `2AB`. The first letter of a word is no part. */
const SERIES =
  /(?<![\p{L}\d])(?:lab[ _-]?)?(\d)([a-f]+(?:\s*(?:-|–|\.\.|to|[/+&,]|and)\s*(?:\1)?[a-f](?![\p{L}\d]))*)(?![\p{L}\d])/giu;

function lettersIn(series: string): string[] {
  const plain = series.toLowerCase().replace(/and|[\s\d]/g, "");
  const letters = plain.replace(/([a-f])(?:-|–|\.\.|to)([a-f])/g, (_range, from: string, to: string) =>
    [..."abcdef"].filter((letter) => letter === from || (letter > from && letter <= to)).join(""),
  );
  return letters.match(/[a-f]/g) ?? [];
}

/** Returns the number of the lab that a title names, or else the one that all graded parts have. */
function labOf(title: string, graded: readonly string[]): string | undefined {
  const [only, other] = new Set(graded.map((part) => /^\d(?=[a-z]$)/.exec(part)?.[0]));
  return /\blab[ _-]?(\d)(?!\d)/i.exec(title)?.[1] ?? (other === undefined ? only : undefined);
}

/** Returns a header without what the platform has added, and with each lab part in full. */
export function titleOf({ name }: Column, graded: readonly string[]): string {
  const title = (assignmentIn(name)?.[0] ?? name.replace(/\[[^[\]]*\] ?\|\d+$|<[^<>]+>$/, "")).replace(GAP, "");
  const lab = title.search(LONE_PART) >= 0 ? labOf(title, graded) : undefined;
  const joined = lab === undefined ? title : title.replace(/\blab[ _-]?\d\b/i, "Lab").replace(LONE_PART, lab);
  return joined.replace(SERIES, (whole, number: string, series: string) => {
    const letters = lettersIn(series);
    const ascends = letters.every((letter, i) => i === 0 || letter > letters[i - 1]);
    return ascends && letters.length > 1 ? letters.map((letter) => `Lab ${number}${letter}`).join(" ") : whole;
  });
}
