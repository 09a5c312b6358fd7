/**
 * One submission has one grade, whatever the route. This test draws courses and results, and sends each through the
 * real commands. Only the runs are scripted, and the pages and the bundles' code are left out.
 */
import crypto from "node:crypto";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { Command } from "commander";
import { parse } from "csv-parse/sync";
import * as fc from "fast-check";
import { DateTime } from "luxon";
import { currentCourse, useCourse } from "../../course/course";
import { LocalExecutor } from "../../grade/execute/local";
import { QueueExecutor } from "../../grade/execute/queue/executor";
import { NO_COST, makeUngraded } from "../../grade/execute/unit";
import { folderWith, put } from "../../grade/folder/files.fixture";
import { formatOf } from "../../grade/formats/formats";
import type { LabPlan } from "../../grade/plan";
import { playLab } from "../../grade/played.fixture";
import { newSalt } from "../../grade/salt";
import { courseSettings } from "../../grade/settings";
import { printer } from "./grade/printer";
import { addInstructors } from "./instructors";
import {
  anyCase,
  DUE,
  endingOf,
  LABS,
  percentOf,
  READ_FORMATS,
  recordedIn,
  smallCourse,
  type RouteCase,
  type RecordedPercentage,
} from "./routes.fixture";

let mockArguments: readonly string[] = [];
const mockPacked = (args: readonly string[]) => {
  mockArguments = args;
  return new Map();
};

// The commands load these modules on demand.
jest.mock("../interrupt", () => ({ interruptSignal: () => new AbortController().signal }));
jest.mock("../../grade/pages/reports", () => ({
  ...jest.requireActual("../../grade/pages/reports"),
  renderReportFiles: () => new Map(),
}));
jest.mock("../../grade/class/draw-timelines", () => ({ drawTimelines: async () => 0 }));
jest.mock("../../build/course-sources/release", () => ({ buildRelease() {} }));
jest.mock("../../build/classroom50/bundle", () => ({
  buildClassroom50Files: (_: unknown, args: string[]) => mockPacked(args),
}));
jest.mock("../../build/prairielearn/bundle", () => ({
  buildPrairieLearnFiles: (_: unknown, args: string[]) => mockPacked(args),
}));
jest.mock("../../build/gradescope/bundle", () => ({
  createZip: () => new Uint8Array(),
  buildGradescopeBundle: (_: string, { args }: { args: string[] }) => {
    mockPacked(args);
    return new Uint8Array();
  },
}));

const SALT = newSalt();
const CHECKOUT = currentCourse();
const { grading } = courseSettings();
const USUAL = structuredClone(grading);
const ROOT = folderWith();

let drawn: RouteCase;
let executed = 0;
let said: string[] = [];

/** Grades a lab part as a worker does, which knows only what the job's JSON tells it. */
async function execute(_: unknown, sent: LabPlan) {
  const plan = JSON.parse(JSON.stringify(sent)) as LabPlan;
  const { mishap } = drawn;
  executed++;
  if ((mishap === "fault" || mishap === "rejected") && plan.lab === drawn.labs.at(-1))
    return { result: makeUngraded(plan, mishap, "It went wrong."), cost: NO_COST };
  return {
    result: playLab(plan, (i, _, seed) => endingOf(drawn, `${plan.lab}/${plan.tests[i].name}`, seed)),
    cost: NO_COST,
  };
}

// Plain functions, because a spy would keep every call's arguments.
LocalExecutor.prototype.execute = execute;
QueueExecutor.open = async () => ({ execute, close: async () => undefined }) as unknown as QueueExecutor;
printer.note = (text) => said.push(text);

const REAL = {
  scryptSync: crypto.scryptSync,
  writes: [process.stdout, process.stderr].map((each) => each.write.bind(each)),
};

beforeAll(() => {
  process.stderr.write = () => true;
  process.stdout.write = process.stderr.write;
  // Deriving a salt's key is slow on purpose.
  crypto.scryptSync = (text) =>
    crypto
      .createHash("sha256")
      .update(text as string)
      .digest();
});

afterAll(() => {
  [process.stdout.write, process.stderr.write] = REAL.writes;
  crypto.scryptSync = REAL.scryptSync;
  process.exitCode = 0;
});

async function raftlab(...args: (string | readonly string[])[]): Promise<void> {
  const command = new Command().exitOverride();
  addInstructors(command);
  await command.parseAsync(args.flat(), { from: "user" });
}

