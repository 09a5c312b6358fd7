/**
 * Supports submissions in another language that were written for another course. Each edition of that
 * course may number its labs differently (its Lab 3A may be our 2A), and may lack some of ours.
 */
import { existsSync, realpathSync } from "node:fs";
import { KitGap } from "../base/fault";
import { UsageError } from "../base/usage-error";
import { isInEdition, whyNotInEdition, editionLabNumbers } from "../course/editions";
import { labNames } from "../course/registry";
import { collectSubmission, type SubmittedFile } from "../grade/candidate/submission";
import { quoteArgument } from "../report/run-commands";
import { languageOfFiles, loadLanguages } from "../submission/languages";
import type { CourseEdition } from "../submission/language";

/**
 * Returns the files of the submission at `impl`. If the path names one package of a submission, the whole submission is
 * used.
 */
export function readSubmittedFiles(impl: string | undefined): SubmittedFile[] {
  if (impl === undefined || !existsSync(impl)) return [];
  const real = realpathSync(impl);
  return collectSubmission(
    loadLanguages()
      .flatMap((language) => language.folderAround(real) ?? [])
      .at(0) ?? real,
  ).files;
}

/** Returns the course edition that the submission was written for, or undefined for TypeScript. */
export function detectEdition(impl: string | undefined): CourseEdition | undefined {
  const files = readSubmittedFiles(impl);
  return languageOfFiles(files)?.editionOf(files);
}

/** Returns those of the lab parts that the edition has. */
export function labsInEdition(edition: CourseEdition | undefined, labs: readonly string[]): string[] {
  return labs.filter((lab) => isInEdition(edition, lab));
}

/** Returns the lab parts that `typedLab` selects: one part, or all parts of a lab. `nameOf` gives each part's name. */
function findPartsNamed(typedLab: string, nameOf: (lab: string) => string | undefined): string[] {
  return labNames().filter((lab) => [nameOf(lab), nameOf(lab)?.replace(/(?<=\d)[a-z]$/, "")].includes(typedLab));
}

/**
 * Throws if the command names a lab that the course edition doesn't support.
 *
 * @throws UsageError suggesting the right command, if the student's course uses that number for a different lab
 * @throws KitGap otherwise
 */
export function checkLabsSupported(
  selectors: readonly string[],
  impl: string,
  edition: CourseEdition,
  target: "test" | "rehearse" = "test",
): void {
  for (const typedLab of selectors
    .flatMap((text) => text.toLowerCase().split(","))
    .map((name) => name.split("/")[0].trim())) {
    const reasonsUnsupported = findPartsNamed(typedLab, (lab) => lab).map((lab) => whyNotInEdition(edition, lab));
    // The edition supports at least one of the selected parts, so the name is fine.
    if (reasonsUnsupported.includes(undefined)) continue;
    // Perhaps the student typed their own course's number. Look for our parts that have this number in that edition.
    const equivalentParts = findPartsNamed(typedLab, (lab) => editionLabNumbers(edition)?.[lab]?.toLowerCase());
    // Several parts mean a whole lab, so drop the part's letter: "2a" becomes "2".
    const ourName = equivalentParts.length > 1 ? equivalentParts[0].slice(0, -1) : equivalentParts.at(0);
    if (ourName !== undefined)
      throw new UsageError(
        `Your course's Lab ${typedLab.toUpperCase()} is Lab ${ourName.toUpperCase()} here. Run: make ${target}-${ourName} IMPL=${quoteArgument(impl)}`,
      );
    if (reasonsUnsupported[0] !== undefined) throw new KitGap(reasonsUnsupported[0]);
  }
}
