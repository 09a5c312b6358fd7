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
/** The first failed test failed on a public seed, and the second on one of the program's own. */
const GRADE = gradeWith([
  labWith([testWith(), FAILED_TEST, UNKNOWN_TEST, THREW_TEST], { hasOwnSeeds: true }),
  labWith([testWith()], { lab: "2b" }),
]);

const wantedOf = (choice: "first" | "all" | "none", isReleased = true, grade = GRADE, kit = KIT): PlannedTimeline[] =>
  planTimelines([grade], kit, { choice, isReleased });
const filesOf = (wanted: readonly PlannedTimeline[]): string[] => wanted.map(({ file }) => file);

const FIRST = "students/ada/timelines/2a-re-election-7.html";
const HIDDEN = "students/ada/timelines/2a-lone-server-3000000000.html";

test("timelines cover each mistake, all failed tests, or only the first one's code", () => {
  const again = { ...FAILED_TEST, scenario: "churn", failure: { ...FAILED_TEST.failure!, token: "2a/churn/2" } };
  const grade = gradeWith([labWith([FAILED_TEST, again, THREW_TEST], { hasOwnSeeds: true })]);
  expect(filesOf(wantedOf("first", true, grade))).toEqual([FIRST, HIDDEN]);
  expect(filesOf(wantedOf("all", true, grade))).toEqual([FIRST, "students/ada/timelines/2a-churn-2.html", HIDDEN]);
  expect(filesOf(wantedOf("none", true, grade))).toEqual([HIDDEN.replace(".html", ".code")]);
});

test("only the instructor gets a run that is withheld, or whose seed the whole class had", () => {
  const expected = [FIRST, HIDDEN.replace("students", "instructor")];
  expect(filesOf(wantedOf("first", false))).toEqual(expected);
  expect(filesOf(wantedOf("first", true, gradeWith([labWith([FAILED_TEST, THREW_TEST])])))).toEqual(expected);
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
