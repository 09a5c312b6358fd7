/**
 * A stand-in for Moodle 5 on loopback, for what the recording lacks: grade penalties, a marking workflow, anonymous
 * marking and changes of teams. It is written from Moodle's source, and has one assignment with one attempt.
 */
import { serve, type Answer, type Asked, type Server } from "../server.fixture";

export const DUE_S = Date.parse("2026-12-08T04:59:00Z") / 1_000;
const TEACHER = 3;

type Files = Record<string, string>;

interface HandIn {
  timeS: number;
  files: Record<string, { text: string; timeS: number }>;
}

export interface Student {
  id: number;
  login: string;
  group?: number;
  /** In a team, it has only the time of the last save that she was a member at. */
  own?: HandIn;
  grade?: number | undefined;
  override?: number;
  extensionS?: number;
  /** Moodle works it out when a grade is saved. */
  deducted?: number;
  comment: string;
  feedback: Files;
  state: string;
  saves: number;
}

export class MoodleStandIn {
  readonly students: Student[] = [];
  readonly settings = {
    name: "Lab 2A",
    grade: 20,
    teamsubmission: 0,
    submissiondrafts: 0,
    blindmarking: 0,
    revealidentities: 0,
    markingworkflow: 0,
    gradepenalty: 0,
    duedate: DUE_S,
  };
  /** Whether it keeps a grade that is released or ready for release, as Moodle does since 5.2.4. */
  freezesGrades = true;
  server!: Server;
  readonly teamWork = new Map<number, HandIn>();
  private readonly drafts: Files[] = [{}];

  get url(): string {
    return `${this.server.origin}/mod/assign/view.php?id=1`;
  }

  async start(): Promise<this> {
    this.server = await serve((asked) => this.answer(asked));
    return this;
  }

  enroll(login: string, group?: number): Student {
    const student = { id: 11 + this.students.length, login, comment: "", feedback: {}, state: "notmarked", saves: 0 };
    this.students.push(Object.assign(student, group && { group }));
    return student;
  }

