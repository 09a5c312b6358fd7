/**
 * A stand-in for Canvas on loopback, written from its API reference and from the source of its submissions, late policy
 * and file uploads. It isn't Canvas: it has one course with one assignment, and only the routes that the tests need.
 *
 * As in Canvas's cloud, files are on a second server, which must never see the token.
 */
import { randomUUID } from "node:crypto";
import { serve, type Answer, type Asked, type Server } from "../server.fixture";

export const TEACHER = 7;
const TEST_STUDENT = 9_999;
const DAY_MS = 86_400_000;

export interface StoredFile {
  id: number;
  name: string;
  bytes: Buffer;
  /** What the API says, if it is to differ from the bytes. */
  size?: number;
}

export interface Student {
  id: number;
  name: string;
  login: string;
  section: number;
  group?: number | undefined;
  attempt: number;
  submittedAt?: string;
  files: StoredFile[];
  /** The group that she was in when it submitted. */
  submittedWith?: number | undefined;
  /** Her earlier attempts, oldest first. */
  history: HandIn[];
  /** The names of all files that she has uploaded in the course. */
  usedNames: string[];
  isInactive?: boolean;
  isInClosedPeriod?: boolean;
  postedAt?: string | undefined;
  /** The points before the late policy. */
  entered?: number;
  grader?: number;
  isExcused?: boolean;
  lateStatus?: string | undefined;
  customStatus?: number;
  /** What a grader has typed beside the status "late". */
  secondsLate?: number | undefined;
  comments: { id: number; author: number; text: string; attempt?: number | undefined; files: StoredFile[] }[];
}

type HandIn = Pick<Student, "attempt" | "submittedAt" | "files" | "submittedWith">;

/** A section's or some students' own deadline. Null lifts the deadline. */
export interface Override {
  section?: number;
  students?: number[];
  dueAt: string | null;
}

export class CanvasStandIn {
  readonly students: Student[] = [];
  readonly overrides: Override[] = [];
  readonly assignment = {
    id: 34,
    course_id: 12,
    name: "Lab 2A",
    points_possible: 20,
    due_at: "2026-12-08T04:59:59Z" as string | null,
    grading_type: "points",
    published: true,
    moderated_grading: false,
    anonymize_students: false,
    post_manually: false,
    group_category_id: null as number | null,
    grade_group_students_individually: false,
  };
  /** The late policy's deduction for each day, in percent of the maximum. Undefined if the course has no policy. */
  percentADay: number | undefined;
  /** How the store confirms an upload. The reference allows both. */
  confirmsWith: 201 | 302 = 201;
  pageSizeMax = 50;
  site!: Server;
  store!: Server;
  private readonly files = new Map<number, StoredFile>();
  private lastId = 100_000;

  constructor(public token: string) {}

  get url(): string {
    return `${this.site.origin}/courses/12/assignments/34`;
  }

  async start(port = 0): Promise<this> {
    this.site = await serve((asked) => this.answer(asked), port);
    this.store = await serve((asked) => this.answerAsStore(asked));
    return this;
  }

  async stop(): Promise<void> {
    await Promise.all([this.site.close(), this.store.close()]);
  }

  enroll(name: string, login: string, more: Partial<Student> = {}): Student {
    const id = 5_001 + this.students.length;
    const student = {
      id,
      name,
      login,
      section: 1,
      attempt: 0,
      files: [],
      history: [],
      usedNames: [],
      comments: [],
      ...more,
    };
    this.students.push(student);
    return student;
  }

  /** A group's submission is copied to each member. It ends a late status that a teacher has set. */
  submit(author: Student, contents: Readonly<Record<string, string | Buffer>>, submittedAt: string): void {
    const files = Object.entries(contents).map(([name, content]) =>
      this.keepFile(takeUnusedName(name, author.usedNames), Buffer.from(content)),
    );
    const submittedWith = this.assignment.group_category_id === null ? undefined : author.group;
    for (const each of this.teamOf(author)) {
      if (each.attempt > 0) each.history.push({ ...each });
      Object.assign(each, { files, submittedAt, submittedWith, attempt: each.attempt + 1, lateStatus: undefined });
    }
  }

