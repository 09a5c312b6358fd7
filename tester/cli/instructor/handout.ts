/** `raftlab handout`: writes the students' repository, or adds lab parts to it. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { counted } from "../../base/text/counted";
import { joined, line, shownLine, type Shown } from "../../base/text/shown";
import { kitRoot } from "../../base/kit-root";
import { sumBy } from "../../base/sum";
import { updateFolder, type KeptFile } from "../../base/written-folder";
import { filesAt } from "../../build/course-sources/lab-files";
import { handoutOf } from "../../build/handout/contents";
import { missingParts } from "../../build/handout/readings";
import { isStudents } from "../../build/handout/starter";
import { releaseOf, usuallyReleased, type Release } from "../../build/course-sources/release";
import { withEarlier, type HandoutOptions } from "../../build/handout/earlier";
import { scenariosOf } from "../../course/registry";
import { EXIT } from "../../run/outcome";
import { say, sayAside } from "../say";

function keptLines(out: string, kept: readonly KeptFile[]): Shown[] {
  if (kept.length === 0) return [];
  const files = kept.map(({ path, beside }) =>
    beside === undefined
      ? line`  ${shownLine(path)}`
      : line`  ${shownLine(path)} (the kit's new version is ${shownLine(beside)})`,
  );
  const lines = [line`These files differ from the kit's, and were not replaced:`, ...files];
  if (kept.some(({ path }) => isStudents(path)))
    lines.push(line`Starter files are always kept. If you edited one, it may contain a solution.`);
  if (kept.some(({ path }) => /^package(-lock)?\.json$/.test(path) && existsSync(join(out, `${path}.new`))))
    lines.push(line`The handout may not install until you use the .new versions of its package files.`);
  return lines;
}

/** Lists the sources that somebody edited or added in the handout. The packed tester doesn't read them. */
function unusedLines(out: string, contents: ReadonlyMap<string, unknown>, kept: readonly KeptFile[]): Shown[] {
  const added = filesAt(out, "labs").filter((path) => !contents.has(path));
  const paths = new Set([...kept.map(({ path }) => path), ...added]);
  const unused = [...paths].filter((path) => /^(labs|tester)\/.*(?<!\.test)\.ts$/.test(path));
  if (unused.length === 0) return [];
  const head = line`These files don't affect the handout's tests. Move their changes to your course:`;
  return [head, ...unused.map((path) => line`  ${shownLine(path)}`)];
}

/** Reports which lab parts the handout includes in addition to the requested ones, and what it leaves out. */
function releaseLines(release: Release, asked: readonly string[]): Shown[] {
  const { labs } = release;
  const named = (some: readonly string[]): Shown => joined(some.map(shownLine), ", ");
  const stayed = labs.filter((lab) => !asked.includes(lab));
  const missing = missingParts(release);
  const hidden = labs.flatMap((lab) => scenariosOf(lab)).filter(({ isHidden }) => isHidden).length;
  return [
    ...(labs.join() !== usuallyReleased().join() ? [line`Lab parts: ${named(labs)}.`] : []),
    ...(stayed.length > 0 ? [line`Kept from the earlier handout: ${named(stayed)}.`] : []),
    ...(missing.length > 0
      ? [line`The handout is missing lab parts that these need or link to: ${named(missing)}.`]
      : []),
    ...(hidden > 0 ? [line`Left out: ${counted(hidden, "hidden test")}.`] : []),
  ];
}

export async function handout(out: string, options: HandoutOptions): Promise<number> {
  const { before, asked, ...choice } = withEarlier(out, options);
  const release = releaseOf(kitRoot(), [...before, ...asked]);
  const isNextStep = before.length > 0 && release.labs.length > before.length;
  if (process.stderr.isTTY) sayAside(line`Building the students' tester ...`);
  const contents = await handoutOf(release, choice);
  const { hash, kept } = updateFolder(out, contents, { force: options.force || isNextStep, isGivenOnce: isStudents });
  const size = Math.round(sumBy([...contents.values()], ({ length }) => length) / 1_024);
  say(line`${shownLine(out)}: ${contents.size} files, ${size} KiB. Students start there with: make watch`);
  for (const each of [...releaseLines(release, asked), ...keptLines(out, kept), ...unusedLines(out, contents, kept)])
    say(each);
  say(line`To compare two handouts, use this hash of all their files:\n  ${shownLine(hash)}`);
  return EXIT.pass;
}
