/** Assembles the class report, the HTML page that gives the instructor an overview of all grades, from its sections. */
import { renderDocument, escape, topBar, type PageParts } from "../../report/markup";
import { counted } from "../../base/text/counted";
import { escapeDeep } from "../../base/text/displayed";
import { type Grade, hasTotal } from "../result";
import type { Student } from "../student";
import { absentSection, goalsSection, leftOutSection } from "./sections/left-out-section";
import { adjustmentsSection, submissionsSection } from "./sections/submissions-section";
import { attentionSection } from "./sections/attention-section";
import { changesSection } from "./sections/changes-section";
import { causesSection } from "./sections/causes-section";
import { failoversSection } from "./sections/failovers-section";
import { clusterFailures } from "./failure-clusters";
import { heatSection, lawsSection, testsSection } from "./sections/tests-section";
import { warningsSection } from "./sections/warnings-section";
import { labPointsSection, pointsSection } from "./sections/points-section";
import { buildClassData, buildTestColumns } from "./test-column";
import { INSTRUCTOR_TAG } from "./markup";
import { labsInWords } from "./feedback/words";
import { thoroughnessSection } from "./sections/thoroughness-section";
import { nextSection, withUnmatchedForNobody, type FolderFacts } from "./sections/next-section";
import { splitByMember } from "../students/own-grade";
import { medianOf } from "../../base/median";
import { hasAllPoints, sheetOf } from "../sheet";
import { roundPoints } from "../../score/round-points";

interface ClassPageOptions extends PageParts {
  /** Returns a submission's folder for use in commands, or undefined in an anonymous report. */
  implOf: (submission: string) => string | undefined;
  /** True if the report has no names, so anyone may see it. */
  isAnonymous?: boolean;
  /** The students on the roster who submitted nothing. An anonymous report only counts them. */
  absent?: readonly Student[] | undefined;
  facts?: FolderFacts;
}

/** A section without markup is left out. One without a label gets no link in the navigation. */
type PageSection = [id: string, label: string, markup: string];

/**
 * Returns report.html, the instructor's overview. It leads with what has changed, how the points are
 * distributed, what the class got wrong, and who needs attention. The page is self-contained, and links to
 * the submissions' pages.
 */
export function renderClassPage(
  grades: readonly Grade[],
  { script, style, implOf, isAnonymous = false, absent = [], facts = {} }: ClassPageOptions,
): string {
  const { waiting = [] } = facts;
  const tests = buildTestColumns(grades);
  const clusters = clusterFailures(grades);
  const withOwners = withUnmatchedForNobody(grades, facts.knowsStudents);
  const { title, sentences } = headlineOf(withOwners, absent.length, waiting.length);
  const namedAbsentees = isAnonymous ? [] : absent;
  const ofStudents = withOwners.filter(({ isForNobody }) => !isForNobody);
  const lead = [
    facts.changes === undefined ? "" : changesSection(facts.changes, facts.changedOn),
    pointsSection(splitByMember(ofStudents)),
    causesSection(clusters, { grades, implOf }),
    grades.length === 0 ? "" : attentionSection(grades, namedAbsentees, facts),
  ];
  const all: PageSection[] = [
    ["next", "", isAnonymous ? "" : nextSection(grades, facts)],
    ["submissions", "Submissions", grades.length === 0 ? "" : submissionsSection(withOwners, namedAbsentees, waiting)],
    ["failovers", "Failovers", failoversSection(ofStudents)],
    ["labs", "Lab parts", labPointsSection(splitByMember(ofStudents))],
    ["tests", "Tests", testsSection(tests)],
    ["laws", "Laws", lawsSection(grades)],
    ["heat", "Heat map", heatSection(grades.length, tests)],
    ["warnings", "Warnings", warningsSection(grades)],
    ["goals", "Not exercised", goalsSection(grades)],
    ["left-out", "Missing results", leftOutSection(grades)],
    ["absent", "No submission", absentSection(namedAbsentees)],
    ["adjustments", "Adjustments", adjustmentsSection(grades)],
    // Students may see the anonymous report, and a program could write into these statistics.
    ["thoroughness", "", isAnonymous ? "" : thoroughnessSection(grades)],
  ];
  const sections = all.filter(([, , markup]) => markup !== "");
  const links = sections.flatMap(([id, label]) => (label === "" ? [] : `<a href="#${id}">${label}</a>`));
  const main = sections.map(([, , markup]) => markup).join("\n");
  const crumbs = [...(grades.length === 0 ? [] : [labsInWords(grades[0].labs)]), "Class report"];
  const body = `${topBar(crumbs, isAnonymous ? "" : INSTRUCTOR_TAG)}
<main>
<div class="title"><h1>${escape(title)}</h1><p class="faint">${escape(sentences.join(" "))}</p></div>
<div class="lead">
${lead.join("\n")}
</div>
<nav aria-label="On this page">${links.join(" ")}</nav>
${main}
</main>`;
  return renderDocument({ title, style, script, body, data: escapeDeep(buildClassData(grades, tests, clusters)) });
}

/**
 * Returns the title and the summary at the top of the class report.
 *
 * @param absent the number of students who submitted nothing
 * @param waiting the number of those who may own a submission that isn't matched yet
 */
export function headlineOf(grades: readonly Grade[], absent = 0, waiting = 0): { title: string; sentences: string[] } {
  const ofStudents = grades.filter(({ isForNobody }) => !isForNobody);
  const received = splitByMember(ofStudents);
  const graded = received.filter(hasTotal);
  const median = medianOf(graded.map((grade) => sheetOf(grade).earned));
  const title =
    median === undefined
      ? "No grade yet"
      : `The median is ${roundPoints(median)} of ${sheetOf(grades[0]).points} points`;
  const full = graded.filter(hasAllPoints);
  const sentences = [`${counted(grades.length, "submission")}.`, `${counted(full.length, "has", "have")} full points.`];
  const ungraded = received.length - graded.length;
  const unowned = grades.length - ofStudents.length;
  const leftOut = [
    ...(ungraded > 0 ? [`${counted(ungraded, "submission")} without a grade`] : []),
    ...(unowned > 0 ? [`${counted(unowned, "submission that counts", "submissions that count")} for nobody`] : []),
  ];
  const members = received.filter(({ member }) => member).length;
  if (members > 0)
    sentences.push(
      `${counted(members, "team member counts", "team members count")} separately, because of an adjustment.`,
    );
  if (leftOut.length > 0) sentences.push(`The median leaves out ${leftOut.join(", and ")}.`);
  if (absent > 0) sentences.push(`${counted(absent, "student")} submitted nothing.`);
  if (waiting > 0) sentences.push(`${counted(waiting, "student waits", "students wait")} for your decision.`);
  return { title, sentences };
}
