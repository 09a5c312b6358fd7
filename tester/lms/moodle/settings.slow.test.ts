/** Moodle's settings that change how a grade arrives, on its stand-in. */
import { classIn, download, inWords, pageFor, resultsOf, scratchFolders, upload } from "../session.fixture";
import { plainName } from "./settings";
import { MoodleStandIn, type Student } from "./stand-in.fixture";

const newFolder = scratchFolders();
let moodle: MoodleStandIn;
let mira: Student;
let otto: Student;
let out: string;

beforeEach(async () => {
  moodle = await new MoodleStandIn().start();
  [mira, otto] = [moodle.enroll("mira", 1), moodle.enroll("otto", 2)];
  out = newFolder();
});
afterEach(() => moodle.server.close());

/** Mira is punctual, and Otto is late. */
async function begin(settings: Partial<MoodleStandIn["settings"]>): Promise<void> {
  Object.assign(moodle.settings, settings);
  moodle.submit(mira, { "raft.ts": "mira's" }, -1);
  moodle.submit(otto, { "raft.ts": "otto's" }, 1);
  await download(moodle.url, out);
}

const send = (changes = {}, isFinal = true): ReturnType<typeof upload> =>
  upload(moodle.url, resultsOf(out, { mira: 20, otto: 16, ...changes }, isFinal));
const cells = (): unknown[] => moodle.students.map((each) => moodle.countedOf(each));
const filesOf = ({ feedback }: Student): string[] => Object.values(feedback);

test("late work never pays both penalties", async () => {
  await begin({ gradepenalty: 1 });
  expect(inWords((await send()).plan).otto).toContain('"Grade penalties" to "No"');
  expect(cells()).toEqual([20, undefined]);
  moodle.settings.gradepenalty = 0;
  await send();
  expect(cells()).toEqual([20, 16]);
});

test("Moodle's own penalty counts if the course has none, and goes when it is turned off", async () => {
  await begin({ gradepenalty: 1 });
  await send({}, false);
  expect(cells()).toEqual([20, 12]);
  moodle.settings.gradepenalty = 0;
  await send();
  expect(cells()).toEqual([20, 16]);
});

test("a late resubmission doesn't bring Moodle's penalty on a punctual grade unasked", async () => {
  await begin({ gradepenalty: 1 });
  await send({}, false);
  moodle.submit(mira, { "raft.ts": "more" }, 2);
  await download(moodle.url, out);
  await send({ otto: 17 }, false);
  const { plan } = await upload(moodle.url, resultsOf(out, { mira: 20, otto: 17 }, false, "again"));
  expect([inWords(plan).mira, cells()]).toEqual(["needs consent: penalty", [20, 13]]);
});

describe("with a marking workflow", () => {
  test("grades and pages go up unseen, and a released one stays released", async () => {
    await begin({ markingworkflow: 1 });
    expect((await send()).cautions).toEqual(["2 grades stay hidden until you release the grades."]);
    await send({ otto: 17 });
    expect([cells(), otto.state, filesOf(otto)]).toEqual([
      [undefined, undefined],
      "readyforreview",
      [pageFor("otto", 17)],
    ]);
    mira.state = otto.state = "released";
    expect((await send({ otto: 18 })).cautions).toEqual(["Students see these grades at once."]);
    expect([cells(), mira.saves, filesOf(otto)]).toEqual([[20, 18], 2, [pageFor("otto", 18)]]);
  });

  test.each([
    ["released", true],
    ["readyforrelease", true],
    ["released", false],
  ])(
    "a correction of a grade that is %s arrives in that state; Moodle freezes it: %s",
    async (state, freezesGrades) => {
      moodle.freezesGrades = freezesGrades;
      await begin({ markingworkflow: 1 });
      await send();
      otto.state = state;
      expect(inWords((await send({ otto: 18 })).outcomes)).toEqual({ otto: "same" });
      expect([otto.grade, otto.state, filesOf(otto)]).toEqual([18, state, [pageFor("otto", 18)]]);
    },
  );

  test("a grade that Moodle doesn't take keeps its page and its state", async () => {
    await begin({ markingworkflow: 1 });
    await send();
    otto.state = "released";
    moodle.server.interfere = (_, handle) => handle().finally(() => (otto.grade = 16));
    expect(inWords((await send({ otto: 18 })).outcomes).otto).toContain("18 was saved, but the platform shows 16");
    expect([otto.state, filesOf(otto)]).toEqual(["released", [pageFor("otto", 16)]]);
  });

  test("new points wait with their page if a grader has saved since the old one", async () => {
    await begin({ markingworkflow: 1 });
    await send();
    otto.saves++;
    expect(inWords((await send({ otto: 18 })).plan).otto).toContain("the old page can't be replaced until you release");
    expect([otto.grade, filesOf(otto)]).toEqual([16, [pageFor("otto", 16)]]);
  });

  test("a grader's unreleased work stays, so her student's page comes after the release", async () => {
    await begin({ markingworkflow: 1 });
    Object.assign(mira, { comment: "See me", feedback: { "notes.txt": "notes" }, state: "inmarking", saves: 1 });
    Object.assign(otto, { grade: 12, saves: 1 });
    const { plan, lines } = await send();
    expect(inWords(plan).otto).toBe("needs consent: person");
    expect(lines).toContain("1 page waits until you release the grades. Then upload again.");
    expect([mira.grade, mira.state, filesOf(mira)]).toEqual([20, "inmarking", ["notes"]]);
    mira.state = "released";
    await send();
    expect([mira.comment, filesOf(mira)]).toEqual(["See me", [pageFor("mira", 20), "notes"]]);
  });
});

