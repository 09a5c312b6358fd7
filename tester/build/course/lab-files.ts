/** Finds a course's lab parts, and the tests and laws that it adds to them, by the names of their files. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { UsageError } from "../../base/usage-error";

/** The kit's folder, and the course's folder that lies over it. In a checkout they are the same. */
export interface Folders {
  kit: string;
  course: string;
}

/** A file of the kit or of the course. */
export interface Source {
  /** The folder that has it. */
  root: string;
  /** From there, with slashes: `labs/2a/hidden/late-votes.ts`. */
  path: string;
}

/** The folders of a lab part in which a file adds something. */
export const ADDED_KINDS = ["scenarios", "hidden", "laws"] as const;
type AddedKind = (typeof ADDED_KINDS)[number];

/** The files of one lab part: its lab.ts, and the files that this doesn't import, sorted and by name. */
export interface LabFiles extends Record<AddedKind, ReadonlyMap<string, Source>> {
  lab: string;
  record: Source;
}

/** A name that can stand in a replay token. */
const NAME = /^[a-z0-9][a-z0-9-]*$/;

const DEFAULT_EXPORT = /(^|;)\s*export\s+(default\b|\{[^}]*\bdefault\s*[,}])/m;

/** Whether a path from a course's folder lies in a lab part's `hidden/`. Some file systems ignore case. */
export function isSecret(path: string): boolean {
  return /^labs[\\/][^\\/]+[\\/]hidden([\\/]|$)/i.test(path);
}

/** The sentence for a file that students get and that imports a secret one. */
export function secretImport(importer: string, imported: string): string {
  return `${importer} imports ${imported}, but students get nothing from hidden/. Move what both need out of hidden/.`;
}

/** The folders in which files are looked for. The course's comes first. */
export function rootsOf({ kit, course }: Folders): string[] {
  return [...new Set([course, kit])];
}

export function textOf({ root, path }: Source): string {
  return readFileSync(join(root, path), "utf8");
}

/** The names in a folder, without the litter of editors and systems. A folder that is missing has none. */
export function namesIn(folder: string): string[] {
  if (!existsSync(folder) || !statSync(folder).isDirectory()) return [];
  return readdirSync(folder).filter((name) => !name.startsWith("."));
}

/** The files of `labs/<lab>/<kind>/` that have a default export, in all folders. */
function definitionsIn(folders: Folders, lab: string, kind: AddedKind): [name: string, source: Source][] {
  const folder = `labs/${lab}/${kind}`;
  return rootsOf(folders)
    .flatMap((root) =>
      namesIn(join(root, folder))
        .filter((file) => file.endsWith(".ts") && !/\.(d|test|fixture)\.ts$/.test(file))
        .map((file): [string, Source] => [file.slice(0, -".ts".length), { root, path: `${folder}/${file}` }]),
    )
    .filter(([, source]) => DEFAULT_EXPORT.test(textOf(source)))
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

function checkNames(found: readonly [string, Source][]): void {
  for (const [i, [name, { path }]] of found.entries()) {
    if (!NAME.test(name)) throw new UsageError(`Rename ${path}: a name has only small letters, digits and hyphens.`);
    if (found.findIndex(([other]) => other === name) < i)
      throw new UsageError(`Rename ${path}: its lab part has another file of that name.`);
  }
}

function filesOf(folders: Folders, lab: string, record: Source): LabFiles {
  const [scenarios, hidden, laws] = ADDED_KINDS.map((kind) => definitionsIn(folders, lab, kind));
  checkNames([[lab, record]]);
  checkNames([...scenarios, ...hidden]);
  checkNames(laws);
  const imports = [...textOf(record).matchAll(/^[^/\n]*\bfrom\s+["']\.\/([^"'.]+)(?:\.[jt]s)?["']/gm)];
  const listed = new Set(imports.map(([, path]) => `labs/${lab}/${path}.ts`));
  const unlisted = (found: [string, Source][]) => new Map(found.filter(([, { path }]) => !listed.has(path)));
  return { lab, record, scenarios: unlisted(scenarios), hidden: new Map(hidden), laws: unlisted(laws) };
}

/** A folder without a lab.ts may hold helpers, or scenarios that other parts borrow. Anything else in it would never run. */
function checkNoneIsLost({ kit, course }: Folders, lab: string): void {
  const kinds = ADDED_KINDS.filter((kind) => (kind === "hidden" || course !== kit) && lab !== "shared");
  const [lost] = kinds.flatMap((kind) => definitionsIn({ kit: course, course }, lab, kind));
  if (lost !== undefined)
    throw new UsageError(`${lost[1].path} belongs to no lab part, because there is no labs/${lab}/lab.ts.`);
}

/**
 * Returns all lab parts, in the order of their names.
 * @throws UsageError if a file can't be added
 */
export function findLabs(folders: Folders): LabFiles[] {
  const roots = rootsOf(folders);
  const names = new Set(roots.flatMap((root) => namesIn(join(root, "labs"))));
  return [...names].sort().flatMap((lab) => {
    const path = `labs/${lab}/lab.ts`;
    const [root, other] = roots.filter(
      (each) => namesIn(join(each, "labs")).includes(lab) && existsSync(join(each, path)),
    );
    if (other !== undefined) throw new UsageError(`The kit has a lab part ${lab}. Give your ${path} another folder.`);
    if (root !== undefined) return [filesOf(folders, lab, { root, path })];
    checkNoneIsLost(folders, lab);
    return [];
  });
}
