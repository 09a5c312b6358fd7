/**
 * Applies the token edit `g`, which replaces a test's steps with a short walk (random faults) that keeps the test's
 * settings.
 */
import type { Scenario } from "../../course/scenario";
import { walkOf } from "../../course/walks";
import type { EditOf } from "../../engine/trace/edit";

/** The number of stories in such a walk. It is small, so that a failure is easy to read and fast to audit. */
export const WALK_LENGTH = 3;

/** Returns the test as a walk. It is unchanged if there is no edit, or if the lab part allows no walks. */
export function walkedTest(test: Scenario, edit: EditOf<"walk"> | undefined): Scenario {
  if (edit === undefined || test.walkable === undefined) return test;
  const { servers, draw } = edit;
  // Large clusters are slow, and the smallest ones fit few stories.
  const length = servers >= 3 && servers <= 5 ? WALK_LENGTH : 1;
  return { ...test, ...walkOf(test.walkable, test, servers, { length, draw }) };
}
