import * as fc from "fast-check";
import { anyText } from "../../base/text/any-text.fixture";
import { folderName } from "../candidate/folder-name";
import { isGraded, type Grade, type TestGrade } from "../result";
import { renderClassPage, headlineOf } from "./class-page";
import { type ClassData, columnsBy, rowsBy, failureRate } from "./class-data";
import { clusterFailures } from "./failure-clusters";
import { medianOf } from "../../base/median";
import { buildHistogram } from "./sections/points-section";
import { buildClassData, buildTestColumns } from "./test-column";
import { ODD_NAMES, sampleGrades } from "./class-grades.fixture";
import { withoutNames } from "./reports";
import { visibleName } from "./markup";
import { visibleLines } from "./feedback/visible-text.fixture";
import { sheetOf } from "../sheet";

const CLASS = sampleGrades(300);
const EARNED = CLASS.map((grade) => sheetOf(grade).earned);
const CLUSTERS = clusterFailures(CLASS);
const PARTS = { script: "run();", style: "p{}" };
const implOf = (name: string) => `grades/submissions/${folderName(name)}`;
const dataOf = (grades: readonly Grade[]) => buildClassData(grades, buildTestColumns(grades), clusterFailures(grades));
const allTests = (grades: readonly Grade[]) => grades.flatMap(({ labs }) => labs.flatMap(({ tests }) => tests));
/** The number of distinct tests in the class's grades. */
const TESTS = new Set(
  CLASS.flatMap(({ labs }) => labs.flatMap(({ lab, tests }) => tests.map(({ scenario }) => `${lab}/${scenario}`))),
).size;
const scriptsIn = (page: string) => page.match(/<script/g)!.length;

function makeGrade(name: string): Grade {
  return { ...CLASS[0], submission: name };
}

describe("the points", () => {
  test.each([
    [[], undefined],
    [[3], 3],
    [[9, 1, 5], 5],
    [[10, 2, 4, 9], 6.5],
  ])("the median of %j is %p", (values, median) => expect(medianOf(values)).toBe(median));

  test("every value falls in exactly one bin, which matches its label", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 700 }), fc.array(fc.nat(700)), (most, drawn) => {
        const values = drawn.map((value) => Math.min(value, most));
        const bins = buildHistogram(values, most);
        for (const { label, count } of bins) {
          const [low, high = low] = label.split("–").map(Number);
          expect(count).toBe(values.filter((value) => value >= low && value <= high).length);
        }
        expect(bins.reduce((sum, { count }) => sum + count, 0)).toBe(values.length);
      }),
    );
  });

  test("ungraded submissions are excluded from the median", () => {
    const { title, sentences } = headlineOf(CLASS);
    const graded = CLASS.filter(isGraded);
    expect(graded.length).toBeLessThan(300);
    expect(title).toBe(
      `The median is ${medianOf(graded.map((each) => sheetOf(each).earned))} of ${sheetOf(graded[0]).points} points`,
    );
    expect(sentences.join(" ")).toContain(`leaves out ${300 - graded.length} submissions without a grade`);
  });

  test("a submission that counts for nobody is in neither the median nor the histogram", () => {
    const best = CLASS.find((grade) => sheetOf(grade).earned === 600)!;
    const other = CLASS.find((grade) => isGraded(grade) && sheetOf(grade).earned < 300)!;
    const grades = [other, { ...best, isForNobody: true as const }];
    const { title, sentences } = headlineOf(grades);
    expect(title).toBe(headlineOf([other]).title);
    expect(headlineOf(withoutNames(grades)).title).toBe(title);
    expect(sentences.join(" ")).toContain(
      "0 have full points. The median leaves out 1 submission that counts for nobody.",
    );
    expect(renderClassPage(grades, { ...PARTS, implOf })).toContain('"0 submissions with 600 points"');
    const matched = { ...other, students: [{ name: "Ada", id: "1", login: "ada", section: "" }] };
    const withUnmatched = renderClassPage([matched, best], { ...PARTS, implOf, facts: { knowsStudents: true } });
    expect(withUnmatched).toContain(`<h1>${title}</h1>`);
  });
});

describe("tests, laws and causes", () => {
  test("a test's counts add up to those of the verdicts", () => {
    const columns = buildTestColumns(CLASS);
    const sum = (of: "passed" | "failed" | "notStarted" | "unknown") =>
      columns.reduce((all, each) => all + each[of], 0);
    const having = (verdict: TestGrade["verdict"]) => allTests(CLASS).filter((each) => each.verdict === verdict).length;
    expect(columns).toHaveLength(TESTS);
    expect(sum("passed")).toBe(having("pass"));
    expect(sum("failed")).toBe(having("fail"));
    expect(sum("notStarted")).toBe(having("not-started"));
    expect(sum("unknown")).toBe(having("unknown"));
    for (const { ran, passed, failed, notStarted, unknown } of columns) {
      expect(passed + failed + notStarted + unknown).toBe(ran);
    }
  });

  test("every failure is in one cluster, and in one law", () => {
    const failed = allTests(CLASS).filter(({ verdict }) => verdict === "fail").length;
    expect(CLUSTERS.reduce((sum, { failures }) => sum + failures, 0)).toBe(failed);
    expect(
      clusterFailures(CLASS, ({ violation }) => violation.title).reduce((sum, { failures }) => sum + failures, 0),
    ).toBe(failed);
  });

  test("a cluster lists each affected submission once, and shows the run of the highest-scoring one", () => {
    for (const { cause, submissions, tests } of CLUSTERS) {
      expect([...new Set(tests.flatMap((each) => each.submissions))].sort((a, b) => a - b)).toEqual(
        [...submissions].sort((a, b) => a - b),
      );
      for (const { lab, scenario, submissions: own, example } of tests) {
        const most = Math.max(...own.map((number) => EARNED[number]));
        expect(EARNED[example.submission]).toBe(most);
        const graded = CLASS[example.submission].labs.find((each) => each.lab === lab)!;
        const { failure } = graded.tests.find((each) => each.scenario === scenario)!;
        expect(failure).toMatchObject({ cause, token: example.token });
      }
    }
  });

  test("the largest come first", () => {
    const sizes = CLUSTERS.map(({ submissions }) => submissions.length);
    expect(sizes).toEqual([...sizes].sort((a, b) => b - a));
  });
});

