/** Generates the text of docs/instructors/trust.md from the evidence. */
import { table, thousands } from "../bank/markdown";
import { boundText, upperBound } from "./bound";
import { classText, walksText } from "./class";
import {
  ERROR_NAMES,
  ERRORS,
  EVIDENCE_FILE,
  readReportedBugs,
  TOLERATED,
  type Evidence,
  type Origin,
  type PointsEvidence,
  type WalksEvidence,
  WALKS_FILE,
} from "./evidence";
import { headline } from "./headline";
import { EDITS, STEADY_POINTS } from "./points";
import { describeUnseenWork } from "./unseen";

export const PAGE_FILE = "docs/instructors/trust.md";

/** The maximum number of defects that the page lists. The evidence file has all of them. */
const DEFECTS_SHOWN = 5;

const COMMIT_DIGITS = 9;

export function defectsIn({ findings }: Pick<Evidence, "findings">): string[] {
  return ERROR_NAMES.filter((name) => !TOLERATED.includes(name)).flatMap((name) =>
    findings[name].cases.map((text) => `${ERRORS[name]}: ${text}`),
  );
}

/** Returns a table row for each kind of error: its name, how often it happened, and the upper bound on its rate. */
export function rowsOf({ findings }: Pick<Evidence, "findings">): string[][] {
  return ERROR_NAMES.map((name) => {
    const { trials, cases } = findings[name];
    if (trials === 0) return [ERRORS[name], "not run", "unknown"];
    return [
      ERRORS[name],
      `${thousands(cases.length)} of ${thousands(trials)}`,
      boundText(upperBound(cases.length, trials)),
    ];
  });
}

function defectsText(evidence: Evidence): string {
  const all = defectsIn(evidence);
  const more = all.length > DEFECTS_SHOWN ? [`${all.length - DEFECTS_SHOWN} more`] : [];
  const lines = [...all.slice(0, DEFECTS_SHOWN), ...more].map((line) => `- ${line}\n`);
  return `\`${EVIDENCE_FILE}\` names the run or program behind each error${all.length === 0 ? ".\n" : `. Each of these is a defect of the kit, or of a program that the bank called correct:\n\n${lines.join("")}`}`;
}

/** Returns a table row for each figure about points: its name, the count, and the percentage. */
export function pointsRowsOf({ programs, steady, tied, fixes, raised, lowered }: PointsEvidence): string[][] {
  const row = (name: string, count: number, of: number): string[] =>
    of === 0 ? [name, "not run", "unknown"] : [name, `${count} of ${of}`, `${Math.round((100 * count) / of)} %`];
  return [
    row(`Steady: ${EDITS} harmless edits move a buggy program by at most ${STEADY_POINTS} points`, steady, programs),
    row("Rewarding: fixing one of two bugs raises the points", raised, fixes),
    row("Fixing one of two bugs lowers the points", lowered, fixes),
    row("Largest group of buggy programs with the same score", tied, programs),
  ];
}

function describeOrigin({ kit, checkout }: Origin): string {
  if (checkout === null) return `a copy of raftlab without git, whose hash is \`${kit}\``;
  const commit = `commit \`${checkout.commit.slice(0, COMMIT_DIGITS)}\``;
  return checkout.hasChanges ? `${commit} with uncommitted changes` : commit;
}

function describeCoverage({ labs }: Evidence): string {
  const omitted = Object.keys(labs).filter((lab) => labs[lab].grades === 0);
  return omitted.length === 0 ? "every lab part" : `every lab part except ${omitted.join(", ").toUpperCase()}`;
}

export function trustPage(evidence: Evidence, points: PointsEvidence, walks: WalksEvidence): string {
  const { bank, correctPrograms } = evidence;
  const bugs = readReportedBugs();
  const origins = new Set([evidence, walks, points].map(describeOrigin));
  const grades = Object.values(evidence.labs).map((each) => each.grades);
  return `# How far you can trust the tests

A tester can pass a buggy program, or fail a correct one. ${headline(bugs, walks)}
Expect them to miss many bugs that only slow a cluster or enlarge its messages.

${describeUnseenWork(bugs)}

## On the bank

The tests were improved until they caught [the bank's](../internals/bank.md) bugs, so the rest of this page says little about other bugs. \`make trust\` measures ${describeCoverage(evidence)}, and generates this page.
It omits Go, the sandbox, and settings other than the defaults. These figures are from ${[...origins].join(" and ")}.

The bank has ${thousands(bank.wrong)} buggy programs, ${bank.correct} correct ones, and ${bank.fakes} fakes, which only imitate a protocol. The samples skip ${bank.indistinguishable} bugs
that no test can detect. All programs are written by a language model, and none by a student.

${table(["Error", "Observed", "Upper bound (95 %)"], rowsOf(evidence))}

${defectsText(evidence)}
- **Samples.** Programs are graded in a fixed pseudo-random order until the time runs out, with salts that weren't used to tune the tests. ${correctPrograms} correct programs ran, and each lab part got ${Math.min(...grades)} to ${Math.max(...grades)} of their grades. Programs that are slow by design skip the tests of speed.
- **Undeserved points** are those for tests that a fake doesn't really satisfy.
- **Bounds** are one-sided Clopper-Pearson bounds. They assume independent trials, and programs like the bank's.
- **The diagnosis** never changes a grade. A fix to it keeps these salts, so its figure can be too low. **The oracle** is [an independent check](../internals/bank.md#the-tools) of Raft's safety. It skips Labs 1, 5 and 6.

## False verdicts in a class

Rare errors need a larger sample. ${walksText(walks)}
\`${WALKS_FILE}\` has the results.

${classText(evidence, walks)}

## Points

${table(["Figure", "Observed", "Share"], pointsRowsOf(points))}

An edit of the code draws new seeds. Each program gets [points](how-grades-work.md) in its bug's lab part, and each program with two bugs gives two fixes. The tests were tuned on the bank, so other programs may score less steadily.
`;
}
