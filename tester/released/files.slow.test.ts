/** Checks that the current code can still read the files that released versions wrote. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { readHistory } from "../history/read/history";
import { costs } from "../cli/instructor/costs";
import { readExpected } from "../cli/student/failure/expect";
import { readGradesFile } from "../grade/folder/grades-file";
import { readHuntKey } from "../grade/hunt/hunt-key";
import { failuresFolder, loadSavedFailure } from "../cli/saved-failure";
import { LATEST_FILE, latestResults } from "../cli/latest-results";
import { mergeFolders } from "../grade/commands/merge-folders";
import { takeHint } from "../cli/student/failure/taken-hints";
import { GradeJournal } from "../grade/execute/journal";
import { sheetOf } from "../grade/sheet";
import { judgeRecord } from "../live/record/judged-record";
import { historySchema } from "../history/views/json";
import { findScenario } from "../course/registry";
import { Trace } from "../engine/trace/trace";
import { noListener } from "../grade/listener";
import { kitRoot, SETTINGS_FILE } from "../base/kit-root";
import { folderWith } from "../build/course-sources/course.fixture";
import { generateCompleteSettings } from "../build/installed/whole-settings";
import { compileOwn } from "../cli/own/compile-own";
import { programOf } from "../engine/runtime/lone-server.fixture";
import { LoadedProgram } from "../engine/runtime/realm";
import { loadCourseSource } from "../grade/course-code";
import { findAdjustmentsFile, readAdjustmentsFile } from "../grade/students/adjustments/folder-adjustments";
import { readEarlierGrading } from "../grade/folder/graded-folder";
import { buildClassList } from "../grade/students/adjustments/class-list";
import { formatMemoryFile } from "../grade/folder/memory-file";
import { latenessOf } from "../grade/time/deadline";
import { lateRuleFrom } from "../grade/rules";
import { loadRoster } from "../grade/roster/roster-options";
import { zoneNamed } from "../grade/time/zone";
import { objectionToShape } from "../grade/settings";
import { loadOwnTest } from "../run/own-scenarios/own-test";
import { runOnce } from "../run/run-once";
import { toyRaft } from "../run/toy.fixture";
import { parseToken } from "../course/token";
import { upgradeCourse, withoutRemovedOptions } from "./upgrade-steps.fixture";

const scratch = mkdtempSync(join(tmpdir(), "released-"));
// Work on a copy, because some readers repair the files they read.
cpSync(join(__dirname, "files"), scratch, { recursive: true });
afterAll(() => rmSync(scratch, { recursive: true }));

beforeEach(() => {
  jest.spyOn(process.stdout, "write").mockReturnValue(true);
  jest.spyOn(process.stderr, "write").mockReturnValue(true);
});
afterEach(() => jest.restoreAllMocks());

const at = (name: string): string => join(scratch, name);
const readSample = (name: string): string => readFileSync(at(name), "utf8");
/** Version 0.1 derived this seed for bob from the salt "a secret". */
const HIDDEN_SEED = 1516325670;
const CONTINUED = "2c/vote-outlives-crash/1+q4.7.second-reign.late-rival";

test.each([
  ["0.1/trace-2a.jsonl", { role: "raft", facts: {} }],
  ["0.1/trace-2d.jsonl", { role: "raft", facts: { snapshotEvery: 10 } }],
  ["0.1/trace-3b.jsonl", { role: "kv", facts: { maxRaftState: 1_000 } }],
  ["0.2/trace-3b.jsonl", { role: "kv", facts: { maxRaftState: 1_000 } }],
  ["0.4/trace-2c.jsonl", { role: "raft", edits: "g3.7" }],
  ["0.4/trace-continued.jsonl", { role: "raft", edits: "q4.7.second-reign.late-rival" }],
  ["0.5-early/trace-continued.jsonl", { role: "raft", edits: "q4.7.stale-deposal.silence" }],
])("%s", (name, run) => {
  const { events } = Trace.parse(readSample(name));
  expect(events[0]).toMatchObject({ format: 2, protocol: "raft", ...run });
  expect(events).toHaveLength(readSample(name).trimEnd().split("\n").length);
});