const at = (...path: string[]): string => join(ROOT, "case", ...path);
const option = (name: string, value: unknown): string[] =>
  value === undefined || value === false ? [] : value === true ? [`--${name}`] : [`--${name}`, `${value as string}`];

/** Applies the course's settings. Returns the options that an instructor would give to `grade` and to `bundle`. */
function useRules(): string[] {
  const { labs, weights, deductions = true, late, isTyped } = drawn;
  const counted = LABS.flatMap((lab, i) => (isTyped || labs.includes(lab) ? [[lab, weights[i]]] : []));
  const due = { ...(late && { late: { ...late, due: { [labs[0]]: DUE } } }) };
  Object.assign(grading, USUAL, { labs: Object.fromEntries(counted), deductions }, isTyped ? {} : due);
  const course = { ...smallCourse(CHECKOUT, drawn), grading };
  useCourse(() => course);
  const typed = [
    ...option("labs", labs.join()),
    ...option("due", late && DUE),
    ...option("late-penalty", late?.percentADay),
    ...option("grace-minutes", late?.graceMinutes),
  ];
  const always = [...option("seeds", drawn.seeds), ...option("run-all", drawn.runAll), "--time-zone", drawn.timeZone];
  return [...always, ...(isTyped ? typed : [])];
}

/** Writes the class, and what the roster and each platform know about Ada's submission. */
function writeInputs(): { upload: string; submitted: string } {
  const due = DateTime.fromSQL(`${DUE}:59`, { zone: drawn.timeZone });
  const submitted = due.plus({ minutes: drawn.minutesLate }).setZone("Europe/Berlin").toISO()!;
  const own = { assignment: { due_date: due.plus({ days: drawn.extensionDays }).toISO() } };
  const isDamaged = drawn.mishap === "damaged";
  put(at(), {
    [isDamaged ? "class/ada.zip" : "class/ada/raft.ts"]: "export class Raft {}",
    "class/bob/raft.ts": "export class Raft { bob = 1 }",
    "roster.csv": `login,submitted,extension\nada,${submitted},${drawn.extensionDays} days\nbob,${DUE},\n`,
    "canvas.csv": `Student,ID,SIS Login ID,Raft (41)\n    Points Possible,,,${drawn.columnMaximum}\nAda,1,ada,\n`,
    "metadata.json": JSON.stringify({ created_at: submitted, assignment: { due_date: due.toISO() }, users: [own] }),
  });
  return { upload: at("class", isDamaged ? "ada.zip" : "ada"), submitted };
}

const rowsIn = (file: string): Record<string, string>[] => parse(readFileSync(file), { columns: true, bom: true });

function gradeIn(out: string): RecordedPercentage {
  const [{ points, of }] = rowsIn(at(out, "grades.csv"));
  return points === "" ? undefined : percentOf(Number(points), Number(of));
}

function expectSame(route: string, found: RecordedPercentage, expected: RecordedPercentage): void {
  // PrairieLearn doesn't use up an attempt for code that earns nothing because it doesn't compile.
  if (route.endsWith("prairielearn") && drawn.mishap === "rejected" && expected?.percent === 0) return;
  // These two can tell a student about her damaged upload only with a score.
  if (/^(grade-one|the bundle for) (gradescope|classroom50)$/.test(route) && drawn.mishap === "damaged")
    return expect({ route, percent: found?.percent }).toEqual({ route, percent: 0 });
  const most = /prairielearn|classroom50/.test(route) ? 100 : Infinity;
  const isClose =
    found &&
    expected &&
    Math.abs(found.percent - Math.min(most, expected.percent)) <= found.rounding + expected.rounding;
  expect({ route, percent: isClose ? expected.percent : found?.percent }).toEqual({
    route,
    percent: expected?.percent,
  });
}

/** Checks each file of a graded folder against its grades.csv. */
function expectFormatsAgree(out: string): void {
  const most = Number(rowsIn(at(out, "grades.csv"))[0].of);
  for (const format of READ_FORMATS.filter((each) => each !== "junit"))
    expectSame(
      `${out} ${format}`,
      recordedIn(format, at(out, format, `ada.${formatOf(format).ending}`), most),
      gradeIn(out),
    );
  expect(readFileSync(at(out, "junit", "junit.xml"), "utf8")).toContain('<testsuite name="ada: ');
  const cell = rowsIn(at(out, "gradebook.csv")).at(1)?.["Raft (41)"];
  expectSame(
    `${out} canvas`,
    cell === undefined ? undefined : percentOf(Number(cell), drawn.columnMaximum),
    gradeIn(out),
  );
}

