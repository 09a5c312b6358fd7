/**
 * Discovers a course's lab parts (such as 2A) from the file names under labs/. A folder with a lab.ts is a lab part,
 * and the files in its `scenarios/`, `hidden/` and `laws/` are its public tests, hidden tests and invariants.
 */
import { indexBy } from "../../base/index-by";
import { UsageError } from "../../base/usage-error";
import { CODE, LabSource } from "./lab-source";
import { listFiles } from "./list-files";
import { findUnused, type Unused } from "./unused-files";

/** The subfolders of a lab part whose files are added automatically. */
export const ADDED_KINDS = ["scenarios", "hidden", "laws"] as const;
type AddedKind = (typeof ADDED_KINDS)[number];

/**
 * A lab part's tests and laws that lab.ts doesn't import, and that the build therefore adds. Names are sorted and omit
 * `.ts`.
 */
export interface LabFiles extends Record<AddedKind, readonly string[]> {
  lab: string;
  /** The paths of the files that lab.ts imports from any `scenarios/` and from `shared/`. */
  listed?: readonly string[];
}

/** Matches a valid name of a lab part, test or law. Such a name may appear in a token, the text that replays a run. */
const NAME = /^[a-z0-9][a-z0-9-]*$/;

/** Whether a path, relative to the kit, is inside a lab part's `hidden/`. Ignores case, as some file systems do. */
export function isSecret(path: string): boolean {
  return /^labs[\\/][^\\/]+[\\/]hidden([\\/]|$)/i.test(path);
}

/** Returns the error message for a student-visible file that imports a hidden file. */
export function describeSecretImport(importer: string, imported: string): string {
  return `${importer} imports ${imported}, but students don't get the files in hidden/. Move the shared code out of hidden/.`;
}

/** A file with a default export, directly inside one of a lab part's {@link ADDED_KINDS} folders. */
interface Definition {
  path: string;
  lab: string;
  kind: string;
  name: string;
}

function definitionIn({ path, hasDefaultExport }: LabSource): Definition[] {
  const [, lab, kind, name] = /^labs\/([^/]+)\/(scenarios|hidden|laws)\/([^/]+)\.ts$/.exec(path) ?? [];
  if (name === undefined || /\.(d|test|fixture)$/.test(name)) return [];
  return hasDefaultExport ? [{ path, lab, kind, name }] : [];
}

function checkName(name: string, path: string): void {
  if (!NAME.test(name))
    throw new UsageError(`Rename ${path}: a name may contain only lowercase letters, digits and hyphens.`);
}

/**
 * @param listed the paths that the part's lab.ts imports
 * @param definitions the files with a default export in the part's own folders
 */
function buildLabFiles(lab: string, listed: readonly string[], definitions: readonly Definition[]): LabFiles {
  checkName(lab, `labs/${lab}`);
  // The build adds the files that lab.ts doesn't import, and all hidden tests.
  const added = definitions.filter(({ path }) => isSecret(path) || !listed.includes(path));
  for (const { path, kind, name } of added) {
    checkName(name, path);
    if (kind === "hidden" && definitions.some((other) => other.kind === "scenarios" && other.name === name))
      throw new UsageError(`Rename ${path}: its lab part already has a test with that name.`);
  }
  const namesOf = (kind: AddedKind) => added.filter((each) => each.kind === kind).map(({ name }) => name);
  const tests = listed.filter((path) => /^labs\/([\w-]+\/scenarios|shared)\/[\w-]+\.ts$/.test(path));
  return { lab, listed: tests, scenarios: namesOf("scenarios"), hidden: namesOf("hidden"), laws: namesOf("laws") };
}

/**
 * Throws if a test would never run: in a folder without a lab.ts, every definition must be imported by another file.
 */
function checkNoneIsLost(sources: readonly LabSource[], orphans: readonly Definition[]): void {
  if (orphans.length === 0) return;
  const imported = sources.flatMap((source) => source.imports());
  const lost = orphans.find(({ path }) => !imported.includes(path));
  if (lost !== undefined)
    throw new UsageError(`${lost.path} isn't in a lab part, because there is no labs/${lost.lab}/lab.ts.`);
}

function scanLabs(root: string): { parts: LabFiles[]; unused: Unused[] } {
  const files = listFiles(root, "labs");
  // Skip the list of lab parts, which the build regenerates.
  const code = files.filter((path) => CODE.test(path) && path !== "labs/labs.ts");
  const sources = indexBy(LabSource.readAll(root, code), "path");
  const labs = files.flatMap((path) => /^labs\/([^/]+)\/lab\.ts$/.exec(path)?.[1] ?? []);
  const definitions = [...sources.values()].flatMap(definitionIn);
  const orphans = definitions.filter(({ lab }) => !labs.includes(lab));
  const sourceOf = (lab: string, name: string): LabSource => sources.get(`labs/${lab}/${name}.ts`)!;
  // The imports of a lab.ts with a syntax error are unknown, so a test that it imports would seem lost.
  if (!labs.some((lab) => sourceOf(lab, "lab").hasSyntaxError)) checkNoneIsLost([...sources.values()], orphans);
  const definitionsOf = (lab: string): Definition[] => definitions.filter((each) => each.lab === lab);
  const parts = labs.map((lab) =>
    buildLabFiles(
      lab,
      sourceOf(lab, "lab")
        .imports()
        .filter((path) => sources.has(path)),
      definitionsOf(lab),
    ),
  );
  const roots = parts.flatMap((part) => {
    const added = ADDED_KINDS.flatMap((kind) => part[kind].map((name) => `${kind}/${name}`));
    return ["lab", ...added].map((name) => sourceOf(part.lab, name));
  });
  return { parts, unused: findUnused(files, sources, roots) };
}

/**
 * Returns all lab parts of the kit in `root`, sorted by name.
 *
 * @throws UsageError if a file can't be added, or looks like a definition but would be ignored
 */
export function findLabs(root: string): LabFiles[] {
  const { parts, unused } = scanLabs(root);
  const mistakes = unused.filter(({ isMistake }) => isMistake);
  if (mistakes.length > 0) throw new UsageError(mistakes[0].sentence);
  return parts;
}

export function describeUnusedFiles(root: string): string[] {
  return scanLabs(root).unused.map(({ sentence }) => sentence);
}
