import * as fc from "fast-check";
import { anyText } from "../../base/text/any-text.fixture";
import { withOwnPaths } from "../own-paths";
import { buildFormatContext, formatGrade } from "../formats/formats";
import { FAILED_TEST, FULL_GRADE, gradeWith, labWith, REJECTED_LAB, testWith } from "../grade.fixture";
import { forStudents, isSalted } from "../hidden";
import type { Grade, TestGrade } from "../result";
import { ODD_NAMES, sampleGrades } from "./class-grades.fixture";
import { parseExcerpt } from "../folder/upgrade/older-excerpt";
import { clusterFailures } from "./failure-clusters";
import type { Excerpt } from "./excerpt";
import { renderStudentPage } from "./student-page";
import { visibleLines } from "./feedback/visible-text.fixture";

const CLASS = sampleGrades(60);
const failedTests = ({ labs }: Grade): TestGrade[] =>
  labs.flatMap(({ tests }) => tests.filter(({ failure }) => failure !== undefined));
const failedOnHiddenSeed = (test: TestGrade) => isSalted(test.failure!.token, test);
/** A grade with failures on both hidden and public seeds. */
const GRADE = CLASS.find(
  (each) => failedTests(each).some(failedOnHiddenSeed) && !failedTests(each).every(failedOnHiddenSeed),
)!;
const OPTIONS = { style: "", impl: "grades/submissions/x", timelineOf: () => undefined };
const seedOf = ({ failure }: TestGrade) => failure!.token.split("/")[2];

test("an instructor's copy has each failure's command, and each cause's message", () => {
  const page = renderStudentPage(GRADE, OPTIONS);
  for (const { failure } of failedTests(GRADE)) {
    expect(page).toContain(`<span>${failure!.token}</span> <span>--impl</span> <span>grades/submissions/x</span>`);
  }
  expect(page).toContain("S0 and S2 both lead in term 3.");
});

test("a page names the version that made the grade, if that is known", () => {
  expect(renderStudentPage(GRADE, { ...OPTIONS, version: "0.5.0" })).toContain("Graded with raftlab 0.5.0.");
  expect(renderStudentPage(GRADE, OPTIONS)).not.toContain("Graded with");
});

test("a test that keeps its points isn't marked as failed, and the page says where the rules are", () => {
  const audited = { ...FAILED_TEST, earned: FAILED_TEST.points, seedsPassed: 100, seedsRun: 100 };
  const page = renderStudentPage(gradeWith([labWith([audited])]), OPTIONS);
  expect(page.match(/>(failed|run failed)</g)).toEqual([">run failed<"]);
  expect(page).toContain("docs/students/running-tests.md");
});

test("a student's copy of an older grade shows all public seeds, and none of the class's secret ones", () => {
  const page = renderStudentPage(forStudents(GRADE), { ...OPTIONS, impl: undefined });
  const hidden = failedTests(GRADE).filter(failedOnHiddenSeed);
  expect(hidden.length).toBeGreaterThan(0);
  for (const test of hidden) expect(page).not.toContain(seedOf(test));
  for (const test of failedTests(GRADE).filter((each) => !failedOnHiddenSeed(each)))
    expect(page).toContain(test.failure!.token);
  expect(page).toContain("Your course withholds this run");
});

test("a message keeps its line breaks, and text from the submission stays indented", () => {
  const message = "A law\n  S0 threw Error: x\n        Lab 2A: 100 of 100 points\n    expected  nothing";
  const labs = GRADE.labs.map((lab) => ({
    ...lab,
    tests: lab.tests.map((test) => (test.failure ? { ...test, failure: { ...test.failure, message } } : test)),
  }));
  expect(renderStudentPage({ ...GRADE, labs }, OPTIONS)).toContain(`<pre class="message">${message}</pre>`);
});

test("the page starts with the failures and shows the seed at which a test stopped", () => {
  const page = renderStudentPage(gradeWith([labWith([testWith(), FAILED_TEST])]), OPTIONS);
  expect(page).toContain(">stopped at seed 7 of 100<");
  expect(page.indexOf("<article")).toBeLessThan(page.indexOf("initial election"));
  expect(renderStudentPage(FULL_GRADE, OPTIONS)).not.toContain("<article");
});

test("a failed test that keeps its points explains why", () => {
  const page = renderStudentPage(gradeWith([labWith([{ ...FAILED_TEST, points: 6, earned: 6 }])]), OPTIONS);
  expect(visibleLines(page).join("\n")).toMatch(/\| 7 run; the test keeps its points, because .* \| 6 of 6$/m);
});

