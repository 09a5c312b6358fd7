import { existsSync } from "node:fs";
import { join } from "node:path";
import { olderFolderName } from "../folder/upgrade/older-names";
import { folderName } from "./folder-name";

/** Returns a submission's folder in `parent`, under its current or its old name, or undefined if there is none. */
export function findSubmissionFolder(parent: string, submission: string): string | undefined {
  return [folderName(submission), olderFolderName(submission)]
    .map((name) => join(parent, name))
    .find((folder) => existsSync(folder));
}
