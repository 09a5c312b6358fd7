/** The first stage of grading a class: lists the folder of submissions. */
import { UsageError } from "../../base/usage-error";
import { line } from "../../base/text/shown";
import type { Holdings } from "../intake/handed-in";
import { someNames, submissionsIn } from "../intake/open-submissions";
import type { Listener } from "../listener";

export type Download = Holdings;

/** @throws UsageError if the folder is missing or has no submissions */
export function downloadIn(folder: string, listener: Listener): Download {
  const download = submissionsIn(folder, listener);
  const { submissions, strays } = download;
  if (strays.length > 0)
    listener.note(line`These files were ignored, because their authors have another submission: ${someNames(strays)}.`);
  if (submissions.length > 0) return download;
  throw new UsageError(`${folder} has no submissions in it. It must contain a folder or a zip for each submission.`);
}
