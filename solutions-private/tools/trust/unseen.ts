/** The trust page's first section: figures on programs that no test was tuned on. `make trust` can't repeat them. */
import { table } from "../bank/markdown";
import type { LearnersEvidence, ReportedBug } from "./evidence";

function share<T>(all: readonly T[], counts: (each: T) => boolean): string {
  return `**${all.filter(counts).length} of ${all.length}**`;
}

function bugRows(bugs: readonly ReportedBug[]): string[][] {
  const progress = bugs.filter(({ kind }) => kind !== "safety");
  const samples = {
    "Safety bugs from public reports, Labs 2 and 3": bugs.filter(({ kind }) => kind === "safety"),
    "Bugs about progress, from public reports": progress,
    "Those of them that break a stated requirement": progress.filter(({ breaks }) => typeof breaks === "string"),
  };
  return Object.entries(samples).map(([what, sample]) => [
    what,
    "caught in their own lab part",
    share(sample, ({ caught }) => caught),
  ]);
}

function learnerRows({ commits, pages }: LearnersEvidence): string[][] {
  const learners = new Set(commits.map(({ repository }) => repository)).size;
  const screens = commits.flatMap(({ screen }) => screen ?? []);
  return [
    [
      `Unfinished commits of ${learners} public learners, in Go`,
      "failures whose first screen shows the mistake",
      share(screens, (screen) => screen === "yes"),
    ],
    ["Others of those failures", "found with the page and the code", share(pages, ({ found }) => found)],
  ];
}

function describeLearners({ commits, pages }: LearnersEvidence): string {
  const misleading = commits.filter(({ screen }) => screen === "misleading").length;
  const helped = pages.filter(({ writesHelped }) => writesHelped).length;
  const untrue = pages.filter(({ falseStatement }) => falseStatement !== null).length;
  return (
    `Of ${commits.length} commits at fixed points of their histories, ${misleading} got a misleading screen. The code alone shows some mistakes. ` +
    `The list of writes helped on ${helped} of the pages, and ${untrue} had a false statement.`
  );
}

export function describeUnseenWork(bugs: readonly ReportedBug[], learners: LearnersEvidence): string {
  const rows = [
    ["Six finished public solutions in Go, Labs 4 and 5A", "failed tests with a true bug behind them", "**22 of 23**"],
    ...learnerRows(learners),
    ...bugRows(bugs),
  ];
  return `## On work that the tests hadn't seen

Each figure is as first seen, with a development version: of 0.14 for the bugs about progress, 0.13 for the commits, and 0.12 for the rest. The judgments are model-labelled.

${table(["Programs", "Question", "Result"], rows)}

- **Solutions.** The one false alarm is fixed. \`solutions-private/evidence/public-solutions.md\` traces each failure.
- **Commits.** ${describeLearners(learners)} \`solutions-private/evidence/learners.json\` has each case.
- **Bugs.** A model that hadn't read the tests planted them in model-written programs. The miss about safety looks harmless under the labs' rules. A run decided, before any grade, which bugs break a requirement. \`solutions-private/evidence/new-bugs.md\` lists the misses.`;
}
