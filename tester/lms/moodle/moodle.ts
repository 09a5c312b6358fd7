/**
 * Connects `raftlab download` and `raftlab upload` to an assignment in Moodle: it lists the students and their
 * submissions, and saves grades. A student's page, her HTML grade report, is one of her feedback files. Her `Cell` is
 * her current entry in the gradebook, and a `Mark` is the points and page that she should get.
 */
import * as z from "zod";
import { idSchema, Refusal } from "../connection";
import { mapInParallel } from "../in-parallel";
import { isPageName } from "../page-name";
import type { Assignment, Cell, Mark, OnProgress, Participant, RemoteFile, Service, WebPlatform } from "../service";
import { labelOf } from "../service";
import { MoodleApi, MoodleError } from "./api";
import { parseAttempts, pointsSchema, statusSchema, latestWork, type Attempt } from "./attempts";
import { describeAssignment, GRANT_MANUALLY, isBlind, readSettings, reopensAttempts } from "./settings";
import { withoutEntities, type Settings } from "./settings";

const userSchema = z.object({
  id: idSchema,
  fullname: z.string(),
  idnumber: z.string().nullish(),
  username: z.string().nullish(),
  email: z.string().nullish(),
  groups: z.array(z.object({ id: z.number(), name: z.string() })).default([]),
  /** Her number among the anonymous participants. */
  recordid: z.number().optional(),
  groupid: z.number().optional(),
  groupname: z.string().optional(),
});

const itemSchema = z.object({
  itemmodule: z.string().nullish(),
  iteminstance: z.number().nullish(),
  graderaw: z.number().nullish(),
  gradeishidden: z.boolean().nullish(),
  gradeislocked: z.boolean().nullish(),
  gradeisoverridden: z.boolean().nullish(),
});

const gradebookSchema = z.object({ usergrades: z.array(z.object({ gradeitems: z.array(itemSchema) })) });

const gradesSchema = z.object({
  assignments: z.array(z.object({ grades: z.array(z.object({ userid: idSchema, grade: pointsSchema })) })),
});

type User = z.infer<typeof userSchema>;

export const moodle: WebPlatform = {
  name: "Moodle",
  tokenAdvice: 'In Moodle, you need a token for the "Moodle mobile web service".',
  recognize({ origin, pathname, searchParams }) {
    const id = searchParams.get("id") ?? "";
    const isAssignment = pathname.endsWith("/mod/assign/view.php") && /^\d+$/.test(id);
    return isAssignment ? new URL(`${origin}${pathname}?id=${id}`) : undefined;
  },
  async open(address, connection) {
    const api = new MoodleApi(new URL("../..", address), connection);
    return new MoodleService(api, await readSettings(api, address.searchParams.get("id")!));
  },
};

class MoodleService implements Service {
  readonly assignment: Assignment;
  private users = new Map<string, User>();
  private readonly attempts = new Map<string, Attempt[]>();

  constructor(
    private readonly api: MoodleApi,
    private readonly settings: Settings,
  ) {
    this.assignment = describeAssignment(settings);
  }

  listParticipants(onProgress: OnProgress): Promise<Participant[]> {
    return this.mapUsers((user) => this.readParticipant(user), onProgress);
  }

  fetchFile(file: RemoteFile): Promise<Uint8Array> {
    return this.api.download(file);
  }

  listCells(onProgress: OnProgress): Promise<Cell[]> {
    return this.mapUsers(({ id }) => this.readCell(id), onProgress);
  }

  async readCell(user: string): Promise<Cell> {
    const { attempts } = await this.readStatus(user);
    const item = await this.readGradebook(user);
    const { fullname, username, email } = this.users.get(user)!;
    const last = attempts.at(-1)!;
    this.attempts.set(user, attempts);
    const isLockedOrOverridden = item?.gradeislocked || item?.gradeisoverridden;
    const counted = item?.graderaw ?? undefined;
    const pages = attempts.flatMap(({ feedbackFiles }) => feedbackFiles.map(({ name }) => name)).filter(isPageName);
    return {
      user,
      name: labelOf(fullname, username ?? email),
      version: latestWork(attempts, user)?.version ?? "",
      points: isLockedOrOverridden ? counted : await this.findPoints(user, attempts, counted),
      counted,
      pages: pages.slice(-1),
      closed: isLockedOrOverridden ? "the grade is locked or overridden in the gradebook" : this.whyAttemptIsLost(last),
      isHidden: item?.gradeishidden === true,
    };
  }

  /** Moodle replaces all feedback, so the comment and the files of other graders go back with ours. */
  async save(user: string, { points, page }: Mark): Promise<void> {
    const { number, feedbackFiles, comment } = this.attempts.get(user)!.at(-1)!;
    const files = [{ folder: "/", name: page.name, content: Buffer.from(page.read()) as Uint8Array }];
    for (const file of feedbackFiles)
      if (!isPageName(file.name)) files.push({ ...file, content: await this.api.download(file) });
    await this.api.write("mod_assign_save_grade", {
      assignmentid: this.settings.id,
      userid: user,
      grade: points,
      attemptnumber: number,
      addattempt: 0,
      workflowstate: "",
      applytoall: 0,
      "plugindata[files_filemanager]": await this.api.upload(files),
      "plugindata[assignfeedbackcomments_editor][text]": comment?.text ?? "",
      "plugindata[assignfeedbackcomments_editor][format]": comment?.format ?? 1,
    });
  }