async function checkFolders(rules: string[], salt: string[]): Promise<void> {
  const grade = (out: string, ...more: string[][]) =>
    raftlab("grade", at("class"), "--out", at(out), "--sandbox", "none", salt, ...more);
  const roster = ["--roster", at("roster.csv")];
  const outputs = [
    "--format",
    READ_FORMATS.join(),
    "--hidden-tests",
    drawn.hiddenTests,
    "--gradebook",
    at("canvas.csv"),
  ];
  await grade("plain", rules, roster);
  await grade("first", rules, roster, outputs, ["--shard", "1/2", "--queue", "redis://localhost"]);
  await grade("second", rules, roster, outputs, ["--shard", "2/2"]);
  await raftlab("merge", at("first"), at("second"), "--out", at("merged"));
  expectSame("merge", gradeIn("merged"), gradeIn("plain"));
  expectFormatsAgree("merged");
  const { kind, share } = drawn.adjustment ?? { kind: "add", share: 0 };
  const points = share * Number(rowsIn(at("plain", "grades.csv"))[0].of);
  if (drawn.adjustment)
    put(at("merged"), { "adjustments.csv": `student,${kind},reason\nada,${points.toFixed(2)},Because\n` });
  executed = 0;
  await grade("merged");
  await grade("compared", ["--compare", at("merged")]);
  if (drawn.mishap !== "unknown" && drawn.mishap !== "fault") expect({ executed }).toEqual({ executed: 0 });
  if (drawn.adjustment === undefined) expectSame("a regrade", gradeIn("merged"), gradeIn("plain"));
  expectSame("--compare", gradeIn("compared"), gradeIn("merged"));
  expectFormatsAgree("merged");
}

/** Builds a bundle, and starts its grader with the bundle's arguments, on a machine in another time zone. */
async function checkBundle(
  platform: "gradescope" | "classroom50" | "prairielearn",
  options: string[],
  given: string[],
) {
  said = [];
  await raftlab("bundle", platform, at("bundle.zip"), "--yes", "--sandbox", "none", options);
  const args = mockArguments.join("\n").replace("--salt-file\n-", `--salt\n${SALT}`).split("\n");
  const notes = said.join(" ");
  await raftlab("grade-one", given, args, "--write", `${platform}=${at(platform)}`);
  const found = recordedIn(platform, at(platform), Number(rowsIn(at("plain", "grades.csv"))[0].of));
  const { late, extensionDays, isSalted, hasHiddenTest } = drawn;
  if (platform === "prairielearn" && late && drawn.minutesLate > late.graceMinutes)
    return expect(notes).toContain("no late penalty");
  if (platform === "classroom50" && late && extensionDays > 0) return expect(notes).toContain("no extension counts");
  const isPublic = !isSalted && (platform === "prairielearn" || !hasHiddenTest);
  if (platform === "gradescope" || isPublic) expectSame(`the bundle for ${platform}`, found, gradeIn("plain"));
}

async function checkRoutes(each: RouteCase): Promise<void> {
  drawn = each;
  rmSync(at(), { recursive: true, force: true });
  const rules = useRules();
  const salt = option("salt", drawn.isSalted && SALT);
  const { upload, submitted } = writeInputs();
  await checkFolders(rules, salt);
  const alone = [upload, "--submitted", at("metadata.json")];
  const writes = READ_FORMATS.flatMap((format) => ["--write", `${format}=${at("one", format)}`]);
  await raftlab("grade-one", alone, rules, salt, writes, "--sandbox", "none");
  const most = Number(rowsIn(at("plain", "grades.csv"))[0].of);
  for (const format of READ_FORMATS)
    expectSame(`grade-one ${format}`, recordedIn(format, at("one", format), most), gradeIn("plain"));
  await checkBundle("gradescope", [...rules, ...salt, "--hidden-tests", drawn.hiddenTests], alone);
  await checkBundle("classroom50", rules, [upload, "--submitted", submitted]);
  await checkBundle("prairielearn", rules, [upload]);
}

/** A course takes about half a second. `COURSES=2000` draws more of them. */
const COURSES = Number(process.env.COURSES || 5);

test(`${COURSES} courses get the same percentage on every route, or no grade on any`, async () => {
  await fc.assert(fc.property(anyCase, checkRoutes), { numRuns: COURSES, seed: 76, endOnFailure: true });
}, 3_600_000);
