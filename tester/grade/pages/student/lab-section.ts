/** The section of a student's page that leads from a lab part's tests to its score. */
import { escape, isolated } from "../../../report/markup";
import { hiddenTitle, isMasked } from "../../hidden-test";
import type { LabGrade, TestGrade } from "../../result";
import type { LabSheet } from "../../sheet";
import { isAwaited } from "./losses";
import { seedsInWords, whySeedsDiffer } from "./seeds";
import { sumTable, type SumRow } from "./sum-table";
import { amountWith } from "./total-table";
import { labAnchor, labsInWords, markFor, NO_GRADE_ANCHOR, testAnchor } from "./words";

/** Returns nothing for a lab part in which no test ran. */
export function labSection(lab: LabGrade, part: LabSheet): string[] {
  if (lab.status !== "graded") return [];
  const rows = [...part.tests.map((test) => testRow(lab, test)), ...closingRows(part)];
  const why = whySeedsDiffer(part.tests);
  return [
    `<section id="${escape(labAnchor(lab.lab))}">
<h2>${escape(labsInWords([lab]))}</h2>
${sumTable("tests", ["test", "seeds"], rows)}${why === undefined ? "" : `\n<p>${why}</p>`}
</section>`,
  ];
}

function testRow(lab: LabGrade, test: TestGrade): SumRow {
  const title = escape(test.hidden && !isMasked(test) ? `${test.title} (${hiddenTitle(lab, test)})` : test.title);
  const anchor = isAwaited(test) ? NO_GRADE_ANCHOR : testAnchor(lab.lab, test);
  const name = test.verdict === "pass" ? title : `<a href="#${escape(anchor)}">${title}</a>`;
  const { mark, sign, word } = markFor(lab, test);
  return {
    kind: "term",
    label: `<span class="verdict"><span class="swatch mark-${mark}">${sign}</span><span>${word}</span></span> <span>${name}</span>`,
    detail: escape(seedsInWords(test)),
    points: test.earned,
    isBound: isAwaited(test),
    of: test.points,
  };
}

function closingRows({ tested, deductions, earned, points: of, certainty }: LabSheet): SumRow[] {
  const score: SumRow = { kind: "sum", label: "Score", ...amountWith(certainty, earned), of };
  if (deductions.length === 0) return [score];
  const changes = deductions.map(({ name, reason, points }): SumRow => ({
    kind: "change",
    label: `<b class="deduction">${escape(name)}:</b> ${isolated(reason)}`,
    points: -points,
  }));
  return [{ kind: "sum", label: "Sum of the tests", points: tested, of }, ...changes, score];
}
