import { documentOf, escape, type PageParts } from "../../report/markup";
import { displayed } from "../../base/text/displayed";
import type { Grade } from "../result";
import type { Student } from "../roster/student";
import { absentSection } from "./sections/absent-section";
import { adjustmentsSection } from "./sections/adjustments-section";
import { causesSection } from "./sections/causes-section";
import { clustersOf, lawsOf } from "./failure-clusters";
import { headlineOf } from "./headline";
import { heatSection } from "./sections/heat-section";
import { leftOutSection } from "./sections/left-out-section";
import { pointsSection } from "./sections/points-section";
import { classDataOf } from "./submission-data";
import { BANNER } from "./student-folder";
import { submissionsSection } from "./sections/submissions-section";
import { columnsOf } from "./test-column";
import { lawsSection, testsSection } from "./sections/tests-section";
import { thoroughnessSection } from "./sections/thoroughness-section";

/** What the class's page depends on besides the grades. */
export interface ClassPageOptions extends PageParts {
  /** A submission's folder, as commands name it; none in a report without names. */
  implOf: (submission: string) => string | undefined;
  /** Anybody may see it. */
  isAnonymous?: boolean;
  /** Who of the roster handed in nothing. A page without names only counts them. */
  absent?: readonly Student[] | undefined;
}

const SECTIONS = {
  points: "Points",
  submissions: "Submissions",
  absent: "Nothing handed in",
  adjustments: "Adjustments",
  heat: "Tests × submissions",
  causes: "Causes",
  tests: "Tests",
  laws: "Laws",
  thoroughness: "Thoroughness",
  "left-out": "Without a verdict",
};

/** report.html: a class at a glance, for its instructor. One file that loads nothing; the submissions' pages lie beside it. */
export function classPage(
  grades: readonly Grade[],
  { script, style, implOf, isAnonymous = false, absent = [] }: ClassPageOptions,
): string {
  const tests = columnsOf(grades);
  const clusters = clustersOf(grades);
  const { title, sentences } = headlineOf(grades, absent.length);
  const sections = [
    ...(grades.length === 0 ? [] : [pointsSection(grades), submissionsSection(grades)]),
    isAnonymous ? "" : absentSection(absent),
    adjustmentsSection(grades),
    heatSection(grades.length, tests),
    causesSection(clusters, { grades, implOf }),
    testsSection(tests),
    lawsSection(lawsOf(grades)),
    // Students see the page without names, and a program could spell a hidden seed with these figures.
    isAnonymous ? "" : thoroughnessSection(grades),
    leftOutSection(grades),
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
  const links = Object.entries(SECTIONS).filter(([id]) => main.includes(`<section id="${id}">`));
  return `<nav aria-label="On this page">${links.map(([id, title]) => `<a href="#${id}">${title}</a>`).join(" ")}</nav>`;
}
