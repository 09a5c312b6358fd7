/**
 * Connects `raftlab download` and `raftlab upload` to an assignment in Canvas: it lists the students and their
 * submissions, and saves grades. A student's page, her HTML grade report, is attached to a comment on her submission.
 * Her `Cell` is her current entry in the gradebook, and a `Mark` is the points, page and comment that she should get.
 */
import * as z from "zod";
import { groupBy } from "../../base/group-by";
import { idSchema } from "../connection";
import { mapInParallel } from "../in-parallel";
import { isPageName } from "../page-name";
import type { Assignment, Cell, Mark, OnProgress, Participant, RemoteFile, Service } from "../service";
import type { WebPlatform, Work } from "../service";
import { labelOf } from "../service";
import { CanvasApi, NotFound } from "./api";

const time = z.iso.datetime({ offset: true }).transform(Date.parse).nullish();
const flag = z.boolean().nullish();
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
  group_category_id: idSchema.nullish(),
  grade_group_students_individually: flag,
});

const latePolicySchema = z.object({ late_policy: z.object({ late_submission_deduction_enabled: flag }) });

const userSchema = idAndNameSchema.extend({
  sis_user_id: z.string().nullish(),
  login_id: z.string().nullish(),
  enrollments: z.array(z.object({ course_section_id: idSchema })).default([]),
});

const fileSchema = z.object({ id: idSchema, display_name: z.string(), url: z.string(), size: z.number() });

const commentSchema = z.object({
  id: idSchema,
  author_id: idSchema.nullish(),
  attachments: z.array(fileSchema.pick({ display_name: true })).default([]),
});

const submissionSchema = z.object({
  user_id: idSchema,
  attempt: z.number().nullish(),
  submitted_at: time,
  cached_due_date: time,
  attachments: z.array(fileSchema).default([]),
  score: z.number().nullish(),
  entered_score: z.number().nullish(),
  grader_id: idSchema.nullish(),
  excused: flag,
  late: flag,
  submission_comments: z.array(commentSchema).default([]),
});

type Settings = z.infer<typeof settingsSchema>;
type User = z.infer<typeof userSchema>;
type Group = z.infer<typeof idAndNameSchema>;
type Submission = z.infer<typeof submissionSchema>;