test("a format 1 trace yields as many operations as it did in version 0.1", () => {
  const { operations, problems } = readHistory(readSample("0.1/trace-3b.jsonl"));
  expect(problems).toEqual([]);
  expect(operations).toHaveLength(historySchema.parse(JSON.parse(readSample("0.1/history.json"))).operations);
});

test.each(["0.1", "0.2"])("shards from version %s can be merged and their costs reported", (version) => {
  const out = at(`${version}/merged`);
  expect(mergeFolders([at(`${version}/shard-1`), at(`${version}/shard-2`)], { out }, noListener)).toBe(0);
  expect(readGradesFile(out).grades.map(({ submission }) => submission)).toEqual(["ada", "bob", "cyd", "Šárka"]);
  expect(readSample(`${version}/merged/students/bob/index.html`)).not.toContain(String(HIDDEN_SEED));
  expect(costs(at(`${version}/shard-1`))).toBe(0);
});

test.each([
  ["0.1", "2a/duelling-candidates/1"],
  ["0.2", "2a/initial-election/1"],
  ["0.4", "2a/initial-election/1"],
  ["0.5-early", "2a/initial-election/1"],
])("--expect reads the results of %s", (version, token) => {
  expect(readExpected([at(`${version}/results.json`)], token)).toMatchObject({ node: "20" });
});

test("old live records, hunt keys, hints, latest results and saved failures are still readable", () => {
  expect(judgeRecord(at("0.2/live.jsonl")).breach).toBeDefined();
  expect(readHuntKey(at("0.2/hunt-key.json")).exercises[0].student.login).toBe("ada");
  expect(takeHint("2a/duelling-candidates/1", "one-vote-a-term", 4, at("0.2"))).toBe(1);
  mkdirSync(dirname(at(LATEST_FILE)));
  cpSync(at("0.2/latest.json"), at(LATEST_FILE));
  expect(latestResults("/home/ada/class/ada", scratch)["2a/lone-server"].verdict).toBe("pass");
  const kept = join(failuresFolder(), "2a-initial-election-4477.json.gz");
  cpSync(at("0.2/failure.json.gz"), kept);
  expect(loadSavedFailure("starter", "2a/initial-election/4477")?.program.role).toBe("raft");
  rmSync(kept);
});

test("a graded folder from version 0.3 keeps its options, outputs, late days and adjustments", () => {
  const out = at("0.3/graded");
  const { memory, written, before } = readEarlierGrading(out, noListener);
  const { choices } = memory!;
  expect(choices).toMatchObject({ labs: ["2a/lone-server"], seeds: 2, latePenalty: 10, format: ["junit", "autolab"] });
  const stored = (text: string): object => ({ ...(JSON.parse(text) as { choices: object }).choices, roster: "" });
  const old = withoutRemovedOptions(stored(readSample("0.3/graded/grading.json")));
  expect(stored(formatMemoryFile(memory!, out))).toEqual(old);
  expect(written.get("grades.csv")).toEqual(expect.any(String));

  const late = lateRuleFrom(choices, zoneNamed(choices.timeZone!));
  const [ada, bob] = loadRoster(choices.roster, late, noListener)!.students;
  const lateness = [ada, bob].map((student) => latenessOf({ ...student, isLate: false }, late));
  expect(lateness).toEqual([{ days: 1, percent: 10 }, undefined]);
  expect(before!.grades.map((grade) => grade.lateness)).toEqual(lateness);
  expect([
    ...readAdjustmentsFile(
      findAdjustmentsFile(out, {}, noListener),
      buildClassList(readGradesFile(out)),
      noListener,
    ).adjustments.keys(),
  ]).toEqual(["bob"]);
  expect(new GradeJournal(join(out, "journal.jsonl")).all()).toHaveLength(2);
});