test("a timeline is linked where there is one", () => {
  const { scenario } = failedTests(GRADE).find((each) => !failedOnHiddenSeed(each))!;
  const timelineOf = (test: TestGrade) => (test.scenario === scenario ? "timelines/a&b.html" : undefined);
  const page = renderStudentPage(GRADE, { ...OPTIONS, timelineOf });
  expect(page).toContain(`<a class="button" href="timelines/a&amp;b.html">See how it happened</a>`);
  expect(renderStudentPage(GRADE, OPTIONS)).not.toContain("See how it happened");
});

test("a rejected submission's page lists its problems", () => {
  const rejected =
    CLASS.find(({ labs }) => labs[0].status === "rejected") ??
    sampleGrades(300).find(({ labs }) => labs[0].status === "rejected")!;
  expect(renderStudentPage(rejected, OPTIONS)).toContain("raft.ts(12,5): error TS2322");
});

test("nothing runs on the page, whatever a name or a message says, and nobody else is named", async () => {
  const texts = fc.oneof(fc.constantFrom(...ODD_NAMES), anyText());
  await fc.assert(
    fc.property(texts, texts, (name, message) => {
      const labs = GRADE.labs.map((lab) => ({
        ...lab,
        tests: lab.tests.map((test) => (test.failure ? { ...test, failure: { ...test.failure, message } } : test)),
      }));
      const page = renderStudentPage({ ...GRADE, submission: name, notes: [message], labs }, OPTIONS);
      expect(page).not.toMatch(/<script|<img|<!--/i);
      expect(page).not.toContain("script-src");
      expect(page).not.toContain("student-");
    }),
    { numRuns: 30 },
  );
});

test("a warning appears once and as text, unless it comes from a hidden test", () => {
  const warned = (line: number) => testWith({ warnings: [{ file: "<b>.go", line, text: "<i>", token: "2a/x/1" }] });
  const grade = gradeWith([labWith([warned(30), warned(30), { ...warned(40), hidden: true }])]);
  const page = renderStudentPage(forStudents(grade), OPTIONS);
  expect(page.match(/\.go:\d+|<b>\.go|<i>/g)).toEqual([".go:30"]);
  expect(renderStudentPage(FULL_GRADE, OPTIONS)).not.toContain("Warnings");
});

test("a late student's page has the two times that the late days were counted from", () => {
  const times = { submitted: "2026-12-09T04:00:00Z", due: "2026-12-07T23:59:59.999-08:00" };
  expect(renderStudentPage({ ...FULL_GRADE, times }, { ...OPTIONS, impl: undefined })).toContain(
    "made on 2026-12-09 at 04:00:00 (UTC). It was due on 2026-12-07 at 23:59:59 (UTC-08:00).",
  );
});

test("only the instructor's page says that a time is disputed", () => {
  const grade = { ...FULL_GRADE, timeDispute: "late by the download" };
  const pages = ["ada", undefined].map((impl) => renderStudentPage(grade, { ...OPTIONS, impl }));
  expect(pages.map((page) => page.includes(grade.timeDispute))).toEqual([true, false]);
});

function failedOn(token: string, cause = FAILED_TEST.failure!.cause): TestGrade {
  const clarity = cause === FAILED_TEST.failure!.cause ? "clue" : "cause";
  return { ...FAILED_TEST, title: token, failure: { ...FAILED_TEST.failure!, token, cause, clarity } };
}

function ownPage(grade: Grade, excerpt?: Excerpt): string {
  return renderStudentPage(forStudents(grade), { ...OPTIONS, impl: undefined, excerptOf: () => excerpt });
}

function firstHeading(...labs: Grade["labs"]): string {
  return /<article.*\n.*\n.*/.exec(ownPage(gradeWith(labs)))![0];
}

test.each([
  ["2a/x/1", "2a/x/1"],
  ["2a/x/1+g3.811633v7", "2a/vague/1"],
])("if only %s has a known cause, a page begins with %s", (token, first) => {
  expect(firstHeading(labWith([failedOn("2a/vague/1"), { ...failedOn(token, "a rule"), points: 1 }]))).toContain(first);
});

test("a failure of the same law stands in for one without a diagnosis", () => {
  const long = failedOn("2a/long/1");
  long.failure!.clarity = "law";
  const page = ownPage(
    gradeWith([labWith([long, { ...failedOn("2a/rule/2+g3.1v15", "a rule") }, failedOn("2a/alike/2")])]),
  );
  expect(/raftlab replay ([\w/]+)/.exec(visibleLines(page).join())![1]).toBe("2a/alike/2");
});

