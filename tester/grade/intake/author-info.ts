/** Information about a submission's author, besides the submission's name. */
import type { Student } from "../student";
import type { PlatformName } from "./platform-name";
import { groupBy } from "../../base/group-by";

/** A field is empty if the platform doesn't provide it. */
export type Submitter = Pick<Student, "name" | "id" | "login">;

export interface AuthorInfo {
  /** Set if its name is a team's, and the other names in the download allow that reading. */
  mayNameTeam?: true;
  /** The platform that named the submission. */
  platform?: PlatformName["platform"] | undefined;
  /** The login, name or team that Blackboard or Brightspace gives. */
  author?: string | undefined;
  /** The other names under which the same account has uploaded something. */
  earlierNames?: readonly string[] | undefined;
  /** The authors, as Gradescope lists them. */
  submitters?: readonly Submitter[] | undefined;
  /** The prefix that most submission names share, which is probably the assignment's name. */
  start?: string | undefined;
  /** The student whom the instructor named with --match. "" means no one. */
  confirmed?: string | undefined;
}

/** Returns the prefix that most submission names share, such as `raft-labs`, or "" if there is none. */
export function sharedStart(names: readonly string[]): string {
  const starts = names.flatMap((name) => [...name.matchAll(/[-_]/g)].map(({ index }) => name.slice(0, index)));
  const shared = [...groupBy(starts, String)]
    .filter(([, same]) => same.length > Math.max(1, names.length / 2))
    .map(([start]) => start);
  return shared.sort((a, b) => b.length - a.length).at(0) ?? "";
}
