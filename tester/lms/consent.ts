/** The instructor's second answer, with which `raftlab upload` lowers a grade, or replaces somebody else's. */
import { shownLine } from "../base/text/shown";
import { UsageError } from "../base/usage-error";
import { foldName } from "../submission/file-name";
import type { Upload } from "./plan";
import type { Cell } from "./service";

/** Returns the upload with consent for these cells. It holds only while they have the points that she was shown. */
export function withConsent(upload: Upload, cells: readonly Cell[]): Upload {
  const given = cells.map((cell) => [cell.user, upload.log.complete(cell).points] as const);
  return { ...upload, consents: new Map([...(upload.consents ?? []), ...given]) };
}

/** Returns the word that the plan prints for her, which `--replace` takes. Two students may have the same name. */
export function handleOf({ login, id, user }: Cell): string {
  return login.replace(/@.*/, "") || id || `user ${user}`;
}

/**
 * Returns the student whom an argument of `--replace` names, or else the authors of the submission of that name.
 *
 * @throws UsageError
 */
export function cellsNamed(name: string, cells: readonly Cell[], { results }: Upload): Cell[] {
  const find = (wordsOf: (cell: Cell) => (string | undefined)[]): Cell[] =>
    cells.filter((cell) => wordsOf(cell).some((word) => word && foldName(word) === foldName(name)));
  const students = [
    find(({ login }) => [login]),
    find((cell) => [handleOf(cell), cell.id, cell.name, results.get(cell.user)?.handle]),
  ].find(({ length }) => length > 0);
  if (students?.length === 1) return students;
  const authors = students ? [] : find(({ user }) => [results.get(user)?.submission]);
  if (authors.length > 0) return authors;
  throw new UsageError(
    shownLine(
      `Nothing was uploaded. --replace "${name}" names ${students ? "several students" : "nobody in this assignment"}: give one student's login or id.`,
    ),
  );
}
