/** Holds the lab parts against the edition of the course for which a submission in another language was written. */
import type { CourseEdition } from "../submission/language";
import { labPart, scenariosOf } from "./registry";
import { roleInterface } from "./roles";

/** Returns why the edition can't take a lab part. TypeScript has no edition, and takes all. */
export function gapOfEdition(edition: CourseEdition | undefined, lab: string): string | undefined {
  return edition?.gapIn(lab, roleInterface(labPart(lab).role), scenariosOf(lab));
}

export function isTakenBy(edition: CourseEdition | undefined, lab: string): boolean {
  return gapOfEdition(edition, lab) === undefined;
}
