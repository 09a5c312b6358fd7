/**
 * Finds files in labs/ that define a test, a law or a lab part, but that the build doesn't load.
 *
 * A misplaced test stops the build, so that it can't silently drop out of the grades. Drafts, unused helpers and files
 * outside labs/ only get a note: a course may keep them on purpose, and a student's file must not stop a grading.
 * Loading such files by a guess could publish a hidden test or change the points.
 */
import { distance } from "fastest-levenshtein";
import type { LabSource } from "./lab-source";

export interface Unused {
  sentence: string;
  /**
   * Whether the author probably meant the file to be loaded. If so, the command fails instead of just printing a note.
   */
  isMistake: boolean;
}

export const WHERE_THEY_BELONG =
  "Put a test in labs/PART/scenarios/NAME.ts or labs/PART/hidden/NAME.ts, a law in labs/PART/laws/NAME.ts, and a lab part in labs/PART/lab.ts.";

/** Matches folders for helpers and drafts, whose files aren't expected to be loaded on their own. */
const DRAFT_FOLDER = /\/(shared|drafts?|old|unused|disabled|archive|attic)\//i;

type LabSources = ReadonlyMap<string, LabSource>;

/** Returns these files, and all their direct and indirect imports. */
function closureOf(roots: readonly LabSource[], sources: LabSources): Set<LabSource> {
  const reached = new Set(roots);
  for (const source of reached) {
    // A test that lab.ts imports but never uses isn't part of the lab, so it doesn't count as reached.
    const unusedImports = source.path.endsWith("/lab.ts") ? source.unusedImports() : [];
    for (const path of source.imports())
      if (sources.has(path) && !unusedImports.includes(path)) reached.add(sources.get(path)!);
  }
  return reached;
}

/** Returns why a file isn't loaded, as the end of a sentence. */
function reasonFor({ path, hasDefaultExport }: LabSource, sources: LabSources): string {
  const [, lab, name] = /^labs\/([^/]+)\/(?:scenarios|hidden|laws)\/([^/]+)$/.exec(path) ?? [];
  if (name === undefined) return `. ${WHERE_THEY_BELONG}`;
  if (!/^[^.]+\.ts$/.test(name)) return `: rename it to ${name.split(".")[0]}.ts.`;
  if (!sources.has(`labs/${lab}/lab.ts`)) return `, because there is no labs/${lab}/lab.ts.`;
  if (!hasDefaultExport) return `, because it has no default export: write "export default" before its definition.`;
  return `: labs/${lab}/lab.ts imports it, but doesn't list it.`;
}

/**
 * Whether a file defines a test, law or lab part. It may do so through a helper in another file, or by re-exporting
 * one.
 */
function isDefinition(source: LabSource, sources: LabSources): boolean {
  if (source.facts.definitions.length > 0) return true;
  const isExporting = source.hasDefaultExport || source.facts.exportsCall;
  return isExporting && [...closureOf([source], sources)].some((each) => each.callsDefiner());
}

function reportUnloaded(source: LabSource, sources: LabSources): Unused[] {
  const isDefined = isDefinition(source, sources);
  if (!isDefined && !source.callsDefiner()) return [];
  const reason = isDefined ? reasonFor(source, sources) : ", because no test imports it.";
  return [{ sentence: `${source.path} isn't used${reason}`, isMistake: isDefined && !DRAFT_FOLDER.test(source.path) }];
}

/** Finds definitions that a loaded file has besides its default export, and that nothing uses. */
function findUnusedDefinitions(source: LabSource, loaded: readonly LabSource[]): Unused[] {
  const isUnusedHere = (name: string): boolean => name !== "" && source.count(name) === 1;
  const isUsedBy = (name: string, importer: LabSource): boolean =>
    importer.namespaceImports().includes(source.path) ||
    (importer.imports().includes(source.path) && importer.count(name) > 0);
  const names = source.facts.definitions.filter(
    (name) => isUnusedHere(name) && !loaded.some((importer) => isUsedBy(name, importer)),
  );
  return names.map((name) => ({
    sentence: `${name} in ${source.path} isn't used: make it the default export of its own file.`,
    isMistake: /^labs\/[^/]+\/hidden\//.test(source.path),
  }));
}

/** Whether a folder name, such as `hiden`, `_hidden` or `hidden-tests`, was probably meant to be `hidden`. */
export function isLikeHidden(name: string): boolean {
  const word = name.toLowerCase().replace(/^[._]+|[-_ ]?(tests?|scenarios?)$/g, "");
  return word.startsWith("h") && distance(word, "hidden") <= 2;
}

/**
 * Reports a file in a misspelled `hidden/` folder. Notes and pictures in such a folder would be handed out to students.
 */
function reportExposed(path: string): Unused[] {
  const [, lab, ...folders] = path.split("/").slice(0, -1);
  if (folders[0]?.toLowerCase() === "hidden" || !folders.some(isLikeHidden)) return [];
  return [
    { sentence: `Move ${path} to labs/${lab}/hidden/: only that folder is hidden from students.`, isMistake: true },
  ];
}

/**
 * Returns the unused files and definitions.
 *
 * @param files all paths in labs/
 * @param sources the source files among them
 * @param roots the files that the build loads because of their location
 */
export function findUnused(files: readonly string[], sources: LabSources, roots: readonly LabSource[]): Unused[] {
  const loaded = closureOf(roots, sources);
  // The imports of a file with a syntax error are unknown, and the build is about to show that error.
  if ([...loaded].some(({ hasSyntaxError }) => hasSyntaxError)) return [];
  const suites = [...sources.values()].filter((source) => source.isSuite());
  const jestFiles = [...closureOf(suites, sources)].filter((each) => each.isSuite() || each.path.includes(".fixture."));
  const unloaded = [...sources.values()].filter((source) => !loaded.has(source) && !jestFiles.includes(source));
  return [
    ...unloaded.flatMap((source) => reportUnloaded(source, sources)),
    ...[...loaded].flatMap((source) => findUnusedDefinitions(source, [...loaded])),
    ...files.filter((path) => !loaded.has(sources.get(path)!)).flatMap(reportExposed),
  ];
}