test("a course from version 0.3 has valid settings, and its custom and saved tests still run", async () => {
  const course = folderWith(JSON.parse(readSample("0.3/course.json")) as Record<string, string>);
  const whole = folderWith({ [SETTINGS_FILE]: generateCompleteSettings(kitRoot(), course) });
  expect(objectionToShape(loadCourseSource(whole, SETTINGS_FILE))).toBeUndefined();

  const program = new LoadedProgram(await programOf({ "raft.ts": toyRaft("") }));
  const play = (lab: string, file: string, edits = "") =>
    runOnce(program, loadOwnTest(lab, "my-old", compileOwn(course, file)), 3, edits);
  const added = await play("2a", "labs/2a/scenarios/leader-away-twice.ts");
  expect(added.outcome).toMatchObject({
    verdict: "fail",
    violation: { expected: expect.stringContaining("leader") as string },
  });
  const saved = await play("2c", "my-tests/2c/by-hand.ts");
  expect(saved.outcome.verdict).toBe("pass");
  expect(saved.trace.events.filter(({ kind }) => kind === "crash")).toMatchObject([{ server: 1 }]);
  const walked = await play("2c", "my-tests/2c/by-hand.ts", "g7.1");
  expect(walked.outcome.stats.servers).toBe(7);
});

describe("version 0.4", () => {
  const jsonOf = (name: string) => JSON.parse(readSample(`0.4/${name}`)) as Record<string, object>;
  const toy = async () => new LoadedProgram(await programOf({ "raft.ts": toyRaft("") }));

  test("a graded folder keeps every field, with its cap, matches and adjustments", () => {
    const out = at("0.4/graded");
    const grades = jsonOf("graded/grades.json");
    const { choices, salt } = jsonOf("graded/grading.json");
    const units = readSample("0.4/graded/journal.jsonl")
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line) as object);
    const { memory, written, before } = readEarlierGrading(out, noListener);
    expect(JSON.parse(formatMemoryFile(memory!, out))).toMatchObject({
      salt,
      choices: { ...withoutRemovedOptions(choices), roster: expect.stringContaining("roster.csv") },
    });
    expect(written.get("grades.csv")).toEqual(expect.any(String));
    expect(before).toMatchObject(grades);
    expect(before!.grades[0].labs[0]).toMatchObject({
      cap: 2,
      tests: [{ cappedBy: { because: "safety" } }, { earned: 3 }],
    });
    expect(before!.grades.map((grade) => sheetOf(grade).earned)).toEqual([1.8, 2]);
    expect(new GradeJournal(join(out, "journal.jsonl")).all()).toMatchObject(units);
    expect([
      ...readAdjustmentsFile(
        findAdjustmentsFile(out, {}, noListener),
        buildClassList(readGradesFile(out)),
        noListener,
      ).adjustments.keys(),
    ]).toEqual(["bob"]);
  });

  test("merged shards keep their grades", () => {
    const out = at("0.4/merged");
    const shards = ["shard-1", "shard-2"];
    expect(
      mergeFolders(
        shards.map((shard) => at(`0.4/${shard}`)),
        { out },
        noListener,
      ),
    ).toBe(0);
    expect(readGradesFile(out).grades).toMatchObject(shards.flatMap((shard) => jsonOf(`${shard}/grades.json`).grades));
  });

  test("a course keeps its scope, and its test still runs", async () => {
    const course = folderWith(upgradeCourse(JSON.parse(readSample("0.4/course.json")) as Record<string, string>));
    const settings = loadCourseSource(
      folderWith({ [SETTINGS_FILE]: generateCompleteSettings(kitRoot(), course) }),
      SETTINGS_FILE,
    );
    expect(objectionToShape(settings)).toBeUndefined();
    expect(settings).toMatchObject({ scope: "go-labs" });
    const own = loadOwnTest("2a", "my-old", compileOwn(course, "labs/2a/scenarios/leader-away-twice.ts"));
    expect((await runOnce(await toy(), own, 3, "")).outcome.violation?.expected).toContain("leader");
  });

  test("a token with continuations still names them, and finds its results and its saved failure", async () => {
    const { lab, scenario, seed, edits } = parseToken(CONTINUED)!;
    const { outcome, edited } = await runOnce(await toy(), findScenario(lab, scenario)!, seed, edits);
    expect(outcome).toMatchObject({ token: CONTINUED, reason: expect.stringContaining("version 0.14 can") });
    expect(edited.all).toEqual([{ kind: "continuation", n: 4, draw: 7, names: ["second-reign", "late-rival"] }]);
    expect(readExpected([at("0.4/replay.json")], CONTINUED)).toMatchObject({ node: "20" });
    const kept = join(failuresFolder(), `${CONTINUED.replaceAll("/", "-")}.json.gz`);
    cpSync(at("0.4/failure.json.gz"), kept);
    expect(loadSavedFailure("starter", CONTINUED)?.program.role).toBe("raft");
    rmSync(kept);
  });

  test("a trace's faults, a live record and the latest results are still readable", () => {
    const faults = Trace.parse(readSample("0.4/trace-2c.jsonl")).events.filter(({ kind }) => kind === "fault");
    expect(faults).toMatchObject([{ link: [1, 0] }, { profile: "reliable" }, { verb: "heal" }]);
    expect(judgeRecord(at("0.4/live.jsonl")).breach?.law).toBe("elected-by-a-majority");
    const project = folderWith({ [LATEST_FILE]: readSample("0.4/latest.json") });
    expect(latestResults("/tmp/raft-class/class/ada", project)["2a/initial-election"].verdict).toBe("fail");
  });
});

