/** Finds a student's new files, which `fixed --grades` compares with her graded ones. */
import { posix } from "node:path";
import { isSubstitute } from "../../../submission/substitute-file";
import { readSubmittedFiles } from "../../course-numbers";
import { resolveSubmission, unpackToFolder } from "../../submission";

/** A TypeScript replica is one file beside the service. In another language, it may be a folder. */
function unitOf({ name }: { name: string }): string {
  return name.includes("/") ? posix.dirname(name) : name;
}

/** Returns a folder with the new files. If the graded ones ran on the course's replica, these do too. */
export function resolveEditedFiles(edited: string, graded: string, protocol: string | undefined): string {
  const impl = resolveSubmission(edited, protocol);
  const replica = readSubmittedFiles(graded).filter(({ text }) => isSubstitute(text));
  if (replica.length === 0) return impl;
  const replaced = new Set(replica.map(unitOf));
  return unpackToFolder([...readSubmittedFiles(impl).filter((file) => !replaced.has(unitOf(file))), ...replica]);
}
