/**
 * Plays generated sequences of uploads and adjustments, grades into one folder after each step, and checks the
 * gradebook and the notes against the known truth. A program's text says what it earns, so no child process starts.
 */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import * as fc from "fast-check";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { LocalExecutor } from "../execute/local";
import { filesIn, folderWith, put } from "../folder/files.fixture";
import { labWith, LOST_TEST, testWith } from "../grade.fixture";
import { noListener, type Listener } from "../listener";
import { courseSettings } from "../settings";
import { adjustClass } from "./adjust-class";
import { gradeClass } from "./grade-class";
import type { GradeOptions } from "../class/resolve-options";
import { mergeFolders } from "./merge-folders";

/** The two tests have 3 and 2 points. */
const POINTS = 5;
/** The weight of their lab part. */
const WEIGHT = 5;
/** With that weight, the tests count so little that a rounded total can't be scaled. */
const WORTH = 0.25;
const DUE_DAY = 11;
const OPTIONS = {
  labs: ["2a/lone-server", "2a/initial-election"],
  seeds: 1,
  due: `2026-12-${DUE_DAY} 23:59`,
  timeZone: "Asia/Tokyo",
  latePenalty: 10,
  timelines: "none",
  jobs: 1,
  timeoutMs: 600_000,
  confined: { confinement: UNCONFINED },
  env: {},
} satisfies Partial<GradeOptions>;

/** Each gives the path of Noor's upload on a day in December. */
const PLATFORMS = {
  folders: () => "noor/raft.ts",
  canvas: (day) => `haddadnoor_${day > DUE_DAY ? "LATE_" : ""}7001_900${day}_raft.ts`,
  blackboard: (day) => `Lab 2_noor_attempt_2026-12-${day}-20-00-00_raft.ts`,
  brightspace: (day) => `47001-88 - Noor Haddad - Dec ${day}, 2026 800 PM/raft.ts`,
} satisfies Record<string, (day: number) => string>;

/** The grade's column is the last one, and is out of 50. */
const GRADEBOOKS = {
  canvas: "Student,SIS Login ID,Section,Raft (41)\nPoints Possible,,,50\nNoor Haddad,noor,A,\nNoor Haddad,noor,B,",
  blackboard: "First Name,Last Name,Username,Raft [Total Pts: 50 Score] |12\nNoor,Haddad,noor,",
  brightspace: "First Name,Last Name,Username,Raft Points Grade <Numeric MaxPoints:50 Weight:10>\nNoor,Haddad,#noor,",
  moodle: "Identifier,Full name,Username,Maximum grade,Grade\nParticipant 47001,Noor Haddad,noor,50.00,",
};

const anyUpload = fc.record({ earned: fc.constantFrom<number>(3, 0, 5), isRecorded: fc.boolean() });
const anyStep = fc.oneof(
  anyUpload,
  fc.constantFrom("add", "total", "regrade", "compare", "merge", "remove", "latecomer", "complaint"),
);
const anyTerm = fc.record({
  platform: fc.constantFrom(...(Object.keys(PLATFORMS) as (keyof typeof PLATFORMS)[])),
  gradebook: fc.constantFrom(...(Object.keys(GRADEBOOKS) as (keyof typeof GRADEBOOKS)[])),
  steps: fc.array(anyStep, { minLength: 4, maxLength: 6 }),
});

type Term = typeof anyTerm extends fc.Arbitrary<infer T> ? T : never;

/** A course folder, and the truth about it. Noor uploads at most once a day, so a day identifies her files. */
class Course {
  private readonly root = folderWith();
  private out = join(this.root, "out");
  private day = DUE_DAY - 1;
  private rosterDay = this.day;
  private earned = 0;
  private adjustment: "add" | "total" | undefined;
  /** The day of the files that were there when the adjustment was written. */
  private adjustedOn = 0;
  private hasLatecomer = false;
  private steps = 0;
  private forget: NonNullable<GradeOptions["forget"]> = [];
  private said = "";
  private readonly hear = (sentence: string): void => void (this.said += `${sentence}\n`);
  private readonly listener = { ...noListener, note: this.hear, result: this.hear };