describe("an early build of version 0.5", () => {
  const jsonOf = (name: string) => JSON.parse(readSample(`0.5-early/${name}`)) as Record<string, object>;

  test("a graded folder keeps every field", () => {
    const out = at("0.5-early/graded");
    const { choices, salt, firstParts } = jsonOf("graded/grading.json");
    const units = readSample("0.5-early/graded/journal.jsonl").trimEnd().split("\n");
    const { memory, before } = readEarlierGrading(out, noListener);
    expect(JSON.parse(formatMemoryFile(memory!, out))).toMatchObject({
      salt,
      firstParts,
      choices: { ...withoutRemovedOptions(choices), roster: expect.stringContaining("roster.csv") },
    });
    expect(before).toMatchObject(jsonOf("graded/grades.json"));
    expect(before!.grades.map((grade) => sheetOf(grade).earned)).toEqual([2.7, 0]);
    expect(new GradeJournal(join(out, "journal.jsonl")).all()).toMatchObject(
      units.map((line) => JSON.parse(line) as object),
    );
  });

  test("a course's settings open", () => {
    const course = folderWith(upgradeCourse(JSON.parse(readSample("0.5-early/course.json")) as Record<string, string>));
    const settings = loadCourseSource(
      folderWith({ [SETTINGS_FILE]: generateCompleteSettings(kitRoot(), course) }),
      SETTINGS_FILE,
    );
    expect(objectionToShape(settings)).toBeUndefined();
  });
});

test("fields of a later version are skipped", () => {
  const withMore = (name: string): string => readSample(name).replace(/"(lab|submission|format)":/g, '"later":1,$&');
  mkdirSync(at("later"));
  for (const name of ["grades.json", "journal.jsonl"])
    writeFileSync(at(`later/${name}`), withMore(`0.2/shard-1/${name}`));
  writeFileSync(at("later/key.json"), withMore("0.2/hunt-key.json"));
  expect(readGradesFile(at("later"))).toEqual(readGradesFile(at("0.2/shard-1")));
  expect(new GradeJournal(at("later/journal.jsonl")).all()).toEqual(
    new GradeJournal(at("0.2/shard-1/journal.jsonl")).all(),
  );
  expect(readHuntKey(at("later/key.json"))).toEqual(readHuntKey(at("0.2/hunt-key.json")));
});
