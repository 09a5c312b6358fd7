/**
 * Downloads, grades and uploads in one process. Nothing runs: a submission earns the share of 3 points that its comment
 * names, and the platform's maximum is 20.
 */
import { readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { GradeOptions } from "../grade/class/resolve-options";
import { CLASS_FILE } from "../grade/platforms/downloaded/class-file";
import { courseSettings } from "../grade/settings";
import { ADJUSTMENTS, courseWith, RAFT } from "../grade/students/course.fixture";
import { LATE, ON_TIME, pagesOf } from "./canvas/class.fixture";
import { CanvasStandIn, type Student } from "./canvas/stand-in.fixture";
import { MoodleStandIn } from "./moodle/stand-in.fixture";
import { appendUploads, readUploads } from "../grade/folder/uploads-file";
import { zeroRows } from "../grade/students/adjustments/zero-rows";
import { SentLog } from "./sent-log";
import { readGradedClass } from "./results";
import { classIn, download, inWords, TOKEN, upload } from "./session.fixture";
import { SALT } from "../grade/salt.fixture";

const EARLY = "2026-12-06T12:00:00Z";
/** A download needs no gradebook. */
const PENALTY = { gradebook: undefined as never, latePenalty: 10, seeds: 5 };
const earning = (share: number, more = ""): Record<string, string> => ({
  "raft.ts": `${more}${RAFT} // earns ${share}`,
});

let canvas: CanvasStandIn;
let ann: Student;
let bob: Student;
let course: ReturnType<typeof courseWith>;

beforeEach(async () => {
  canvas = await new CanvasStandIn(TOKEN).start();
  [ann, bob] = [canvas.enroll("Ann A", "ann"), canvas.enroll("Bob B", "bob")];
  canvas.submit(bob, earning(0.8), ON_TIME);
  course = courseWith({});
});
afterEach(() => canvas.stop());

function send(url = canvas.url, out = course.at("out"), agrees = true): ReturnType<typeof upload> {
  return upload(url, { out, results: readGradedClass(out).results }, { agrees });
}

async function threeCommands(options: Partial<GradeOptions> = {}, url = canvas.url): ReturnType<typeof upload> {
  await download(url, course.at("class"));
  await course.grade({ ...PENALTY, ...options });
  return send(url);
}

/** Each route is told of every attempt, and returns Ann's points in the end. */
const ROUTES: Record<string, () => Promise<number | undefined>> = {
  async files() {
    for (const { id, name, history, ...student } of canvas.students)
      for (const { files, submittedAt } of [...history, student]) {
        const start = `${name.replace(" ", "").toLowerCase()}_${submittedAt === LATE ? "LATE_" : ""}${id}`;
        course.write(
          Object.fromEntries(files.map((each) => [`class/${start}_${each.id}_${each.name}`, String(each.bytes)])),
        );
      }
    const rows = canvas.students.map(({ id, name, login }) => `${name},${id},${login},\n`);
    course.write({ "book.csv": `Student,ID,SIS Login ID,Lab 2A (34)\nPoints Possible,,,20\n${rows.join("")}` });
    await course.grade({ seeds: 5, latePenalty: 10, due: canvas.assignment.due_at! });
    const [, points] = /,ann,([\d.]+)/.exec(course.imported()) ?? [];
    return points === undefined ? undefined : Number(points);
  },
  async "web service"() {
    await threeCommands();
    return canvas.scoreOf(ann);
  },
};

const EVENTS: Record<string, [attempts: [Record<string, string>, string][], points: number | undefined]> = {
  "nine resubmissions, whose files Canvas renames": [
    [...Array(10).keys()].map((i) => [
      { ...earning(i < 9 ? 0.2 : 1, 'import "./log";\n'), "log.ts": `export const n = ${i};` },
      `2026-12-07T0${i}:00:00Z`,
    ]),
    20,
  ],
  "a report in place of the code": [
    [
      [earning(1), ON_TIME],
      [{ "essay.pdf": "%PDF" }, LATE],
    ],
    20,
  ],
  "only a report": [[[{ "essay.pdf": "%PDF" }, ON_TIME]], undefined],
  "a newer attempt that is worse": [
    [
      [earning(1), EARLY],
      [earning(0.2), ON_TIME],
    ],
    4,
  ],
};

describe.each(Object.entries(ROUTES))("by %s", (_route, pointsOfAnn) => {
  test.each(Object.entries(EVENTS))("%s", async (_, [attempts, points]) => {
    for (const [files, time] of attempts) canvas.submit(ann, files, time);
    expect(await pointsOfAnn()).toBe(points);
  });

  test("a classmate of the same name", async () => {
    bob.name = ann.name;
    canvas.submit(ann, earning(1), ON_TIME);
    expect(await pointsOfAnn()).toBe(20);
  });
});

describe("a submission's time is when its graded files last changed", () => {
  test("on Canvas, where each attempt has all files", async () => {
    canvas.submit(ann, earning(1), ON_TIME);
    canvas.submit(ann, { ...earning(1), "notes.txt": "" }, LATE);
    canvas.submit(bob, earning(1), LATE);
    await threeCommands();
    expect([ann.entered, bob.entered]).toEqual([20, 18]);
    await threeCommands({ match: ["bob@2="] });
    expect(bob.entered).toBe(16);
  });

  test("on Moodle, where a submission is edited", async () => {
    const moodle = await new MoodleStandIn().start();
    const mira = moodle.enroll("mira");
    const otto = moodle.enroll("otto");
    for (const each of [mira, otto]) moodle.submit(each, { ...earning(1, 'import "./log";'), "log.ts": "" }, -1);
    moodle.submit(mira, { "notes.txt": "", "scratch.js": "" }, 1);
    moodle.submit(otto, { "log.ts": "export {};" }, 1);
    await threeCommands({}, moodle.url).finally(() => moodle.server.close());
    expect([mira.grade, otto.grade]).toEqual([20, 18]);
  });

  test("in a folder that doesn't list its earlier attempts", async () => {
    canvas.submit(ann, earning(1), ON_TIME);
    await threeCommands();
    const index = classIn(course.at("class"));
    const submissions = index.submissions.map((each) => ({ ...each, submitted: LATE, earlier: undefined }));
    course.write({ [`class/${CLASS_FILE}`]: JSON.stringify({ ...index, submissions }), "class/.earlier/x": "" });
    renameSync(course.at("class/ann"), course.at("class/.earlier/ann"));
    course.write({ "class/ann/essay.pdf": "%PDF", "class/bob/notes.txt": "" });
    const points = async (): Promise<unknown[]> => {
      await course.grade(PENALTY);
      return [...readGradedClass(course.at("out")).results.values()].map(({ mark }) => mark?.points);
    };
    expect(await points()).toEqual([20, 16]);
    rmSync(course.at("out"), { recursive: true });
    expect(await points()).toEqual([undefined, 14.4]);
  });
});

test("an empty upload never replaces her code", async () => {
  canvas.submit(ann, earning(1), EARLY);
  canvas.submit(ann, { "raft.ts": "" }, ON_TIME);
  expect(await ROUTES.files()).toBe(20);
  course = courseWith({});
  expect(inWords((await threeCommands()).plan).ann).toBe("has no grade yet");
  expect(course.said()).toContain("add --match ann@2=");
});

test("an attempt with only the changed file waits for the instructor", async () => {
  canvas.submit(ann, { ...earning(1, 'import "./log";'), "log.ts": "" }, EARLY);
  canvas.submit(ann, earning(0.2, 'import "./log";'), ON_TIME);
  expect(inWords((await threeCommands()).plan).ann).toBe("has no grade yet");
});

test("two groups whose names differ in case are two teams", async () => {
  canvas.assignment.group_category_id = 3;
  for (const [i, each] of [ann, bob].entries())
    canvas.submit(Object.assign(each, { group: i + 1 }), earning(i), ON_TIME);
  canvas.site.interfere = async (_, handle) => {
    const { json, ...answer } = await handle();
    const text = JSON.stringify(json ?? null).replaceAll("Group 2", "group 1");
    return json === undefined ? answer : { ...answer, body: text };
  };
  await threeCommands();
  expect([ann.entered, bob.entered]).toEqual([0, 20]);
});

test.each([false, true])("a graded folder keeps teams that the class file has swapped; of 0.12: %s", async (isOld) => {
  canvas.submit(ann, earning(1), ON_TIME);
  await download(canvas.url, course.at("class"));
  const index = classIn(course.at("class"));
  const submissions = index.submissions.map((each) => ({ ...each, hasKnownAuthors: undefined }));
  for (const folders of ["ann bob", "bob ann", "bob ann"]) {
    const students = folders.split(" ").map((folder, i) => ({ ...index.students[i], folder, team: `Team ${folder}` }));
    course.write({ [`class/${CLASS_FILE}`]: JSON.stringify({ ...index, students, submissions }) });
    await course.grade(PENALTY);
    if (!isOld) continue;
    const memory = JSON.parse(readFileSync(course.at("out/grading.json"), "utf8"));
    const saved = index.students.map(({ user, version }) => ({ user, version }));
    Object.assign(memory.assignment, { students: saved, submissions: undefined });
    course.write({ "out/grading.json": JSON.stringify(memory) });
  }
  await send();
  expect([ann.entered, bob.entered]).toEqual([20, 16]);
});

test.each([
  ["none", undefined, 20],
  ["extended", undefined, 20],
  ["late", 3 * 86_400, 14],
  [undefined, undefined, 18],
])("Canvas's late status %s counts, also after the upload has replaced it", async (lateStatus, secondsLate, points) => {
  canvas.percentADay = 25;
  canvas.submit(ann, earning(1), LATE);
  Object.assign(ann, { lateStatus, secondsLate });
  await threeCommands();
  const { outcomes } = await threeCommands();
  expect([canvas.scoreOf(ann), outcomes]).toEqual([points, []]);
});

describe("missing work", () => {
  test.each(["add", "total"])("is listed, and later work replaces its 0 in the column %s", async (column) => {
    const rows = (await threeCommands()).lines.slice(-2);
    expect([ann.entered, rows]).toEqual([undefined, ["student,add,reason", "ann,0,Nothing handed in"]]);
    course.write({ "out/adjustments.csv": rows.join("\n").replace("add", column) });
    course.adjust();
    await send();
    expect(ann.entered).toBe(0);
    canvas.submit(ann, earning(1), LATE);
    await download(canvas.url, course.at("class"));
    for (let i = 0; i < 2; i++) expect((await course.grade(PENALTY)).exitCode).toBe(0);
    course.adjust();
    await send(canvas.url, course.at("out"), false);
    expect([ann.entered, pagesOf(ann).at(-1)!.includes("Nothing handed in")]).toEqual([18, false]);
  });

  test.each<[string, () => unknown]>([
    ["she is excused", () => (ann.isExcused = true)],
    ["she has a 0 by hand", () => Object.assign(ann, { entered: 0, grader: 7 })],
    ["her deadline is waived", () => (ann.lateStatus = "extended")],
    ["she has a custom status", () => (ann.customStatus = 1)],
    ["she has an extension", () => canvas.overrides.push({ students: [ann.id], dueAt: "2999-01-01T00:00:00Z" })],
  ])("gets no row if %s", async (_, change) => {
    change();
    expect((await threeCommands()).lines.join()).not.toContain("Nothing handed in");
  });

  test("gets no 0 if her team has work", async () => {
    Object.assign(canvas.assignment, { group_category_id: 3, grade_group_students_individually: true });
    canvas.submit(Object.assign(bob, { group: 1 }), earning(1), ON_TIME);
    ann.group = 1;
    expect(inWords((await threeCommands()).plan).ann).toContain("isn't known as an author");
    await threeCommands({ match: ["group-1=ann+bob"] });
    expect(ann.entered).toBe(20);
  });
});

test("a grade by hand stays, even if an earlier upload without a page had the same points", async () => {
  const moodle = await new MoodleStandIn().start();
  moodle.settings.blindmarking = 1;
  const mira = moodle.enroll("mira");
  try {
    for (const [i, share] of [1, 0.8].entries()) {
      moodle.submit(mira, earning(share), i - 2);
      await threeCommands({}, moodle.url);
    }
    expect(mira.grade).toBe(16);
    mira.grade = 20;
    await send(moodle.url);
  } finally {
    moodle.server.close();
  }
  expect(mira.grade).toBe(20);
});

test("a bonus above Moodle's maximum sends the maximum", async () => {
  const moodle = await new MoodleStandIn().start();
  const mira = moodle.enroll("mira");
  moodle.submit(mira, earning(1), -1);
  course.write({ "out/adjustments.csv": "student,add,reason\nmira,2 of 20,Found a typo\n" });
  await threeCommands({}, moodle.url).finally(() => moodle.server.close());
  expect(moodle.countedOf(mira)).toBe(20);
});

test("her page tells only of changes from a grade that she was sent", async () => {
  const adjust = (points: number): Promise<unknown> => {
    course.write({ "out/adjustments.csv": `${ADJUSTMENTS}bob,${points},Style\n` });
    return course.grade(PENALTY);
  };
  await download(canvas.url, course.at("class"));
  await course.grade(PENALTY);
  await adjust(-0.3);
  expect(readFileSync(join(course.at("out"), "students/bob/index.html"), "utf8")).toContain(
    "If you were sent a grade of 16",
  );
  await send();
  await adjust(-0.6);
  await adjust(-0.9);
  await send();
  expect(pagesOf(bob).map((page) => page.match(/changed from \d+ to \d+/g))).toEqual([null, ["changed from 14 to 10"]]);
});

test("nothing is sent until each change to the adjustments is applied", async () => {
  await threeCommands();
  for (const [rows, points] of [
    ["bob,-2 of 20,Style\n", 14],
    ["bob,-3 of 20,Style\nann,1 of 20,Bonus\n", 13],
    ["bob,some,Style\n", 13],
    ["", 16],
  ] as const) {
    course.write({ "out/adjustments.csv": ADJUSTMENTS + rows });
    expect(send).toThrow(`To apply them, run: raftlab grade --out ${course.at("out")}`);
    course.adjust();
    await send();
    expect(bob.entered).toBe(points);
  }
  course.write({ "out/adjustments.csv": `${ADJUSTMENTS}zed,1,Bonus\n` });
  expect(send).toThrow(/^Nothing was uploaded.*zed.*Correct that row/);
});

describe("once the settings have a late penalty", () => {
  const UNTYPED = { gradebook: PENALTY.gradebook, seeds: 5 };
  const setPenalty = (): unknown => jest.replaceProperty(courseSettings().grading.late, "percentADay", 10);
  afterEach(() => jest.restoreAllMocks());

  test.each([
    ["follows them", {}, false, 18],
    ["keeps a typed one", { latePenalty: 0 }, false, 20],
    ["of 0.12 keeps its own", {}, true, 20],
  ])("a graded folder %s", async (_, typed, isOld, points) => {
    canvas.submit(ann, earning(1), LATE);
    await download(canvas.url, course.at("class"));
    await course.grade({ ...UNTYPED, ...typed });
    const memory = JSON.parse(readFileSync(course.at("out/grading.json"), "utf8"));
    if (isOld) course.write({ "out/grading.json": JSON.stringify({ ...memory, fromSettings: ["latePenalty"] }) });
    setPenalty();
    course.adjust();
    await send();
    expect(ann.entered).toBe(20);
    await course.grade(UNTYPED);
    await course.grade(UNTYPED);
    await send();
    expect(ann.entered).toBe(points);
  });
});

describe("another graded folder", () => {
  const gradeInto = (name: string, options: Partial<GradeOptions> = {}): Promise<unknown> =>
    course.grade({ ...PENALTY, out: course.at(name), ...options });
  const sendFrom = (name: string, agrees = false): ReturnType<typeof upload> =>
    send(canvas.url, course.at(name), agrees);

  beforeEach(async () => {
    canvas.submit(ann, earning(1), LATE);
    await download(canvas.url, course.at("class"));
  });

  test("changes a grade only with a second answer, even after it has agreed with it", async () => {
    await threeCommands();
    await gradeInto("other", { salt: SALT });
    expect((await sendFrom("other")).outcomes).toEqual([]);
    await gradeInto("other", { salt: SALT, latePenalty: 0 });
    expect((await sendFrom("other")).lines).toContain(
      "  Ann A (ann)  18 → 20  sent from another graded folder; penalty: now 0%",
    );
    expect(ann.entered).toBe(18);
    await sendFrom("other", true);
    expect([ann.entered, inWords((await sendFrom("out")).plan).ann]).toEqual([20, "needs consent: another folder"]);
  });

  test("inherits what was sent with --compare", async () => {
    await threeCommands();
    await gradeInto("other", { compare: course.at("out"), latePenalty: 0 });
    await sendFrom("other");
    expect(ann.entered).toBe(20);
  });

  test("inherits what was sent with each merge", async () => {
    for (const latePenalty of [30, 20]) {
      for (const number of [1, 2]) await gradeInto(`s${number}`, { shard: { number, of: 2 }, latePenalty });
      for (const number of [1, 2]) await sendFrom(`s${number}`);
      course.merge("s1", "s2");
    }
    await gradeInto("out");
    await sendFrom("out");
    expect(ann.entered).toBe(18);
  });
});

test("a late attempt erases nothing, and --match restores one that a punctual attempt has replaced", async () => {
  await threeCommands();
  for (const share of [0.4, 0.2]) canvas.submit(bob, earning(share), share === 0.4 ? "2026-12-08T04:30:00Z" : LATE);
  await download(canvas.url, course.at("class"));
  await course.grade(PENALTY);
  expect((await send(canvas.url, course.at("out"), false)).lines).toContain("  Bob B (bob)  16 → 8  new files");
  const { plan } = await threeCommands({ match: ["bob@2=", "bob@3="] });
  expect([bob.entered, inWords(plan).bob]).toEqual([16, expect.stringMatching(/same|send/)]);
});

test("the same files keep their time after a removal", async () => {
  const moodle = await new MoodleStandIn().start();
  const mira = moodle.enroll("mira");
  for (const each of [mira, moodle.enroll("otto")]) moodle.submit(each, earning(1), -1);
  try {
    await threeCommands({}, moodle.url);
    delete mira.own;
    await threeCommands({}, moodle.url);
    moodle.submit(mira, earning(1), 100);
    expect((await threeCommands({}, moodle.url)).plan.filter(({ kind }) => kind !== "same" && kind !== "send")).toEqual(
      [],
    );
  } finally {
    await moodle.server.close();
  }
  expect(mira.grade).toBe(20);
});

describe("her deadline is the platform's for her", () => {
  afterEach(() => jest.restoreAllMocks());
  const day = (date: number): string => `2026-12-${String(date).padStart(2, "0")}T04:59:59Z`;

  test.each<[string, { due?: string | null; own?: string; roster?: string; typed?: string }, number, string]>([
    ["days count from it", { own: day(9), roster: "1 day" }, 18, "until 2026-12-10 04:59"],
    ["a roster's earlier date has no effect", { own: day(10), roster: day(9) }, 18, "until 2026-12-10 04:59"],
    ["it may be before the class's", { own: day(6) }, 10, "deadline: 2026-12-06 04:59"],
    ["a later --due moves it", { own: day(6), typed: day(9) }, 16, "due 9 December"],
    ["a --due at the class's deadline moves it", { own: day(6), typed: day(8) }, 14, "due 8 December"],
    ["an earlier --due doesn't", { typed: day(2) }, 14, "due 8 December"],
    ["it counts although the assignment has none", { due: null, own: day(10) }, 18, "1 day late"],
  ])("%s", async (_, { due = day(8), own, roster = "", typed }, points, words) => {
    canvas.assignment.due_at = due;
    if (own) canvas.overrides.push({ students: [ann.id], dueAt: own });
    canvas.submit(ann, earning(1), "2026-12-10T12:00:00Z");
    course.write({ "roster.csv": `login,extension\nann,${roster}\nbob,\n` });
    const options = { roster: course.at("roster.csv"), timeZone: "UTC" };
    await threeCommands({ ...options, ...(typed && { due: typed }) });
    expect(course.said()).toContain(words);
    await threeCommands(options);
    expect([ann.entered, bob.entered]).toEqual([points, 16]);
  });

  test("or else the course's", async () => {
    jest.replaceProperty(courseSettings().grading.late, "due", { "2a": day(7) });
    canvas.assignment.due_at = null;
    canvas.overrides.push({ students: [ann.id], dueAt: day(9) });
    canvas.submit(ann, earning(1), LATE);
    await threeCommands();
    expect([ann.entered, bob.entered]).toEqual([20, 14.4]);
  });

  test("typed late days count as typed, whichever member of a team gets an extension", async () => {
    canvas.assignment.group_category_id = 3;
    ann.group = bob.group = 1;
    canvas.submit(ann, earning(1), LATE);
    Object.assign(ann, { lateStatus: "late", secondsLate: 2 * 86_400 });
    for (const { id } of [bob, ann]) {
      canvas.overrides.push({ students: [id], dueAt: day(12) });
      await threeCommands();
      expect([ann.entered, bob.entered]).toEqual([16, 16]);
    }
  });

  test("a custom status waives it", async () => {
    canvas.submit(ann, earning(1), LATE);
    ann.customStatus = 1;
    await threeCommands();
    expect(ann.entered).toBe(20);
  });
});

test("a lab part that the title chose has no grades while nobody has its files", async () => {
  canvas.assignment.name = "Lab 3A: Leader election";
  await download(canvas.url, course.at("class"));
  for (let i = 0; i < 2; i++) {
    expect((await course.grade({ ...PENALTY, labs: undefined as never })).exitCode).toBe(2);
    expect(course.said()).toContain('Nobody has a grade yet. The title "Lab 3A: Leader election" chose Lab 3A');
  }
  await threeCommands({ gradebookColumn: canvas.assignment.name });
  expect(bob.entered).toBe(16);
});

test("a title that was rejected is read again, and another lab doesn't get a download's deadline", async () => {
  const untitled = { ...PENALTY, labs: undefined as never };
  canvas.assignment.name = "Lab 3A";
  await download(canvas.url, course.at("class"));
  await course.grade(untitled);
  canvas.assignment.name = "Lab 2A";
  await download(canvas.url, course.at("class"));
  await course.grade(untitled);
  expect(readGradedClass(course.at("out")).labs).toEqual(["2a"]);
  rmSync(course.at(`class/${CLASS_FILE}`));
  await expect(course.grade({ ...PENALTY, labs: ["2b/lone-server"] })).rejects.toThrow("its --due may not be meant");
});

test("a student whose name reads like a summary row is graded", async () => {
  canvas.submit(canvas.enroll("Total", "total"), earning(1), ON_TIME);
  const { outcomes } = await threeCommands();
  expect(inWords(outcomes).total).toBe("same");
});

test("a grade by hand is held once, and again when her work changes", async () => {
  await threeCommands();
  bob.entered = 15;
  const [held] = (await send()).plan.filter((each) => each.kind === "needs consent");
  new SentLog(course.at("out")).addKept(held.cell, held.mark);
  expect(inWords((await send()).plan).bob).toBe("was graded by hand, and keeps 15. --replace would send 16");
  canvas.submit(bob, earning(1), ON_TIME.replace(/T\d\d/, "T23"));
  expect(inWords((await threeCommands()).plan).bob).toBe("needs consent: person");
});

test("the row for a 0 fits the folder's own table", () => {
  course.write({ "own.csv": "reason;total (points);login\nBy hand;3;bob\n" });
  expect(zeroRows(["ann"], course.at("own.csv"))).toEqual(["reason;total (points);login", "Nothing handed in;0;ann"]);
});

test("a correction that stopped in review is released again", async () => {
  const moodle = await new MoodleStandIn().start();
  moodle.settings.markingworkflow = 1;
  const mira = moodle.enroll("mira");
  moodle.submit(mira, earning(0.4), -1);
  await threeCommands({}, moodle.url);
  const [{ user, ...sent }] = [...readUploads(course.at("out")).values()].map((all) => all.at(-1)!);
  appendUploads(course.at("out"), [{ user, ...sent, frozenStage: "released" }]);
  for (const expected of ["released", "inreview"]) {
    // The second time, a teacher has put it there.
    mira.state = "inreview";
    await send(moodle.url);
    expect(mira.state).toBe(expected);
  }
  moodle.server.close();
});
