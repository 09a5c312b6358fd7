/**
 * Connects `raftlab download` and `raftlab upload` to an assignment in Moodle: it lists the students and their
 * submissions, and saves grades. A student's page, her HTML grade report, is one of her feedback files. Her `Cell` is
 * her current entry in the gradebook, and a `Mark` is the points and page that she should get.
 */
import * as z from "zod";
import { indexBy } from "../../base/index-by";
import { idSchema, Refusal, type Attachment } from "../connection";
import { mapInParallel } from "../in-parallel";
import { parsePageName } from "../page-name";
import type { Assignment, Cell, Mark, OnProgress, RemoteFile, Service, WebPlatform } from "../service";
import { MoodleApi, MoodleError, type Arguments } from "./api";
import { parseAttempts, statusSchema, workOf, type Status } from "./attempts";
import {
  gradebookSchema,
  gradeOf,
  gradesSchema,
  isFrozen,
  isUnreleased,
  RELEASED,
  IN_REVIEW,
  type GradeReading,
  type SavedGrade,
} from "./grades";
import { describeAssignment, isBlind, plainName, readSettings, type Settings } from "./settings";
import { Teams } from "./teams";

const GRADING_FORM = "mod_assign_submit_grading_form";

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

const deadlineSchema = z.object({ duedate: z.number() });

type User = z.infer<typeof userSchema>;

/** What Moodle says about one student. */
type Reading = GradeReading & { user: User };

