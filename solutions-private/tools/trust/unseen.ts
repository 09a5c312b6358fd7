/** The figures on bugs that no test was tuned on. `make trust` can't repeat them. */
import { table } from "../bank/markdown";
import type { ReportedBug } from "./evidence";

export function shareCaught(bugs: readonly ReportedBug[]): string {
  return `**${bugs.filter(({ caught }) => caught).length} of ${bugs.length}**`;
}

export function breaksRequirement({ breaks }: ReportedBug): boolean {
  return breaks !== null;
}

export function describeUnseenWork(bugs: readonly ReportedBug[]): string {
  const rows = [
    ["Those that break a stated requirement", shareCaught(bugs.filter(breaksRequirement))],
    ["All", shareCaught(bugs)],
  ];
  return `## On work that the tests hadn't seen

A model that hadn't read the tests took these bugs from public reports, and planted them in model-written programs. Before any grade, a run decided which of them break a requirement.
Each was then graded once, with a development version of this release. The judgments are model-labelled.

${table(["New bugs about progress", "Caught in their own lab part"], rows)}

A written test was the first to catch nearly all of them, so the sample says little about [the situations](../internals/search.md#situations).
\`solutions-private/evidence/new-bugs.md\` lists the misses.

This release has no new sample of bugs about safety, of public solutions, or of learners' unfinished commits. \`solutions-private/evidence/\` keeps those of earlier releases.`;
}