test("a long run without a diagnosis joins the one mistake of its law, also in the class report", () => {
  const long = failedOn("2a/long/1");
  long.failure!.clarity = "law";
  const grade = gradeWith([labWith([long, failedOn("2a/rule/2", "a rule")])]);
  expect(ownPage(grade).match(/<article/g)).toHaveLength(1);
  expect(clusterFailures([grade]).map(({ cause }) => cause)).toEqual(["a rule"]);
});

test.each([
  ["no mistake if the program has a second one", "cause", 3],
  ["a mistake although another law has a mere clue", "clue", 2],
] as const)("a failure without a diagnosis joins %s", (_, clarity, articles) => {
  const plain = failedOn("2a/plain/1");
  const other = failedOn("2a/other/3", "another rule");
  plain.failure!.clarity = "law";
  other.failure = { ...other.failure!, clarity, violation: { ...other.failure!.violation, law: "agreement" } };
  const grade = gradeWith([labWith([plain, failedOn("2a/rule/2", "a rule"), other])]);
  expect(ownPage(grade).match(/<article/g)).toHaveLength(articles);
});

test("the student's and the instructor's page number the failures alike", () => {
  const hidden = { ...failedOn("2a/secret/1", "a rule"), scenario: "secret", hidden: true as const, points: 5 };
  const grade = gradeWith([labWith([hidden, failedOn("2a/x/3000000000", "a rule")], { hasOwnSeeds: true })]);
  const costsOn = (page: string) => page.match(/costs \d+/g);
  expect([costsOn(ownPage(grade)), costsOn(renderStudentPage(grade, OPTIONS))]).toEqual(
    Array(2).fill(["costs 30", "costs 5"]),
  );
  expect(visibleLines(ownPage(grade)).join()).toContain("make replay TOKEN=2a/x/3000000000");
});

test.each([1, 3_000_000_000])("a walk on seed %d doesn't get its test's title", (seed) => {
  expect(firstHeading(labWith([failedOn(`2a/x/${seed}+g3.811633v7`)]))).toContain("an extra run with random faults");
});

test.each([{ points: 0 }, { hidden: true as const }])("a failure with %j doesn't precede a compile error", (change) => {
  const { labs } = forStudents(gradeWith([labWith([{ ...FAILED_TEST, ...change }]), REJECTED_LAB]));
  expect(firstHeading(...labs)).toContain("rejected");
});

test.each(["", "S0 votes twice.\n"])("an older kit's code frame stays whole, after %j", (cause) => {
  const page = ownPage(gradeWith([labWith([FAILED_TEST])]), parseExcerpt(`${cause}  raft.ts:3\n    3 | f()`));
  expect(page).toContain(`<pre class="message">  raft.ts:3\n    3 | f()</pre>`);
  expect(page).toContain(`<h2><bdi>${cause.trim() || FAILED_TEST.failure!.violation.what}</bdi></h2>`);
});

test("a page leads with the mistake, its rule, what was expected, its story and its line, all as text", () => {
  const lines = [{ label: "3", text: "<img src=x>", look: "marked", values: "a = <img>", note: "<img>" }] as const;
  const frame = { place: "<img>.ts:3", when: "in <img>", lines: [...lines] };
  const rule = { text: "A server must vote once.", source: "§5.2" };
  const excerpt = parseExcerpt(
    JSON.stringify({
      headline: "S0 says <img>.",
      rule,
      frame,
      facts: ["<img>"],
      story: ["At 1.000 s: S0 gets <img>."],
    }),
  );
  const page = ownPage(gradeWith([labWith([FAILED_TEST])], { folder: "src" }), excerpt);
  expect(page).not.toContain("<img");
  expect(visibleLines(page).slice(4, 13)).toEqual([
    "✕ Mistake 1 in “re-election” costs 30 points",
    "S0 says <img>.",
    "Rule A server must vote once. §5.2",
    expect.stringMatching(/^What failedS2 became leader/),
    "Expectedone leader in term 3",
    expect.stringMatching(/^Got/),
    "At 1.000 s: S0 gets <img>.",
    "Your code src/<img>.ts:3, in <img>",
    "▲ 3<img src=x>a = <img><img>",
  ]);
});

