/** Assigns bugs to students. The assignment and each program's disguise are derived from the salt. */
import { createHmac } from "node:crypto";
import { studentKey, type Student } from "../../../tester/grade/student";
import type { Draw } from "./disguise";

/** Returns a deterministic random number generator, seeded with the salt's `key` and with `words`. */
export function drawFor(key: Buffer, ...words: readonly string[]): Draw {
  let count = 0;
  return (below) => {
    const digest = createHmac("sha256", key)
      .update(JSON.stringify(["hunt", ...words, count++]))
      .digest();
    return Number(digest.readBigUInt64BE(0) % BigInt(below));
  };
}

/**
 * Returns a bug for each student, chosen among the least used so far. Appending students doesn't change earlier
 * assignments.
 *
 * @param had returns the number of students who already have a given bug
 */
export function dealt<B>(
  students: readonly Student[],
  bugs: readonly B[],
  key: Buffer,
  had = (_bug: B): number => 0,
): B[] {
  const counts = bugs.map(had);
  return students.map((student) => {
    const least = Math.min(...counts);
    const free = [...counts.keys()].filter((i) => counts[i] === least);
    const chosen = free[drawFor(key, "bug", studentKey(student))(free.length)];
    counts[chosen]++;
    return bugs[chosen];
  });
}

/** Returns the bugs in the order in which a hunt tries them: the least used first, and otherwise as the salt says. */
export function inOrderOfUse<B extends { name: string }>(
  bugs: readonly B[],
  key: Buffer,
  had: (bug: B) => number,
): B[] {
  const ranked = bugs.map((bug) => ({ bug, uses: had(bug), rank: drawFor(key, "order", bug.name)(2 ** 32) }));
  return ranked.sort((a, b) => a.uses - b.uses || a.rank - b.rank).map(({ bug }) => bug);
}
