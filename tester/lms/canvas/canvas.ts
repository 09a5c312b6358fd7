/**
 * Connects `raftlab download` and `raftlab upload` to an assignment in Canvas: it lists the students and their
 * submissions, and saves grades. A student's page, her HTML grade report, is attached to a comment on her submission.
 * Her `Cell` is her current entry in the gradebook, and a `Mark` is the points, page and comment that she should get.
 */
import * as z from "zod";
import { idSchema, Refusal } from "../connection";
import { mapInParallel } from "../in-parallel";
import { parsePageName } from "../page-name";
import { isPenalizedTwice, ONE_GRADE } from "../plan";
import type { Assignment, Cell, Mark, OnProgress, RemoteFile, Service, WebPlatform } from "../service";
import { CanvasApi, NotFound } from "./api";
import {
  enteredPoints,
  flag,
  INCLUDES,
  pagesOf,
  submissionSchema,
  time,
  versionOf,
  withWaiver,
  worksOf,
  type AttachedPage,
  type Submission,
  type TeamWork,
} from "./submissions";

const DAY_S = 86_400;

const idAndNameSchema = z.object({ id: idSchema, name: z.string() });

const settingsSchema = z.object({
  name: z.string(),
  points_possible: z.number().nullish(),
  due_at: time,
  grading_type: z.string(),
  published: flag,
  moderated_grading: flag,
  anonymize_students: flag,
  post_manually: flag,
  in_closed_grading_period: flag,
  group_category_id: idSchema.nullish(),
  grade_group_students_individually: flag,
});

const latePolicySchema = z.object({ late_policy: z.object({ late_submission_deduction_enabled: flag }) });

/** By assignment, and then by user. */
const dueDatesSchema = z.record(z.string(), z.record(z.string(), z.object({ in_closed_grading_period: flag })));

const userSchema = idAndNameSchema.extend({
  sis_user_id: z.string().nullish(),
  login_id: z.string().nullish(),
  enrollments: z.array(z.object({ course_section_id: idSchema })).default([]),
});

type Settings = z.infer<typeof settingsSchema> & {
  deductsForLateness: boolean;
  closedPeriods: z.infer<typeof dueDatesSchema>[string];
};
type User = z.infer<typeof userSchema>;
type Named = z.infer<typeof idAndNameSchema>;
type Group = Named & { members: string[] };

export const canvas: WebPlatform = {
  name: "Canvas",
  takesBonus: true,
  tokenAdvice: "In Canvas, choose Account → Settings → New Access Token.",
  recognize({ origin, pathname, searchParams }) {
    const [, course, id = searchParams.get("assignment_id")] =
      /^\/courses\/([\d~]+)\/(?:assignments\/([\d~]+)|gradebook\/speed_grader)/.exec(pathname) ?? [];
    return course && id ? new URL(`/courses/${course}/assignments/${encodeURIComponent(id)}`, origin) : undefined;
  },
  async open(address, connection) {
    const api = new CanvasApi(address, connection);
    const path = address.pathname.slice(1);
    const [course, id] = path.split("/assignments/");
    const settings = await api.get(`${path}?override_assignment_dates=false`, settingsSchema);
    const policies = {
      deductsForLateness: await hasLatePolicy(api, course),
      closedPeriods: settings.in_closed_grading_period ? await readClosedPeriods(api, course, id) : {},
    };
    return new CanvasService(api, { course, submissions: `${path}/submissions` }, { ...settings, ...policies });
  },
};

async function hasLatePolicy(api: CanvasApi, course: string): Promise<boolean> {
  try {
    const { late_policy } = await api.get(`${course}/late_policy`, latePolicySchema);
    return late_policy.late_submission_deduction_enabled === true;
  } catch (error) {
    if (error instanceof NotFound) return false;
    throw error;
  }
}

/** A student's own deadline decides her grading period. */
async function readClosedPeriods(api: CanvasApi, course: string, id: string): Promise<Settings["closedPeriods"]> {
  const dates = await api.get(`${course}/effective_due_dates?assignment_ids[]=${id}`, dueDatesSchema);
  return Object.values(dates).at(0) ?? {};
}

