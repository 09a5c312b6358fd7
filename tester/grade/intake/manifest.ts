/**
 * Reads a download's manifests: the metadata files in which a platform lists the submissions, with their authors and
 * times.
 */
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { FileError, readTextFile } from "../../base/platform/text-file";
import type { Assignment, ListedSubmission, Manifest, Platform } from "../platforms/platform";
import { platformOfManifest } from "../platforms/platforms";

export interface DownloadManifest extends Manifest {
  submissions: ReadonlyMap<string, ListedSubmission & { platform: Platform }>;
}

/**
 * Combines the manifests in a folder. The result lists nothing if there is none.
 *
 * @param names the folder's entries
 * @throws FileError if a file is unreadable or contradicts another, because the names and the late days depend on it
 */
export function readManifests(folder: string, names: readonly string[], saved?: Assignment): DownloadManifest {
  const submissions = new Map<string, ListedSubmission & { platform: Platform }>();
  let last: Manifest | undefined;
  for (const name of names) {
    const platform = platformOfManifest(name);
    if (platform?.manifest === undefined) continue;
    const file = join(folder, name);
    last = platform.manifest.read(readTextFile(file, platform.manifest.bytesMax).text, file, saved);
    for (const [entry, listed] of last.submissions) {
      const each = { ...listed, platform };
      const [old, now] = [submissions.get(entry) ?? each, each].map(({ writtenTime: _, ...facts }) => facts);
      if (!isDeepStrictEqual(old, now))
        throw new FileError(
          `${file}, ${entry}: Another metadata file has other students or another time for it. Keep only the newest export.`,
        );
      submissions.set(entry, each);
    }
  }
  return { ...last, submissions };
}
