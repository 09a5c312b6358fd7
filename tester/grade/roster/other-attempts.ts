/** Finds the submissions whose authors have another attempt in the roster or the export. */
import type { HandedIn } from "../intake/handed-in";
import type { Doubt } from "../result";
import { fullLabelsOf } from "./match/match";
import type { Enrolled } from "./roster";
import type { Ownership } from "./teams";
import { groupBy } from "../../base/group-by";
import { clockReadingsOf } from "../time/readings";
import { type Timing } from "./timing";

type Owned = HandedIn & Ownership & { timing: Timing };

/** @param all the whole class */
export function attemptChecker(all: readonly Owned[]): (submission: Owned) => Doubt[] {
  const isComparable = !isEarlierTable(all);
  const slackMs = slackIn(all);
  return (each) => {
    const doubts = isComparable ? otherNumber(each, all) : [];
    return doubts.length > 0 ? doubts : newerAttempt(each, slackMs);
  };
}

/** An earlier assignment's table may serve as the roster. None of its numbers then fits. */
function isEarlierTable(all: readonly Owned[]): boolean {
  const listed = new Set(all.flatMap(({ authors }) => authors.flatMap(numbersOf)));
  const numbers = all.flatMap(({ number }) => number ?? []);
  const first = Math.min(...listed);
  return (
    numbers.length > 1 && numbers.every((number) => first < number) && !numbers.some((number) => listed.has(number))
  );
}

/** With --gradebook-student, a student's id is also the name of her submission. */
function numbersOf({ submissionNames, handles }: Enrolled): number[] {
  return submissionNames.filter((name) => /^\d+$/.test(name) && !handles.includes(name)).map(Number);
}

/** Gradescope's table has the number of the submission that counts for each student. */
function otherNumber({ number, authors, confirmed }: Owned, all: readonly Owned[]): Doubt[] {
  if (number === undefined) return [];
  const listsIt = (author: Enrolled): boolean => numbersOf(author).includes(number);
  const hasLeft = ({ status }: Enrolled): boolean => status?.hasNothing === true && authors.some(listsIt);
  const others = authors.filter((author) => !listsIt(author) && (numbersOf(author).length > 0 || hasLeft(author)));
  const numbers = [...new Set(others.flatMap(numbersOf))];
  // A match may choose among the submissions that the instructor has.
  const isChosen = confirmed !== undefined && numbers.every((other) => all.some((each) => each.number === other));
  if (others.length === 0 || isChosen) return [];
  const text = `It is Gradescope's submission ${number}, but the table has ${numbers.join(" and ") || "none"} for ${fullLabelsOf(others)}. Export both again, or confirm these files with a new row in adjustments.csv that adds 0 points.`;
  return [{ about: "other attempt", numbers, text }];
}

/** No difference between time zones explains more. */
const ZONES_APART_MS = 86_400_000;

const HOUR_MS = 3_600_000;

/** Returns how far a time may be after its file's date. If most of the class has one offset, the zone is known. */
function slackIn(all: readonly Owned[]): number {
  const offsets = all.flatMap(({ authors, datesMs = [] }) => {
    const timeMs = authors.at(0)?.submittedAtMs;
    return timeMs === undefined || datesMs.length !== 1 ? [] : Math.round((timeMs - datesMs[0]) / 60_000) * 60_000;
  });
  const usual = [...groupBy(offsets, Number)].find(([, same]) => same.length > Math.max(1, offsets.length / 2));
  // Daylight saving time may add an hour.
  return Math.min(ZONES_APART_MS, (usual?.[0] ?? Infinity) + 2 * HOUR_MS);
}

/** A date without a time of day was read as noon. */
function earliestTimeOf({ submittedAtMs = 0, submittedText = "" }: Enrolled): number {
  return submittedAtMs - (clockReadingsOf(submittedText).some(({ hasTime }) => !hasTime) ? 12 * HOUR_MS : 0);
}

/** A time long after the download's is that of another attempt, even if both are on time. */
function newerAttempt({ authors, datesMs = [], submittedAtMs: exactMs, timing }: Owned, slackMs: number): Doubt[] {
  // If the roster's time gives other late days than an exact one, it is a correction.
  const known = exactMs !== undefined && exactMs === timing.submittedAtMs ? [exactMs] : datesMs;
  const isNewer = (author: Enrolled): boolean => known.every((ms) => earliestTimeOf(author) > ms + slackMs);
  if (known.length === 0 || !authors.some(isNewer)) return [];
  const text =
    'Its "submitted" time is long after the date in the download. Download the submissions again, or correct that time.';
  return [{ about: "missing work", timeMs: Math.max(...authors.map(({ submittedAtMs = 0 }) => submittedAtMs)), text }];
}

const OTHER_TABLE =
  "The table has none of the download's submission numbers. Check that the download is of this assignment.";

/** Returns warnings, not doubts, because an older export is harmless without a late penalty. */
export function unlistedUploads(all: readonly Owned[]): string[] {
  if (isEarlierTable(all)) return [OTHER_TABLE];
  return all
    .filter(({ authors }) => authors.length > 0 && authors.every(({ status }) => status?.hasNothing))
    .map(
      ({ authors }) =>
        `The class folder has work of ${fullLabelsOf(authors)}, but the status shows no submission. If it was withdrawn, remove it.`,
    );
}