  keepFile(name: string, bytes: Buffer): StoredFile {
    const file = { id: ++this.lastId, name, bytes };
    this.files.set(file.id, file);
    return file;
  }

  /** The latest of the overrides that apply, or else the assignment's deadline. */
  dueAtOf({ id, section }: Student): string | null {
    const own = this.overrides.filter((each) => each.section === section || each.students?.includes(id));
    const times = own.map(({ dueAt }) => dueAt);
    return own.length === 0 ? this.assignment.due_at : times.includes(null) ? null : times.sort().at(-1)!;
  }

  /** What the gradebook shows. */
  scoreOf(student: Student): number | undefined {
    return student.entered === undefined ? undefined : student.entered - this.deductionOf(student);
  }

  private teamOf(student: Student): Student[] {
    const isTeam = this.assignment.group_category_id !== null && student.group !== undefined;
    return isTeam ? this.students.filter(({ group }) => group === student.group) : [student];
  }

  private lateMsOf(student: Student): number {
    if (student.lateStatus === "late") return 1_000 * (student.secondsLate ?? 0);
    return Math.max(0, Date.parse(student.submittedAt ?? "") - Date.parse(this.dueAtOf(student) ?? "")) || 0;
  }

  private isLate(student: Student): boolean {
    return (
      !student.isExcused &&
      !student.customStatus &&
      (student.lateStatus ? student.lateStatus === "late" : this.lateMsOf(student) > 0)
    );
  }

  private deductionOf(student: Student): number {
    if (!this.isLate(student)) return 0;
    const percent = Math.ceil(this.lateMsOf(student) / DAY_MS) * (this.percentADay ?? 0);
    return Math.min(student.entered ?? 0, (percent * this.assignment.points_possible) / 100);
  }

  private answer(asked: Asked): Answer {
    if (asked.headers.authorization !== `Bearer ${this.token}`) {
      const headers = { "www-authenticate": 'Bearer realm="canvas-lms"' };
      return { status: 401, headers, json: { errors: [{ message: "Invalid access token." }] } };
    }
    const answer = this.route(asked) ?? failure(404, "The specified resource does not exist.");
    const wantsStrings = asked.headers.accept?.includes("canvas-string-ids");
    const asString = (key: string, value: unknown): unknown =>
      wantsStrings && /(^|_)id$/.test(key) && typeof value === "number" ? String(value) : value;
    return answer.json === undefined ? answer : { ...answer, json: JSON.parse(JSON.stringify(answer.json, asString)) };
  }

  private route(asked: Asked): Answer | undefined {
    const path = asked.url.pathname.replace(/^\/api\/v1/, "");
    const [, user, rest] = /^\/courses\/12\/assignments\/34\/submissions\/(\d+)(.*)/.exec(path) ?? [];
    const student = this.students.find(({ id }) => id === Number(user));
    if (student !== undefined) return this.routeSubmission(asked, student, rest);
    const id = Number(/\d+/.exec(path)?.[0]);
    const active = this.students.filter(({ isInactive }) => !isInactive);
    const periods = active.map((each) => [each.id, { in_closed_grading_period: each.isInClosedPeriod ?? false }]);
    const groups = [...new Set(this.students.flatMap(({ group }) => group ?? []))];
    switch (path.replace(/^\/(files|groups|group_categories)\/\d+/, "/$1/N")) {
      case "/courses/12":
        return { json: { id: 12, name: "Distributed Systems" } };
      case "/courses/12/assignments/34":
        return { json: { ...this.assignment, in_closed_grading_period: active.some((each) => each.isInClosedPeriod) } };
      case "/courses/12/effective_due_dates":
        return { json: { 34: Object.fromEntries(periods) as object } };
      case "/courses/12/late_policy":
        return this.percentADay === undefined ? undefined : { json: { late_policy: this.latePolicy() } };
      case "/courses/12/sections":
        return this.page(
          asked,
          ["Monday", "Tuesday", "Wednesday"].map((name, i) => ({ id: i + 1, name })),
        );
      case "/courses/12/users":
        return this.page(asked, active.map(userJson));
      case "/courses/12/assignments/34/submissions":
        return this.page(
          asked,
          [...active, testStudent()].map((each) => this.submissionJson(each, asked)),
        );
      case "/group_categories/N/groups":
        return this.page(
          asked,
          groups.map((group) => ({ id: group, name: `Group ${group}` })),
        );
      case "/groups/N/users":
        return this.page(asked, this.students.filter(({ group }) => group === id).map(userJson));
      case "/files/N/download":
        return { status: 302, headers: { location: `${this.store.origin}/files/${id}` } };
      case "/files/N":
      case "/files/N/create_success":
        return { json: this.fileJson(this.files.get(id)!) };
      default:
        return undefined;
    }
  }

