/** Checks whether shards of version 0.1 can be merged. They have no provenance to compare. */
import type { Grade, GradesFile } from "../../result";

type Shard = Pick<GradesFile, "provenance"> & { folder: string };

/** Returns why two shards can't be merged, if only one of them is that old. */
export function findVersionMismatch(one: Shard, other: Shard): string | undefined {
  const [older, newer] = one.provenance === undefined ? [one, other] : [other, one];
  if (older.provenance !== undefined || newer.provenance === undefined) return undefined;
  return `${older.folder} was graded with an older version of raftlab than ${newer.folder}: grade both with one version`;
}

/** Without provenance data, only the grades themselves can show that the shards used different options. */
export function findTestMismatch(all: readonly { grade: Grade; folder: string }[]): string | undefined {
  const firstSeen = new Map<string, { value: string; folder: string }>();
  for (const { grade, folder } of all) {
    for (const [what, value] of sharedPropertiesOf(grade)) {
      const first = firstSeen.get(what) ?? { value, folder };
      firstSeen.set(what, first);
      if (first.value !== value) return `${folder} can't be merged with ${first.folder}: it was graded with ${what}`;
    }
  }
  return undefined;
}

/** Returns the values that all grades of a class must share, each with a phrase that describes a mismatch. */
function sharedPropertiesOf({ labs }: Grade): [what: string, value: string][] {
  const tests = labs
    .filter(({ status }) => status === "graded")
    .map(({ lab, tests }): [string, string] => [
      `different tests, points or numbers of seeds in ${lab}`,
      JSON.stringify(
        tests.map(({ scenario, points, seedsPlanned, seedsMax }) => [scenario, points, seedsMax ?? seedsPlanned]),
      ),
    ]);
  return [["different labs", labs.map(({ lab }) => lab).join()], ...tests];
}
