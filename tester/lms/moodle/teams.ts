/**
 * Finds the team that a student submitted with. Moodle shows her the work of her present group, even if she joined it
 * afterward. But each save also stamps its time on a submission of each member's own, which stays with her.
 */
import * as z from "zod";
import type { MoodleApi } from "./api";
import { isMade, parseAttempts, submissionSchema, type MoodleAttempt, type Status } from "./attempts";
import type { Settings } from "./settings";

/** One request writes the members' times one after the other. */
const SAME_SAVE_S = 2;

const submissionsSchema = z.object({
  assignments: z.array(
    z.object({ submissions: z.array(submissionSchema.extend({ userid: z.number(), groupid: z.number() })) }),
  ),
});

type TeamSubmission = z.infer<typeof submissionsSchema>["assignments"][number]["submissions"][number];

export interface Team {
  /** It is 0 for the "Default group", whose submission all students without a team share. */
  group: number;
  attempts: MoodleAttempt[];
}

function tookPart({ lastattempt }: Status, team = lastattempt?.teamsubmission): boolean {
  const own = lastattempt?.submission;
  return own?.status === "submitted" && Math.abs(own.timemodified - (team?.timemodified ?? NaN)) <= SAME_SAVE_S;
}

export class Teams {
  private submissions: Promise<TeamSubmission[]> | undefined;

  /** @param statuses the last reading of each student */
  constructor(
    private readonly api: MoodleApi,
    private readonly settings: Settings,
    private readonly statuses: ReadonlyMap<string, Status>,
  ) {}

  /** Returns undefined if she has no part in her group's work, or if the work that she has a part in is unknown. */
  async teamOf(user: string): Promise<Team | undefined> {
    const status = this.statuses.get(user)!;
    const { submission: own, submissiongroup: group = 0 } = status.lastattempt ?? {};
    const present = { group, attempts: parseAttempts(status, true) };
    const hasSubmitted = own?.status === "submitted";
    // A click on "Submit" stamps only the member who clicked, so the times prove nothing.
    if (this.settings.submissiondrafts === 1)
      return hasSubmitted && !present.attempts.some(isMade) ? undefined : present;
    if (tookPart(status)) return present;
    const former = hasSubmitted ? (await this.listSubmissions()).filter((each) => tookPart(status, each)) : [];
    if (former.length === 1) {
      const attempts = parseAttempts({ lastattempt: { teamsubmission: former[0] }, previousattempts: [] }, true);
      return { group: former[0].groupid, attempts };
    }
    if (!present.attempts.some(isMade)) return hasSubmitted ? undefined : present;
    return this.hasAuthors(status) ? undefined : present;
  }

  /** Whether anybody's time fits the work that Moodle shows her. If not, the times say nothing about it. */
  private hasAuthors({ lastattempt }: Status): boolean {
    const team = lastattempt?.teamsubmission;
    return team?.status === "submitted" && [...this.statuses.values()].some((each) => tookPart(each, team));
  }

  /** Lists the newest attempt of every group. Moodle leaves out a group that has no members now. */
  private listSubmissions(): Promise<TeamSubmission[]> {
    this.submissions ??= this.api
      .read("mod_assign_get_submissions", { "assignmentids[0]": this.settings.id }, submissionsSchema)
      .then(({ assignments }) => assignments.flatMap(({ submissions }) => submissions))
      .then((all) => all.filter(({ userid, status }) => userid === 0 && status === "submitted"));
    return this.submissions;
  }
}
