/** `raftlab handout`: writes the students' repository, or adds lab parts to it. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { unique, without } from "../../base/lists";
import { counted } from "../../base/text/counted";
import { line, shownLine, type Shown } from "../../base/text/shown";
import { kitRoot } from "../../base/kit-root";
import { sumBy } from "../../base/sum";
import { writeUserPath } from "../../base/user-path";
import {
  checkFolderIsUsable,
  lockOutput,
  readWrittenFiles,
  SUMS,
  updateFolder,
  type ReplacementRule,
  type UserChangedFile,
} from "../../base/written-folder";
import { listFiles } from "../../build/course-sources/list-files";
import { buildHandout } from "../../build/handout/contents";
import { checkOutputFolder } from "../../build/give-away/check-release";
import { describeGivenAway, listGivenAwayFiles } from "../../build/give-away/given-away";
import { isOurStarter } from "../../build/give-away/our-starter";
import { limitGitTo } from "../../build/handout/repository";
import { describeUnstatedRules, findMissingParts } from "../../build/handout/readings";
import { checkNothingIsPrivate } from "../../build/handout/private-contents";
import { describeUndeclared, findUndeclared } from "../../build/handout/undeclared";
import { isStudentFile } from "../../build/handout/starter";
import { buildRelease, describeParts, type Release } from "../../build/course-sources/release";
import { fillInFromEarlierHandout, type HandoutOptions } from "../../build/handout/earlier";
import { scenariosOf } from "../../course/registry";
import { EXIT } from "../../run/outcome";
import { say, sayToStderr } from "../say";

function describeUnreplacedFiles(out: string, unreplaced: readonly UserChangedFile[]): Shown[] {
  if (unreplaced.length === 0) return [];
  const files = unreplaced.map(({ path, beside }) =>
    beside === undefined
      ? line`  ${shownLine(path)}`
      : line`  ${shownLine(path)} (the kit's new version is ${shownLine(beside)})`,
  );
  const lines = [line`These files differ from the kit's, and were not replaced:`, ...files];
  if (unreplaced.some(({ path }) => /^package(-lock)?\.json$/.test(path) && existsSync(join(out, `${path}.new`))))
    lines.push(line`The handout may not install until you use the .new versions of its package files.`);
  return lines;
}

/** Lists the sources that somebody edited or added in the handout. The packed tester doesn't read them. */
function describeUnusedSources(
  out: string,
  contents: ReadonlyMap<string, unknown>,
  unreplaced: readonly UserChangedFile[],
): Shown[] {
  const added = without(
    listFiles(out, "labs", () => undefined),
    contents.keys(),
  );
  const paths = unique([...unreplaced.map(({ path }) => path), ...added]);
  const unused = paths.filter((path) => /^(labs|tester)\/.*(?<!\.test)\.ts$/.test(path));
  if (unused.length === 0) return [];
  const head = line`These files don't affect the handout's tests. Move their changes to your course:`;
  return [head, ...unused.map((path) => line`  ${shownLine(path)}`)];
}

/** Reports which lab parts the handout includes in addition to the requested ones, and what it leaves out. */
function describeRelease(release: Release, requested: readonly string[]): Shown[] {
  const { labs } = release;
  const carriedOver = without(labs, requested);
  const missing = findMissingParts(release);
  const hidden = labs.flatMap((lab) => scenariosOf(lab)).filter(({ isHidden }) => isHidden).length;
  return [
    ...(carriedOver.length > 0 ? [line`Kept from the earlier handout: ${shownLine(carriedOver.join(", "))}.`] : []),
    ...(missing.length > 0
      ? [line`The handout is missing lab parts that these need or link to: ${shownLine(missing.join(", "))}.`]
      : []),
    ...(hidden > 0 ? [line`Left out: ${counted(hidden, "hidden test")}.`] : []),
  ];
}

/** A starter file never changes, because students have edited it in their clones. One that is given away does. */
function keepStarterExcept(givenAway: readonly string[]): ReplacementRule {
  return (path, bytes, isAsWritten) =>
    isStudentFile(path) ? givenAway.includes(path) && (isAsWritten || isOurStarter(bytes)) : isAsWritten;
}

/** Returns the files that git may take. An edited one isn't the command's, but a starter file has been approved. */
function listForGit(paths: Iterable<string>, unreplaced: readonly UserChangedFile[]): string[] {
  return [...paths, SUMS].filter((path) => isStudentFile(path) || !unreplaced.some((file) => file.path === path));
}

export async function handout(out: string, options: HandoutOptions): Promise<number> {
  // Lock it first, because the new handout depends on the lab parts that the folder has.
  const unlock = lockOutput(out);
  try {
    await writeHandout(out, options);
    return EXIT.pass;
  } finally {
    unlock();
  }
}

async function writeHandout(out: string, options: HandoutOptions): Promise<void> {
  // `before` lists the lab parts that the folder already has, and `asked` those that this command requests.
  const { before, asked, ...choice } = fillInFromEarlierHandout(out, options);
  const release = buildRelease(kitRoot(), [...before, ...asked]);
  const addsLabParts = before.length > 0 && release.labs.length > before.length;
  const force = options.force || addsLabParts;
  checkFolderIsUsable(out, { force });
  checkNothingIsPrivate(out);
  const undeclared = findUndeclared(release);
  const staying = readWrittenFiles(out, undeclared);
  if (process.stderr.isTTY) sayToStderr(line`Building the students' tester ...`);
  const built = await buildHandout(release, choice);
  await checkOutputFolder(out, built, { release, via: "git", kept: undeclared });
  const contents = new Map([...staying, ...built]);
  const mayReplace = keepStarterExcept(listGivenAwayFiles(release, built));
  const { hash, kept } = updateFolder(out, contents, { force, mayReplace });
  const aboutGit = writeUserPath(out, () => limitGitTo(out, listForGit(contents.keys(), kept)));
  const size = Math.round(sumBy([...contents.values()], ({ length }) => length) / 1_024);
  say(line`${shownLine(out)}: ${contents.size} files, ${size} KiB. Students start there with: make watch`);
  for (const each of [
    ...describeParts(release.labs, before),
    ...describeGivenAway(release),
    ...describeRelease(release, asked),
    ...describeUnstatedRules(release, contents),
    ...describeUndeclared(undeclared, [...staying.keys()], out),
    ...aboutGit,
    ...describeUnreplacedFiles(out, kept),
    ...describeUnusedSources(out, contents, kept),
  ])
    say(each);
  say(line`To compare two handouts, use this hash of all their files:\n  ${shownLine(hash)}`);
}
