/** Finds a student's new files, which `fixed --grades` compares with her graded ones. */
import { globSync } from "node:fs";
import { join, posix } from "node:path";
import { isFolder } from "../../../base/disk";
import { readUserText } from "../../../base/user-path";
import type { SubmittedFile } from "../../../grade/candidate/submission";
import { FILE_BYTES_MAX } from "../../../submission/source-text";
import { isSubstitute } from "../../../submission/substitute-file";
import { readSubmittedFiles } from "../../course-numbers";
import { resolveSubmission, unpackToFolder } from "../../submission";

/** A TypeScript replica is one file beside the service. In another language, it may be a folder. */
function unitOf({ name }: { name: string }): string {
  return name.includes("/") ? posix.dirname(name) : name;
}

/**
 * Returns a folder with the new files. If they are only some of the graded ones, it has the others too. If the graded
 * ones ran on the course's replica, these do too.
 */
export function resolveEditedFiles(edited: string, graded: string, protocol: string | undefined): string {
  const old = readSubmittedFiles(graded);
  const impl = overlayChangedFiles(edited, old) ?? resolveSubmission(edited, protocol);
  const replica = old.filter(({ text }) => isSubstitute(text));
  if (replica.length === 0) return impl;
  const replaced = new Set(replica.map(unitOf));
  return unpackToFolder([...readSubmittedFiles(impl).filter((file) => !replaced.has(unitOf(file))), ...replica]);
}

/** Returns undefined unless each file in the folder replaces exactly one graded file, and some graded file stays. */
function overlayChangedFiles(folder: string, old: readonly SubmittedFile[]): string | undefined {
  const paths = isFolder(folder) ? globSync("**/*.*", { cwd: folder }).map((path) => path.replaceAll("\\", "/")) : [];
  const replacedBy = (path: string): SubmittedFile[] =>
    old.filter(({ name }) => `/${name}`.endsWith(`/${path}`) || path.endsWith(`/${name}`));
  if (paths.length === 0 || paths.length >= old.length || paths.some((path) => replacedBy(path).length !== 1))
    return undefined;
  const changed = new Map(
    paths.map((path) => [replacedBy(path)[0].name, readUserText(join(folder, path), FILE_BYTES_MAX)]),
  );
  return unpackToFolder(old.map(({ name, text }) => ({ name, text: changed.get(name) ?? text })));
}
