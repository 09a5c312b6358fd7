/** The stand-ins of Canvas and Moodle behind one interface, with four students who are named by their indexes. */
import { CanvasStandIn, TEACHER } from "./canvas/stand-in.fixture";
import { DUE_S, MoodleStandIn } from "./moodle/stand-in.fixture";
import { TOKEN } from "./session.fixture";

export const LOGINS = ["ann", "bob", "cyd", "dov"];

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/** Returns the time that many hours after the first deadline. */
export function timeOf(hours: number): number {
  return 1_000 * DUE_S + hours * HOUR_MS;
}

export interface Settings {
  hasTeams: boolean;
  /** Whether the platform has a late penalty of its own. */
  hasPenalty: boolean;
  /** On Canvas, a group gets one grade. On Moodle, there is a marking workflow, and each grade is soon released. */
  isSpecial: boolean;
}

export interface Platform extends AsyncDisposable {
  url: string;
  /** `hasWork` is set if she or a team of hers has ever submitted. */
  cellOf(student: number): {
    points?: number | undefined;
    counted: number | undefined;
    page: string | undefined;
    hasWork: boolean;
  };
  submit(student: number, files: Record<string, string>, timeMs: number): void;
  gradeByHand(student: number, points: number | undefined): void;
  setGroup(student: number, group: number): void;
  setDeadline(timeMs: number): void;
  /** Moves her own deadline. */
  extend(student: number, days: number): void;
}

export function openPlatform(name: "Canvas" | "Moodle", settings: Settings): Promise<Platform> {
  return name === "Canvas" ? openCanvas(settings) : openMoodle(settings);
}

async function openCanvas({ hasTeams, hasPenalty, isSpecial }: Settings): Promise<Platform> {
  const canvas = await new CanvasStandIn(TOKEN).start();
  const students = LOGINS.map((login, i) => canvas.enroll(login, login, { group: 1 + (i >> 1) }));
  const iso = (ms: number): string => new Date(ms).toISOString();
  canvas.assignment.group_category_id = hasTeams ? 3 : null;
  canvas.assignment.grade_group_students_individually = !isSpecial;
  canvas.percentADay = hasPenalty ? 25 : undefined;
  return {
    url: canvas.url,
    cellOf(i) {
      const { entered, comments, submittedAt } = students[i];
      const page = comments.at(-1)?.files[0].name;
      return { points: entered, counted: canvas.scoreOf(students[i]), page, hasWork: submittedAt !== undefined };
    },
    submit: (i, files, timeMs) => canvas.submit(students[i], files, iso(timeMs)),
    gradeByHand: (i, entered) => void Object.assign(students[i], { entered, grader: TEACHER }),
    setGroup: (i, group) => void (students[i].group = group),
    setDeadline: (timeMs) => void (canvas.assignment.due_at = iso(timeMs)),
    extend(i, days) {
      const dueAt = iso(Date.parse(canvas.dueAtOf(students[i])!) + days * DAY_MS);
      canvas.overrides.push({ students: [students[i].id], dueAt });
    },
    [Symbol.asyncDispose]: () => canvas.stop(),
  };
}

async function openMoodle({ hasTeams, hasPenalty, isSpecial }: Settings): Promise<Platform> {
  const moodle = await new MoodleStandIn().start();
  const { settings } = moodle;
  const students = LOGINS.map((login, i) => moodle.enroll(login, 1 + (i >> 1)));
  Object.assign(settings, { teamsubmission: +hasTeams, gradepenalty: +hasPenalty, markingworkflow: +isSpecial });
  return {
    url: moodle.url,
    cellOf(i) {
      const student = students[i];
      if (isSpecial && student.saves > 0) student.state = "released";
      const { grade, feedback, own, group } = student;
      const hasWork = own !== undefined || (hasTeams && moodle.teamWork.has(group!));
      return { points: grade, counted: moodle.countedOf(student), page: Object.keys(feedback).at(-1), hasWork };
    },
    submit: (i, files, timeMs) => moodle.submit(students[i], files, (timeMs - timeOf(0)) / HOUR_MS),
    gradeByHand: (i, grade) => void Object.assign(students[i], { grade, deducted: 0, saves: students[i].saves + 1 }),
    setGroup: (i, group) => void (students[i].group = group),
    setDeadline: (timeMs) => void (settings.duedate = timeMs / 1_000),
    extend(i, days) {
      students[i].extensionS = Math.max(settings.duedate, students[i].extensionS ?? 0) + (days * DAY_MS) / 1_000;
    },
    [Symbol.asyncDispose]: () => moodle.server.close(),
  };
}
