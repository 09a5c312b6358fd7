/**
 * Course platforms encode the student and the attempt in the names of downloaded files. This lets each platform parse
 * the names that it recognizes.
 */
import { without } from "../../base/lists";
import type { Classmates, Platform, Upload } from "../platforms/platform";
import { PLATFORMS } from "../platforms/platforms";
import type { Directory, KnownStudent } from "../students/match/directory";
import { matchSubmission } from "../students/match/owners";

export type PlatformUpload = Upload & { platform: Platform };

function classmatesIn(roster: Directory<KnownStudent>, platform: Platform): Classmates {
  return {
    has: (owner) => matchSubmission(roster, owner, { platform }).owners.length > 0,
    byHandle: roster.byHandle,
    lookUp: (text) => roster.lookUp(text),
  };
}

/**
 * Returns the parsed upload for each name that a platform recognizes. It omits the other names, such as a folder that
 * the instructor added.
 */
export function parseUploadNames(
  names: readonly string[],
  roster: Directory<KnownStudent> | undefined,
): ReadonlyMap<string, PlatformUpload> {
  const read = new Map<string, PlatformUpload>();
  for (const platform of PLATFORMS) {
    const rest = without(names, read.keys());
    for (const [name, upload] of platform.names?.read(rest, roster && classmatesIn(roster, platform)) ?? [])
      read.set(name, { ...upload, platform });
  }
  return read;
}
