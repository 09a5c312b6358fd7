/**
 * Assembles the HTML page with one submission's results, for the student or for the instructor. Its numbers come from
 * the score sheet.
 */
import { without } from "../../base/lists";
import { counted } from "../../base/text/counted";
import { DEFAULT_IMPL, implOption, WHERE_TO_RUN } from "../../report/run-commands";
import { renderDocument, escape, isolate, topBar } from "../../report/markup";
import { shortHash } from "../candidate/submission";
import { hasTotal, isOneOfSeveral, noGradeWords, pageNameOf, testsOf, type Grade } from "../result";
import { severalSubmissionsInWords } from "../student";
import { memberGradesOf, recipientsOf } from "../students/own-grade";
import { scalePoints, sheetOf, type GradeSheet } from "../sheet";
import { INSTRUCTOR_TAG, nameMarkup, pageLink, section, visibleName } from "./markup";
import type { FailedTestOptions } from "./feedback/failed-tests";
import { renderAllTests } from "./feedback/all-tests";
import { changeNotice, type DatedChange } from "./feedback/change-notice";
import { labsInWords } from "./feedback/words";
import { lossCards, warningsSection } from "./feedback/losses-section";
import { noGradeSection } from "./feedback/no-grade-section";
import { pointsTable } from "./feedback/points-table";
import { fullLabelOf } from "../students/match/match";

interface StudentPageOptions extends Omit<FailedTestOptions, "impl" | "folder"> {
  /** The grader's copy of the files. Only the instructor's page has it. */
  impl?: string | undefined;
  style: string;
  /** The version of the kit that made the grade. */
  version?: string | undefined;
  /** The assignment's maximum on the platform, if it is known. */
  maximum?: number | undefined;
  /** The changes of the whole class. */
  changes?: readonly DatedChange[] | undefined;
}

const COSTS_LINE = `<p>A cost is in points of the total, before any late penalty or adjustment. If several failures cause a deduction, it is added to the cost of only one.</p>`;

const RULES_LINE = `<p>In your handout, <code>docs/students/running-tests.md</code> explains the points under “How you earn points”, and <code>glossary.md</code> beside it explains words such as seed and safety law.</p>`;

/** The page has no script, and mentions no other student. It shows all of the grade, so see `forStudents`. */
export function renderStudentPage(grade: Grade, options: StudentPageOptions): string {
  const { labs, folder = DEFAULT_IMPL } = grade;
  const { impl = folder } = options;
  const sheet = sheetOf(grade);
  const isInstructor = options.impl !== undefined;
  const { maximum = sheet.points } = options;
  const points = scalePoints(sheet, maximum);
  const scoreText = hasTotal(grade) ? `${points} of ${maximum} points` : noGradeWords(grade);
  const names = namesOf(grade);
  const { cards, linksTo } = lossCards(grade, sheet, { ...options, impl, folder });
  const change = options.changes?.find(
    ({ submission, after }) => submission === pageNameOf(grade) && after === sheet.earned,
  );
  const score = hasTotal(grade) ? `<b>${points}</b> of ${maximum} points` : `<b>${scoreText}</b>`;
  const main = [
    `<div class="title"><h1>${names.map(nameMarkup).join(" and ")}</h1><p class="score">${score}</p>`,
    `<p class="faint">${scaleOf(grade, sheet, maximum)}${summaryOf(grade, cards.length)}</p></div>`,
    ...(change && hasTotal(grade) ? [changeNotice(scaleChange(change, sheet, maximum))] : []),
    ...noGradeSection(grade, { isInstructor }),
    ...(hasTotal(grade) ? attemptsLine(grade, sheet) : []),
    ...otherNotes(grade, sheet).map((note) => `<p>${isolate(note)}</p>`),
    ...(isInstructor ? instructorLines(grade) : []),
    ...cards,
    hasResults(grade)
      ? section("points", "How the points add up", pointsTable(labs, sheet, linksTo, maximum), renderAllTests(labs))
      : "",
    ...warningsSection(labs, impl, folder),
  ];
  const body = `${topBar([labsInWords(labs), isInstructor ? "A student’s page" : "Your grade"], isInstructor ? INSTRUCTOR_TAG : "")}
<main>
${main.join("\n")}
</main>
<footer>
${footerOf(grade, cards.length > 0, options).join("\n")}
</footer>`;
  return renderDocument({ title: `${names.map(visibleName).join(" and ")}: ${scoreText}`, style: options.style, body });
}

function hasResults({ labs }: Grade): boolean {
  return labs.some(({ status }) => status !== "fault");
}

function footerOf(grade: Grade, hasFailures: boolean, { impl, version }: StudentPageOptions): string[] {
  const { submissionHash, folder = DEFAULT_IMPL } = grade;
  const hasPaths = hasFailures && impl === undefined && ![undefined, "."].includes(grade.folder);
  return [
    ...timesLine(grade),
    ...(grade.commit === undefined ? [] : [`<p>The graded commit is <code>${escape(grade.commit)}</code>.</p>`]),
    ...(hasFailures ? [COSTS_LINE] : []),
    ...(submissionHash === "" || !hasResults(grade) ? [] : [hashLine(submissionHash, impl ? undefined : folder)]),
    ...(impl === undefined ? [`<p>${escape(WHERE_TO_RUN)}</p>`] : []),
    ...(hasPaths ? ["<p>Paths start at the top of your repository.</p>"] : []),
    ...versionLine(version),
    ...(hasResults(grade) ? [RULES_LINE] : []),
  ];
}

