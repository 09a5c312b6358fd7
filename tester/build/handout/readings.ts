/**
 * Collects the readings, which are the released lab parts' READMEs, the students' manual, and the files that they link
 * to. It also generates the handout's README.
 */
import { isUtf8 } from "node:buffer";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { unique } from "../../base/lists";
import { defaultProtocol, labNames, labPart, labsAbout, mainProtocol, protocolOfLab } from "../../course/registry";
import { isSecret } from "../course-sources/lab-files";
import { LAB_LIST } from "../course-sources/lab-list";
import { titleOfProtocol, type Release } from "../course-sources/release";
import { collectImportClosure } from "../sources";
import { acceptedLanguages } from "../version-files";
import { linksIn } from "./links";
import { adaptToDialect, findUnstatedRule } from "./course-text";
import { withBounds } from "./quoted-limits";
import { adaptCodeToProtocol, adaptServicePage } from "./on-protocol";
import { partsLinkedIn, withExample, withOwnTestsIn, withoutDeadLinks, withoutOtherParts } from "./page-parts";
import {
  filesToComplete,
  isStudentFile,
  isWithheld,
  protocolIn,
  selectStarterFiles,
  withDependencies,
} from "./starter";
import { courseFolder } from "../../base/kit-root";
import { line, shownLine, type Shown } from "../../base/text/shown";
import { isFile } from "../../base/disk";
import { UsageError } from "../../base/usage-error";
import { readText } from "../../base/read-text";

const README = "tester/build/handout/README.md";

const MANUAL = "docs/students/index.md";

/** A link releases only a file in one of these folders. */
export const READING_FOLDERS = ["labs", "starter", "docs/students"];

export function isInLaterPart({ labs }: Release, path: string): boolean {
  const lab = /^labs\/([^/]+)\//.exec(path)?.[1] ?? "";
  return labNames().includes(lab) && !labs.includes(lab);
}

/** Whether students get this file if a page links to it. The list of lab parts names the hidden tests. */
function isReleasable(release: Release, path: string): boolean {
  if (!READING_FOLDERS.some((folder) => path.startsWith(`${folder}/`)) || !isFile(join(release.root, path)))
    return false;
  return path !== LAB_LIST && !isSecret(path) && !isInLaterPart(release, path) && !isWithheld(release, path);
}

/** Returns the READMEs, the manual, and all that they link to, directly or not. */
function followLinks(release: Release, read: (path: string) => Buffer): Map<string, Buffer> {
  const first = [...release.labs.map((lab) => `labs/${lab}/README.md`), MANUAL];
  const files = new Map<string, Buffer>();
  const visit = (path: string): void => {
    if (files.has(path) || !isReleasable(release, path)) return;
    files.set(path, read(path));
    linksIn(path, files.get(path)!).forEach(visit);
  };
  first.forEach(visit);
  return files;
}

/** Returns the linked files, also those of passages that this release withholds. */
export function listLinkedFiles(release: Release): string[] {
  return [...followLinks(release, (path) => readFileSync(join(release.root, path))).keys()];
}

function isPage(path: string): boolean {
  return path.endsWith(".md");
}

/** Whether the course has written this page itself. Only its marks then have an effect. */
function isOwnPage(path: string): boolean {
  const course = courseFolder();
  return course !== undefined && existsSync(join(course, path));
}

/** Changes a page's text, and keeps its bytes. An edit's patterns are ASCII, and the page needn't be in UTF-8. */
function editPage(bytes: Buffer, edit: (text: string) => string): Buffer {
  const encoding = isUtf8(bytes) ? "utf8" : "latin1";
  return Buffer.from(edit(bytes.toString(encoding)), encoding);
}

/** Returns a page as the release's students get it, but with all its links. */
function adaptPage(release: Release, path: string, text: string): string {
  const marked = withoutOtherParts(withBounds(text, release.settings.bounds), [
    ...release.labs,
    ...acceptedLanguages(),
  ]);
  if (isOwnPage(path)) return marked;
  const first = firstLab(release);
  // A plain `make watch` begins with the first part.
  const adapted = adaptToDialect(path, marked, release.settings.raft).replaceAll(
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

/** @throws UsageError if a page links into hidden/ */
function collectFiles(release: Release): Map<string, Buffer> {
  const { root, labs } = release;
  const read = (path: string): Buffer => {
    const bytes = readFileSync(join(root, path));
    const adapted = isPage(path) ? editPage(bytes, (text) => adaptPage(release, path, text)) : bytes;
    const secret = linksIn(path, adapted).find(isSecret);
    if (secret === undefined) return adapted;
    throw new UsageError(
      `${path} links to ${secret}, but students don't get the files in hidden/. Remove the link, or move the file out of hidden/.`,
    );
  };
  return new Map([
    // Add a default README for each lab part, because `make` takes the part's title from the README's heading.
    ...labs.map((lab): [string, Buffer] => [
      `labs/${lab}/README.md`,
      Buffer.from(`# Lab ${lab.toUpperCase()}: ${labPart(lab).title}\n`),
    ]),
    ...followLinks(release, read),
  ]);
}

/** Returns the paths of the public tests and laws, of the code that the pages link to, and of what these import. */
export function listLabSources(release: Release): string[] {
  const roots = [LAB_LIST, ...[...collectFiles(release).keys()].filter((path) => path.endsWith(".ts"))];
  return [...collectImportClosure(release.root, roots, release.texts, ["labs/"])].filter((path) => path !== LAB_LIST);
}

/** Returns the starter's paths, with those that the pages link to. */
export function listStarter(release: Release): string[] {
  return selectStarterFiles(release, [...collectFiles(release).keys()].filter(isStudentFile));
}

/** Returns the students' docs and the released lab pages with their images, keyed by path. */
export function collectReadings(release: Release): Map<string, Buffer> {
  const files = collectFiles(release);
  const paths = [...files.keys()];
  for (const page of paths.filter((path) => isPage(path) && !isOwnPage(path)))
    files.set(
      page,
      editPage(files.get(page)!, (text) => withoutDeadLinks(page, text, paths)),
    );
  return files;
}

/** Reminds the instructor of her dialect's rule, if her page has replaced the one that states it. */
export function describeUnstatedRules({ settings }: Release, readings: ReadonlyMap<string, Buffer>): Shown[] {
  return [...readings]
    .filter(([path]) => isPage(path))
    .flatMap(([path, bytes]) => {
      const rule = findUnstatedRule(path, bytes.toString("utf8"), settings.raft);
      return rule === undefined ? [] : line`Your ${shownLine(path)} must state your dialect's rule: ${shownLine(rule)}`;
    });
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
  // Other languages exist only for Raft.
  const languages = protocol === defaultProtocol() ? acceptedLanguages() : [];
  // The starter files that students must complete in the first lab part.
  const files = unique(filesToComplete(first)).map((file) => `\`${file}\``);
  const page = withExample(withoutOtherParts(readText(root, README), languages), first)
    .replace("# Raft", `# ${title}`)
    .replace("`starter/raft.ts`", () => files.join(", "))
    .replace("Raft, and a key/value service on top of it", sentence)
    .replace(/^\| 2A .*$/m, () => rows.join("\n"));
  const hasOwnStarter = protocol !== defaultProtocol() && existsSync(join(root, "starter", protocol));
  return hasOwnStarter ? adaptCodeToProtocol(protocol, page) : page;
}
