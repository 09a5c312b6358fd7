/**
 * A graded folder keeps its seeds, hidden or public, until `--salt` or `--forget salt` changes them. So does a new
 * folder that takes its options from `--compare`. A folder knows only its salt's fingerprint.
 */
import { UsageError } from "../../base/usage-error";
import { adoptSalt, findOrCreateSalt, findSalt, NO_SALT, requireSalt, saltFile, type Salt } from "../course-salt";
import { warning, type Listener } from "../listener";
import { fingerprintOfSalt } from "../salt";
import type { EarlierGrading } from "./graded-folder";
import type { TypedOptions } from "./saved-options";

/** The grading whose seeds a command keeps. */
interface SeedSource extends Pick<EarlierGrading, "memory"> {
  folder: string;
}

type SaltOptions = Pick<TypedOptions, "salt" | "forget" | "only" | "shard">;

const CHANGE = "add --forget salt to regrade the whole class with the course's salt.";

/** Returns the salt for a grading, or undefined for the public seeds. @throws UsageError */
export function chooseSalt(options: SaltOptions, earlier: SeedSource, listener: Listener): string | undefined {
  const { salt: typed, forget = [], only, shard } = options;
  const { folder, memory } = earlier;
  // A new salt can't apply to only a part of the class, so with --only, it must be asked for twice.
  if (memory === undefined || forget.includes("salt") || (typed !== undefined && only === undefined))
    return shard === undefined ? findOrCreateSalt(typed, listener) : requireSalt(typed, "A shard");
  if (memory.salt === undefined && typed === undefined) {
    if (process.env.RAFTLAB_SALT !== NO_SALT)
      warning(listener).note(`${folder} keeps its public seeds, which students know. To hide them, add --forget salt.`);
    return undefined;
  }
  const found = findSalt(typed);
  const objection = saltObjection(memory.salt, found);
  if (objection !== undefined) throw new UsageError(`${folder} ${objection}`);
  if (typed === undefined) adoptSalt(found!.text!);
  return found!.text;
}

/** Returns why the salt that was found isn't the folder's, or undefined if it is or may be. */
function saltObjection(remembered: string | undefined, found: Salt | undefined): string | undefined {
  if (found?.text === undefined)
    return remembered === undefined
      ? undefined
      : `was graded with hidden seeds, but the salt is missing: copy it to ${saltFile()} or set RAFTLAB_SALT, or ${CHANGE}`;
  if (remembered === undefined) return `was graded without a salt, so --salt can't be combined with --only.`;
  if (remembered === fingerprintOfSalt(found.text)) return undefined;
  return `was graded with a different salt from the one in ${found.source}: use the original salt if raftlab generated it, or ${CHANGE}`;
}
