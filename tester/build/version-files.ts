/** Passes the course's compiler versions on to new courses, handouts and images. */
import { formatJsonFile } from "../base/text/json";
import { readJson } from "../base/read-text";
import { loadLanguages } from "../submission/languages";

const DEV_CONTAINER = ".devcontainer/devcontainer.json";

type TextFile = [path: string, text: string];

/**
 * Returns each language's version file, from the first of these folders that has one.
 *
 * @throws UsageError if a file is invalid
 */
export function versionFiles(...roots: string[]): TextFile[] {
  return loadLanguages().flatMap((language): TextFile[] => {
    const version = roots.flatMap((root) => language.recordedVersion(root) ?? []).at(0);
    return version === undefined ? [] : [[language.versionFile, `${version}\n`]];
  });
}

/** Returns the languages that the course accepts besides TypeScript, as a page's `needs` names them. */
export function acceptedLanguages(): string[] {
  return loadLanguages().flatMap((language) => (language.recordedVersion() === undefined ? [] : language.id));
}

/** Returns the kit's dev container, with exactly the compilers that the course records. */
export function devContainerOf(kit: string, course: string): TextFile {
  const features = loadLanguages().flatMap((language) => {
    const version = language.recordedVersion(course);
    return version === undefined ? [] : [[language.containerFeature, { version }] as const];
  });
  const container = readJson(kit, DEV_CONTAINER) as object;
  return [DEV_CONTAINER, formatJsonFile({ ...container, features: Object.fromEntries(features) })];
}
