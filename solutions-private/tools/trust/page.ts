/** Generates the text of docs/instructors/trust.md from the evidence. */
import { table, thousands } from "../bank/markdown";
import { boundText, upperBound } from "./bound";
import {
  ERROR_NAMES,
  ERRORS,
  EVIDENCE_FILE,
  type Evidence,
  type FirstSight,
  type Origin,
  type PointsEvidence,
} from "./evidence";
import { SALTS, STEADY_POINTS } from "./points";

export const PAGE_FILE = "docs/instructors/trust.md";

/** The maximum number of defects that the page lists. The evidence file has all of them. */
const DEFECTS_SHOWN = 5;

const COMMIT_DIGITS = 9;

export function defectsIn({ findings }: Pick<Evidence, "findings">): string[] {
  return ERROR_NAMES.flatMap((name) => findings[name].cases.map((text) => `${ERRORS[name]}: ${text}`));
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
  return `\`${EVIDENCE_FILE}\` has these counts, and names any run or program behind an error${all.length === 0 ? ".\n" : `. These are defects of the kit:\n\n${lines.join("")}`}`;
}

function firstSightText({ method, sets }: FirstSight): string {
  const rows = sets.map(({ language, about, bugs, caught }) => [
    language,
    about,
    `**${caught} of ${bugs} (${Math.round((100 * caught) / bugs)} %)**`,
    boundText(upperBound(bugs - caught, bugs)),
  ]);
  return `The tests were improved until they caught the bank's bugs, so the first table says little about new bugs. These are new:

${table(["Language", "Bugs", "Caught", "Missed at most (95 %)"], rows)}

${method.map((line) => `- ${line}`).join("\n")}`;
}

/** Returns a table row for each figure about points: its name, the count, and the percentage. */
export function pointsRowsOf({ programs, steady, tied, fixes, raised, lowered }: PointsEvidence): string[][] {
  const row = (name: string, count: number, of: number): string[] =>
    of === 0 ? [name, "not run", "unknown"] : [name, `${count} of ${of}`, `${Math.round((100 * count) / of)} %`];
  return [
    row(`Steady: ${SALTS} salts move a buggy program by at most ${STEADY_POINTS} points`, steady, programs),
    row("Rewarding: fixing one of two bugs raises the points", raised, fixes),
    row("Fixing one of two bugs lowers the points", lowered, fixes),
    row("Largest group of buggy programs with the same score", tied, programs),
  ];
}

function describeOrigin({ kit, checkout }: Origin): string {
  if (checkout === undefined) return `the version of raftlab whose hash is \`${kit}\``;
  if (checkout === null) return `a copy of raftlab without git, whose hash is \`${kit}\``;
  const commit = `commit \`${checkout.commit.slice(0, COMMIT_DIGITS)}\``;
  return checkout.hasChanges ? `${commit} with uncommitted changes` : commit;
}

export function trustPage(evidence: Evidence, firstSight: FirstSight, points: PointsEvidence): string {
  const { day, minutes, bank, correctPrograms } = evidence;
  return `# How far you can trust the tests

A tester can make two kinds of mistakes: it can pass a buggy program, and it can fail a correct one. \`make trust\` measures both, and
generates this page.

It uses [a bank of programs](../internals/bank.md) for Raft, its dialects, Viewstamped Replication and Multi-Paxos. The bank has
${thousands(bank.wrong)} buggy programs, ${bank.correct} correct ones, and ${bank.fakes} fakes, which only imitate a protocol. Of the buggy programs, ${bank.indistinguishable} are skipped, because
no test can tell them from correct ones. All programs are model-written (by a language model), and none comes from a student.

## Results

The measurement took ${minutes} ${minutes === 1 ? "minute" : "minutes"} and finished on ${day}. It used ${describeOrigin(evidence)}.
The figures stay valid for later commits, until runs or verdicts change.

${table(["Error", "Observed", "Upper bound (95 %)"], rowsOf(evidence))}

${defectsText(evidence)}
- **Samples.** The programs run in a fixed pseudo-random order until the time runs out, on seeds that weren't used to tune the tests. A longer
  measurement gives larger samples and tighter bounds.
- **Bounds.** These are one-sided Clopper-Pearson bounds. They apply to programs like those in the bank, and your class may differ.
- **Correct programs.** The runs come from ${correctPrograms} correct programs. The rate is per run, and a grade takes hundreds of runs. If a correct
  program fails in your class, that is a bug in the kit: please report the failure's token.
- **Fakes** pass a few tests legitimately. For example, a single-server cluster works without any messages. Points from those tests are
  deserved, so the table doesn't count them.
- **The diagnosis** explains a failure, and never changes a grade. For this table, it examines passing runs, where it should find no mistakes.
  [Mechanical mutants](../internals/bank.md#mutate) measure how well it explains failures.
- **The oracle** is a small specification of Raft's safety that shares no code with the laws. The oracle and the laws check the same traces.

## Points

These figures say how well [the points](how-grades-work.md) follow the program. They were measured on ${points.day}, using ${describeOrigin(points)}.

${table(["Figure", "Observed", "Share"], pointsRowsOf(points))}

Each program is graded in the lab part whose tests should catch its bug. A program with two bugs combines two of the bank's, which break different
rules. The tests were tuned on the bank, so other programs may score less steadily.

## Bugs that are new to the tests

${firstSightText(firstSight)}
`;
}
