/**
 * Collects the readings, which are the Markdown pages and images that students get for the released lab parts, and
 * generates the handout's README.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { defaultProtocol, labNames, labPart, labsAbout, mainProtocol, protocolOfLab } from "../../course/registry";
import { listFiles, isSecret } from "../course-sources/lab-files";
import { CODE } from "../course-sources/lab-source";
import { titleOfProtocol, type Release } from "../course-sources/release";
import { adaptToCourse } from "./course-text";
import { adaptCodeToProtocol, adaptServicePage } from "./on-protocol";
import { partsLinkedIn, withExample, withOwnTestsIn, withoutDeadLinks, withoutOtherParts } from "./page-parts";
import { filesToComplete, protocolIn, withDependencies } from "./starter";
import { readText } from "../../base/read-text";

const README = "tester/build/handout/README.md";

/** Matches the suffixes that editors and merge tools add to backup copies. */
const BACKUP = /(~|\.(bak|new|off|old|orig))$/i;

/**
 * Whether a file is documentation for students. Excludes code, and the scenario and law folders, which may hold test
 * data.
 */
function isReading(path: string): boolean {
  const isCode = CODE.test(path.replace(BACKUP, ""));
  return !isSecret(path) && !isCode && !/^labs\/[^/]+\/(scenarios|laws)\//.test(path);
}

function isPage(path: string): boolean {
  return path.endsWith(".md");
}

/** Returns a page as the release's students get it, but with all its links. */
function adaptPage(release: Release, path: string, text: string): string {
  const first = firstLab(release);
  // A plain `make watch` begins with the first part.
  const adapted = withoutOtherParts(text, release.labs).replaceAll(
    `\`make watch-${first}\` tests`,
    "`make watch` tests",
  );
  const lab = /^labs\/([^/]+)\//.exec(path)?.[1];
  if (lab === undefined)
    return withExample(
      mainProtocol(release.labs) === defaultProtocol() ? adapted : withOwnTestsIn(adapted, first),
      first,
    );
  const protocol = protocolIn(release, lab);
  return protocol === protocolOfLab(lab) ? adapted : adaptServicePage(protocol, adapted);
}

function collectFiles(release: Release): Map<string, Buffer> {
  const { root, labs, settings } = release;
  const read = (path: string): Buffer => {
    const bytes = adaptToCourse(path, readFileSync(join(root, path)), settings);
    return isPage(path) ? Buffer.from(adaptPage(release, path, bytes.toString("utf8"))) : bytes;
  };
  return new Map([
    // Add a default README for each lab part, because `make` takes the part's title from the README's heading.
    ...labs.map((lab): [string, Buffer] => [
      `labs/${lab}/README.md`,
      Buffer.from(`# Lab ${lab.toUpperCase()}: ${labPart(lab).title}\n`),
    ]),
    ...[...labs.map((lab) => `labs/${lab}`), "docs/students"]
      .flatMap((folder) => listFiles(root, folder))
      .filter(isReading)
      .map((path): [string, Buffer] => [path, read(path)]),
  ]);
}

/** Returns the students' docs and the released lab pages with their images, keyed by path. */
export function collectReadings(release: Release): Map<string, Buffer> {
  const files = collectFiles(release);
  const paths = [...files.keys()];
  for (const page of paths.filter(isPage))
    files.set(page, Buffer.from(withoutDeadLinks(page, files.get(page)!.toString("utf8"), paths)));
  return files;
}

/** Returns the lab parts that the release lacks, although its parts build on them or its lab pages link to them. */
export function findMissingParts(release: Release): string[] {
  const { labs } = release;
  const pages = [...collectFiles(release)].filter(([path]) => path.startsWith("labs/") && isPage(path));
  const needed = [
    ...labs.flatMap((lab) => withDependencies([lab], protocolIn(release, lab))),
    ...pages.flatMap(([path, bytes]) => partsLinkedIn(path, bytes.toString("utf8"))),
  ];
  return labNames().filter((lab) => needed.includes(lab) && !labs.includes(lab));
}

export function firstLab({ labs }: Pick<Release, "labs">): string {
  return labsAbout(mainProtocol(labs)).find((lab) => labs.includes(lab)) ?? labs[0];
}

/** Returns what students build in these lab parts. */
function subjectOf(labs: readonly string[]): { title: string; sentence: string } {
  const roles = labs.map((lab) => labPart(lab).role);
  const service = roles.includes("kv") ? "a key/value service" : "a service";
  if (!roles.includes("raft")) return { title: "A distributed service", sentence: service };
  const title = titleOfProtocol(labs);
  return { title, sentence: roles.every((role) => role === "raft") ? title : `${title}, and ${service} on top of it` };
}

/** Returns the handout's README. The template is written for Raft and Lab 2A, so this fills in the release's own. */
export function generateReadme(release: Pick<Release, "root" | "labs">): string {
  const { root, labs } = release;
  const first = firstLab(release);
  const protocol = mainProtocol(labs);
  const inOrder = protocol === defaultProtocol() ? labs : new Set([...labsAbout(protocol), ...labs]);
  const rows = [...inOrder]
    .filter((lab) => labs.includes(lab))
    .map((lab) => {
      const link = `[${labPart(lab).title.replace(/[|[\]]/g, "\\$&")}](labs/${lab}/README.md)`;
      return `| ${lab.toUpperCase()} | ${link}${lab === first ? ": start here" : ""} |`;
    });
  const { title, sentence } = subjectOf(labs);
  // The starter files that students must complete in the first lab part.
  const files = [...new Set(filesToComplete(first))].map((file) => `\`${file}\``);
  const page = withExample(readText(root, README), first)
    .replace("# Raft", `# ${title}`)
    .replace("`starter/raft.ts`", () => files.join(", "))
    .replace("Raft, and a key/value service on top of it", sentence)
    .replace(/^\| 2A .*$/m, () => rows.join("\n"));
  if (protocol === defaultProtocol()) return page;
  // Other languages exist only for Raft.
  const adapted = page.replace(/^If your course uses .*\n\n/m, "");
  return existsSync(join(root, "starter", protocol)) ? adaptCodeToProtocol(protocol, adapted) : adapted;
}
