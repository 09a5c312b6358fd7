/** The page's local storage: a few groups of named strings. */
export type StorageGroup = "submission" | `submission.${string}` | "choice";

export function loadGroup(group: StorageGroup): Record<string, string> {
  try {
    return { ...(JSON.parse(localStorage.getItem(`raftlab.${group}`) ?? "{}") as Record<string, string>) };
  } catch {
    return {}; // Storage is disabled, or the stored value is malformed.
  }
}

/**
 * Writes only the given keys, because another tab may have changed the others. `undefined` removes a key.
 *
 * @returns false if the browser refused to store the change
 */
export function storeInGroup(group: StorageGroup, changes: Readonly<Record<string, string | undefined>>): boolean {
  try {
    localStorage.setItem(`raftlab.${group}`, JSON.stringify({ ...loadGroup(group), ...changes }));
    return true;
  } catch {
    return false;
  }
}
