import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { sha256 } from "../../base/platform/sha256";
import { judgingCodeIdOf } from "../execute/grader-kit";
import { FAILED_TEST, gradeWith, labWith, testWith, THREW_TEST, UNKNOWN_TEST } from "../grade.fixture";
import {
  missingTimelines,
  possibleTimelines,
  removeStaleTimelines,
  planTimelines,
  type PlannedTimeline,
} from "./timelines";

const KIT = { version: "1", hash: "k1", nodeMajor: 20, labs: {}, explanations: "" };
/** The first failed test failed on a public seed, and the second on a hidden one. */
const GRADE = gradeWith([
  labWith([testWith(), FAILED_TEST, UNKNOWN_TEST, THREW_TEST]),
  labWith([testWith()], { lab: "2b" }),
]);

const wantedOf = (choice: "first" | "all" | "none", showHidden = true, grade = GRADE, kit = KIT): PlannedTimeline[] =>
  planTimelines([grade], kit, { choice, showHidden });
const filesOf = (wanted: readonly PlannedTimeline[]): string[] => wanted.map(({ file }) => file);

const FIRST = "students/ada/timelines/2a-re-election-7.html";
const HIDDEN = "students/ada/timelines/2a-lone-server-3000000000.html";

test("timelines cover the first failed test of each lab part, all failed tests, or only the first one's code", () => {
  expect(filesOf(wantedOf("first"))).toEqual([FIRST]);
  expect(filesOf(wantedOf("all"))).toEqual([FIRST, HIDDEN]);
  expect(filesOf(wantedOf("none"))).toEqual([FIRST.replace(".html", ".code")]);
});

test("only the instructor gets hidden-seed timelines; the student gets the first public failure", () => {
  const instructors = HIDDEN.replace("students", "instructor");
  expect(filesOf(wantedOf("all", false))).toEqual([FIRST, instructors]);
  const turned = gradeWith([labWith([THREW_TEST, FAILED_TEST])]);
  expect(filesOf(wantedOf("first", true, turned))).toEqual([FIRST]);
  expect(filesOf(wantedOf("none", false, turned))).toEqual([FIRST.replace(".html", ".code")]);
  expect(filesOf(wantedOf("first", false, turned))).toEqual([instructors, FIRST]);
});

test("a failure that costs points gets the student's timeline, even after one that costs none", () => {
  const grade = gradeWith([labWith([{ ...THREW_TEST, points: 0 }, FAILED_TEST])]);
  expect(filesOf(wantedOf("first", true, grade))).toContain(FIRST);
});

test("the costliest mistake gets a timeline too, if another one is explained better", () => {
  const failure = {
    ...FAILED_TEST.failure!,
    token: "2a/many-elections/9",
    cause: "another cause",
    clarity: "law" as const,
  };
  const filesFor = (points: number): string[] => {
    const other = { ...FAILED_TEST, scenario: "many-elections", points, failure };
    return filesOf(wantedOf("first", false, gradeWith([labWith([FAILED_TEST, other])])));
  };
  expect(filesFor(FAILED_TEST.points)).toEqual([FIRST]);
  expect(filesFor(1_000)).toEqual([FIRST, "students/ada/timelines/2a-many-elections-9.html"]);
});

test("a long hidden failure isn't drawn beside a public one", () => {
  const failure = { ...THREW_TEST.failure!, violation: { ...THREW_TEST.failure!.violation, n: 40_000 } };
  const long = { ...THREW_TEST, failure };
  expect(filesOf(wantedOf("first", false, gradeWith([labWith([long, FAILED_TEST])])))).toEqual([FIRST]);
  expect(wantedOf("first", false, gradeWith([labWith([long])]))).toHaveLength(1);
});

test("a run killed by the watchdog has no timeline", () => {
  const failure = { ...FAILED_TEST.failure!, violation: { ...FAILED_TEST.failure!.violation, n: 0 } };
  expect(wantedOf("all", true, gradeWith([labWith([{ ...FAILED_TEST, failure }])]))).toEqual([]);
});

test("a changed submission or kit gives a new timeline at the same path", () => {
  const [{ key, file }] = wantedOf("first");
  const others = [
    wantedOf("first", true, { ...GRADE, submissionHash: "other" }),
    wantedOf("first", true, GRADE, { ...KIT, hash: "k2" }),
  ];
  for (const [other] of others) {
    expect(other.file).toBe(file);
    expect(other.key).not.toBe(key);
  }
});

test("an older kit's timelines keep their keys, whichever failure it chose", () => {
  const ground = [judgingCodeIdOf(KIT, "2a"), "c0ffee", "2a/re-election/7", "ab12"].flat().join("\n");
  expect(wantedOf("first")[0].key).toBe(sha256([ground]));
  expect(filesOf(possibleTimelines([GRADE], KIT, true))).toContain(HIDDEN.replace(".html", ".code"));
});

describe("cleaning up timeline files", () => {
  let folder: string;
  beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "timelines-"))));
  afterEach(() => rmSync(folder, { recursive: true }));

  const put = (file: string, text: string): void => {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  };
  const whole = ({ key }: PlannedTimeline): string => `<!doctype html>\n<!-- raftlab timeline ${key} -->\n`;

  test("keeps complete pages and the instructor's files; removes partial, draft, outdated and stray pages", () => {
    const wanted = wantedOf("all");
    const [first, hidden] = wanted;
    put(first.file, whole(first));
    put(hidden.file, whole(hidden).slice(0, -5));
    put(`${hidden.file}.4711`, "half");
    put("students/bob/timelines/2a-re-election-7.html", whole(first));
    const own = ["2a-re-election-9.html", "notes.txt"];
    for (const name of own) put(`students/ada/timelines/${name}`, "mine");
    expect(missingTimelines(wanted, folder)).toEqual([hidden]);
    removeStaleTimelines(wanted, folder);
    expect(readdirSync(dirname(join(folder, first.file)))).toEqual(["2a-re-election-7.html", ...own]);
    expect(existsSync(join(folder, "students/bob"))).toBe(false);
    put(hidden.file, whole(first));
    expect(missingTimelines(wanted, folder)).toEqual([hidden]);
  });

  test("removes a student's timeline that shows a hidden seed, even if it is complete", () => {
    const wanted = wantedOf("all");
    for (const each of wanted) put(each.file, whole(each));
    removeStaleTimelines(wantedOf("all", false), folder);
    expect(wanted.map(({ file }) => existsSync(join(folder, file)))).toEqual([true, false]);
  });
});
