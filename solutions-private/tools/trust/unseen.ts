/** The trust page's first section: figures on programs that no test was tuned on. `make trust` can't repeat them. */
import { table } from "../bank/markdown";
import type { ReportedBug } from "./evidence";

function countCaught(bugs: readonly ReportedBug[]): string {
  return `**${bugs.filter(({ caught }) => caught).length} of ${bugs.length}**`;
}

export function describeUnseenWork(bugs: readonly ReportedBug[]): string {
  const safety = bugs.filter(({ kind }) => kind === "safety");
  const others = bugs.filter(({ kind }) => kind !== "safety");
  const breaking = others.filter(({ breaks }) => typeof breaks === "string");
  const rows = [
    ["Six finished public solutions in Go, Labs 4 and 5A", "failed tests with a true bug behind them", "**22 of 23**"],
    [
      "Unfinished commits of five public learners, in Go",
      "failures whose first screen leads to the fix",
      "**12 of 21**",
    ],
    ["Safety bugs from public reports, Labs 2 and 3", "caught in their own lab part", countCaught(safety)],
    ["Bugs about progress, from public reports", "caught in their own lab part", countCaught(others)],
    ["Those of them that break a stated requirement", "caught in their own lab part", countCaught(breaking)],
  ];
  return `## On work that the tests hadn't seen

Each figure is as first seen, with a development version of 0.12, or of 0.13 for progress. The judgments are model-labelled.

${table(["Programs", "Question", "Result"], rows)}

- **Solutions.** The one false alarm is fixed. \`solutions-private/evidence/public-solutions.md\` traces each failure.
- **Commits.** Of 25 commits at fixed points of their histories, 21 fail. Their screens were judged blind, and 3 misled. Version 0.11 did better: 15 led to the fix, and 2 misled. The three screens that were worse are fixed, but weren't judged again.
- **Bugs.** A model that hadn't read the tests planted them in model-written programs. The miss about safety looks harmless under the labs' rules. A run decided, before any grade, which bugs break a requirement. \`solutions-private/evidence/new-bugs.md\` lists the misses.`;
}
