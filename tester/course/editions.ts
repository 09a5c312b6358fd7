/**
 * Checks which lab parts are available to a submission that was written for another course's skeleton. An edition
 * describes one version of such a skeleton.
 */
import type { CourseEdition } from "../submission/language";
import { labNames, labPart, scenariosOf } from "./registry";
import { roleInterface } from "./roles";

/** Returns why a lab part can't be graded in this edition, if it can't. `edition` is undefined for TypeScript. */
export function whyNotInEdition(edition: CourseEdition | undefined, lab: string): string | undefined {
  return edition?.gapIn(roleInterface(labPart(lab).role), scenariosOf(lab));
}

export function isInEdition(edition: CourseEdition | undefined, lab: string): boolean {
  return whyNotInEdition(edition, lab) === undefined;
}

/** Returns the edition's own number for each lab part that we number differently. Returns undefined for TypeScript. */
export function editionLabNumbers(edition: CourseEdition | undefined): Record<string, string | undefined> | undefined {
  if (edition === undefined) return undefined;
  const { numbering = 0 } = edition;
  const numberOf = (lab: string): string | undefined =>
    Object.values(labPart(lab).scopes ?? {}).find(({ numbers }) => numbers !== undefined)?.numbers?.[numbering];
  return Object.fromEntries(labNames().map((lab) => [lab, numberOf(lab)]));
}