/** The rest of the page counts in the lab's own points. */
function scaleOf(grade: Grade, { earned, points }: GradeSheet, maximum: number): string {
  return hasTotal(grade) && maximum !== points
    ? `That is ${earned} of ${points} points in the lab, which this page explains. `
    : "";
}

function scaleChange(change: DatedChange, sheet: GradeSheet, maximum: number): DatedChange {
  const before = scalePoints({ ...sheet, earned: change.before!, share: change.before! / sheet.points }, maximum);
  return { ...change, before, after: scalePoints(sheet, maximum) };
}

function summaryOf(grade: Grade, failures: number): string {
  const tests = testsOf(grade);
  const passed = tests.filter(({ verdict }) => verdict === "pass").length;
  const count = tests.length === 0 ? "" : `${passed} of ${counted(tests.length, "test")} passed.`;
  return failures > 1 ? `${count} Start at the top: one mistake often causes several failures.` : count;
}

/** Returns whom the page is for. A submission may be named after someone else. */
function namesOf(grade: Grade): string[] {
  const names = (recipientsOf(grade) ?? []).map(fullLabelOf).filter(Boolean);
  return names.length === 0 ? [grade.submission] : names;
}

function instructorLines(grade: Grade): string[] {
  const { students, submission, timeDispute } = grade;
  const linkTo = (own: Grade): string =>
    `<a href="../../${escape(pageLink(pageNameOf(own)))}">${nameMarkup(namesOf(own)[0])}</a>`;
  return [
    ...memberGradesOf(grade).map((own) => `<p>${linkTo(own)} has a separate grade, with further adjustments.</p>`),
    ...(students === undefined ? [] : [`<p class="faint">The submission is ${nameMarkup(submission)}.</p>`]),
    ...(timeDispute ? [`<p>The time is disputed: ${escape(timeDispute)}.</p>`] : []),
  ];
}

/** Returns the notes, except for those whose facts the page states in another place. */
function otherNotes(grade: Grade, sheet: GradeSheet): string[] {
  const notesElsewhere = [
    ...sheet.corrections.map(({ reason }) => reason),
    ...(isOneOfSeveral(grade)
      ? grade.students!.filter(({ submissions }) => submissions).map(severalSubmissionsInWords)
      : []),
  ];
  return without(grade.notes, notesElsewhere);
}

function timesLine({ times }: Grade): string[] {
  if (times === undefined) return [];
  const [submitted, due] = [times.submitted, times.due].map((time) => escape(timeInWords(time)));
  const push = times.seen && `, the last time that the course fetched your repository without finding it`;
  const seen = times.seen && ` It was found on ${escape(timeInWords(times.seen))}.`;
  return [`<p>The submission counts as made on ${submitted}${push ?? ""}.${seen ?? ""} It was due on ${due}.</p>`];
}

/** "Two of your attempts were tested. The newest has commit 3f2a1c9, from …. Your last one by the deadline has …" */
function attemptsLine({ otherAttempt: other, commit, submissionHash, times }: Grade, { points }: GradeSheet): string[] {
  if (other === undefined) return [];
  const own = { commit, hash: submissionHash, submitted: times?.submitted };
  const [newest, punctual] = (other.isNewer ? [other, own] : [own, other]).map((each) => {
    const name = each.commit ? `commit ${each.commit.slice(0, 7)}` : `hash ${shortHash(each.hash)}`;
    return escape(each.submitted ? `${name}, from ${timeInWords(each.submitted)}` : name);
  });
  const [winner, loser] = other.isNewer ? ["earlier", "newest"] : ["newest", "earlier"];
  const result = other.earned === undefined ? "can’t earn more" : `would earn ${other.earned} of ${points} points`;
  return [
    `<p class="card">Two of your attempts were tested. The newest has ${newest}. Your last one by the deadline has ${punctual}. <b>The ${winner} one counts,</b> and this page is about it. The ${loser} one ${result}.</p>`,
  ];
}

/** Turns `2026-12-07T23:59:59.999-08:00` into `2026-12-07 at 23:59:59 (UTC-08:00)`. */
function timeInWords(time: string): string {
  return time.replace(/T([\d:]+)(?:\.\d+)?Z?(.*)/, " at $1 (UTC$2)");
}

function versionLine(version: string | undefined): string[] {
  if (version === undefined) return [];
  return [`<p>Graded with raftlab ${escape(version)}. Use that version to replay a run.</p>`];
}

/** @param folder where the reader has her own files, unless the page is the instructor's */
function hashLine(hash: string, folder: string | undefined): string {
  const check =
    folder === undefined
      ? ""
      : ` Run <code>npx --no-install raftlab submit-check${escape(implOption(folder))}</code> to see the hash of your files.`;
  return `<p>The graded files have the hash <code>${escape(shortHash(hash))}</code>.${check}</p>`;
}
