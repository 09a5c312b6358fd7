import * as fc from "fast-check";
import { FAILED, resultWith, VIOLATION } from "../run/result.fixture";
import { explainFailure } from "./execute/failure";
import { FORMAT_NAMES, type FormatContext } from "./formats/formats";
import { forStudents } from "./hidden";
import { renderReportFiles, withoutNames } from "./pages/reports";
import { renderStudentPage } from "./pages/student-page";
import type { Grade, TestGrade } from "./result";
import { gradeWith, labWith, testWith } from "./grade.fixture";
import { formatClassFiles } from "./formats/class-files";

const SEED = 3_141_592_653;
const SECRET = "said-by-the-submission";
/** The ways in which a program could encode the seed. */
const SPELLINGS = [...Array.from({ length: 35 }, (_, i) => SEED.toString(i + 2)), SECRET, "raft.ts", "777777"];

/** Returns a failed test in which every string from the submission contains the seed. */
function failedOn(seed: number, changes: Partial<typeof VIOLATION> = {}): TestGrade {
  const said = `h-${seed.toString(36)}-h ${seed} ${SECRET}`;
  const violation = {
    ...VIOLATION,
    what: `S2 threw Error: ${said}`,
    expected: said,
    got: `term 777777`,
    often: said,
    evidence: [said],
    frames: [`at Raft.start (raft.ts:${seed % 1_000}:1)`],
    title: said,
    source: said,
    ...changes,
  };
  const token = `2a/re-election/${seed}`;
  const run = { ...FAILED, seed, token, violation, story: [said], logs: [said] };
  const failure = explainFailure(resultWith([run], { verdict: "fail", shown: run }), "starter");
  return testWith({ scenario: "re-election", title: "re-election", verdict: "fail", earned: 0, failure });
}

const gradeOf = (...tests: TestGrade[]): Grade => gradeWith([labWith(tests)]);
const CONTEXT: FormatContext = {
  gradescope: { hidden: { visibility: "visible" } },
  classroom50: {
    classroom: "c",
    assignment: "a",
    assignment_type: "individual",
    owner: "o",
    submission: "s",
    commit: "c",
    release: "r",
    review: "r",
    datetime: "2026-11-25T03:04:05Z",
  },
  folder: "starter",
};
const PAGE = { style: "", timelineOf: () => "timelines/x.html" };

/** Returns every output that a student gets, with its name. */
function outputsOf(grade: Grade, context = CONTEXT): [string, string][] {
  const files = FORMAT_NAMES.map((name): [string, string] => [name, formatClassFiles(name, [grade], context)[0].text]);
  const split = { ...context, gradescope: { hidden: { visibility: "after_due_date" as const } } };
  const page = renderStudentPage(forStudents(grade), PAGE);
  return [...files, ["gradescope, later", formatClassFiles("gradescope", [grade], split)[0].text], ["page", page]];
}

const HIDDEN = gradeOf(failedOn(SEED));

test.each(outputsOf(HIDDEN))(
  "%s shows nothing that was printed or thrown in a run whose seed the class shared",
  (_, output) => {
    // A short spelling could occur by chance, so search only for the longer ones.
    for (const spelling of SPELLINGS.filter((each) => each.length > 5)) expect(output).not.toContain(spelling);
    expect(output).toContain("At most one leader per term");
  },
);

test.each(outputsOf(gradeOf(failedOn(7))).filter(([name]) => name !== "gradescope, later"))(
  "%s shows the full details of a run with a public seed",
  (_, output) => expect(output).toContain(SECRET),
);

const OWN = gradeWith([labWith([failedOn(SEED)], { hasOwnSeeds: true })]);

test.each(outputsOf(OWN))("%s shows all of a run whose seed only this program has", (_, output) => {
  expect(output).toContain(SECRET);
  expect(output).toContain(`2a/re-election/${SEED}`);
  expect(output).toContain("before you edit");
});

test("no token is shown before the results are", () => {
  const namesWithIt = (outputs: Iterable<[string, string]>) =>
    [...outputs].filter(([, text]) => text.includes(String(SEED))).map(([name]) => name);
  const context: FormatContext = { ...CONTEXT, gradescope: { hidden: { visibility: "after_due_date" } } };
  const files = new Map(outputsOf(OWN, context).slice(0, FORMAT_NAMES.length));
  expect(namesWithIt(files)).toEqual(["gradescope"]);
  const { tests, ...rest } = JSON.parse(files.get("gradescope")!) as { tests: { visibility: string }[] };
  const parts = tests.map((each): [string, string] => [each.visibility, JSON.stringify(each)]);
  expect(namesWithIt([...parts, ["summary", JSON.stringify(rest)]])).toEqual(["after_due_date"]);
  const pages = renderReportFiles([OWN], "nowhere", { isReleased: false });
  expect(namesWithIt(pages)).toEqual(["report.html", "instructor/ada/index.html"]);
  expect(JSON.stringify(withoutNames([OWN]))).not.toContain(String(SEED));
});

test("a law is described in the kit's wording, whatever the run's process reports", async () => {
  await fc.assert(
    fc.property(fc.string(), fc.string(), (law, text) => {
      const words = { title: `<${text}>`, source: `<${text}>`, often: `<${text}>` };
      const [test] = forStudents(gradeOf(failedOn(SEED, { law, ...words }))).labs[0].tests;
      expect(JSON.stringify(test)).not.toContain(JSON.stringify(`<${text}>`).slice(1, -1));
    }),
  );
});

describe("an older folder's counterexample", () => {
  const token = `2a/re-election/1+y3.0.1500${"_x0".repeat(100)}`;
  const failed = failedOn(SEED);
  const counterexample = { token, story: ["S0 crashes <i>again"] };
  const shrunk = { ...failed, failure: { ...failed.failure!, counterexample } };
  const grade = gradeOf({ ...failed, scenario: "churn" }, shrunk);

  test.each(outputsOf(grade).filter(([name]) => name !== "github-annotations"))("is whole in %s", (name, output) => {
    expect(output).toContain(`npx --no-install raftlab replay ${token}`);
    expect(output).not.toMatch(/npx(<[^>]*>| )+raftlab/);
    expect(output).toContain("S0 crashes");
    expect(output).not.toContain(String(SEED));
    if (name === "page") expect(output).not.toContain("<i>");
  });

  test("is withheld with the results", () => {
    expect(JSON.stringify(forStudents(grade, false))).not.toContain(token);
  });

  test("is left out of the report without names", () => {
    expect(JSON.stringify(withoutNames([grade]))).not.toContain(token);
  });
});