export const canvas: WebPlatform = {
  name: "Canvas",
  tokenAdvice: "In Canvas, choose Account → Settings → New Access Token.",
  recognize({ origin, pathname, searchParams }) {
    const [, course, id = searchParams.get("assignment_id")] =
      /^\/courses\/([\d~]+)\/(?:assignments\/([\d~]+)|gradebook\/speed_grader)/.exec(pathname) ?? [];
    return course && id ? new URL(`/courses/${course}/assignments/${encodeURIComponent(id)}`, origin) : undefined;
  },
  async open(address, connection) {
    const api = new CanvasApi(address, connection);
    const path = address.pathname.slice(1);
    const course = path.replace(/\/assignments.*/, "");
    const settings = await api.get(`${path}?override_assignment_dates=false`, settingsSchema);
    const assignment = describeAssignment(settings, await hasLatePolicy(api, course));
    return new CanvasService(api, { course, submissions: `${path}/submissions` }, settings, assignment);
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

function describeAssignment(settings: Settings, deductsForLateness: boolean): Assignment {
  const maximum = settings.points_possible ?? 0;
  const obstacles = [
    settings.published === false && "The assignment isn't published, so Canvas takes no grades: publish it.",
    settings.moderated_grading && "raftlab doesn't support moderated grading: import Canvas's gradebook as a file.",
    settings.anonymize_students && "raftlab doesn't support anonymous grading: turn it off, or post the grades first.",
    (!["points", "percent"].includes(settings.grading_type) || maximum <= 0) &&
      'raftlab gives points: give the assignment some, and set "Display Grade as" to Points or Percentage.',
  ];
  const hidden = "The assignment's grades are posted manually, so students see no grade or page until you post them.";
  return {
    title: settings.name,
    maximum,
    dueMs: settings.due_at ?? undefined,
    takesBonus: true,
    deductsForLateness,
    obstacles: obstacles.filter((each) => typeof each === "string"),
    cautions: settings.post_manually ? [hidden] : [],
  };
}

class CanvasService implements Service {
  private users = new Map<string, User>();
  private groups = new Map<string, Group>();
  private readonly submissions = new Map<string, Submission>();

  constructor(
    private readonly api: CanvasApi,
    private readonly paths: { course: string; submissions: string },
    private readonly settings: Settings,
    readonly assignment: Assignment,
  ) {}

  async listParticipants(onProgress: OnProgress): Promise<Participant[]> {
    const submissions = await this.listSubmissions("", onProgress);
    const sections = await this.api.list(`${this.paths.course}/sections`, idAndNameSchema);
    const byGroup = groupBy(submissions, ({ user_id }) => this.groups.get(user_id)?.id);
    return submissions.map((submission) => {
      const user = this.users.get(submission.user_id)!;
      const group = this.groups.get(user.id);
      const shared = group && sharedWork(group, byGroup.get(group.id)!);
      const ownSections = sections.filter(({ id }) => user.enrollments.some((each) => each.course_section_id === id));
      return {
        user: user.id,
        name: user.name,
        id: user.sis_user_id ?? "",
        login: user.login_id ?? "",
        section: ownSections.map(({ name }) => name).join(", "),
        team: shared ? group.name : "",
        dueMs: submission.cached_due_date ?? undefined,
        version: versionOf(submission),
        work: shared ?? workOf(submission, `user ${user.id}`),
      };
    });
  }

  fetchFile(file: RemoteFile): Promise<Uint8Array> {
    return this.api.download(file);
  }

  async listCells(onProgress: OnProgress): Promise<Cell[]> {
    return (await this.listSubmissions("?include[]=submission_comments", onProgress)).map((each) =>
      this.cacheAsCell(each),
    );
  }

  async readCell(user: string): Promise<Cell> {
    return this.cacheAsCell(await this.api.get(`${this.pathOf(user)}?include[]=submission_comments`, submissionSchema));
  }

  async save(user: string, { points, isFinal, page, comment }: Mark): Promise<void> {
    const path = this.pathOf(user);
    const submission = this.submissions.get(user)!;
    const fields: [string, string][] = [["submission[posted_grade]", String(points)]];
    // Final points already include the course's late penalty, so stop Canvas from deducting its own.
    if (isFinal && this.isPenalized(submission)) fields.push(["submission[late_policy_status]", "none"]);
    const pages = this.pagesOf(submission);
    // Find the newest comments that already have this page. If there is one, it isn't attached again.
    const commentsWithThisPage = pages.slice(pages.findLastIndex(({ name }) => name !== page.name) + 1);
    if (commentsWithThisPage.length === 0) {
      const id = await this.api.upload(`${path}/comments/files`, { name: page.name, content: page.read() });
      fields.push(["comment[text_comment]", comment], ["comment[file_ids][]", id]);
      // Without an attempt, Canvas shows the comment under the first one.
      if (submission.attempt) fields.push(["comment[attempt]", String(submission.attempt)]);
    }
    await this.api.write("PUT", path, fields);
    // Delete duplicate comments. A request that timed out can still arrive after its retry.
    for (const { id } of commentsWithThisPage.slice(1)) await this.api.write("DELETE", `${path}/comments/${id}`);
  }

  private pathOf(user: string): string {
    return `${this.paths.submissions}/${user}`;
  }

  /** Lists the submissions of those who are students now. Canvas also has one for its Test Student. */
  private async listSubmissions(query: string, onProgress: OnProgress): Promise<Submission[]> {
    const path = `${this.paths.course}/users?enrollment_type[]=student&include[]=enrollments`;
    const users = await this.api.list(path, userSchema);
    const isAnonymous = this.settings.anonymize_students;
    this.users = new Map(users.map((user) => [user.id, isAnonymous ? withoutName(user) : user]));
    this.groups = await this.listGroups(onProgress);
    const submissions = await this.api.list(this.paths.submissions + query, submissionSchema);
    return submissions.filter(({ user_id }) => this.users.has(user_id));
  }

  /** Returns each student's present group, which is the one that Canvas grades. */
  private async listGroups(onProgress: OnProgress): Promise<Map<string, Group>> {
    const { group_category_id: category } = this.settings;
    const groups = category ? await this.api.list(`group_categories/${category}/groups`, idAndNameSchema) : [];
    const members = await mapInParallel(
      groups,
      ({ id }) => this.api.list(`groups/${id}/users`, idAndNameSchema),
      onProgress,
    );
    return new Map(groups.flatMap((group, i) => members[i].map(({ id }) => [id, group] as const)));
  }

  /** Returns the pages in the staff's comments, oldest first. A student can attach a file of any name too. */
  private pagesOf({ submission_comments }: Submission): { id: string; name: string }[] {
    return submission_comments
      .filter(({ author_id }) => !this.users.has(author_id ?? ""))
      .sort((a, b) => a.id.localeCompare(b.id, "en", { numeric: true }))
      .flatMap(({ id, attachments }) =>
        attachments.map(({ display_name }) => ({ id, name: withoutCount(display_name) })),
      )
      .filter(({ name }) => isPageName(name));
  }

  private isPenalized({ late }: Submission): boolean {
    return this.assignment.deductsForLateness && late === true;
  }

  private cacheAsCell(submission: Submission): Cell {
    const user = submission.user_id;
    const { name, login_id } = this.users.get(user)!;
    this.submissions.set(user, submission);
    return {
      user,
      name: labelOf(name, login_id),
      version: versionOf(submission),
      points: enteredPoints(submission),
      counted: submission.score ?? undefined,
      pages: this.pagesOf(submission).map(({ name }) => name),
      isExcused: submission.excused === true,
      isPenalized: this.isPenalized(submission),
      group: this.settings.grade_group_students_individually ? undefined : this.groups.get(user)?.id,
    };
  }
}

function withoutName({ id }: User): User {
  return { id, name: `Student ${id}`, enrollments: [] };
}

/** Removes the number that Canvas may add to tell two files of one name apart, as in `…-1a2b3c4d-2.html`. */
function withoutCount(name: string): string {
  return name.replace(/(-[0-9a-f]{8})-\d+\.html$/, "$1.html");
}

/**
 * Returns the points that a grader entered. A score without a grader is ignored, because it comes from Canvas's policy
 * for missing work.
 */
function enteredPoints({ entered_score, score, grader_id }: Submission): number | undefined {
  const points = grader_id ? (entered_score ?? score) : undefined;
  // Canvas adds its deduction back to get this number, which can leave a rounding error.
  return typeof points === "number" ? Number(points.toFixed(6)) : undefined;
}

function versionOf({ submitted_at, attachments }: Submission): string {
  return submitted_at ? [submitted_at, ...attachments.map(({ id }) => id).sort()].join(" ") : "";
}

function workOf(submission: Submission, owner: string): Work | undefined {
  const { submitted_at: submittedAtMs, attachments } = submission;
  const files = attachments.map(({ display_name, url, size }) => ({ name: display_name, url, sizeBytes: size }));
  return submittedAtMs ? { owner, version: versionOf(submission), submittedAtMs, files } : undefined;
}

/**
 * Returns a group's work, or undefined if its members have different submissions. That can happen because a student who
 * changes groups takes her submission along.
 */
function sharedWork({ id }: Group, members: readonly Submission[]): Work | undefined {
  const submitted = members.filter(({ submitted_at }) => submitted_at);
  return new Set(submitted.map(versionOf)).size === 1 ? workOf(submitted[0], `group ${id}`) : undefined;
}
