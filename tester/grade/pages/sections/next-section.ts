/**
 * The class report's section "What to do next": the instructor's steps to finish the grading, or to publish the grades.
 */
import { unique } from "../../../base/lists";
import { counted } from "../../../base/text/counted";
import { listed } from "../../../base/text/shown";
import { escape } from "../../../report/markup";
import { UNSUPPORTED_ADVICE } from "../../hand-graded";
import { LEDGER_FILE } from "../../intake/ledger";
import { isGraded, untaken, whyOpen, type Absent, type Grade, isOneOfSeveral, rowProblemsOf } from "../../result";
import { unknownLatenessOf } from "../../students/missing-time";
import { splitByMember } from "../../students/own-grade";
import { section } from "../markup";
import type { ChangeList } from "../../changes/change-list";
import type { History } from "../../changes/history";
import type { Caution } from "../../listener";

/** The facts about a graded folder that its grades don't show. */
export interface FolderFacts {
  /** The name of the gradebook that was filled in, if any. */
  gradebook?: string | undefined;
  /** The shard, such as `2/8`, if the folder has only part of the class. */
  shard?: string | undefined;
  /** The students without a submission about whom the instructor has yet to decide. */
  waiting?: readonly Absent[] | undefined;
  /** The assignment and the date. */
  heading?: string | undefined;
  /** The last list of changes that wasn't empty, and its date. */
  changes?: ChangeList | undefined;
  changedOn?: string | undefined;
  /** The last change of each submission's total. */
  lastChanges?: History["lastChanges"] | undefined;
  /** The instructions for uploading the grades and the pages to the platform, if it is known. */
  stepsBack?: readonly string[] | undefined;
  /** What the command warned about. */
  cautions?: readonly Caution[] | undefined;
  /** Whether there is a roster or a gradebook, so that each submission should have a student. */
  knowsStudents?: boolean | undefined;
}

/** Whether a submission has no student, although nothing else is open about it. */
export function hasNoStudent(grade: Grade): boolean {
  return grade.students === undefined && !grade.isForNobody && whyOpen(grade) === undefined;
}

/** For the class's figures: a submission that matches none of the known students counts for nobody. */
export function withUnmatchedForNobody(grades: readonly Grade[], knowsStudents = false): Grade[] {
  return grades.map((grade) => (knowsStudents && hasNoStudent(grade) ? { ...grade, isForNobody: true } : grade));
}

/** Nothing is published until every submission has a grade, so the steps either finish the grading or publish it. */
export function nextSection(grades: readonly Grade[], facts: FolderFacts): string {
  const unfinished = stepsToFinish(splitByMember(grades), facts);
  const steps = unfinished.length > 0 ? unfinished : stepsToPublish(facts);
  const items = steps.map((step) => `<li>${step}</li>`).join("\n");
  return section("next", "What to do next", steps.length === 1 ? `<p>${steps[0]}</p>` : `<ol>\n${items}\n</ol>`);
}

function stepsToFinish(grades: readonly Grade[], { shard, waiting = [], knowsStudents }: FolderFacts): string[] {
  if (grades.length === 0 && shard === undefined)
    return ["<b>Check the class folder.</b> The grader found no submission in it."];
  const decisions = [
    ...stepsForOpenEntries(grades, waiting.length),
    ...stepsForSeveralSubmissions(grades),
    ...stepsForUnsupportedLabs(grades),
  ];
  const unmatched = knowsStudents ? grades.filter(hasNoStudent).length : 0;
  if (unmatched > 0)
    decisions.push(
      `<b>Match ${counted(unmatched, "submission")} to a student,</b> with <code>--match SUBMISSION=LOGIN</code>. If one isn’t from your class, remove it, or leave out the login.`,
    );
  if (grades.some((grade) => rowProblemsOf(grade).length > 0))
    decisions.push("<b>Correct the rows that can’t be used.</b> The warnings above name each cell.");
  for (const advice of new Set(grades.flatMap((grade) => unknownLatenessOf(grade)?.advice ?? [])))
    decisions.push(`<b>Give the late work its time.</b> ${escape(advice)}`);
  const retried = grades.filter(needsRetry).length;
  if (decisions.length === 0 && retried === 0) return [];
  const why =
    retried === 0
      ? ""
      : ` An error or a test without a verdict left ${counted(retried, "submission")} without a grade.`;
  return [...decisions, `<b>Grade again,</b> into the same folder.${why} The grader runs only what is missing.`];
}

function needsRetry({ labs }: Grade): boolean {
  return !isGraded({ labs: labs.filter(({ isOpen, isUnsupported }) => !isOpen && !isUnsupported) });
}

function stepsForOpenEntries(grades: readonly Grade[], waiting: number): string[] {
  const open = grades.filter((grade) => whyOpen(grade) !== undefined).length;
  const facts = [
    ...(open > 0 ? [`${counted(open, "submission has", "submissions have")} no grade until you do.`] : []),
    ...(waiting > 0
      ? [
          `${counted(waiting, "student waits", "students wait")} for a decision: <a href="#attention">see who, and why</a>.`,
        ]
      : []),
  ];
  if (facts.length === 0) return [];
  return [
    `<b>Settle the open entries.</b> ${facts.join(" ")} <code>${LEDGER_FILE}</code> says what to do for each entry.`,
  ];
}

function stepsForSeveralSubmissions(grades: readonly Grade[]): string[] {
  if (!grades.some(isOneOfSeveral)) return [];
  return [
    `<b>Keep one submission for each student.</b> <code>${LEDGER_FILE}</code> lists the students who have several.`,
  ];
}

function stepsForUnsupportedLabs(grades: readonly Grade[]): string[] {
  const affected = grades.map(untaken).filter((labs) => labs.length > 0);
  if (affected.length === 0) return [];
  const labs = unique(affected.flat()).sort();
  const names = escape(listed(labs));
  const them = labs.length === 1 ? "it" : "them";
  return [
    `<b>Decide about ${labs.length === 1 ? "Lab" : "Labs"} ${names}.</b> raftlab can’t test ${them} in ${counted(affected.length, "submission")}. ${UNSUPPORTED_ADVICE}`,
  ];
}

function stepsToPublish({ gradebook, stepsBack = [], shard }: FolderFacts): string[] {
  if (shard !== undefined)
    return [`<b>Merge the shards</b> with <code>raftlab merge</code>. This folder has only shard ${escape(shard)}.`];
  if (stepsBack.length > 0) return stepsBack.map((step) => escape(step));
  const record =
    gradebook === undefined
      ? "<b>Record the grades</b> from <code>grades.csv</code>. To fill in your platform’s gradebook instead, grade again with <code>--gradebook</code>."
      : `<b>Import <code>${escape(gradebook)}</code></b> into your course platform.`;
  return [record, "<b>Hand out the pages.</b> Give each student only their own folder from <code>students/</code>."];
}