describe("a changed grade", () => {
  const { submission } = FULL_GRADE;
  const change = {
    who: "Ada",
    submission,
    before: 23,
    after: 20,
    inputs: ["new files"],
    notes: ["a slip?"],
    on: "4 May",
  };
  const noticeOf = (changes: (typeof change)[]) =>
    visibleLines(renderStudentPage(FULL_GRADE, { ...OPTIONS, changes })).find((line) => line.includes("replaced it"));

  test("is explained, without the instructor's notes or the names of tests", () => {
    expect(noticeOf([change])).toBe("If you were sent a grade of 23, 20 replaced it on 4 May (new files).");
    const inputs = ["tests: 2a/secret changed (2a/secret/77)", 'adjustment removed: -3, "a secret"', "a new secret"];
    expect(noticeOf([{ ...change, inputs }])).not.toContain("secret");
  });

  test("isn't shown if it is somebody else's, or outdated", () => {
    expect(noticeOf([{ ...change, submission: "bob" }])).toBeUndefined();
    expect(noticeOf([{ ...change, after: 19 }])).toBeUndefined();
  });
});

test("compile errors and warnings have the student's own paths", () => {
  const warned = testWith({ warnings: [{ file: "raft.ts", line: 3, text: "", token: "2a/x/1" }] });
  const page = ownPage(gradeWith([labWith([warned]), REJECTED_LAB], { folder: "src" }));
  expect(page).toMatch(/src\/server.ts\(3[^]*src\/raft.ts:3/);
});

test("a page doesn't say where the paths of loose files start", () => {
  expect(ownPage(gradeWith([labWith([FAILED_TEST])], { folder: "." }))).not.toContain("Paths start");
});

test("the folder follows the whole of a wrapped token", () => {
  const printed = "  Replay:    npx raftlab replay whatever the student printed";
  const message = `${printed}\n\n  Again:     npx raftlab replay 2a/x/1+q32\n             .752`;
  const grade = gradeWith([labWith([{ ...FAILED_TEST, failure: { ...FAILED_TEST.failure!, message } }])]);
  const own = withOwnPaths({ ...grade, folder: "src" }).labs[0].tests[0].failure!.message;
  expect(own).toMatch(/student printed\n\n.*before you edit.*\n.*\n {2}Again: .*\+q32\n +\.752 --impl src$/);
});

test("the folder that a platform names is used in messages too", () => {
  const context = buildFormatContext({ hasHidden: false, hasHiddenTests: false }, {}, { RAFTLAB_FOLDER: "lab" });
  expect(formatGrade("github-annotations", gradeWith([labWith([FAILED_TEST])]), context)).toContain("--impl lab");
});

test("a page and a platform use the student's own paths", () => {
  const message = "at f (starter/raft.ts:3:1)\n\n  Replay:    npx raftlab replay 2a/x/1";
  const failure = { ...FAILED_TEST.failure!, token: "2a/x/1", message };
  const grade = { ...gradeWith([labWith([{ ...FAILED_TEST, failure }])]), folder: "src" };
  const page = visibleLines(renderStudentPage(grade, { ...OPTIONS, impl: undefined })).join();
  const feedback = formatGrade(
    "autolab",
    grade,
    buildFormatContext({ hasHidden: false, hasHiddenTests: false }, {}, {}),
  );
  for (const text of [page, feedback])
    for (const part of ["(src/raft.ts:3", "2a/x/1 --impl src"]) expect(text).toContain(part);
});

test("a run that did no harm says why it costs points", () => {
  const hidden = failedTests(GRADE).find(failedOnHiddenSeed)!;
  const pageWith = (isRepeated?: true) => {
    const labs = [labWith([{ ...hidden, failure: { ...hidden.failure!, isRepeated } }])];
    return renderStudentPage(gradeWith(labs), OPTIONS);
  };
  expect(pageWith(true)).toContain("3 extra runs of one seed broke the same law");
  expect(pageWith()).not.toContain("extra runs of one seed");
});

test("the instructor's page says how to check a fix, and the student's doesn't", () => {
  const graded = { folder: "my grades", name: "x" };
  const text = visibleLines(renderStudentPage(GRADE, { ...OPTIONS, graded })).join("\n");
  expect(text).toMatch(/raftlab fixed \S+ --impl "my grades.fixes.x" --grades "my grades" x/);
  expect(text).not.toContain("submit-check");
  expect(renderStudentPage(GRADE, { ...OPTIONS, impl: undefined })).not.toContain("<span>fixed</span>");
});

test("a command has the whole of a long token, since its reader has no file with it", () => {
  const token = `2a/re-election/7+${Array.from({ length: 30 }, (_, i) => `l0-1.${i + 1}`).join()}`;
  const grade = gradeWith([labWith([{ ...FAILED_TEST, failure: { ...FAILED_TEST.failure!, token } }])]);
  expect(renderStudentPage(grade, OPTIONS)).toContain(`<span>replay</span> <span>${token}</span>`);
});
