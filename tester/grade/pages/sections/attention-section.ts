/** The class report's section on the students who need the instructor's attention, and why. */
import { displayStatusOf } from "../../hand-graded";
import { escape, isolate, table } from "../../../report/markup";
import { isRounding } from "../../../score/scale";
import {
  hasTotal,
  isGraded,
  isOneOfSeveral,
  isWithheld,
  pageNameOf,
  rowProblemsOf,
  testsOf,
  untaken,
  whyOpen,
  type Grade,
} from "../../result";
import type { Student } from "../../student";
import { faint, nameLink, section } from "../markup";
import { sheetOf, deductionsOf } from "../../sheet";
import { cell, headCells, tableRow } from "./section";
import { labelOf } from "../../students/match/match";
import { recipientsOf, splitByMember } from "../../students/own-grade";
import { shownLine } from "../../../base/text/shown";
import type { Caution } from "../../listener";
import { hasNoStudent, type FolderFacts } from "./next-section";

interface Concern {
  title: string;
  /** Markup that explains the title, or says what to do. */
  advice: string;
  applies: (grade: Grade, facts: FolderFacts) => boolean;
}

const DETAILS = '<a href="#left-out">Details</a>';

/** The most urgent concern comes first. A submission is listed only under the first one that applies. */
const CONCERNS: readonly Concern[] = [
  {
    title: "Open",
    advice: `The files can’t be read, or it is unclear which count or whose they are. ${DETAILS}`,
    applies: (grade) => whyOpen(grade) !== undefined,
  },
  {
    title: "No student",
    advice: "The grade reaches nobody. Add <code>--match SUBMISSION=LOGIN</code>, and grade again.",
    applies: (grade, { knowsStudents = false }) => knowsStudents && hasNoStudent(grade),
  },
  {
    title: "No grade",
    advice: `raftlab can’t test a lab part, so grading again won’t help. ${DETAILS}`,
    applies: (grade) => untaken(grade).length > 0,
  },
  {
    title: "No grade yet",
    advice: `Run the same command again. ${DETAILS}`,
    applies: (grade) => !isGraded(grade),
  },
  {
    title: "Several submissions",
    advice: "Remove the ones that don’t count, and grade again.",
    applies: isOneOfSeveral,
  },
  {
    title: "Unusable row",
    advice: "The warnings below name the cell to correct.",
    applies: (grade) => rowProblemsOf(grade).length > 0,
  },
  {
    title: "Late days unknown",
    advice: "The penalty is unknown until the time and its zone are known.",
    applies: isWithheld,
  },
  {
    title: "Rejected",
    advice: `The tests of at least one lab part couldn’t run. ${DETAILS}`,
    applies: ({ labs }) => labs.some((lab) => displayStatusOf(lab) === "rejected"),
  },
  {
    title: "Not repeatable",
    advice: `The same run gave two different results. ${DETAILS}`,
    applies: (grade) => testsOf(grade).some((test) => test.isUnrepeatable),
  },
  {
    title: "Less than half the points",
    advice: "Each name links to the student’s failures.",
    applies: (grade) => sheetOf(grade).earned < sheetOf(grade).points / 2,
  },
  {
    title: "Deductions",
    advice: "Has at least half the points, but lost more than those of the failed tests.",
    applies: ({ labs }) => labs.some((lab) => !deductionsOf(lab).every(isRounding)),
  },
];

/** Longer lists of names are collapsed after this many. */
const NAMES_SHOWN = 8;

/** A longer list of warnings, or of one warning's details, starts collapsed. */
const EXPANDED_WARNINGS_MAX = 20;

const HEAD = headCells(["why", "who"]);

/** @param absent the students who submitted nothing, if the page may name them */
export function attentionSection(
  grades: readonly Grade[],
  absent: readonly Student[],
  facts: FolderFacts = {},
): string {
  const totals = splitByMember(grades).map((grade) => ({ grade, earned: sheetOf(grade).earned }));
  const lowestFirst = totals.sort((a, b) => a.earned - b.earned).map(({ grade }) => grade);
  const byConcern = Map.groupBy(lowestFirst, (grade) => CONCERNS.find(({ applies }) => applies(grade, facts)));
  const rows = CONCERNS.flatMap((concern) => rowOf(concern, (byConcern.get(concern) ?? []).map(nameWithPoints)));
  const missing = rowOf(
    { title: "No submission", advice: 'On the roster, but submitted nothing. <a href="#absent">Details</a>' },
    absent.map((student) => isolate(labelOf(student))),
  );
  const waiting = rowOf(
    { title: "Waiting for a decision", advice: "No submission counts for them yet." },
    (facts.waiting ?? []).map((student) => `${isolate(labelOf(student))} ${faint(`(${shownLine(student.open!)})`)}`),
  );
  const all = [...waiting, ...rows, ...missing];
  const none = "<p>Every submission has a grade, and at least half the points.</p>";
  return section(
    "attention",
    `Who needs your attention${facts.heading === undefined ? "" : ` <small>in ${escape(facts.heading)}</small>`}`,
    all.length === 0 ? none : table('class="lines attention"', HEAD, all),
    ...cautionList(facts.cautions ?? []),
  );
}

function cautionList(cautions: readonly Caution[]): string[] {
  if (cautions.length === 0) return [];
  const textOf = (sentence: string): string => escape(shownLine(sentence));
  const items = cautions.map(([first, ...details]) => {
    const more = details.map((each) => `<li>${textOf(each)}</li>`).join("");
    if (details.length > EXPANDED_WARNINGS_MAX)
      return `<li><details><summary>${textOf(first)}</summary><ul>${more}</ul></details></li>`;
    return `<li>${textOf(first)}${more && `<ul>${more}</ul>`}</li>`;
  });
  return [
    `<details class="cautions"${cautions.length <= EXPANDED_WARNINGS_MAX ? " open" : ""}>
<summary><b>What the command warned about: ${cautions.length}</b></summary>
<ul>
${items.join("\n")}
</ul>
</details>`,
  ];
}

function nameWithPoints(grade: Grade): string {
  const points = hasTotal(grade) ? `&nbsp;<span class="faint">(${sheetOf(grade).earned})</span>` : "";
  // A submission may be named after someone else.
  const others = (recipientsOf(grade) ?? []).filter(
    ({ name, id, login }) => ![name, id, login].includes(grade.submission),
  );
  const names = others.map(labelOf).filter(Boolean).join(" and ");
  return `<span class="entry">${nameLink(grade.submission, pageNameOf(grade))}${names && ` ${faint(shownLine(names))}`}${points}</span>`;
}

function rowOf({ title, advice }: Omit<Concern, "applies">, names: readonly string[]): string[] {
  if (names.length === 0) return [];
  const rest = names.slice(NAMES_SHOWN);
  const more = rest.length === 0 ? "" : `<details><summary>${rest.length} more</summary>${rest.join(", ")}</details>`;
  const who = `${names.slice(0, NAMES_SHOWN).join(", ")}${more}`;
  return [tableRow(`<th scope="row">${title}: ${names.length}</th>`, cell(`${who}<small>${advice}</small>`))];
}
