/** The adapter for Blackboard's downloads and gradebooks. */
import { unique } from "../../base/lists";
import { sharedPrefix } from "../submission-names";
import type { Upload, GradeColumn, Platform, PlatformTable } from "./platform";

/**
 * Matches `Lab 2_ada_attempt_2026-12-07-21-12-05_raft.ts`. Blackboard translates the word "attempt". An attempt's
 * receipt has `.txt` in place of a file's name.
 */
const BLACKBOARD_NAME = /^((.+?)_([^_]+)_(\d{4}(?:-\d\d){5}))(?:_(.+)|(\.txt))?$/s;

/** Matches how other platforms start a name: with a user's and a file's number, or with the kind of submission. */
const OTHER_PLATFORM_NAME = /_\d+_\d+_.|anon_[A-Za-z0-9]{5}_\d+_.|._assignsubmission_[a-z]/s;

interface BlackboardName {
  name: string;
  attempt: string;
  /** The assignment and the login. */
  owner: string;
  /** The word before the date, which is "attempt" in the platform's language. */
  word: string;
  time: string;
  file: string;
  isReceipt: boolean;
}

function parseName(name: string): BlackboardName[] {
  const [, attempt, owner, word, time, file = "", receipt] = BLACKBOARD_NAME.exec(name) ?? [];
  return owner === undefined ? [] : [{ name, attempt, owner, word, time, file, isReceipt: receipt !== undefined }];
}

function distinct(names: readonly BlackboardName[], part: "owner" | "word"): string[] {
  return unique(names.map((each) => each[part]));
}

/**
 * Keeps the names in which the word before the date means "attempt". The same shape also fits `lab_2_ada_2026-…`, where
 * that word is the student, and an upload to Canvas or Moodle that its author has dated.
 */
function filterBlackboardNames(all: readonly BlackboardName[]): BlackboardName[] {
  const owners = distinct(all, "owner");
  const assignment = sharedPrefix(owners);
  const byOwner = Map.groupBy(all, ({ owner }) => owner);
  const byWord = Map.groupBy(all, ({ word }) => word);
  const wordsOfSeveralOwners = new Set(
    [...byWord].filter(([, own]) => distinct(own, "owner").length > 1).map(([word]) => word),
  );
  const isCommon = (word: string): boolean => word === "attempt" || wordsOfSeveralOwners.has(word);
  return all.filter(({ attempt, owner, word }) => {
    if (word === "attempt") return true;
    const own = byOwner.get(owner)!;
    const words = distinct(own, "word");
    // Not Blackboard's: the owner must be an assignment and a login, and the word can't be a number. One owner's names
    // may differ in the word only if one of those words is common.
    if (!owner.includes("_") || !/\D/.test(word) || (words.length > 1 && !words.some(isCommon))) return false;
    // A receipt, or the assignment's name that the owners share, shows that the name is Blackboard's.
    if (own.some(({ isReceipt }) => isReceipt) || owner.startsWith(`${assignment}_`)) return true;
    // Otherwise accept a common word, or the only owner's, unless the name has another platform's form.
    return (owners.length === 1 || isCommon(word)) && !OTHER_PLATFORM_NAME.test(attempt);
  });
}

/** Parses the names in a download from Blackboard, which dates each attempt. The dates have no time zone. */
function parseBlackboardNames(names: readonly string[]): [string, Upload][] {
  const all = filterBlackboardNames(names.flatMap(parseName));
  // Both the assignment's name and a login may contain underscores.
  const assignmentPrefix = `${sharedPrefix(distinct(all, "owner"))}_`;
  return all.map(({ name, attempt, owner, time, file, isReceipt }) => {
    const author = owner.startsWith(assignmentPrefix)
      ? owner.slice(assignmentPrefix.length)
      : owner.replace(/^[^_]*(_\d[a-z]?)?_/i, "");
    const [year, month, ...rest] = time.split("-").map(Number);
    const order = Date.UTC(year, month - 1, ...rest);
    return [
      name,
      {
        assignment: attempt.split(`_${author}_`)[0],
        owner,
        author,
        attempt,
        file,
        order,
        datesMs: [order],
        isLate: false,
        isText: isReceipt,
      },
    ];
  });
}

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

/**
 * The adapter for the course platform Blackboard: its downloads and its gradebook. Blackboard translates its headers,
 * so they are recognized by their shape.
 */
export const BLACKBOARD: Platform = {
  name: "Blackboard",
  names: { read: parseBlackboardNames, account: /^(.+)_\d{4}(?:-\d\d){5}/ },
  publishingSteps: ({ gradebook, pages }) => [
    gradebook && `In the gradebook, choose "Upload", and ${gradebook}.`,
    pages && `Attach each student's own page from ${pages} to her feedback.`,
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