describe("the heat map's order", () => {
  const data = dataOf(CLASS);

  test("rows are sorted by points, with ungraded submissions last", () => {
    const rows = rowsBy("points", data);
    const points = rows.map((row) => data.submissions[row].points ?? -1);
    expect(points).toEqual([...points].sort((a, b) => b - a));
    expect([...rows].sort((a, b) => a - b)).toEqual(rowsBy("name", data));
  });

  test("columns are sorted by most failures, overall or within each lab", () => {
    const rates = columnsBy("rate", data).map((column) => failureRate(data.tests[column]));
    expect(rates).toEqual([...rates].sort((a, b) => b - a));
    const byLab = columnsBy("lab", data).map((column) => data.tests[column]);
    const labs = byLab.map(({ lab }) => lab);
    expect(labs).toEqual([...labs].sort());
    const first = byLab.filter(({ lab }) => lab === "2b").map(failureRate);
    expect(first).toEqual([...first].sort((a, b) => b - a));
  });

  test("has one cell for each test of each submission", () => {
    for (const { marks } of data.submissions) expect(marks).toMatch(new RegExp(`^[pfusnrx]{${TESTS}}$`));
  });
});

describe("the page", () => {
  const page = renderClassPage(CLASS, { ...PARTS, implOf });

  test("is under 3 MB for a class of 300, even if everyone fails everything", () => {
    expect(page.length).toBeLessThan(3_000_000);
    const labs = CLASS[0].labs.map(failedWholly);
    const failing = CLASS.map((grade) => ({ ...grade, labs }));
    expect(Buffer.byteLength(renderClassPage(failing, { ...PARTS, implOf }))).toBeLessThan(3_000_000);
  });

  test("starts with the histogram, the mistakes and the students needing attention, even for a small class", () => {
    const firstOf = (text: string) => [...text.matchAll(/<section id="([\w-]+)">/g)].slice(0, 3).map(([, id]) => id);
    expect(firstOf(page)).toEqual(["points", "causes", "attention"]);
    expect(firstOf(renderClassPage(CLASS.slice(0, 3), { ...PARTS, implOf }))).toEqual([
      "points",
      "causes",
      "attention",
    ]);
  });

  test("a regrade's changes come first, with their date and their direction", () => {
    const change = { who: "Ada", submission: "ada", before: 83, after: 36.5, inputs: ["new files"], notes: [] };
    const changes = { isFirst: false, heading: "1 of 3 grades changes", shared: [], changes: [change] };
    const text = renderClassPage(CLASS.slice(0, 3), { ...PARTS, implOf, facts: { changes, changedOn: "4 May" } });
    expect(visibleLines(text).slice(3, 6)).toEqual([
      "1 of 3 grades changes on 4 May",
      "Student | Was | Now | Change | Why",
      "Ada | 83 | 36.5 | ↓ 46.5 | new files",
    ]);
  });

  test("the same grades give the same page", () => {
    expect(renderClassPage(sampleGrades(30), { ...PARTS, implOf })).toBe(
      renderClassPage(sampleGrades(30), { ...PARTS, implOf }),
    );
  });

  test("names are escaped", async () => {
    const names = fc.oneof(fc.constantFrom(...ODD_NAMES), anyText(), fc.string());
    await fc.assert(
      fc.property(fc.uniqueArray(names, { minLength: 1, maxLength: 4 }), (drawn) => {
        const page = renderClassPage(drawn.map(makeGrade), { ...PARTS, implOf });
        expect(scriptsIn(page)).toBe(2);
        expect(page).not.toMatch(/<img|<!--/);
        const [, text] = /<script type="application\/json" id="data">(.*?)<\/script>/s.exec(page)!;
        expect((JSON.parse(text) as ClassData).submissions.map(({ name }) => name)).toEqual(drawn.map(visibleName));
      }),
      { numRuns: 30 },
    );
  });

  test("a command to replay names the submission's folder", () => {
    const [{ tests }] = CLUSTERS;
    const { token, submission } = tests[0].example;
    const words = ["replay", token, "--impl", implOf(CLASS[submission].submission)];
    expect(page).toContain(words.map((word) => `<span>${word}</span>`).join(" "));
  });

  test("an empty class has a page too", () => {
    expect(renderClassPage([], { ...PARTS, implOf })).toContain("<h1>No grade yet</h1>");
  });
});

/** Returns a lab part in which every test fails, each with a different seed. */
function failedWholly(lab: Grade["labs"][number]): Grade["labs"][number] {
  const { lab: name } = lab;
  const tests = buildTestColumns(CLASS).filter((each) => each.lab === name);
  const known = allTests(CLASS).find(({ verdict }) => verdict === "fail")!;
  return {
    lab: name,
    status: "graded",
    points: 100,
    earned: 0,
    deductions: [],
    problems: [],
    tests: tests.map(({ scenario, title, points }, i) => ({
      ...known,
      scenario,
      title,
      points,
      failure: { ...known.failure!, token: `${name}/${scenario}/${4_000_000_000 + i}`, cause: `cause ${i % 60}` },
    })),
  };
}
