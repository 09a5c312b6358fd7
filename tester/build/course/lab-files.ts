/** Finds a course's lab parts, and the tests and laws that it adds to them, by the names of their files. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { UsageError } from "../../base/usage-error";

/** The folders of a lab part in which a file adds something. */
export const ADDED_KINDS = ["scenarios", "hidden", "laws"] as const;
type AddedKind = (typeof ADDED_KINDS)[number];

/** The files of one lab part that its lab.ts doesn't import: their names without `.ts`, sorted. */
export interface LabFiles extends Record<AddedKind, readonly string[]> {
  lab: string;
}

/** A name that can stand in a replay token. */
const NAME = /^[a-z0-9][a-z0-9-]*$/;

const DEFAULT_EXPORT = /(^|;)\s*export\s+(default\b|\{[^}]*\bdefault\s*[,}])/m;

/** Whether a path from the kit's folder lies in a lab part's `hidden/`. Some file systems ignore case. */
export function isSecret(path: string): boolean {
  return /^labs[\\/][^\\/]+[\\/]hidden([\\/]|$)/i.test(path);
}

/** The sentence for a file that students get and that imports a secret one. */
export function secretImport(importer: string, imported: string): string {
  return `${importer} imports ${imported}, but students get nothing from hidden/. Move what both need out of hidden/.`;
}

/** Returns all files at or below a path, with slashes. Names that start with a dot count only if the path names them. */
export function filesAt(root: string, path: string): string[] {
  if (!existsSync(join(root, path))) return [];
  if (!statSync(join(root, path)).isDirectory()) return [path];
  const names = readdirSync(join(root, path)).filter((name) => !name.startsWith("."));
  return names.sort().flatMap((name) => filesAt(root, `${path}/${name}`));
}

/** A file that has a default export, directly in one of a lab part's {@link ADDED_KINDS}. */
interface Definition {
  path: string;
  lab: string;
  kind: string;
  name: string;
}

/** Text in UTF-16 matches no pattern, so its test would be taken for a helper and never count. */
function sourceAt(root: string, path: string): string {
  const text = readFileSync(join(root, path), "utf8");
  if (text.includes("\0")) throw new UsageError(`${path} can't be read: save it as text in UTF-8.`);
  return text;
}

function definitionAt(root: string, path: string): Definition[] {
  const [, lab, kind, name] = /^labs\/([^/]+)\/(scenarios|hidden|laws)\/([^/]+)\.ts$/.exec(path) ?? [];
  if (name === undefined || /\.(d|test|fixture)$/.test(name)) return [];
  return DEFAULT_EXPORT.test(sourceAt(root, path)) ? [{ path, lab, kind, name }] : [];
}

/** Returns the paths that a file imports from labs/. An import in a line comment doesn't count. */
function importedBy(root: string, file: string): string[] {
  const imports = sourceAt(root, file).matchAll(/^[^/\n]*\bfrom\s+["'](\.[^"']+?)(\.[jt]s)?["']/gm);
  return [...imports].map(([, path]) => `${posix.join(posix.dirname(file), path)}.ts`);
}

function checkName(name: string, path: string): void {
  if (!NAME.test(name)) throw new UsageError(`Rename ${path}: a name has only small letters, digits and hyphens.`);
}

function filesOf(root: string, lab: string, own: readonly Definition[]): LabFiles {
  checkName(lab, `labs/${lab}`);
  const listed = importedBy(root, `labs/${lab}/lab.ts`);
  const added = own.filter(({ path }) => isSecret(path) || !listed.includes(path));
  for (const { path, kind, name } of added) {
    checkName(name, path);
    if (kind === "hidden" && own.some((other) => other.kind === "scenarios" && other.name === name))
      throw new UsageError(`Rename ${path}: its lab part has a test of that name.`);
  }
  const namesOf = (kind: AddedKind) => added.filter((each) => each.kind === kind).map(({ name }) => name);
  return { lab, scenarios: namesOf("scenarios"), hidden: namesOf("hidden"), laws: namesOf("laws") };
}

/** A folder without a lab.ts may have scenarios that other parts borrow. Any other test in it would never run. */
function checkNoneIsLost(root: string, files: readonly string[], homeless: readonly Definition[]): void {
  if (homeless.length === 0) return;
  const imported = files.filter((file) => file.endsWith(".ts")).flatMap((file) => importedBy(root, file));
  const lost = homeless.find(({ path }) => !imported.includes(path));
  if (lost !== undefined)
    throw new UsageError(`${lost.path} belongs to no lab part, because there is no labs/${lost.lab}/lab.ts.`);
}

/**
 * Returns all lab parts of the kit in `root`, in the order of their names.
 * @throws UsageError if a file can't be added
 */
export function findLabs(root: string): LabFiles[] {
  const files = filesAt(root, "labs");
  const labs = files.flatMap((path) => /^labs\/([^/]+)\/lab\.ts$/.exec(path)?.[1] ?? []);
  const definitions = files.flatMap((path) => definitionAt(root, path));
  const homeless = definitions.filter(({ lab }) => !labs.includes(lab));
  checkNoneIsLost(root, files, homeless);
  return labs.map((lab) =>
    filesOf(
      root,
      lab,
      definitions.filter((each) => each.lab === lab),
    ),
  );
}
