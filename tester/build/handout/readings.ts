/** Collects the pages and images that students get for the released lab parts. */
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { defaultLabs, labPart } from "../../course/registry";
import { filesAt, isSecret } from "../course/lab-files";
import { CODE } from "../course/lab-source";
import type { Release } from "../course/release";
import { forCourse } from "./course-text";
import { readText } from "../../base/read-text";

const README = "tester/build/handout/README.md";

/** Matches the suffixes that editors and merge tools add to backup copies. */
const BACKUP = /(~|\.(bak|new|off|old|orig))$/i;

/**
 * Whether a file is documentation for students. Excludes code, and the scenario and law folders, which may hold test
 * data.
 */
function isRead(path: string): boolean {
  const isCode = CODE.test(path.replace(BACKUP, ""));
  return !isSecret(path) && !isCode && !/^labs\/[^/]+\/(scenarios|laws)\//.test(path);
}

/** Replaces a link into labs/ with its plain text if its target isn't among these paths. */
function withoutDeadLinks(page: string, text: string, paths: readonly string[]): string {
  return text.replace(/!?\[([^\]]*)\]\(([^):#\s]+)(?:#[^)\s]*)?\)/g, (link, words: string, to: string) => {
    const target = posix.join(posix.dirname(page), to);
    const isDead = target.startsWith("labs/") && !paths.some((path) => path.startsWith(target));
    return isDead && (isSecret(target) || !target.startsWith(`${posix.dirname(page)}/`)) ? words : link;
  });
}

/** Returns the students' docs and the released lab pages with their images, keyed by path. */
export function readingsOf({ root, labs, settings }: Release): Map<string, Buffer> {
  const folders = [...labs.map((lab) => `labs/${lab}`), "docs/students"];
  const files = new Map([
    // Add a default README for each lab part, because `make` takes the part's title from the README's heading.
    ...labs.map((lab): [string, Buffer] => [
      `labs/${lab}/README.md`,
      Buffer.from(`# Lab ${lab.toUpperCase()}: ${labPart(lab).title}\n`),
    ]),
    ...folders
      .flatMap((folder) => filesAt(root, folder))
      .filter(isRead)
      .map((path): [string, Buffer] => [path, forCourse(path, readFileSync(join(root, path)), settings)]),
  ]);
  const paths = [...files.keys()];
  for (const page of paths.filter((path) => path.endsWith(".md")))
    files.set(page, Buffer.from(withoutDeadLinks(page, files.get(page)!.toString("utf8"), paths)));
  return files;
}

export function firstLab({ labs }: Release): string {
  return labs.find((lab) => defaultLabs().includes(lab)) ?? labs[0];
}

/** Returns the handout's README. The template is written for Lab 2A alone, so this fills in the released lab parts. */
export function readmeOf(release: Release): string {
  const first = firstLab(release);
  const rows = release.labs.map((lab) => {
    const link = `[${labPart(lab).title.replace(/[|[\]]/g, "\\$&")}](labs/${lab}/README.md)`;
    return `| ${lab.toUpperCase()} | ${link}${lab === first ? ": start here" : ""} |`;
  });
  return readText(release.root, README)
    .replace(/(?<=test-|rehearse[- ])2a/g, first)
    .replaceAll("Lab 2A", `Lab ${first.toUpperCase()}`)
    .replace(/^\| 2A .*$/m, () => rows.join("\n"));
}
