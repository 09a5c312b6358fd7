/** `raftlab jplag-export`: copies each submission's graded files into the layout that JPlag 6 reads. */
import { join, dirname } from "node:path";
import { languageOfFiles, studentsFiles } from "../../submission/languages";
import { showName } from "../../submission/file-name";
import { collectSubmission, hashOf, type SubmittedFile } from "../../grade/candidate/submission";
import { listSubmissions } from "../../grade/intake/handed-in";
import { kitRoot } from "../../base/kit-root";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { keepOutOfGit, makePrivateFolder } from "../../base/private-files";
import { line, shown } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { writeFolder } from "../../base/written-folder";
import { EXIT } from "../../run/outcome";
import { say, sayToStderr } from "../say";
import { printer } from "./grade/printer";
import { quoteArgument } from "../../report/run-commands";
import { listFolder } from "../../base/disk";
import { hasGrades, readGradesFile } from "../../grade/folder/grades-file";
import { COPIES_FOLDER } from "../../grade/folder/graded-folder";
import { folderName } from "../../grade/candidate/folder-name";

/** The folder that JPlag compares. It must hold one folder per submission and nothing else. */
const ROOT = "submissions";
/** The folder of the starter code, which JPlag ignores in matches. It may be outside the root folder. */
const BASE = "base-code";
/** JPlag's name for the starter's language. It knows the other languages by their ids. */
const TYPESCRIPT = "typescript";

interface JplagSubmission {
  name: string;
  language: string;
  files: SubmittedFile[];
}

function addFiles(contents: Map<string, Buffer>, folder: string, files: readonly SubmittedFile[]): void {
  for (const { name, text } of files) contents.set(`${folder}/${name}`, Buffer.from(text));
}

/**
 * Only a grading knows which of two attempts counts. Returns the copies of the earlier attempts that do, from the
 * graded folders beside the download or in the current folder. The key is the name and the hash of the newest attempt.
 */
function findCountingCopies(download: string): Map<string, string> {
  const nearby = [dirname(download), "."].flatMap((place) => listFolder(place).map((name) => join(place, name)));
  const copies = new Map<string, string>();
  for (const folder of nearby.filter(hasGrades))
    for (const { submission: name, otherAttempt: other } of readGradesFile(folder).grades)
      if (other?.isNewer) copies.set(`${name} ${other.hash}`, join(folder, COPIES_FOLDER, folderName(name)));
  return copies;
}

function collectReadableSubmissions(source: string, scratch: string): JplagSubmission[] {
  const all: JplagSubmission[] = [];
  const submissions = hasGrades(source) ? join(source, COPIES_FOLDER) : source;
  const listed = listSubmissions(submissions, scratch, printer).submissions;
  const copies = listed.some(({ dated = [] }) => dated.length > 1) ? findCountingCopies(source) : undefined;
  for (const { name, path, open } of listed) {
    // `open` is set if the instructor must settle something about this submission first. It gives the reason.
    const newest = collectSubmission(path);
    const copy = copies?.get(`${name} ${hashOf(newest.files)}`);
    const { files, problem = open } = copy === undefined ? newest : collectSubmission(copy);
    if (problem !== undefined) {
      sayToStderr(line`Left out: ${showName(name)}: ${shown(problem)}`);
      continue;
    }
    all.push({ name, language: languageOfFiles(files)?.id ?? TYPESCRIPT, files: studentsFiles(files) });
  }
  return all;
}

function printCommand(out: string, language: string, suffix: string, count: number): void {
  const [root, base, result] = [ROOT + suffix, BASE, `result${suffix}`].map((folder) =>
    quoteArgument(join(out, folder)),
  );
  if (count < 2) return say(line`  ${root} has the only submission in its language, so there is nothing to compare.`);
  const baseCode = language === TYPESCRIPT ? line` -bc ${base}` : "";
  say(line`  java -jar jplag.jar -l ${shown(language)}${baseCode} -r ${result} --mode run ${root}`);
  if (language !== TYPESCRIPT)
    say(line`    Add -bc with the folder of your course's skeleton, or its code will match.`);
}

/** @throws UsageError if there are fewer than two submissions */
export async function jplagExport(submissions: string, out: string, options: { force?: boolean }): Promise<number> {
  const all = await inScratchFolder((scratch) => collectReadableSubmissions(submissions, scratch));
  if (all.length < 2)
    throw new UsageError(`${submissions} has fewer than two readable submissions, so there is nothing to compare.`);
  const languages = Map.groupBy(all, ({ language }) => language);
  // Each command compares one language, so a mixed class gets a folder for each.
  const suffixOf = (language: string): string =>
    languages.size === 1 || language === TYPESCRIPT ? "" : `-${language}`;
  const contents = new Map<string, Buffer>();
  if (languages.has(TYPESCRIPT)) addFiles(contents, BASE, collectSubmission(join(kitRoot(), "starter")).files);
  for (const { name, language, files } of all) addFiles(contents, `${ROOT}${suffixOf(language)}/${name}`, files);
  [submissions, out].forEach(keepOutOfGit);
  writeFolder(out, contents, options);
  makePrivateFolder(out);
  say(line`${all.length} submissions for JPlag (https://github.com/jplag/JPlag):\n`);
  for (const [language, inLanguage] of languages) printCommand(out, language, suffixOf(language), inLanguage.length);
  return EXIT.pass;
}