function describeAssignment(settings: Settings): Assignment {
  const periods = Object.values(settings.closedPeriods);
  const maximum = settings.points_possible ?? 0;
  const obstacles = [
    settings.published === false && "The assignment isn't published, so Canvas takes no grades: publish it.",
    settings.moderated_grading && "raftlab doesn't support moderated grading: import Canvas's gradebook as a file.",
    settings.anonymize_students && "raftlab doesn't support anonymous grading: turn it off, or post the grades first.",
    (!["points", "percent"].includes(settings.grading_type) || maximum <= 0) &&
      'raftlab gives points: give the assignment some, and set "Display Grade as" to Points or Percentage.',
    periods.length > 0 &&
      periods.every((each) => each.in_closed_grading_period) &&
      "The assignment's grading period is closed: ask your administrator to open it.",
  ];
  return {
    title: settings.name,
    maximum,
    dueMs: settings.due_at ?? undefined,
    obstacles: obstacles.filter((each) => typeof each === "string"),
    cautions: [],
  };
}

class CanvasService implements Service {
  readonly assignment: Assignment;
  private users = new Map<string, User>();
  private sections: Named[] = [];
  /** Each student's present group, which is the one that Canvas grades. */
  private groups = new Map<string, Group>();
  /** The last reading of each student's submission. */
  private submissions = new Map<string, Submission>();
  private readonly cells = new Map<string, Cell>();

  constructor(
    private readonly api: CanvasApi,
    private readonly paths: { course: string; submissions: string },
    private readonly settings: Settings,
  ) {
    this.assignment = describeAssignment(settings);
  }

  /** Lists those who are students now. Canvas also has a submission for its Test Student. */
  async listCells(onProgress: OnProgress): Promise<Cell[]> {
    const { course, submissions } = this.paths;
    const users = await this.api.list(`${course}/users?enrollment_type[]=student&include[]=enrollments`, userSchema);
    this.users = new Map(users.map((user) => [user.id, this.settings.anonymize_students ? withoutName(user) : user]));
    this.sections = await this.api.list(`${course}/sections`, idAndNameSchema);
    this.groups = await this.listGroups(onProgress);
    const all = await this.api.list(submissions + INCLUDES, submissionSchema);
    this.submissions = new Map(
      all.filter(({ user_id }) => this.users.has(user_id)).map((each) => [each.user_id, each]),
    );
    const works = worksOf([...this.submissions.values()]);
    return mapInParallel([...this.submissions.keys()], (user) => this.cellOf(user, works));
  }

  async readCell(user: string): Promise<Cell> {
    this.submissions.set(user, await this.api.get(this.pathOf(user) + INCLUDES, submissionSchema));
    return this.cellOf(user, worksOf([...this.submissions.values()]));
  }

  fetchFile(file: RemoteFile): Promise<Uint8Array> {
    return this.api.download(file);
  }

  /** A late status needs `save`, because the page's name records it. */
  async savePoints(user: string, points: number): Promise<void> {
    await this.api.write("PUT", this.pathOf(user), [["submission[posted_grade]", String(points)]]);
  }

  async save(user: string, mark: Mark): Promise<void> {
    const { points, page, comment } = mark;
    const path = this.pathOf(user);
    const group = this.gradedGroupOf(user);
    // A group's comment goes to each member, so it can only be for an attempt that all have.
    const attempts = (group?.members ?? [user]).flatMap((each) => this.submissions.get(each)?.attempt || []);
    const cell = this.cells.get(user)!;
    const pages = this.pagesOf(user);
    const fields: [string, string][] = [["submission[posted_grade]", String(points)]];
    // Final points already include the course's late penalty, so stop Canvas from deducting its own.
    const waives = isPenalizedTwice(cell, mark);
    if (waives) fields.push(["submission[late_policy_status]", "none"]);
    // The newest comments may already have this page, because a request that timed out can arrive after its retry.
    const spare = pages.slice(pages.findLastIndex(({ name }) => name !== page.name) + 1);
    if (waives || spare.shift() === undefined) {
      const name = waives ? withWaiver(page.name, cell.daysLate) : page.name;
      const id = await this.api.upload(`${path}/comments/files`, { name, content: page.read() });
      fields.push(["comment[text_comment]", comment], ["comment[file_ids][]", id]);
      // Without an attempt, Canvas shows the comment under the first one.
      if (attempts.length > 0) fields.push(["comment[attempt]", String(Math.min(...attempts))]);
      // If a group gets one grade, its submission's page lists no other comments.
      if (group) fields.push(["comment[group_comment]", "true"]);
    }
    await this.api.write("PUT", path, fields);
    for (const { id } of spare) await this.api.write("DELETE", `${path}/comments/${id}`);
  }

  private pathOf(user: string): string {
    return `${this.paths.submissions}/${user}`;
  }

