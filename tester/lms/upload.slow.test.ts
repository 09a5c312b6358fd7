import { clearLogs, enrollClass, LATE, pagesOf, writesTo } from "./canvas/class.fixture";
import { CanvasStandIn, TEACHER, type Student } from "./canvas/stand-in.fixture";
import { pageName } from "./page-name";
import { outcomeLines } from "./plan-text";
import {
  classIn,
  download,
  inWords,
  pageFor,
  readSettings,
  resultsOf,
  scratchFolders,
  TOKEN,
  upload,
} from "./session.fixture";

const POINTS = { "group-1": 20, s4: 18, s5: 15, s6: 14, s7: 0, s8: 12.34, s9: 22 };

const newFolder = scratchFolders();
let canvas: CanvasStandIn;
let out: string;

beforeEach(async () => {
  canvas = await new CanvasStandIn(TOKEN).start();
  enrollClass(canvas, 10, () => ({ "raft.ts": "" }));
  out = newFolder();
  await download(canvas.url, out);
});
afterEach(() => canvas.stop());

const student = (n: number): Student => canvas.students[n - 1];
const scores = (): unknown[] => canvas.students.map((each) => canvas.scoreOf(each));
const send = (changes = {}, whileAsking?: () => void): ReturnType<typeof upload> =>
  upload(canvas.url, resultsOf(out, { ...POINTS, ...changes }), { whileAsking, agrees: true });
const gradeByHand = (n: number, entered?: number): void => void Object.assign(student(n), { entered, grader: TEACHER });

test.each([201, 302] as const)("each student gets her grade and page, if the store answers %d", async (status) => {
  canvas.confirmsWith = status;
  const { outcomes } = await send();
  expect(scores()).toEqual([20, 20, 20, 18, 15, 14, 0, 12.34, 22, undefined]);
  expect([1, 2, 8, 10].map((n) => pagesOf(student(n)))).toEqual([
    [pageFor("group-1", 20)],
    [pageFor("group-1", 20)],
    [pageFor("s8", 12.34)],
    [],
  ]);
  expect(student(8).comments[0].attempt).toBe(1);
  expect(outcomeLines(outcomes)).toEqual(["9 of 9 grades uploaded, and read back."]);
  clearLogs(canvas);
  await send();
  expect(writesTo(canvas)).toEqual([]);
});

test("a regrade sends only what differs, and names those whom it leaves alone", async () => {
  await send();
  canvas.submit(student(5), { "raft.ts": "new" }, LATE);
  gradeByHand(6, 19);
  student(7).isExcused = true;
  const { s9: _, ...rest } = POINTS;
  const { lines } = await upload(canvas.url, resultsOf(out, { ...rest, s5: 1, s6: 1, s7: 1, s8: 13, s4: 17 }));
  expect(lines).toEqual([
    "1 grade to upload:",
    "  Student 8 (s8)  12.34 → 13",
    "3 students are up to date.",
    "Left alone:",
    "  Student 5 (s5) has submitted since the download, and keeps 15.",
    "  Student 7 (s7) is excused.",
    "  Student 9 (s9) has no grade yet, and keeps 22.",
    "To grade what has changed, download it if you haven't yet, and grade again.",
    "No submission, and no grade: Student 10 (s10).",
    "Held, because a person has graded them:",
    "  Student 6 (s6)  19 → 1  entered by hand",
    'If you do nothing, she keeps her points. To have them in your tables too, make them her "total" in adjustments.csv, as in "19 of 20". To overwrite the cell, name the student, as in --replace s6',
    "Held for a second answer, which --yes doesn't give:",
    "  Student 4 (s4)  18 → 17  regraded",
    "To agree for one student, name her, as in --replace s4",
  ]);
  expect(scores().slice(4, 9)).toEqual([15, 19, 0, 13, 22]);
  expect(canvas.students.map(({ comments }) => comments.length)).toEqual([1, 1, 1, 1, 1, 1, 1, 2, 1, 0]);
});

test("what changes while the instructor reads the plan is left alone too", async () => {
  const { outcomes } = await send({}, () => {
    gradeByHand(6, 19);
    canvas.submit(student(7), { "raft.ts": "new" }, LATE);
  });
  expect(scores().slice(5, 7)).toEqual([19, undefined]);
  expect(outcomeLines(outcomes).at(-1)).toBe("7 of 9 grades uploaded, and read back.");
});