  constructor(private readonly term: Term) {}

  async play(step: Term["steps"][number]): Promise<void> {
    const old = this.out;
    // A merge fills a new folder, so its list is that of a first grading.
    const wasDisputed = this.isDisputed && step !== "merge";
    this.steps++;
    if (step === "complaint") return this.answerComplaint();
    if (typeof step === "object") this.upload(step.earned, step.isRecorded);
    if (step === "add" || step === "total") this.adjustment = step;
    if (step === "add" || step === "total" || step === "remove") this.writeAdjustments(step);
    if (step === "latecomer") put(this.root, { "class/late/ivo/raft.ts": "// 5" });
    this.hasLatecomer ||= step === "latecomer";
    if (step === "compare" || step === "merge") this.out = join(this.root, `out-${this.steps}`);
    this.said = "";
    if (step === "merge") mergeFolders([old], { out: this.out }, this.listener);
    else await this.grade(step === "compare" ? old : undefined);
    this.checkGradebook();
    const isUpload = typeof step === "object";
    expect(this.said.includes("made for other files")).toBe(isUpload && this.adjustment === "add");
    expect(this.said.includes("the same time as before")).toBe(isUpload && !step.isRecorded);
    expect(this.said.includes("late holds ivo")).toBe(this.hasLatecomer);
    const isListed = /^ {2}Noor Haddad \(noor\) /m.test(this.said);
    if ((isUpload && this.steps > 1) || (this.isDisputed && !wasDisputed)) expect(isListed).toBe(true);
    expect(/by the download|flags it/.test(this.said)).toBe(this.isDisputed && (isUpload || !wasDisputed));
    this.checkSkip(isListed);
  }

  private answerComplaint(): void {
    this.adjustment = "add";
    this.writeAdjustments("add");
    put(this.root, { "book.csv": "the next lab's" });
    this.said = "";
    adjustClass({ out: this.out, env: {}, forget: this.forget }, this.listener);
    this.forget = [];
    this.checkGradebook();
    this.checkSkip(true);
    // A merge reads the export again.
    put(this.root, { "book.csv": GRADEBOOKS[this.term.gradebook] });
  }

  private upload(earned: number, isRecorded: boolean): void {
    this.earned = earned;
    this.day++;
    if (isRecorded) this.rosterDay = this.day;
    put(this.root, {
      [`class/${PLATFORMS[this.term.platform](this.day)}`]: `export class Raft { day = ${this.day}; } // ${earned}`,
      "roster.csv": `name,login,submitted\nNoor Haddad,noor,2026-12-${this.rosterDay} 20:00`,
    });
  }

  private writeAdjustments(step: "add" | "total" | "remove"): void {
    if (step === "remove") this.adjustment = undefined;
    this.adjustedOn = this.day;
    put(this.out, { "adjustments.csv": step === "remove" ? "" : `student,${step},reason\nnoor,0.1,${this.steps}` });
    this.forget = ["adjustments"];
  }

  private async grade(compare: string | undefined): Promise<void> {
    const book = GRADEBOOKS[this.term.gradebook];
    put(this.root, { "book.csv": book });
    const [folder, roster, gradebook] = ["class", "roster.csv", "book.csv"].map((name) => join(this.root, name));
    const files = { out: this.out, roster, gradebook, gradebookColumn: parse(book)[0].at(-1)! };
    await gradeClass(
      folder,
      { ...OPTIONS, ...files, ...(compare ? { compare } : { forget: this.forget }) },
      this.listener,
    );
    this.forget = [];
  }

  /** Whether the download contradicts the roster's time. Canvas only says that an upload is late. */
  private get isDisputed(): boolean {
    const { platform } = this.term;
    const isShown = platform === "canvas" ? this.rosterDay === DUE_DAY : platform !== "folders";
    return isShown && this.rosterDay < this.day;
  }

  private get isWaiting(): boolean {
    return this.adjustment === "total" && this.adjustedOn < this.day;
  }