  private async listGroups(onProgress: OnProgress): Promise<Map<string, Group>> {
    const { group_category_id: category } = this.settings;
    const named = category ? await this.api.list(`group_categories/${category}/groups`, idAndNameSchema) : [];
    const withMembers = async (group: Named): Promise<Group> => {
      const users = await this.api.list(`groups/${group.id}/users`, idAndNameSchema);
      return { ...group, members: users.map(({ id }) => id) };
    };
    const groups = await mapInParallel(named, withMembers, onProgress);
    return new Map(groups.flatMap((group) => group.members.map((id) => [id, group] as const)));
  }

  private pagesOf(user: string): AttachedPage[] {
    const submission = this.submissions.get(user);
    return submission ? pagesOf(submission, (author) => this.users.has(author)) : [];
  }

  /** Returns the group to which Canvas copies her grade and her late status, if it does. */
  private gradedGroupOf(user: string): Group | undefined {
    return this.settings.grade_group_students_individually ? undefined : this.groups.get(user);
  }

  private async cellOf(user: string, works: ReadonlyMap<string, TeamWork>): Promise<Cell> {
    const submission = this.submissions.get(user)!;
    const { name, sis_user_id, login_id, enrollments } = this.users.get(user)!;
    const sections = this.sections.filter(({ id }) => enrollments.some((each) => each.course_section_id === id));
    const group = this.groups.get(user);
    const { work, team = group?.name ?? "" } = works.get(user) ?? {};
    const cell = {
      user,
      name,
      id: sis_user_id ?? "",
      login: login_id ?? "",
      section: sections.map((each) => each.name).join(", "),
      team,
      ...this.deadlineOf(submission),
      version: versionOf(submission),
      work,
      isOutsider: !work && this.hasSubmitted(group),
      points: enteredPoints(submission),
      counted: submission.score ?? undefined,
      pages: this.pagesOf(user).map((each) => each.name),
      isExcused: submission.excused === true,
      closed: await this.whyClosed(submission),
      hiddenUntil: this.settings.post_manually && !submission.posted_at ? "you post the grades" : undefined,
      isPenalized: this.settings.deductsForLateness && submission.late === true,
      group: this.gradedGroupOf(user)?.id,
    };
    this.cells.set(user, cell);
    return cell;
  }

  private hasSubmitted(group: Group | undefined): boolean {
    const submissions = group?.members.flatMap((each) => this.submissions.get(each) ?? []) ?? [];
    return submissions.some((each) => each.submitted_at && each.group?.id === group!.id);
  }

  /** A grader can waive her deadline with the status "None", "Extended" or a custom one, or type her late days. */
  private deadlineOf(submission: Submission): Pick<Cell, "dueMs" | "isWaived" | "daysLate"> {
    const { user_id: user, late_policy_status: status, seconds_late, cached_due_date } = submission;
    const dueMs = cached_due_date ?? undefined;
    const waived = { dueMs: undefined, isWaived: true } as const;
    if (status === "extended" || submission.custom_grade_status_id) return waived;
    if (status === "late") return { dueMs, daysLate: Math.ceil((seconds_late ?? 0) / DAY_S) };
    if (status !== "none") return { dueMs };
    // A new attempt ends a status. Pages without a maximum in their name don't record a waiver.
    const pages = [...(this.gradedGroupOf(user)?.members ?? []), user].flatMap((each) =>
      this.pagesOf(each).filter(({ attempt }) => attempt === this.submissions.get(each)!.attempt),
    );
    const ours = pages.findLast(
      ({ name, waiver }) => waiver ?? (this.settings.deductsForLateness && parsePageName(name)!.maximum === undefined),
    );
    return ours ? { dueMs, daysLate: ours.waiver?.daysLate } : waived;
  }

  private async whyClosed(own: Submission): Promise<string | undefined> {
    if (this.settings.closedPeriods[own.user_id]?.in_closed_grading_period) return "the grading period is closed";
    // A group's grade also goes to its inactive members, whom Canvas doesn't list. They may have grades of their own.
    const inactive = this.gradedGroupOf(own.user_id)?.members.filter((each) => !this.users.has(each)) ?? [];
    for (const member of inactive) {
      const other = await this.api.get(this.pathOf(member), submissionSchema).catch((error: unknown) => {
        if (!(error instanceof Refusal)) throw error;
      });
      if (!other || (other.excused && own.late) || ![undefined, enteredPoints(own)].includes(enteredPoints(other)))
        return `an inactive teammate may have another grade. ${ONE_GRADE}`;
    }
    return undefined;
  }
}

function withoutName({ id }: User): User {
  return { id, name: `Student ${id}`, enrollments: [] };
}