test("a grade that a person has entered or cleared needs --replace, but the 0 of a policy doesn't", async () => {
  Object.assign(student(8), { entered: 0, grader: undefined });
  gradeByHand(5, 3);
  await send();
  gradeByHand(6, undefined);
  gradeByHand(9, undefined);
  student(9).comments = [];
  await send();
  expect(scores().slice(4, 9)).toEqual([3, undefined, 0, 12.34, undefined]);
  await upload(canvas.url, resultsOf(out, POINTS), { replace: ["s5", "Student 6"] });
  expect(scores().slice(4, 9)).toEqual([15, 14, 0, 12.34, undefined]);
  await expect(upload(canvas.url, resultsOf(out, POINTS), { replace: ["s55"] })).rejects.toThrow("names nobody");
});

test("a second answer holds only for the points that were shown", async () => {
  await send();
  await send({ s6: 10, s8: 10 }, () => gradeByHand(6, 19));
  expect([6, 8].map((n) => canvas.scoreOf(student(n)))).toEqual([19, 10]);
});

test("a page doesn't go up if the platform drops its points", async () => {
  canvas.site.interfere = (_, handle) => handle().finally(() => delete student(6).entered);
  await send();
  expect([6, 8].map((n) => student(n).comments.length)).toEqual([0, 1]);
});

test("a student can't make a grade that was entered by hand look like ours", async () => {
  gradeByHand(6, 3);
  const files = [canvas.keepFile(pageName({ points: 3, maximum: 20, isAdjusted: false }, ""), Buffer.from(""))];
  student(6).comments.push({ id: 1, author: student(6).id, text: "Look", files });
  await send();
  expect(canvas.scoreOf(student(6))).toBe(3);
});

describe("Canvas's late policy", () => {
  test("deducts nothing from a grade that has the course's penalty, even if it is turned on later", async () => {
    canvas.percentADay = undefined;
    await download(canvas.url, out);
    await send();
    expect(student(4).lateStatus).toBeUndefined();
    canvas.percentADay = 25;
    expect(inWords((await send()).plan).s4).toContain("has come under the platform's late penalty since the download");
    await download(canvas.url, out);
    const { cautions } = await send();
    expect([canvas.scoreOf(student(4)), student(4).comments.length]).toEqual([18, 1]);
    expect(cautions[0]).toContain('1 late student becomes "None"');
  });

  test("doesn't lower a grade while its page can't be attached", async () => {
    const refusal = { status: 400, json: { message: "no room" } };
    canvas.site.interfere = ({ url }, handle) => (url.pathname.endsWith("/comments/files") ? refusal : handle());
    await send();
    expect([4, 8].map((n) => student(n).entered !== undefined)).toEqual([false, true]);
  });

  test("deducts once if the course has no penalty, and the command shows that", async () => {
    const { cautions, outcomes } = await upload(canvas.url, resultsOf(out, POINTS, false));
    expect(canvas.scoreOf(student(4))).toBe(13);
    expect(cautions[0]).toContain("will deduct its own");
    expect(outcomeLines(outcomes)).toContain("  Student 4 (s4)  18 → 13");
  });
});

test.each([
  ["an extension", () => canvas.overrides[0].students!.push(student(4).id), "has got the deadline 10 December 2026"],
  ["a waiver", () => (student(4).lateStatus = "extended"), "has had the deadline waived"],
  ["typed days", () => Object.assign(student(4), { lateStatus: "late", secondsLate: 1 }), "the late days changed"],
  ["the end of the late policy", () => (canvas.percentADay = undefined), "freed of the platform's late penalty"],
])("%s after the download holds that student", async (_, change, words) => {
  canvas.overrides[0].dueAt = "2026-12-10T12:00:00Z";
  await download(canvas.url, out);
  change();
  const { plan } = await upload(canvas.url, resultsOf(out, POINTS, false));
  expect([inWords(plan).s4, ...scores().slice(3, 5)]).toEqual([expect.stringContaining(words), undefined, 15]);
});

test("an extension for one member holds her team", async () => {
  canvas.assignment.grade_group_students_individually = true;
  canvas.overrides[0].students!.push(student(2).id);
  expect(inWords((await send()).plan).s1).toBe("has a teammate whose facts have changed");
  expect(scores().slice(0, 4)).toEqual([undefined, undefined, undefined, 18]);
});

test("the plan says who sees her grade at once", async () => {
  canvas.assignment.post_manually = true;
  expect((await send()).cautions.at(-1)).toBe("9 grades stay hidden until you post the grades.");
  student(7).postedAt = LATE;
  expect((await send({ s7: 1, s8: 1 })).cautions).toEqual([
    "These students see their grades at once: Student 7 (s7).",
    "1 grade stays hidden until you post the grades.",
  ]);
});