  /** Adds files to her submission, or replaces those of the same name. */
  submit(author: Student, texts: Files, hoursLate: number): void {
    const timeS = DUE_S + 3_600 * hoursLate;
    const added = Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, { text, timeS }]));
    const handIn = { timeS, files: { ...this.workOf(author)?.files, ...added } };
    if (this.settings.teamsubmission === 0) return void (author.own = handIn);
    this.teamWork.set(author.group!, handIn);
    for (const each of this.students) if (each.group === author.group) each.own = { timeS, files: {} };
  }

  /** What the gradebook has. */
  countedOf(student: Student): number | undefined {
    const { blindmarking, revealidentities } = this.settings;
    if (student.grade === undefined || this.isUnreleased(student) || blindmarking > revealidentities)
      return student.override;
    return student.override ?? Math.max(0, student.grade - (student.deducted ?? 0));
  }

  private workOf(student: Student): HandIn | undefined {
    return this.settings.teamsubmission === 1 ? this.teamWork.get(student.group!) : student.own;
  }

  private isUnreleased({ state }: Student): boolean {
    return this.settings.markingworkflow === 1 && state !== "released";
  }

  private async answer({ url, form }: Asked): Promise<Answer> {
    if (url.pathname === "/file") return { body: url.searchParams.get("text")! };
    if (!url.pathname.endsWith("upload.php")) return { json: this.call(new URLSearchParams([...form] as [])) ?? null };
    const itemid = Number(form.get("itemid")) || this.drafts.push({}) - 1;
    const file = form.get("file_1") as File;
    this.drafts[itemid][file.name] = await file.text();
    return { json: [{ itemid }] };
  }

  private call(args: URLSearchParams): unknown {
    const student = this.students.find(({ id }) => id === Number(args.get("userid")))!;
    const configs = [{ plugin: "file", subtype: "assignfeedback" }];
    const fixed = { id: 1, course: 1, attemptreopenmethod: "manual", maxattempts: 1, configs };
    const form = new URLSearchParams(JSON.parse(args.get("jsonformdata") ?? '""') as string);
    const answers: Record<string, () => unknown> = {
      core_course_get_course_module: () => ({ cm: { course: 1, instance: 1 } }),
      core_files_get_unused_draft_itemid: () => ({ itemid: this.drafts.push({}) - 1 }),
      gradereport_user_get_grade_items: () => {
        const item = { graderaw: this.countedOf(student), gradeisoverridden: student.override !== undefined };
        return { usergrades: [{ gradeitems: [{ itemmodule: "assign", iteminstance: 1, ...item }] }] };
      },
      mod_assign_get_assignments: () => ({ courses: [{ assignments: [{ ...fixed, ...this.settings }] }] }),
      mod_assign_list_participants: () =>
        this.students.map(({ id, login, group }) => ({ id, fullname: login, username: login, groupid: group })),
      mod_assign_get_participant: () => ({ duedate: this.settings.duedate }),
      mod_assign_get_submission_status: () => this.statusOf(student),
      mod_assign_get_submissions: () => {
        const shown = [...this.teamWork].filter(([id]) => this.students.some(({ group }) => group === id));
        const submissions = shown.map(([groupid, each]) => ({ ...handInJson(each), userid: 0, groupid }));
        return { assignments: [{ submissions }] };
      },
      mod_assign_get_grades: () => {
        const saved = this.students.filter(({ saves, own }) => saves > 0 && (own ?? !this.settings.teamsubmission));
        const grades = saved.map((each) => ({ ...gradeJson(each), grader: TEACHER, timemodified: each.saves }));
        return { assignments: [{ grades }] };
      },
      mod_assign_save_grade: () => {
        student.comment = args.get("plugindata[assignfeedbackcomments_editor][text]")!;
        this.save(student, args, args.get("plugindata[files_filemanager]"));
      },
      mod_assign_submit_grading_form: () => this.save(student, form, form.get(`files_${student.id}_filemanager`)),
    };
    return answers[args.get("wsfunction")!]();
  }

  private save(student: Student, fields: URLSearchParams, draft: string | null): void {
    const grade = parseFloat(fields.get("grade")!);
    const isFrozen = this.freezesGrades && ["readyforrelease", "released"].includes(student.state);
    if (student.override === undefined && !isFrozen) student.grade = grade >= 0 ? grade : undefined;
    if (draft !== null) student.feedback = this.drafts[Number(draft)];
    student.state = fields.get("workflowstate") || "notmarked";
    const dueS = Math.max(this.settings.duedate, student.extensionS ?? 0);
    student.deducted = this.settings.gradepenalty && (this.workOf(student)?.timeS ?? 0) > dueS ? 4 : 0;
    student.saves++;
  }

  /** Even a teacher gets no feedback that is unreleased, and no grade that has neither feedback nor a cell. */
  private statusOf(student: Student): object {
    const { own, group, grade, state, comment, feedback } = student;
    const team = this.teamWork.get(group!);
    const files = Object.entries(feedback).map(([name, text]) => fileJson(name, { text, timeS: 0 }));
    const plugins = [
      { type: "file", fileareas: [{ files }] },
      { type: "comments", editorfields: [{ text: comment, format: 1 }] },
    ];
    const gradefordisplay = student.deducted ? '<span class="penalty-indicator-icon"></span>' : "";
    const hasFeedback = (files.length > 0 || comment !== "") && !this.isUnreleased(student);
    const submissions = { submission: own && handInJson(own), teamsubmission: team && handInJson(team) };
    return {
      lastattempt: {
        ...submissions,
        submissiongroup: group,
        extensionduedate: student.extensionS,
        graded: grade !== undefined,
        gradingstatus: state,
      },
      ...((hasFeedback || this.countedOf(student) !== undefined) && {
        feedback: { grade: gradeJson(student), gradefordisplay, plugins },
      }),
    };
  }
}

function gradeJson({ id, grade = -1 }: Student): object {
  return { userid: id, attemptnumber: 0, grade: grade.toFixed(5) };
}

function handInJson({ timeS, files }: HandIn): object {
  const plugins = [{ type: "file", fileareas: [{ files: Object.entries(files).map((each) => fileJson(...each)) }] }];
  return { attemptnumber: 0, status: "submitted", timemodified: timeS, plugins };
}

function fileJson(filename: string, { text, timeS }: HandIn["files"][string]): object {
  const fileurl = `/file?text=${encodeURIComponent(text)}`;
  return { filename, filepath: "/", filesize: Buffer.byteLength(text), fileurl, timemodified: timeS };
}
