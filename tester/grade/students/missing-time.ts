/** Withholds a total if a late penalty applies, and the inputs don't say how late the work is. */
import { isWithheld, rowProblemsOf, type Doubt, type Grade } from "../result";
import { hasSetTotal } from "../hand-graded";
import { sheetOf } from "../sheet";
import { UNREACHABLE_ADVICE } from "../platforms/downloaded/downloaded";

const WAIVER_ADVICE = "To charge a student no penalty, add 0 points with a reason in adjustments.csv.";

/** The reasons why late days are unknown, by the `source` of their doubt. The student reads `why`. */
const UNKNOWN_LATENESS = {
  flag: {
    why: "The platform flags this submission as late, but the grader doesn’t know when it was made.",
    clause: "flagged as late, without a time",
    heading: "their work is flagged as late, and has no time",
    advice: `Enter each time in the roster's column "submitted", and grade the class again. Beside --gradebook, a --roster with "login" and "submitted" for just these students is enough. ${WAIVER_ADVICE}`,
  },
  "no times": {
    why: "Late work costs points, but the grader doesn’t know when this submission was made.",
    clause: "a late penalty, but no times",
    heading: "late work costs points, and nothing says who was late",
    advice:
      'Enter the time of each late submission in the roster\'s column "submitted", and grade the class again. If all these files came on time, add --on-time. A clone has no time of its own: see docs/instructors/rosters.md.',
  },
  gap: {
    why: "The course didn’t fetch your repository for a while, so it doesn’t know whether this push was late, or how late.",
    clause: "the fetches don't give the late days",
    heading: "their repository wasn't fetched often enough to give their late days",
    advice:
      'Look up each push on your git server, enter its time in the roster\'s column "submitted", and grade the class again. To charge only the late days that are certain, add --on-time.',
  },
  repository: {
    why: "The course hasn’t fetched your repository lately, so it may have newer work.",
    clause: "the repository may have newer work",
    heading: "the last fetch of their repository failed, or was before their deadline",
    advice: UNREACHABLE_ADVICE,
  },
  zone: {
    why: "Whether this submission is late depends on the course’s time zone, which the grader doesn’t know.",
    clause: "the late days depend on the time zone",
    heading: "their late days depend on the time zone, and the times in your files aren't in this machine's",
    advice:
      'Set grading.late.timeZone in raftlab.config.ts, as in "America/Chicago", or add --time-zone, and grade the class again.',
  },
};

/** The doubts that a grade may have although it has a time. */
const LASTING = ["repository", "gap", "zone"] as const;

export type UnknownLateness = keyof typeof UNKNOWN_LATENESS;

export function latenessDoubt(source: UnknownLateness): Doubt {
  return { about: "late days", source, text: UNKNOWN_LATENESS[source].why };
}

function sourceIn({ doubts = [], times }: Grade): UnknownLateness | undefined {
  const sources = doubts.map(({ source }) => source);
  const lasting = LASTING.find((each) => sources.includes(each));
  if (lasting !== undefined) return lasting;
  return times === undefined ? (["flag", "no times"] as const).find((each) => sources.includes(each)) : undefined;
}

/** Releases the total if the penalty can't matter, or if an adjustment waives it. */
export function withWaiver(withDoubts: Grade): Grade {
  const { doubts = [], ...grade } = withDoubts;
  const source = sourceIn(withDoubts);
  // Work with a time is charged for it, so only a total ends the doubts about it.
  const isExempt = (source === "flag" || source === "no times" ? hasWaiver : hasSetTotal)(grade);
  // Under the other doubts, a 0 may be that of a late push over punctual work.
  const isZero = (source === "flag" || source === "zone") && sheetOf({ labs: grade.labs }).earned === 0;
  const isSettled = isExempt || isZero;
  const late = source === undefined ? [] : [{ ...latenessDoubt(source), ...(isSettled && { isSettled }) }];
  const all = [...late, ...rowProblemsOf({ doubts })];
  return all.length === 0 ? grade : { ...grade, doubts: all };
}

/** If the total waits because the late days are unknown, returns the words for that. */
export function unknownLatenessOf({ doubts = [] }: Grade): (typeof UNKNOWN_LATENESS)[UnknownLateness] | undefined {
  const others = doubts.filter((each) => rowProblemsOf({ doubts: [each] }).length === 0);
  if (!isWithheld({ doubts: others })) return undefined;
  const sources = others.map(({ source }) => source);
  return UNKNOWN_LATENESS[([...LASTING, "no times"] as const).find((each) => sources.includes(each)) ?? "flag"];
}

export function hasWaiver({ adjustments = [] }: Grade): boolean {
  return adjustments.some(({ kind, points }) => kind === "total" || points === 0);
}

/** Whether an adjustment takes the place of a late penalty. */
export function isWaived(grade: Grade): boolean {
  const { lateness, doubts = [] } = grade;
  return lateness?.percent ? hasSetTotal(grade) : hasWaiver(grade) && doubts.some(({ source }) => source === "flag");
}