  /**
   * Returns why a grade must not be saved for this attempt, or undefined if it may be. Only a grade for the newest
   * attempt reaches the gradebook. If that attempt was reopened automatically and is still unused, grading it would use
   * it up and open yet another one.
   */
  private whyAttemptIsLost({ status, number }: Attempt): string | undefined {
    const isLost = reopensAttempts(this.settings) && status === "reopened" && number + 1 < this.settings.maxattempts;
    return isLost ? `a new grade would cost an unused attempt, so ${GRANT_MANUALLY}` : undefined;
  }

  /**
   * Lists the students, and calls `read` for each. Suspended and unconfirmed accounts are skipped: Moodle lists them,
   * but answers no question about them.
   */
  private async mapUsers<T>(read: (user: User) => Promise<T>, onProgress: OnProgress): Promise<T[]> {
    const args = { assignid: this.settings.id, groupid: 0, filter: "", includeenrolments: 0 };
    const users = await this.api.read("mod_assign_list_participants", args, z.array(userSchema));
    if (users.length === 0) throw new Refusal("Moodle lists no students; with separate groups, you must see them all");
    this.users = new Map(users.map((user) => [user.id, user]));
    const skipSuspended = (error: unknown): T[] => {
      if (error instanceof MoodleError && ["suspended", "usernotconfirmed"].includes(error.code)) return [];
      throw error;
    };
    return (await mapInParallel(users, (user) => read(user).then((one) => [one], skipSuspended), onProgress)).flat();
  }

  private async readParticipant(user: User): Promise<Participant> {
    const { attempts, extensionS } = await this.readStatus(user.id);
    const args = { assignid: this.settings.id, userid: user.id };
    const { duedate } = await this.api.read("mod_assign_get_participant", args, z.object({ duedate: z.number() }));
    // All students without a team share the submission of the "Default group".
    const group = this.settings.teamsubmission === 1 ? (user.groupid ?? 0) : undefined;
    const work = latestWork(attempts, group === undefined ? `user ${user.id}` : `group ${group}`);
    const isUnclaimed = group === 0 && [...this.users.values()].filter(({ groupid }) => !groupid).length > 1;
    const sections = user.groups.filter(({ id }) => id !== group).map(({ name }) => withoutEntities(name));
    return {
      user: user.id,
      name: user.fullname,
      id: isBlind(this.settings) ? `participant-${user.recordid}` : (user.idnumber ?? ""),
      login: user.username ?? user.email ?? "",
      section: sections.join(", "),
      team: group ? withoutEntities(user.groupname ?? `Group ${group}`) : "",
      dueMs: duedate === 0 ? undefined : 1_000 * Math.max(duedate, extensionS),
      version: work?.version ?? "",
      work: work && { ...work, isUnclaimed },
    };
  }

  private async readStatus(userid: string): Promise<{ attempts: Attempt[]; extensionS: number }> {
    const args = { assignid: this.settings.id, userid };
    const status = await this.api.read("mod_assign_get_submission_status", args, statusSchema);
    const attempts = parseAttempts(status, this.settings.teamsubmission === 1);
    return { attempts, extensionS: status.lastattempt?.extensionduedate ?? 0 };
  }

  private async readGradebook(userid: string): Promise<z.infer<typeof itemSchema> | undefined> {
    const args = { courseid: this.settings.course, userid };
    const { usergrades } = await this.api.read("gradereport_user_get_grade_items", args, gradebookSchema);
    const items = usergrades.flatMap(({ gradeitems }) => gradeitems);
    return items.find(({ itemmodule, iteminstance }) => itemmodule === "assign" && iteminstance === this.settings.id);
  }

  /**
   * Returns the points that a grader has entered for a student. If her last attempt has no grade, an earlier attempt's
   * grade still counts, provided that the gradebook has a grade. With anonymous grading the gradebook is always empty,
   * so the earlier grade counts regardless.
   *
   * @param gradebookPoints her points in the gradebook, if any
   */
  private async findPoints(user: string, attempts: Attempt[], gradebookPoints?: number): Promise<number | undefined> {
    const newest = attempts.findLast(({ points }) => points !== undefined)?.points;
    const last = attempts.at(-1)!.points;
    if (!isBlind(this.settings)) return gradebookPoints === undefined ? last : newest;
    if (last !== undefined) return last;
    // While the gradebook is empty, Moodle's submission status includes a grade only if it also has feedback. So ask
    // for the assignment's grades directly.
    const args = { "assignmentids[0]": this.settings.id };
    const { assignments } = await this.api.read("mod_assign_get_grades", args, gradesSchema);
    return assignments.flatMap(({ grades }) => grades).find(({ userid }) => userid === user)?.grade ?? newest;
  }
}
