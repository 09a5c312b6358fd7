/** The figures on bugs that no test was tuned on. `make trust` can't repeat them. */
import { LAB_POINTS } from "../../../tester/score/round-points";
import { table } from "../bank/markdown";
import type { ReportedBug } from "./evidence";

/** Counts the bugs of one kind by whether they lost points under all salts, under some, or under none. */
export function countCatches(bugs: readonly ReportedBug[], kind: ReportedBug["kind"]): Record<string, number> {
  const losses = bugs.filter((bug) => bug.kind === kind).map(({ points }) => points.map((each) => each < LAB_POINTS));
  const always = losses.filter((each) => !each.includes(false)).length;
  const never = losses.filter((each) => !each.includes(true)).length;
  return { all: losses.length, always, sometimes: losses.length - always - never, never };
}

export function describeUnseenWork(bugs: readonly ReportedBug[]): string {
  const rows = (["safety", "progress"] as const).map((kind) => {
    const { all, always, sometimes, never } = countCatches(bugs, kind);
    return [`About ${kind}`, `**${always} of ${all}**`, String(sometimes), String(never)];
  });
  return `## On work that the tests hadn't seen

A model that hadn't read the tests took these bugs from public reports, as it met them, and planted them in model-written programs. The kinds are model-labelled.
Each was then graded in its own lab part under three salts, with a development version of this release. It is caught if it loses points.

${table(["New bugs", "Always caught", "Sometimes", "Never"], rows)}

\`solutions-private/evidence/new-bugs.md\` lists the misses. This release has no new sample of public solutions, or of learners' unfinished commits.`;
}