  private get total(): number {
    const tested = (this.earned / POINTS) * WORTH * (1 - (this.rosterDay - DUE_DAY) / 10);
    return { none: tested, add: tested + 0.1, total: 0.1 }[this.adjustment ?? "none"];
  }

  private checkGradebook(): void {
    const rows = parse(readFileSync(join(this.out, "gradebook.csv")), { bom: true }).filter((row) =>
      /noor/.test(row.join()),
    );
    expect(rows.length === 0).toBe(this.isWaiting);
    for (const row of rows) expect(Math.abs(parseFloat(row.at(-1)!) - (50 * this.total) / WORTH)).toBeLessThan(0.006);
  }

  /** A row that Moodle skips is a note on the student's line. */
  private checkSkip(isListed: boolean): void {
    const isSkipped =
      this.term.gradebook === "moodle" && !this.isWaiting && (this.total === 0 || this.total > WORTH + 1e-9);
    expect(/note: gradebook: Moodle (may skip|skips)/.test(this.said)).toBe(isListed && isSkipped);
  }
}

async function checkTerm(term: Term): Promise<void> {
  const course = new Course(term);
  for (const step of [{ earned: 3, isRecorded: true }, ...term.steps]) await course.play(step);
}

beforeEach(() => {
  jest.replaceProperty(courseSettings().grading, "labs", { "2a": WEIGHT });
  jest.spyOn(LocalExecutor.prototype, "execute").mockImplementation(async ({ impl }, lab) => {
    const earned = Number(readFileSync(join(impl, "raft.ts"), "utf8").split("// ")[1]);
    const tests = lab.tests.map(({ name: scenario, title, points }) => {
      const run = { scenario, title, points, seedsPlanned: 1, seedsRun: 1 };
      return [points, POINTS].includes(earned)
        ? testWith({ ...run, earned: points, seedsPassed: 1 })
        : { ...LOST_TEST, ...run, seedsPassed: 0 };
    });
    return { result: labWith(tests), cost: { cpuMs: 0, wallMs: 0, attempts: 1 } };
  });
});
afterEach(() => jest.restoreAllMocks());

const [FIXED, BROKEN] = [5, 0].map((earned) => ({ earned, isRecorded: false }));
const EXAMPLES: [Term][] = [
  [{ platform: "folders", gradebook: "canvas", steps: ["total", FIXED, "compare", "merge", "total", "complaint"] }],
  [
    {
      platform: "blackboard",
      gradebook: "blackboard",
      steps: ["add", FIXED, "regrade", "merge", "remove", "complaint"],
    },
  ],
  [{ platform: "canvas", gradebook: "moodle", steps: [BROKEN, "latecomer", "complaint"] }],
  [{ platform: "brightspace", gradebook: "brightspace", steps: [{ earned: 3, isRecorded: true }, FIXED, "complaint"] }],
];

test("after each step, the gradebook is right, and each likely slip gets its note", async () => {
  const numRuns = EXAMPLES.length + 1;
  await fc.assert(fc.property(anyTerm, checkTerm), { seed: 1, numRuns, examples: EXAMPLES, endOnFailure: true });
}, 600_000);

/** More students than a shortened list would show. The first twelve submit. */
const LOGINS = Array.from({ length: 14 }, (_, i) => `login${10 + i}`);
const anyAction = fc.record({
  kind: fc.constantFrom("upload", "withdraw", "team", "extension", "match", "penalty", "complaint"),
  who: fc.constantFrom(...LOGINS),
  other: fc.constantFrom(...LOGINS),
});

type Action = typeof anyAction extends fc.Arbitrary<infer T> ? T : never;

/** A whole class, in which everyone is a day late. */
class LateClass {
  private readonly root = folderWith();
  readonly out = join(this.root, "out");
  private readonly rows = new Map(LOGINS.map((login) => [login, { team: login, extension: "" }]));
  private latePenalty = 10;

  constructor() {
    for (const login of LOGINS.slice(0, 12)) this.upload(login, 5);
  }