  private routeSubmission(asked: Asked, student: Student, rest: string): Answer | undefined {
    const route = `${asked.method} ${rest.replace(/\d+/, "N")}`.trim();
    if (route === "GET") return { json: this.submissionJson(student, asked) };
    if (route === "PUT") return this.update(asked, student);
    if (route === "POST /comments/files") {
      const upload_params = { filename: asked.form.get("name"), content_type: "text/html", signature: "signed" };
      return { json: { upload_url: `${this.store.origin}/files`, upload_params, file_param: "file" } };
    }
    const comment = student.comments.find(({ id }) => rest === `/comments/${id}`);
    if (route !== "DELETE /comments/N" || comment === undefined) return undefined;
    student.comments = student.comments.filter((each) => each !== comment);
    return { json: { id: comment.id } };
  }

  /** A grade and a late status go to the whole group. Only the grade skips an excused member. */
  private update(asked: Asked, student: Student): Answer {
    const text = (name: string): string | undefined => (asked.form.get(name) as string | null) ?? undefined;
    const grade = text("submission[posted_grade]");
    const lateStatus = text("submission[late_policy_status]");
    if (grade !== undefined && (this.assignment.moderated_grading || !this.assignment.published))
      return failure(403, "user not authorized to perform that action");
    if (student.isInClosedPeriod) return failure(403, "Cannot grade this assignment in a closed grading period");
    const team = this.assignment.grade_group_students_individually ? [student] : this.teamOf(student);
    for (const each of team) {
      if (grade !== undefined && (each === student || !each.isExcused))
        Object.assign(each, { entered: grade === "" ? undefined : Number(grade), grader: TEACHER, isExcused: false });
      if (lateStatus !== undefined) Object.assign(each, { lateStatus, secondsLate: undefined, isExcused: false });
      if (!this.assignment.post_manually) each.postedAt ??= new Date().toISOString();
    }
    this.addComment(asked, student);
    const all_submissions = team.map((each) => this.submissionJson(each));
    return { json: { ...this.submissionJson(student), all_submissions } };
  }

  private addComment(asked: Asked, student: Student): void {
    const text = (name: string): string | undefined => (asked.form.get(name) as string | null) ?? undefined;
    const files = asked.form.getAll("comment[file_ids][]").flatMap((id) => this.files.get(Number(id)) ?? []);
    const comment = text("comment[text_comment]") ?? (files.length > 0 ? "Please see attached files." : undefined);
    const attempt = Number(text("comment[attempt]")) || undefined;
    const readers = text("comment[group_comment]") === "true" ? this.teamOf(student) : [student];
    for (const each of comment ? readers : [])
      each.comments.push({ id: ++this.lastId, author: TEACHER, text: comment!, attempt, files });
  }

  private async answerAsStore({ method, url, form }: Asked): Promise<Answer> {
    if (method === "GET") return { body: this.files.get(Number(url.pathname.split("/").at(-1)))!.bytes };
    const [name, file] = [...form].at(-1)!;
    if (name !== "file" || typeof file === "string" || form.get("signature") !== "signed") return { status: 403 };
    const stored = this.keepFile(form.get("filename") as string, Buffer.from(await file.arrayBuffer()));
    const location = `${this.site.origin}/api/v1/files/${stored.id}`;
    return this.confirmsWith === 201
      ? { status: 201, headers: { location }, json: this.fileJson(stored) }
      : { status: 302, headers: { location: `${location}/create_success?uuid=u` } };
  }

