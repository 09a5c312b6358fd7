/** Applies the changelog's steps to the files of a released course. */
export function upgradeCourse(files: Readonly<Record<string, string>>): Record<string, string> {
  const upgrade = (text: string): string =>
    text.replace("promises:", "faults:").replace(/^export const (defaults|continuations)\b.*\n/gm, "");
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [path, upgrade(text)]));
}

/** A graded folder's provenance still says which rule for points its totals follow. */
const REMOVED_OPTIONS = ["credit", "safetyCap"];

export function withoutRemovedOptions(choices: object): object {
  return Object.fromEntries(Object.entries(choices).filter(([name]) => !REMOVED_OPTIONS.includes(name)));
}