export const moodle: WebPlatform = {
  name: "Moodle",
  takesBonus: false,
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
  /** The last reading of each student. */
  private readonly statuses = new Map<string, Status>();
  private readonly teams: Teams;
  private readonly isTeam: boolean;

  constructor(
    private readonly api: MoodleApi,
    private readonly settings: Settings,
  ) {
    this.assignment = describeAssignment(settings);
    this.teams = new Teams(api, settings, this.statuses);
    this.isTeam = settings.teamsubmission === 1;
  }

  /** Suspended and unconfirmed accounts are skipped: Moodle lists them, but answers no question about them. */
  async listCells(onProgress: OnProgress): Promise<Cell[]> {
    const args = { assignid: this.settings.id, groupid: 0, filter: "", includeenrolments: 0 };
    const users = await this.api.read("mod_assign_list_participants", args, z.array(userSchema));
    if (users.length === 0) throw new Refusal("Moodle lists no students; with separate groups, you must see them all");
    this.users = indexBy(users, "id");
    const skipSuspended = (error: unknown): Reading[] => {
      if (error instanceof MoodleError && ["suspended", "usernotconfirmed"].includes(error.code)) return [];
      throw error;
    };
    const read = ({ id }: User): Promise<Reading[]> => this.read(id).then((one) => [one], skipSuspended);
    const readings = (await mapInParallel(users, read, onProgress)).flat();
    const grades = await this.readHiddenGrades();
    return mapInParallel(readings, (reading) => this.cellOf(reading, grades));
  }

  async readCell(user: string): Promise<Cell> {
    return this.cellOf(await this.read(user), await this.readHiddenGrades());
  }

  fetchFile(file: RemoteFile): Promise<Uint8Array> {
    return this.api.download(file);
  }

  /**
   * Since 5.2.4, Moodle silently keeps a grade that is released or ready for release. A correction then goes the way
   * that a teacher's would: back to "In review", and on to its old state together with the new points.
   */
  async savePoints(user: string, points: number): Promise<void> {
    if (this.settings.markingworkflow === 0 && !isBlind(this.settings)) return this.saveFeedback(user, points, []);
    const form = this.formOf(user, points);
    const mayBeKept = isFrozen(this.settings, this.statuses.get(user)!);
    await this.api.write(GRADING_FORM, form);
    if (!mayBeKept || (await this.readCell(user)).points === points) return;
    try {
      await this.api.write(GRADING_FORM, this.formOf(user, points, { workflowstate: IN_REVIEW }));
    } finally {
      await this.api.read(GRADING_FORM, form, z.unknown());
    }
  }

  async restoreStage(user: string, points: number | undefined, workflowstate: string): Promise<void> {
    await this.api.read(GRADING_FORM, this.formOf(user, points, { workflowstate }), z.unknown());
  }

  save(user: string, { points, page }: Mark): Promise<void> {
    return this.saveFeedback(user, points, [{ folder: "/", name: page.name, content: page.read() }]);
  }

  /** Moodle replaces all feedback, so the comment and the files of other graders go back too. An old page doesn't. */
  private async saveFeedback(
    user: string,
    points: number,
    pages: readonly (Attachment & { folder: string })[],
  ): Promise<void> {
    const status = this.statuses.get(user)!;
    const { number, feedbackFiles, comment } = parseAttempts(status, this.isTeam).at(-1)!;
    const files = [...pages];
    for (const file of feedbackFiles)
      if (!parsePageName(file.name)) files.push({ ...file, content: await this.api.download(file) });
    const area = await this.api.upload(files);
    if (isUnreleased(this.settings, status))
      return this.api.write(GRADING_FORM, this.formOf(user, points, { [`files_${user}_filemanager`]: String(area) }));
    await this.api.write("mod_assign_save_grade", {
      assignmentid: this.settings.id,
      userid: user,
      grade: points,
      attemptnumber: number,
      addattempt: 0,
      workflowstate: this.settings.markingworkflow === 1 ? RELEASED : "",
      applytoall: 0,
      "plugindata[files_filemanager]": area,
      "plugindata[assignfeedbackcomments_editor][text]": comment?.text ?? "",
      "plugindata[assignfeedbackcomments_editor][format]": comment?.text ? comment.format : 1,
    });
  }

  /**
   * Fills in the grading form, which keeps the feedback that it isn't given. Nothing is released: a grade that nobody
   * has begun to mark becomes "Marking completed".
   */
  private formOf(user: string, points: number | undefined, fields: Record<string, string> = {}): Arguments {
    const status = this.statuses.get(user)!;
    const { gradingstatus = "notmarked" } = status.lastattempt ?? {};
    const form = new URLSearchParams({
      grade: String(points ?? ""),
      attemptnumber: String(parseAttempts(status, this.isTeam).at(-1)!.number),
      addattempt: "0",
      applytoall: "0",
      workflowstate: gradingstatus === "notmarked" ? "readyforreview" : gradingstatus,
      ...fields,
    });
    return { assignmentid: this.settings.id, userid: user, jsonformdata: JSON.stringify(form.toString()) };
  }

  private async read(userid: string): Promise<Reading> {
    const { id: assignid, course: courseid } = this.settings;
    const status = await this.api.read("mod_assign_get_submission_status", { assignid, userid }, statusSchema);
    const { duedate } = await this.api.read("mod_assign_get_participant", { assignid, userid }, deadlineSchema);
    const { usergrades } = await this.api.read(
      "gradereport_user_get_grade_items",
      { courseid, userid },
      gradebookSchema,
    );
    const items = usergrades.flatMap(({ gradeitems }) => gradeitems);
    this.statuses.set(userid, status);
    return {
      user: this.users.get(userid)!,
      status,
      dueMs: duedate === 0 ? undefined : 1_000 * Math.max(duedate, status.lastattempt?.extensionduedate ?? 0),
      item: items.find(({ itemmodule, iteminstance }) => itemmodule === "assign" && iteminstance === assignid),
    };
  }

  /** Returns the grades of the newest attempts, if the gradebook may lack them. A status then lacks them too. */
  private async readHiddenGrades(): Promise<SavedGrade[]> {
    if (!isBlind(this.settings) && this.settings.markingworkflow === 0) return [];
    const args = { "assignmentids[0]": this.settings.id };
    const { assignments } = await this.api.read("mod_assign_get_grades", args, gradesSchema);
    return assignments.flatMap(({ grades }) => grades);
  }

  private async cellOf(reading: Reading, grades: readonly SavedGrade[]): Promise<Cell> {
    const { user, dueMs } = reading;
    const { work, team, isOutsider } = await this.workOf(reading);
    const sections = user.groups.filter(({ id }) => !this.isTeam || id !== user.groupid);
    return {
      user: user.id,
      name: user.fullname,
      id: isBlind(this.settings) ? `participant-${user.recordid}` : (user.idnumber ?? ""),
      login: user.username ?? user.email ?? "",
      section: sections.map(({ name }) => plainName(name)).join(", "),
      team,
      dueMs,
      version: work?.attempts.at(-1)!.version ?? "",
      work,
      isOutsider,
      ...gradeOf(this.settings, { ...reading, saved: grades.find(({ userid }) => userid === user.id) }),
    };
  }

  private async workOf({ user, status }: Reading): Promise<Pick<Cell, "work" | "team" | "isOutsider">> {
    if (!this.isTeam)
      return { work: workOf(parseAttempts(status, false), `user ${user.id}`), team: "", isOutsider: false };
    const found = await this.teams.teamOf(user.id);
    const group = found?.group ?? user.groupid ?? 0;
    const members = [...this.users.values()].filter(({ groupid = 0 }) => groupid === group);
    const work = found && workOf(found.attempts, `group ${group}`);
    return {
      work: work && { ...work, isUnclaimed: group === 0 && members.length !== 1 },
      team: group === 0 ? "" : plainName(members.at(0)?.groupname ?? `Group ${group}`),
      isOutsider: found === undefined,
    };
  }
}