  /** Returns whom the command names with a changed total and a cause. */
  async play({ kind, who, other }: Action): Promise<string> {
    if (kind === "upload" || kind === "match") this.upload(who, 3);
    if (kind === "withdraw") rmSync(join(this.root, "class", who), { recursive: true, force: true });
    if (kind === "team") this.rows.get(who)!.team = other;
    if (kind === "extension") this.rows.get(who)!.extension = "1";
    if (kind === "penalty") this.latePenalty += 10;
    const said: string[] = [];
    const listener = { ...noListener, result: (sentence: string) => said.push(sentence) };
    const { out, latePenalty } = this;
    const roster = this.writeRoster();
    const match = kind === "match" ? { match: [`${who}=${other}`] } : {};
    const isAdjusted = kind === "complaint" && existsSync(join(this.root, "class", who));
    put(out, { "adjustments.csv": isAdjusted ? `student,add,reason\n${who},1,Complaint` : "" });
    if (kind === "complaint") adjustClass({ out, env: {} }, listener);
    else await this.grade({ ...OPTIONS, ...match, out, roster, latePenalty }, listener);
    const isShared = said.some((sentence) => sentence.startsWith("  For everyone with a grade: "));
    const lines = said.map((sentence) => /^ {2}(\S+) +\S+ → \S+(.*)/.exec(sentence) ?? []);
    return lines.flatMap(([, login = "", causes = ""]) => (isShared || causes !== "" ? login : [])).join("\n");
  }

  /** If the command stops because a student loses her submission, adds the matches that it suggests. */
  private async grade(options: GradeOptions, listener: Listener): Promise<void> {
    await gradeClass(join(this.root, "class"), options, listener).catch((error: Error) => {
      const advised = [...error.message.matchAll(/add --match (login\S+)$/gm)].map(([, text]) => text);
      if (advised.length === 0) throw error;
      return gradeClass(
        join(this.root, "class"),
        { ...options, match: [...(options.match ?? []), ...advised] },
        listener,
      );
    });
  }

  private upload(login: string, earned: number): void {
    put(this.root, { [`class/${login}/raft.ts`]: `export class Raft { ${login} = 1; } // ${earned}` });
  }

  private writeRoster(): string {
    const submitted = `2026-12-${DUE_DAY + 1} 20:00`;
    const rows = [...this.rows].map(
      ([login, { team, extension }]) => `${login},T${team.slice(-2)},${submitted},${extension}`,
    );
    put(this.root, { "roster.csv": ["login,team,submitted,extension", ...rows].join("\n") });
    return join(this.root, "roster.csv");
  }
}

/** A team shares a row, and a student with several rows has no total. */
function totalIn(files: Record<string, string>, login: string): string {
  const rows = parse<Record<string, string>>(files["grades.csv"], { bom: true, columns: true });
  const own = rows.filter((row) => row.login.includes(login));
  return own.length === 1 ? own[0].points : "";
}

async function checkActions(actions: readonly Action[]): Promise<void> {
  const course = new LateClass();
  await course.play({ kind: "penalty", who: "", other: "" });
  for (const action of actions) {
    const before = filesIn(course.out);
    const said = await course.play(action);
    const after = filesIn(course.out);
    const moved = LOGINS.filter((login) => totalIn(before, login) !== totalIn(after, login));
    expect({ unnamed: moved.filter((login) => !said.includes(login)) }).toEqual({ unnamed: [] });
    const kept = new Set(Object.values(after));
    expect(Object.keys(before).filter((path) => path.startsWith("students/") && !kept.has(before[path]))).toEqual([]);
  }
}

test("whatever the instructor does, the output names each student whose total changes, and no page is lost", async () => {
  const example: Action[] = [
    { kind: "team", who: "login23", other: "login10" },
    { kind: "penalty", who: "", other: "" },
    { kind: "complaint", who: "login10", other: "" },
    { kind: "match", who: "login11", other: "login22" },
  ];
  const property = fc.property(fc.array(anyAction, { minLength: 3, maxLength: 6 }), checkActions);
  await fc.assert(property, { seed: 1, numRuns: 2, examples: [[example]], endOnFailure: true });
}, 600_000);
