/** Holds the lab parts against the edition of the course for which a submission in another language was written. */
import type { CourseEdition } from "../submission/language";
import { labNames, labPart, scenariosOf } from "./registry";
import { roleInterface } from "./roles";

/** Returns why the edition can't take a lab part. TypeScript has no edition, and takes all. */
export function gapOfEdition(edition: CourseEdition | undefined, lab: string): string | undefined {
  return edition?.gapIn(lab, roleInterface(labPart(lab).role), scenariosOf(lab));
}

export function isTakenBy(edition: CourseEdition | undefined, lab: string): boolean {
  return gapOfEdition(edition, lab) === undefined;
}

/** Returns the edition's own name for each lab part that has another one here. TypeScript has no edition, and gets undefined. */
export function numbersIn(edition: CourseEdition | undefined): Record<string, string | undefined> | undefined {
  if (edition === undefined) return undefined;
  const numberOf = (lab: string): string | undefined =>
    Object.values(labPart(lab).scopes ?? {}).find(({ numbers }) => numbers !== undefined)?.numbers?.[edition.numbering];
  return Object.fromEntries(labNames().map((lab) => [lab, numberOf(lab)]));
}
