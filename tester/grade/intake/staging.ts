import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { makeFolder } from "../../base/make-folder";
import { withFile } from "../../base/machine-error";
import type { SubmittedFile } from "./submission";

/** Writes a submission's files to the folder in which they are run, which no other submission may share. */
export function stage(files: readonly SubmittedFile[], folder: string): void {
  makeFolder(folder);
  for (const { name, text } of files) {
    const file = join(folder, name);
    if (name.includes("/")) makeFolder(dirname(file));
    withFile(file, () => writeFileSync(file, text));
  }
}
