/**
 * The adapter for the course platform Blackboard: its downloads and its gradebook. Blackboard translates its headers,
 * so they are recognized by their shape.
 */
import type { GradeColumn, Platform, PlatformTable } from "../platform";
import { parseBlackboardNames } from "./names";

/** Captures the maximum in `Lab 2 [Total Pts: 50 Score] |123456`. */
const GRADE_HEADER = /\[[^[\]:：]*[:：][^[\]\d]*(\d(?:[\d.,\s]*\d)?)[^[\]]*\] ?\|\d+$/;
const SUFFIX = /(\[[^[\]]*\] ?)?\|\d+$/;
/** Matches the headers with which Blackboard expects something other than points. */
const NOT_POINTS = /\[Total Pts:(?![^\]]*(Score|\d)\])|\d (Prozent|Po(u?)rcent|Percent)[^[]*\] ?\|\d+$/i;
/** In a column out of 100, a percentage is the same number as the points. */
const PERCENT_OF_100 = /: 100([.,]0+)? (Prozent|Po(u?)rcent|Percent)/i;

/** Blackboard groups digits, as in `1,000` or, in German, `1.000`. */
function maximumIn(header: string): string | undefined {
  const separator = header.includes("[Total Pts:") ? /,/g : /[.,](?=\d\d0$)/;
  return GRADE_HEADER.exec(header)?.[1].replace(separator, "");
}

/** The student's columns come before the first grade. */
function columnsBeside({ columns }: PlatformTable): GradeColumn["columnsBeside"] {
  const firstGrade = columns.findIndex(({ name }) => GRADE_HEADER.test(name));
  return (read) =>
    columns.filter((each) => (each.index < firstGrade || read.includes(each)) && !SUFFIX.test(each.name));
}

export const BLACKBOARD: Platform = {
  name: "Blackboard",
  names: { read: parseBlackboardNames, account: /^(.+)_\d{4}(?:-\d\d){5}/ },
  publishingSteps: ({ gradebook, pages }) => [
    ...(gradebook === undefined ? [] : [`In the gradebook, choose "Upload", and ${gradebook}.`]),
    ...(pages === undefined ? [] : [`Attach each student's own page from ${pages} to her feedback.`]),
  ],
  gradebook: {
    suffix: SUFFIX,
    // Words such as "up to" stand before the maximum of a total.
    calculated: /\[[^[\]:：]*[:：]\s*\p{L}[^[\]]*\d[^[\]]*\] ?\|\d+$/u,
    open(table, { name }) {
      if (!table.columns.some((each) => SUFFIX.test(each.name))) return undefined;
      return {
        maximum: maximumIn(name),
        holdsNoPoints: NOT_POINTS.test(name) && !PERCENT_OF_100.test(name),
        columnsBeside: columnsBeside(table),
        pendingPointsIn: (text) => /^needs (?:grading|marking)[ (]*([^)]*)/i.exec(text)?.[1],
      };
    },
  },
};
