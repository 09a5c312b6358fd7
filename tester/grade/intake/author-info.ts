/** The clues about who wrote a submission, besides the submission's name. They are used to match it to a student. */
import type { Platform, Submitter } from "../platforms/platform";

export interface AuthorInfo {
  /** Set if the submission's name may be a team's name, judging by the other names in the download. */
  mayNameTeam?: true;
  /** The platform whose download has the submission. */
  platform?: Platform | undefined;
  /** The login, name or team that the platform gives within the submission's name. */
  author?: string | undefined;
  /** The other names under which the same account has uploaded something. */
  earlierNames?: readonly string[] | undefined;
  /** The authors, as a manifest lists them. */
  submitters?: readonly Submitter[] | undefined;
  /** The prefix that most submission names share, which is probably the assignment's name. */
  start?: string | undefined;
  /** The student whom the instructor named with --match. "" means no one. */
  confirmed?: string | undefined;
}
