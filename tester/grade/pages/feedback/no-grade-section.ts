/**
 * The section of a student's page that says why there is no grade, and what happens next. A lab part's own `because`
 * may name other students, hidden tests or paths of the grader's machine, so students get fixed sentences instead. The
 * exception is the reason why the kit can't test their code, which they can often fix.
 */
import { groupsBy, unique } from "../../../base/lists";
import { listFew } from "../../../base/text/few";
import { escape, isolate } from "../../../report/markup";
import type { OpenKind } from "../../candidate/staged-submission";
import {
  hasTotal,
  isOneOfSeveral,
  noGradeWords,
  rowProblemsOf,
  type Grade,
  type LabGrade,
  isPending,
} from "../../result";
import { hasOutdatedTotal } from "../../students/adjustments/totals";
import { unknownLatenessOf } from "../../students/missing-time";
import { labsInWords, NO_GRADE_ANCHOR } from "./words";
import { section } from "../markup";

/** Both fields are markup. */
interface Cause {
  why: string;
  next: string;
}

const GRADES_AGAIN = "The instructor will run the grader again. You don’t need to do anything.";

const CORRECT_UPLOAD =
  "Correct that, check your files with <code>npx --no-install raftlab submit-check</code>, and submit again. If you can’t, tell the instructor.";

const OPEN_CAUSES: Readonly<Record<OpenKind, Cause>> = {
  unreadable: {
    why: "The grader couldn’t read your upload, or couldn’t pick out the source files in it.",
    next: "The instructor will look at it, and may ask you for your files. Run <code>npx --no-install raftlab submit-check</code> on them first.",
  },
  files: {
    why: "It is unclear which of the files that you uploaded should be graded.",
    next: "The instructor will choose the files, and then grade them. Tell the instructor which ones you meant.",
  },
  attempts: {
    why: "You may have uploaded more than one version, and it is unclear which is the newest.",
    next: "The instructor will choose one, and then grade it. Tell the instructor which one you meant.",
  },
  author: {
    why: "The grader can’t tell for sure which upload is yours.",
    next: "The instructor will match the uploads with their authors, and then grade yours.",
  },
  "lab parts": { why: "It is unclear which lab parts this assignment is for.", next: GRADES_AGAIN },
};

/** For a grade that doesn't say in which way its submission is open. */
const UNKNOWN_OPEN_CAUSE: Cause = {
  why: "It is unclear which files should be graded.",
  next: "The instructor will settle that, and then grade them.",
};

const SEVERAL_SUBMISSIONS: Cause = {
  why: "You have several submissions, and only one can count.",
  next: "The instructor will choose one. Tell the instructor which one you meant.",
};

const ENTERS_TIME = "The instructor will enter what is missing. You don’t need to do anything.";

const UNUSABLE_ROW: Cause = {
  why: "The grader can’t read your entry in one of the course’s tables.",
  next: "The instructor will correct it. You don’t need to do anything.",
};

const OUTDATED_TOTAL: Cause = {
  why: "The instructor set your total before this submission was tested.",
  next: "The instructor will decide whether that total still holds. You don’t need to do anything.",
};

const TESTS_SHOWN = 5;

/** Returns nothing if there is a grade. The instructor also gets the lab parts' own reasons. */
export function noGradeSection(grade: Grade, reader: { isInstructor: boolean }): string[] {
  if (hasTotal(grade)) return [];
  const late = unknownLatenessOf(grade);
  const causes = [
    ...faultCauses(grade.labs),
    ...noVerdictCauses(grade.labs),
    ...(isOneOfSeveral(grade) ? [SEVERAL_SUBMISSIONS] : []),
    ...(late ? [{ why: escape(late.why), next: ENTERS_TIME }] : []),
    ...(rowProblemsOf(grade).length > 0 ? [hasOutdatedTotal(grade) ? OUTDATED_TOTAL : UNUSABLE_ROW] : []),
  ];
  const paragraphs = [...Map.groupBy(causes, ({ next }) => next)].flatMap(([next, same]) => [
    ...same.map(({ why }) => `<p>${why}</p>`),
    `<p><b>What happens next:</b> ${next}</p>`,
  ]);
  const reasons = reader.isInstructor ? instructorOnlyReasons(grade.labs) : [];
  return [section(NO_GRADE_ANCHOR, `Why there is ${noGradeWords(grade)}`, ...paragraphs, ...reasons)];
}

function faultCauses(labs: readonly LabGrade[]): Cause[] {
  const open = labs.find(({ isOpen }) => isOpen);
  if (open?.objection !== undefined) return [{ why: isolate(open.objection), next: CORRECT_UPLOAD }];
  if (open !== undefined) return [open.openKind === undefined ? UNKNOWN_OPEN_CAUSE : OPEN_CAUSES[open.openKind]];
  const faults = labs.filter(({ status }) => status === "fault");
  return groupsBy(faults, ({ isUnsupported }) => isUnsupported).map((same) => {
    const names = escape(labsInWords(same));
    return same[0].isUnsupported
      ? {
          why: [`raftlab can’t test ${names} in this submission.`, ...reasonsOf(same.filter(hasPublicReason))].join(
            " ",
          ),
          next: "Grading the same files again won’t help. Ask the instructor whether to fix and resubmit them, or how they will be graded.",
        }
      : { why: `The grader or its machine had an error, so it couldn’t grade ${names}.`, next: GRADES_AGAIN };
  });
}

/**
 * Returns a cause for each reason why tests have no verdict. The kit writes these reasons, and a masked test has none.
 */
function noVerdictCauses(labs: readonly LabGrade[]): Cause[] {
  const all = labs.flatMap((lab) =>
    lab.tests.filter(isPending).map(({ title, reason }) => ({ name: `“${title}” (${labsInWords([lab])})`, reason })),
  );
  return [...Map.groupBy(all, ({ reason }) => reason)].map(([reason, same]) => {
    const names = same.map(({ name }) => escape(name));
    const [subject, verb] = same.length === 1 ? ["The test", "has"] : ["The tests", "have"];
    const because = reason === undefined ? "" : ` ${isolate(asSentence(reason))}`;
    return {
      why: `${subject} ${listFew(names, TESTS_SHOWN)} ${verb} no verdict.${because}`,
      next: GRADES_AGAIN,
    };
  });
}

function asSentence(text: string): string {
  return text.replace(/^[a-z]/, (first) => first.toUpperCase()).replace(/[^.!?]$/, "$&.");
}

/**
 * Whether the student may see why the kit can't test this lab part. With `isInDoubt`, the reason would reveal a failed
 * run, which the course may withhold. The other reasons come from the student's files alone.
 */
function hasPublicReason({ isUnsupported, hasHiddenTests, isInDoubt }: LabGrade): boolean {
  return isUnsupported === true && !hasHiddenTests && !isInDoubt;
}

/** Returns the distinct reasons, as markup. */
function reasonsOf(labs: readonly LabGrade[]): string[] {
  return unique(labs.flatMap(({ because }) => because ?? [])).map((reason) => isolate(reason));
}

function instructorOnlyReasons(labs: readonly LabGrade[]): string[] {
  const faults = labs.filter((lab) => lab.status === "fault" && !hasPublicReason(lab));
  return reasonsOf(faults).map((reason) => `<p><b>For the instructor:</b> ${reason}</p>`);
}
