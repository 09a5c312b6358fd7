/** Assembles the class report from its sections. */
import { documentOf, escape, type PageParts } from "../../report/markup";
import { displayed } from "../../base/text/displayed";
import { type Grade, hasTotal } from "../result";
import type { Student } from "../student";
import { absentSection } from "./sections/absent-section";
import { adjustmentsSection } from "./sections/adjustments-section";
import { attentionSection } from "./sections/attention-section";
import { causesSection } from "./sections/causes-section";
import { clustersOf, lawsOf } from "./failure-clusters";
import { goalsSection } from "./sections/goals-section";
import { heatSection } from "./sections/heat-section";
import { leftOutSection } from "./sections/left-out-section";
import { pointsSection } from "./sections/points-section";
import { classDataOf, columnsOf } from "./test-column";
import { BANNER } from "./markup";
import { submissionsSection } from "./sections/submissions-section";
import { lawsSection, testsSection } from "./sections/tests-section";
import { thoroughnessSection } from "./sections/thoroughness-section";
import { nextSection, type FolderFacts } from "./sections/next-section";
import { counted } from "../../base/text/counted";
import { statusOf } from "../formats/grades-csv";
import { medianOf } from "./distribution";
import { hasAllPoints, sheetOf } from "../sheet";
import { rounded } from "../../score/rounded";

export interface ClassPageOptions extends PageParts {
  /** Returns a submission's folder for use in commands, or undefined in an anonymous report. */
  implOf: (submission: string) => string | undefined;
  /** True if the report has no names, so anyone may see it. */
  isAnonymous?: boolean;
  /** The students on the roster who submitted nothing. An anonymous report only counts them. */
  absent?: readonly Student[] | undefined;
  facts?: FolderFacts;
}

const SECTIONS = {
  attention: "Attention",
  points: "Points",
  causes: "Mistakes",
  tests: "Tests",
  laws: "Laws",
  goals: "Not exercised",
  heat: "Heat map",
  submissions: "Submissions",
  "left-out": "Missing results",
  absent: "No submission",
  adjustments: "Adjustments",
  next: "Next step",
};

/**
 * Returns report.html, the instructor's overview. It shows who needs attention, how the points are distributed, what
 * the class got wrong, and what to do next, in that order. The page is self-contained, and links to the submissions'
 * pages.
 */
export function classPage(
  grades: readonly Grade[],
  { script, style, implOf, isAnonymous = false, absent = [], facts = {} }: ClassPageOptions,
): string {
  const tests = columnsOf(grades);
  const clusters = clustersOf(grades);
  const { title, sentences } = headlineOf(grades, absent.length);
  const named = isAnonymous ? [] : absent;
  const histograms = pointsSection(grades);
  const submissions = grades.length === 0 ? "" : submissionsSection(grades);
  // A small class gets no histograms, so the table of submissions moves up to take their place.
  const [distribution, reference] = histograms === "" ? [submissions, ""] : [histograms, submissions];
  const sections = [
    grades.length === 0 ? "" : attentionSection(grades, named),
    distribution,
    causesSection(clusters, { grades, implOf }),
    testsSection(tests),
    lawsSection(lawsOf(grades)),
    heatSection(grades.length, tests),
    goalsSection(grades),
    reference,
    leftOutSection(grades),
    absentSection(named),
    adjustmentsSection(grades),
    // Students may see the anonymous report, and a program could leak a hidden seed through these statistics.
    isAnonymous ? "" : thoroughnessSection(grades),
    isAnonymous ? "" : nextSection(grades, facts),
  ];
  const main = sections.filter((section) => section !== "").join("\n");
  const body = `${isAnonymous ? "" : `${BANNER}\n`}<header>
<h1>${escape(title)}</h1>
<p>${escape(sentences.join(" "))}</p>
${navigation(main)}
</header>
<main>
${main}
</main>`;
  return documentOf({ title, style, script, body, data: displayed(classDataOf(grades, tests, clusters)) });
}

function navigation(main: string): string {
  const placeOf = ([id]: [string, string]): number => main.indexOf(`<section id="${id}">`);
  const links = Object.entries(SECTIONS)
    .filter((each) => placeOf(each) >= 0)
    .sort((a, b) => placeOf(a) - placeOf(b));
  return `<nav aria-label="On this page">${links.map(([id, title]) => `<a href="#${id}">${title}</a>`).join(" ")}</nav>`;
}

/**
 * Returns the title and the summary at the top of the class report.
 *
 * @param absent the number of students who submitted nothing
 */
export function headlineOf(grades: readonly Grade[], absent = 0): { title: string; sentences: string[] } {
  const graded = grades.filter(hasTotal);
  const median = medianOf(graded.map((grade) => sheetOf(grade).earned));
  const said =
    median === undefined ? "no grade yet" : `median ${rounded(median)} of ${sheetOf(grades[0]).points} points`;
  const full = graded.filter((grade) => hasAllPoints(grade) && statusOf(grade) === "graded");
  const sentences = [`${counted(full.length, "submission has", "submissions have")} full points.`];
  const ungraded = grades.length - graded.length;
  if (ungraded > 0) sentences.push(`The median leaves out ${counted(ungraded, "submission")} without a grade.`);
  if (absent > 0) sentences.push(`${counted(absent, "student")} submitted nothing.`);
  return { title: `${counted(grades.length, "submission")}: ${said}`, sentences };
}