  private page({ url }: Asked, items: readonly unknown[]): Answer {
    const size = Math.min(this.pageSizeMax, Number(url.searchParams.get("per_page") ?? 10));
    const start = Number(url.searchParams.get("page")?.replace("bookmark:", "") ?? 0);
    const link = (rel: string, from: number): string => {
      const target = new URL(url);
      target.searchParams.set("page", `bookmark:${from}`);
      return `<${target.href}>; rel="${rel}"`;
    };
    const next = start + size < items.length ? [link("next", start + size)] : [];
    const headers = { Link: [link("current", start), ...next, link("first", 0)].join(",") };
    return { headers, json: items.slice(start, start + size) };
  }

  private latePolicy(): object {
    const late_submission_deduction = this.percentADay;
    return { late_submission_deduction_enabled: true, late_submission_deduction, late_submission_interval: "day" };
  }

  private fileJson({ id, name, bytes, size = bytes.length }: StoredFile): object {
    const url = `${this.site.origin}/files/${id}/download?download_frd=1&verifier=v${id}`;
    return { id, display_name: name, filename: encodeURIComponent(name), size, url };
  }

  private submissionJson(student: Student, asked?: Asked): object {
    const includes = asked?.url.searchParams.getAll("include[]") ?? ["submission_comments"];
    const handInJson = ({ attempt, submittedAt, files, submittedWith: group }: HandIn): object => ({
      attempt: attempt || null,
      submitted_at: submittedAt ?? null,
      ...(files.length > 0 && { attachments: files.map((file) => this.fileJson(file)) }),
      ...(includes.includes("group") && { group: { id: group ?? null, name: group ? `Group ${group}` : null } }),
    });
    const comments = student.comments.map(({ id, author, text, attempt, files }) => ({
      id,
      author_id: author,
      comment: text,
      attempt: attempt ?? null,
      ...(files.length > 0 && { attachments: files.map((file) => this.fileJson(file)) }),
    }));
    return {
      id: student.id + 50_000,
      assignment_id: 34,
      user_id: student.id,
      ...handInJson(student),
      cached_due_date: this.dueAtOf(student),
      score: this.scoreOf(student) ?? null,
      entered_score: student.entered ?? null,
      points_deducted: this.deductionOf(student) || null,
      grader_id: student.grader ?? null,
      excused: student.isExcused ?? null,
      posted_at: student.postedAt ?? null,
      late: this.isLate(student),
      seconds_late: this.lateMsOf(student) / 1_000,
      custom_grade_status_id: student.customStatus ?? null,
      late_policy_status: student.lateStatus ?? null,
      ...(includes.includes("submission_comments") && { submission_comments: comments }),
      ...(includes.includes("submission_history") && {
        submission_history: [...student.history, student].map(handInJson),
      }),
    };
  }
}

/** A name that its user has used before gets a number from 1 to 7 before its extensions, and then a UUID. */
function takeUnusedName(name: string, used: string[]): string {
  const endings = ["", ...[1, 2, 3, 4, 5, 6, 7, randomUUID()].map((ending) => `-${ending}`)];
  const names = endings.map((ending) => name.replace(/(?=(\.[a-z][a-z0-9]*)*$)/i, ending));
  used.push(names.find((each) => !used.includes(each))!);
  return used.at(-1)!;
}

function failure(status: number, message: string): Answer {
  return { status, json: { errors: [{ message }] } };
}

function userJson({ id, name, login, section }: Student): object {
  return { id, name, login_id: login, sis_user_id: `S${id}`, enrollments: [{ course_section_id: section }] };
}

function testStudent(): Student {
  const submittedAt = "2026-12-01T12:00:00Z";
  return {
    id: TEST_STUDENT,
    name: "Test Student",
    login: "",
    section: 1,
    attempt: 1,
    submittedAt,
    files: [],
    history: [],
    usedNames: [],
    comments: [],
  };
}
