/** `raftlab jplag-export`: copies each submission's graded files into the layout that JPlag 6 reads. */
import { join } from "node:path";
import { showName } from "../../submission/file-name";
import { collectSubmission, type SubmittedFile } from "../../grade/intake/submission";
import { kitRoot } from "../../base/kit-root";
import { EXIT } from "../../run/outcome";
import { line, shown } from "../../base/text/shown";
import { say, sayAside } from "../say";
import { submissionsIn } from "../../grade/intake/open-submissions";
import { UsageError } from "../../base/usage-error";
import { writeFolder } from "../../base/written-folder";
import { printer } from "./grade/printer";
import { quoted } from "../../report/run-commands";

/** The folder that JPlag compares. It must hold one folder per submission and nothing else. */
const ROOT = "submissions";
/** The folder of the starter code, which JPlag ignores in matches. It may be outside the root folder. */
const BASE = "base-code";

function addFiles(contents: Map<string, Buffer>, folder: string, files: readonly SubmittedFile[]): void {
  for (const { name, text } of files) contents.set(`${folder}/${name}`, Buffer.from(text));
}

/** @throws UsageError if there are fewer than two submissions */
export function jplagExport(submissions: string, out: string, options: { force?: boolean }): number {
  const contents = new Map<string, Buffer>();
  addFiles(contents, BASE, collectSubmission(join(kitRoot(), "starter")).files);
  let count = 0;
  for (const { name, path, open } of submissionsIn(submissions, printer).submissions) {
    const { files, problem = open } = collectSubmission(path);
    if (problem !== undefined) {
      sayAside(line`Left out: ${showName(name)}: ${shown(problem)}`);
      continue;
    }
    addFiles(contents, `${ROOT}/${name}`, files);
    count++;
  }
  if (count < 2)
    throw new UsageError(`${submissions} has fewer than two readable submissions, so there is nothing to compare.`);
  writeFolder(out, contents, options);
  const [root, base, result] = [ROOT, BASE, "result"].map((folder) => quoted(join(out, folder)));
  say(line`${count} submissions for JPlag (https://github.com/jplag/JPlag):\n`);
  say(line`  java -jar jplag.jar -l typescript -bc ${base} -r ${result} --mode run ${root}`);
  return EXIT.pass;
}