test("with anonymous marking, the pages come once the names are revealed", async () => {
  await begin({ blindmarking: 1 });
  await send();
  const { outcomes } = await send({ otto: 17 });
  expect([inWords(outcomes), otto.grade, filesOf(mira), filesOf(otto)]).toEqual([{ otto: "same" }, 17, [], []]);
  moodle.settings.revealidentities = 1;
  await send({ otto: 18 });
  expect([cells(), filesOf(mira)]).toEqual([[20, 18], [pageFor("mira", 20)]]);
});

test("a grade that Moodle has rescaled isn't a grade by hand", async () => {
  await begin({});
  await send();
  Object.assign(moodle.settings, { grade: 30 });
  [mira.grade, otto.grade] = [30, 25];
  await download(moodle.url, out);
  await upload(moodle.url, resultsOf(out, { mira: 27, otto: 27 }), { agrees: true });
  expect(cells()).toEqual([27, 25]);
});

test("a cell that is overridden with her points gets her page, even above the maximum", async () => {
  await begin({});
  mira.override = 22;
  await send({ mira: 22 });
  expect([cells(), filesOf(mira)]).toEqual([[22, 16], [pageFor("mira", 22)]]);
});

describe("after new teams", () => {
  const folders = (): unknown[] => classIn(out).students.map(({ folder }) => folder);

  test("a first download finds who submitted together, and gives nobody the work of a new group", async () => {
    await begin({ teamsubmission: 1 });
    out = newFolder();
    [mira.group, otto.group] = [2, 3];
    moodle.enroll("yara", 2);
    const { cells: read } = await download(moodle.url, out);
    expect(folders()).toEqual([undefined, "group-2", undefined]);
    expect(read.map(({ isOutsider }) => isOutsider)).toEqual([true, false, true]);
  });

  test("a student who clicked Submit for another group isn't listed as missing", async () => {
    await begin({ teamsubmission: 1, submissiondrafts: 1 });
    mira.group = 3;
    const { cells: read } = await download(moodle.url, newFolder());
    expect(read[0]).toMatchObject({ work: undefined, isOutsider: true });
  });

  test("a later download keeps the teams where Moodle's times prove nothing", async () => {
    await begin({ teamsubmission: 1, submissiondrafts: 1 });
    [mira.group, otto.group] = [2, 3];
    moodle.enroll("yara", 2);
    await download(moodle.url, out);
    await download(moodle.url, out);
    expect(folders()).toEqual(["group-1", "group-2", undefined]);
    await send({ "group-1": 20, "group-2": 16 });
    expect(cells()).toEqual([20, 16, undefined]);
  });
});

test.each([
  '<span lang="en" class="multilang">Lab 2A</span> <span class="multilang" lang="de">Labor 2A</span> &amp; more',
  "{mlang en}Lab 2A{mlang}{mlang de}Labor 2A{mlang} &amp; more",
])("a title in two languages is read in the first: %s", (title) => {
  expect(plainName(title)).toBe("Lab 2A & more");
});
