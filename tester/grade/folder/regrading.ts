/** Explains why a command is about to replace a folder's grades. */
import { listFew } from "../../base/text/few";
import { describeChanges, type Provenance, compareClasses } from "../provenance";
import type { GradesFile } from "../result";
import { judgingCodeIdOf } from "../execute/grader-kit";
import { listUnder } from "../listener";

export interface RegradeOptions {
  force?: boolean | undefined;
  failed?: boolean | undefined;
  /** The names of the submissions to regrade. Absent means all. */
  only?: readonly string[] | undefined;
  /** A graded folder whose results are reused where they still hold. */
  compare?: string | undefined;
}

const NAMES_SHOWN = 10;

function listNames(heading: string, names: readonly string[]): string[] {
  return listUnder(heading, listFew(names, NAMES_SHOWN));
}

/** Returns the reasons as sentences. The list is empty if the command grades the same class in the same way. */
export function reasonsToRegrade(before: GradesFile, now: Provenance, request: RegradeOptions): string[] {
  const { provenance } = before;
  const differences = provenance === undefined ? ["a different version of raftlab"] : describeChanges(provenance, now);
  const canSkipOthers = request.only === undefined || (provenance !== undefined && hasSameKitAndPlan(provenance, now));
  return [
    ...differences.map((difference) => `This grading uses ${difference}.`),
    ...(canSkipOthers ? [] : ["That changes the tests for everyone, so all submissions are regraded despite --only."]),
    ...(provenance?.shard === now.shard
      ? []
      : [`This grading covers ${now.shard === undefined ? "all" : `shard ${now.shard}`} of the class.`]),
    ...describeClassChanges(before, now, request),
    ...describeRequest(request),
  ];
}

function hasSameKitAndPlan(one: Provenance, other: Provenance): boolean {
  const groundsOf = ({ kit, labs }: Provenance): string =>
    labs.map(({ lab, hash }) => `${judgingCodeIdOf(kit, lab)} ${hash}`).join(" ");
  return groundsOf(one) === groundsOf(other);
}

function describeClassChanges({ grades, provenance }: GradesFile, now: Provenance, { only }: RegradeOptions): string[] {
  const old =
    provenance?.submissions ??
    grades.map(({ submission, submissionHash }) => ({ name: submission, hash: submissionHash }));
  const { changed, moved } = compareClasses(old, now.submissions);
  const changedOutsideOnly = changed.filter((name) => only?.includes(name) === false);
  return [
    ...listNames("Also regraded despite --only, because the old results are for other files", changedOutsideOnly),
    ...listNames("Changed dialect", moved),
  ];
}

function describeRequest({ force = false, failed = false, only }: RegradeOptions): string[] {
  if (only !== undefined) return listNames("Named by --only", only);
  if (force) return ["--force grades everything again."];
  return failed ? ["--failed regrades every lab part that lost points."] : [];
}