test("a closed grading period is known before any write", async () => {
  student(6).isInClosedPeriod = true;
  expect(inWords((await send()).plan).s6).toBe("doesn't get 14: the grading period is closed");
  for (const each of canvas.students) each.isInClosedPeriod = true;
  expect((await readSettings(canvas.url)).obstacles).toEqual([expect.stringContaining("grading period is closed")]);
});

describe("a group that Canvas grades together", () => {
  test("follows an inactive member until she has a grade of her own", async () => {
    student(2).isInactive = true;
    await send();
    await send({ "group-1": 19 });
    gradeByHand(2, 5);
    expect(inWords((await send({ "group-1": 18 })).plan).s1).toContain("an inactive teammate");
    expect(scores().slice(0, 3)).toEqual([19, 5, 19]);
  });

  test("is left alone if a member gets a grade by hand while the instructor reads the plan", async () => {
    await send({}, () => gradeByHand(3, 5));
    expect(scores().slice(0, 3)).toEqual([undefined, undefined, 5]);
  });

  test("keeps its deadline after its late status has become None", async () => {
    canvas.submit(student(1), { "raft.ts": "" }, LATE);
    await download(canvas.url, out);
    expect((await send()).outcomes.filter(({ kind }) => kind !== "same")).toEqual([]);
    await download(canvas.url, out);
    expect([student(3).lateStatus, classIn(out).students[2].due]).toEqual(["none", "2026-12-08T04:59:59.000Z"]);
  });

  test("is left alone if one member's grade was entered by hand", async () => {
    gradeByHand(2, 5);
    expect(inWords((await send()).plan).s1).toContain("Each Student Individually");
    expect(scores().slice(0, 3)).toEqual([undefined, 5, undefined]);
    canvas.assignment.grade_group_students_individually = true;
    await send();
    expect(scores().slice(0, 3)).toEqual([20, 5, 20]);
  });

  test.each([
    ["on time", "2026-12-07T20:00:00Z", 20],
    ["late", LATE, undefined],
  ])("keeps a member's excuse if it is %s", async (_, time, score) => {
    canvas.submit(student(1), { "raft.ts": "" }, time);
    await download(canvas.url, out);
    student(2).isExcused = true;
    await send();
    expect([student(2).isExcused, ...scores().slice(0, 3)]).toEqual([true, score, undefined, score]);
  });
});

describe("a write that goes wrong", () => {
  const isWriteFor = (n: number, method: string, url: URL): boolean =>
    method === "PUT" && url.pathname.endsWith(`/${student(n).id}`);

  test("isn't called uploaded if the platform only says that it worked", async () => {
    canvas.site.interfere = ({ method, url }, handle) => (isWriteFor(6, method, url) ? { json: {} } : handle());
    expect(inWords((await send()).outcomes)).toMatchObject({
      s6: "failed: 14 was saved, but the platform shows no grade",
      s7: "same",
    });
  });

  test("stops only that student if it is refused", async () => {
    const refusal = { status: 400, json: { error: "This assignment is in a closed grading period" } };
    canvas.site.interfere = ({ method, url }, handle) => (isWriteFor(6, method, url) ? refusal : handle());
    expect(inWords((await send()).outcomes)).toMatchObject({
      s6: expect.stringContaining("closed grading period") as unknown,
      s9: "same",
    });
  });

  test("leaves no second comment if it arrives after its repetition", async () => {
    let delayed: (() => Promise<unknown>) | undefined;
    canvas.site.interfere = ({ method, url, form }, handle) => {
      if (delayed !== undefined || !isWriteFor(6, method, url) || !form.has("comment[text_comment]")) return handle();
      delayed = handle;
      return { status: 504 };
    };
    await send();
    await delayed!();
    expect(student(6).comments).toHaveLength(2);
    await send();
    expect(pagesOf(student(6))).toEqual([pageFor("s6", 14)]);
  });
});

test.each([
  [{ moderated_grading: true }, "obstacles", "moderated grading"],
  [{ anonymize_students: true }, "obstacles", "anonymous grading"],
  [{ grading_type: "pass_fail" }, "obstacles", "Display Grade as"],
  [{ published: false }, "obstacles", "isn't published"],
] as const)("%j gets a sentence", async (setting, kind, words) => {
  Object.assign(canvas.assignment, setting);
  expect((await readSettings(canvas.url))[kind]).toEqual([expect.stringContaining(words)]);
});

test("two uploads at once give each student her page once", async () => {
  await Promise.allSettled([send(), send()]);
  expect([4, 5, 8].map((n) => student(n).comments.length)).toEqual([1, 1, 1]);
});
