import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { few } from "../../base/text/few";
import { machineSentence, systemCode } from "../../base/machine-error";
import { brokenSeal, checkSeal, sealedNames } from "../../run/gate/seal";
import type { Loan } from "../../submission/lent";
import { folderName } from "./folder-name";
import type { Candidate } from "./candidate";
import type { HandedIn } from "./handed-in";
import { stage } from "./staging";
import { collectSubmission, hashOf, type SubmittedFile } from "./submission";

/**
 * The submissions of a class. What was taken of each lies in `staging/<its folder's name>` afterwards, and nothing else
 * does.
 */
export function candidatesOf(
  submissions: readonly Pick<HandedIn, "name" | "path">[],
  staging: string,
  protocol?: string,
  lent?: Loan,
): Candidate[] {
  rmSync(staging, { recursive: true, force: true });
  return submissions.map(({ name, path }) => candidateOf(name, path, join(staging, folderName(name)), protocol, lent));
}

/** Most files that are named as not taken. */
const IGNORED_MAX = 50;

/**
 * One submission, a folder or a zip; what was taken of it for labs about `protocol` lies in `impl` afterwards.
 * @param lent the course's own replica, which takes the place of the student's
 */
export function candidateOf(
  name: string,
  path: HandedIn["path"],
  impl: string,
  protocol?: string,
  lent?: Loan,
): Candidate {
  const { files: own, ignored, notes, problem, fault } = collectSubmission(path, protocol);
  const { files, lending } = onLoan(own, lent);
  const unstaged = stagingFault(files, impl);
  const left = ignored.length === 0 ? [] : [`Not taken: ${few(ignored, IGNORED_MAX).join(", ")}.`];
  return { name, hash: hashOf(files), impl, notes: [...notes, ...lending, ...left], problem, fault: fault ?? unstaged };
}

const KEEPS_OWN = "The tests ran on the submission's own Raft.";

function onLoan(own: SubmittedFile[], lent: Loan | undefined): { files: SubmittedFile[]; lending: string[] } {
  if (lent === undefined || own.length === 0) return { files: own, lending: [] };
  const files = lent.into(own);
  const note =
    files === undefined
      ? `${KEEPS_OWN} The course's ${lent.title} doesn't fit its language or edition.`
      : `The tests ran on the course's ${lent.title}. A replay with your own may go another way.`;
  return { files: files ?? own, lending: [note] };
}

/** Whether the course lends a replica that doesn't fit this submission. */
export function keepsOwnReplica({ notes }: Candidate): boolean {
  return notes.some((note) => note.startsWith(KEEPS_OWN));
}

/** Stages files. @returns what went wrong, in a sentence: it concerns this submission only, and the next run tries again */
function stagingFault(files: readonly SubmittedFile[], impl: string): string | undefined {
  try {
    stage(files, impl);
    return undefined;
  } catch (error) {
    const code = systemCode(error);
    if (code === undefined) throw error;
    return code === "ENOENT" ? brokenSeal("it was removed while it was written").message : machineSentence(error);
  }
}

/** What {@link stage} wrote. @throws KitFault where it isn't there as it was */
export function stagedFiles({ impl, hash }: Candidate): SubmittedFile[] {
  checkSeal(impl, hash);
  return sealedNames(impl).map((name) => ({ name, text: readFileSync(join(impl, name), "utf8") }));
}
