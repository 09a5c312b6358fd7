/**
 * Plays random terms on both stand-ins, with two copies of the course, and uploads as `--yes` does. It judges only by
 * what the platform shows before and after each upload, and by the totals before and after each extension.
 */
import * as fc from "fast-check";
import { courseWith, RAFT } from "../grade/students/course.fixture";
import { LOGINS, openPlatform, timeOf, type Platform, type Settings } from "./platform.fixture";
import { readGradesFile } from "../grade/folder/grades-file";
import { readGradedClass } from "./results";
import { download, upload } from "./session.fixture";

const student = fc.nat(LOGINS.length - 1);
const copy = fc.nat(1);
const day = fc.integer({ min: -2, max: 4 });
const step = <const K extends string, T>(kind: K, fields: { [F in keyof T]: fc.Arbitrary<T[F]> }) =>
  fc.record<T>(fields).map((each) => ({ kind, ...each }));
const submit = step("submit", { student, share: fc.constantFrom(0, 0.4, 0.8, 1), days: fc.nat(2) });

const anyStep = fc.oneof(
  { weight: 5, arbitrary: step("three commands", { copy }) },
  { weight: 3, arbitrary: submit },
  {
    weight: 2,
    arbitrary: step("grade by hand", { student, points: fc.constantFrom(undefined, undefined, 0, 11, 20) }),
  },
  {
    weight: 2,
    arbitrary: step("extend", { student, copy, days: fc.integer({ min: 1, max: 3 }), isOnRoster: fc.boolean() }),
  },
  step("upload", { copy }),
  step("change teams", { student, group: fc.integer({ min: 1, max: 3 }) }),
  step("move the deadline", { day }),
  step("adjust", { student, copy, points: fc.constantFrom(0, -1, 1) }),
);

type Step = typeof anyStep extends fc.Arbitrary<infer T> ? T : never;

const anySettings = fc.record({ hasTeams: fc.boolean(), hasPenalty: fc.boolean(), isSpecial: fc.boolean() });

/** A copy of the course, with its own late rule, roster and adjustments. */
class Copy {
  readonly extensions = LOGINS.map(() => 0);
  readonly adjustments = new Map<string, number>();
  isGraded = false;
  private readonly course = courseWith({});

  constructor(
    private readonly url: string,
    private readonly latePenalty: number,
  ) {}

  /** Downloads and grades, and returns each student's points. */
  async grade(): Promise<{ points: number | undefined; hasRival: boolean }[]> {
    const { course, latePenalty } = this;
    const roster = LOGINS.map((login, i) => `${login},${this.extensions[i] || ""}\n`);
    const rows = [...this.adjustments].map(([login, points]) => `${login},${points},Decided\n`);
    course.write({ "roster.csv": `login,extension\n${roster.join("")}` });
    if (rows.length > 0) course.write({ "out/adjustments.csv": `student,add,reason\n${rows.join("")}` });
    await download(this.url, course.at("class"));
    await course.grade({ gradebook: undefined as never, roster: course.at("roster.csv"), latePenalty, seeds: 5 });
    this.isGraded = true;
    const { grades } = readGradesFile(course.at("out"));
    return [...readGradedClass(course.at("out")).results.values()].map(({ mark, submission }) => ({
      points: mark?.points,
      hasRival: grades.some((each) => each.submission === submission && each.otherAttempt),
    }));
  }

  async upload(): Promise<void> {
    const out = this.course.at("out");
    await upload(this.url, { out, results: readGradedClass(out).results });
  }
}

class Term {
  readonly breaches: string[] = [];
  changes = 0;
  private readonly copies: Copy[];
  private readonly cleared = new Set<number>();
  private hour = -48;

  constructor(private readonly platform: Platform) {
    this.copies = [10, 0].map((latePenalty) => new Copy(platform.url, latePenalty));
  }

  async play(step: Step): Promise<void> {
    const { platform, copies } = this;
    switch (step.kind) {
      case "submit":
        this.hour += 1 + 24 * step.days;
        return platform.submit(step.student, { "raft.ts": `${RAFT} // earns ${step.share} ` }, timeOf(this.hour));
      case "grade by hand":
        return this.gradeByHand(step.student, step.points);
      case "change teams":
        return platform.setGroup(step.student, step.group);
      case "move the deadline":
        return platform.setDeadline(timeOf(24 * step.day));
      case "adjust":
        return void copies[step.copy].adjustments.set(LOGINS[step.student], step.points);
      case "extend":
        return this.extend(step);
      case "three commands":
        await copies[step.copy].grade();
        return this.upload(copies[step.copy]);
      case "upload":
        return this.upload(copies[step.copy]);
    }
  }

  /** Nothing tells the kit of a grade that was entered and cleared before it had sent any. */
  private gradeByHand(student: number, points: number | undefined): void {
    if (this.platform.cellOf(student).points === points) return;
    if (points !== undefined) this.cleared.delete(student);
    else if (this.platform.cellOf(student).page !== undefined) this.cleared.add(student);
    this.platform.gradeByHand(student, points);
  }

  private async extend({ student, copy, days, isOnRoster }: Extract<Step, { kind: "extend" }>): Promise<void> {
    const before = await this.copies[copy].grade();
    if (isOnRoster) this.copies[copy].extensions[student] += days;
    else this.platform.extend(student, days);
    const after = await this.copies[copy].grade();
    // An extension may make another attempt her last one by the deadline.
    for (const [i, login] of LOGINS.entries())
      if ((after[i].points ?? -1) < (before[i].points ?? -1) && !before[i].hasRival)
        this.breaches.push(`an extension lowers a grade: ${login}`);
  }

  private async upload(copy: Copy): Promise<void> {
    if (!copy.isGraded) return;
    const before = LOGINS.map((_, i) => this.platform.cellOf(i));
    await copy.upload();
    for (const [i, login] of LOGINS.entries()) {
      const was = before[i];
      const is = this.platform.cellOf(i);
      const hasChanged = is.points !== was.points;
      const laws = {
        "a grade falls": (is.points ?? -1) < (was.points ?? -1) || (is.counted ?? -1) < (was.counted ?? -1),
        "a cleared grade returns": hasChanged && this.cleared.has(i),
        "missing work gets a grade": hasChanged && !is.hasWork && !copy.adjustments.has(login),
        "new points have an old page": hasChanged && is.page !== undefined && !is.page.includes(`-${is.points}-of-`),
      };
      for (const [law, isBroken] of Object.entries(laws)) if (isBroken) this.breaches.push(`${law}: ${login}`);
      if (hasChanged) this.changes++;
    }
  }
}

test.each(["Canvas", "Moodle"] as const)("on %s, an upload without a second answer harms nobody", async (name) => {
  let changes = 0;
  const play = async (settings: Settings, first: Step[], steps: Step[]): Promise<void> => {
    await using platform = await openPlatform(name, settings);
    const term = new Term(platform);
    for (const each of [...first, ...steps]) await term.play(each);
    changes += term.changes;
    expect(term.breaches).toEqual([]);
  };
  const first = fc.array(submit, { minLength: 2, maxLength: 4 });
  const steps = fc.array(anyStep, { maxLength: 24, size: "max" });
  const numRuns = 14;
  await fc.assert(fc.asyncProperty(anySettings, first, steps, play), { numRuns });
  expect(changes).toBeGreaterThan(numRuns / 2);
});
