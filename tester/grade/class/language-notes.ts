/**
 * Prints notes for the instructor about submissions that aren't in TypeScript: which edition (course and year) of the
 * labs they follow, which compiler grades them, and which tests count.
 */
import { without } from "../../base/lists";
import { sortBy } from "../../base/sort-by";
import { someNames } from "../intake/handed-in";
import { counted } from "../../base/text/counted";
import { isInEdition } from "../../course/editions";
import { readSubmissionFiles } from "../../submission/sources";
import { languageOfFiles, loadLanguages, type ByLanguage } from "../../submission/languages";
import { describeVersionMismatch } from "../../submission/course-version";
import type { StagedSubmission } from "../candidate/staged-submission";
import { type Listener, reportList, noteLines } from "../listener";

function upperCaseList(labs: readonly string[]): string {
  return labs.join(", ").toUpperCase();
}

/** Reports which course and year the submissions were written for, and which lab parts can be graded for each. */
export function noteEditions(
  stagedSubmissions: readonly StagedSubmission[],
  labs: readonly string[],
  listener: Listener,
): void {
  const notes = stagedSubmissions.flatMap(({ name, impl }) => {
    const files = readSubmissionFiles(impl);
    const language = languageOfFiles(files);
    if (language === undefined) return [];
    const edition = language.editionOf(files);
    const unsupported = labs.filter((lab) => !isInEdition(edition, lab));
    const supported = without(labs, unsupported);
    const supportedSentence = `raftlab can grade ${upperCaseList(supported) || "none of these lab parts"}.`;
    const note = `in ${language.name} (${edition.title}): ${supportedSentence}${unsupported.length === 0 ? "" : ` No grade for ${upperCaseList(unsupported)}.`}`;
    return { name, note };
  });
  const groups = sortBy(
    Map.groupBy(notes, ({ note }) => note),
    ([note]) => note,
  );
  for (const [note, same] of groups) {
    listener.note(`${counted(same.length, "submission")} ${note}`);
    // The edition's skeleton code decides what the tests accept, so a student might imitate a more lenient edition.
    if (groups.some(([, other]) => other.length > same.length))
      listener.note(
        `Check that your course allows this skeleton. It is used by ${someNames(same.map(({ name }) => name))}.`,
      );
  }
}

/** Reports each compiler that grades here although the course has recorded another version. */
export function noteCompilerMismatches(used: ByLanguage<string>, listener: Listener): void {
  for (const language of loadLanguages()) {
    const version = used[language.id];
    if (version) noteLines(describeVersionMismatch(language, version, "This grading"), listener);
  }
}

/** Reports the submissions that can't use the Raft from `--replica`. */
export function noteOwnReplicas(stagedSubmissions: readonly StagedSubmission[], listener: Listener): void {
  const names = stagedSubmissions.filter(({ keepsOwnReplica }) => keepsOwnReplica).map(({ name }) => name);
  reportList(
    listener.note,
    "These submissions use their own replica, because their protocol, language or edition doesn't match --replica",
    someNames(names),
  );
}
