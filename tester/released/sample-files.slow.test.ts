/** Checks that the files from write-samples.fixture.ts open with every field, and give the same totals. */
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { kitRoot, SETTINGS_FILE } from "../base/kit-root";
import { parseStored } from "../base/text/stored";
import { folderWith } from "../build/course-sources/course.fixture";
import { generateCompleteSettings } from "../build/installed/whole-settings";
import { chooseRun } from "../cli/choose";
import { failuresFolder, loadSavedFailure } from "../cli/saved-failure";
import { LATEST_FILE, latestResults, storedScore } from "../cli/latest-results";
import { compileOwn } from "../cli/own/compile-own";
import { HINTS_FILE, takeHint } from "../cli/student/failure/taken-hints";
import { programOf } from "../engine/runtime/lone-server.fixture";
import type { Program } from "../engine/runtime/program";
import { LoadedProgram } from "../engine/runtime/realm";
import { Trace } from "../engine/trace/trace";
import { adjustClass } from "../grade/commands/adjust-class";
import { filesIn, put } from "../grade/folder/files.fixture";
import { mergeFolders } from "../grade/commands/merge-folders";
import { loadCourseSource } from "../grade/course-code";
import { GradeJournal } from "../grade/execute/journal";
import { readEarlierGrading } from "../grade/folder/graded-folder";
import { readGradesFile } from "../grade/folder/grades-file";
import { formatMemoryFile } from "../grade/folder/memory-file";
import { noListener } from "../grade/listener";
import type { GradesFile } from "../grade/result";
import { objectionToShape } from "../grade/settings";
import { sheetOf } from "../grade/sheet";
import { resultsSchema, type Results } from "../report/results-schema";
import { loadOwnTest } from "../run/own-scenarios/own-test";
import { runOnce } from "../run/run-once";
import { upgradeCourse, withoutRemovedOptions } from "./upgrade-steps.fixture";

const FAILURE = "2a/initial-election/1";

/**
 * `totals` are Ada's and Bob's, with the late penalty and the adjustment. `shardTotals` have neither. `walk` is the
 * version in a walk's token.
 */
const VERSIONS = [
  { version: "0.5", totals: [1.8, 2], shardTotals: [2, 0] },
  { version: "0.6", totals: [1.8, 2], shardTotals: [2, 0] },
  { version: "0.7", totals: [1.8, 2], shardTotals: [2, 0], walk: 7 },
  { version: "0.8", totals: [1.8, 2], shardTotals: [2, 0], walk: 8 },
  { version: "0.9", totals: [1.8, 2], shardTotals: [2, 0], walk: 9 },
  { version: "0.10", totals: [1.8, 2], shardTotals: [2, 0], walk: 9 },
  { version: "0.11", totals: [1.8, 2], shardTotals: [2, 0], walk: 9 },
  { version: "0.12", totals: [1.8, 2], shardTotals: [2, 0], walk: 9 },
  { version: "0.13", totals: [1.8, 2], shardTotals: [2, 0], walk: 9 },
  { version: "0.14", totals: [1.8, 2], shardTotals: [2, 0], walk: 9 },
  { version: "0.15", totals: [1.8, 2], shardTotals: [2, 0], walk: 15 },
];

/** The versions whose grades hid a failing seed behind a counterexample. */
const WITH_COUNTEREXAMPLES = ["0.8", "0.9", "0.10", "0.11", "0.12", "0.13", "0.14"];

function totalsOf({ grades }: GradesFile): number[] {
  return grades.filter(({ submission }) => submission !== "cyd").map((grade) => sheetOf(grade).earned);
}

function play(program: Program, token: string): ReturnType<typeof runOnce> {
  const { run, scenario } = chooseRun(token);
  return runOnce(new LoadedProgram(program), scenario, run.seed, run.edits);
}

describe.each(VERSIONS)("version $version", ({ version, totals, shardTotals, walk }) => {
  const scratch = mkdtempSync(join(tmpdir(), "released-"));
  // Work on a copy, because some readers repair the files they read.
  cpSync(join(__dirname, "files", version), scratch, { recursive: true });
  afterAll(() => rmSync(scratch, { recursive: true }));

  const at = (name: string): string => join(scratch, name);
  const readSample = (name: string): string => readFileSync(join(__dirname, "files", version, name), "utf8");
  const jsonOf = <T extends object = Record<string, object>>(name: string): T => JSON.parse(readSample(name)) as T;
  const linesOf = (name: string): object[] =>
    readSample(name)
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line) as object);
  const toyOf = (student: string): Promise<Program> =>
    programOf({ "raft.ts": jsonOf<Record<string, string>>("class.json")[`${student}/raft.ts`] });

  test("a graded folder keeps its grades and their totals", () => {
    const before = readGradesFile(at("graded"));
    expect(before).toMatchObject(jsonOf("graded/grades.json"));
    expect(totalsOf(before)).toEqual(totals);
    expect(new GradeJournal(at("graded/journal.jsonl")).all()).toMatchObject(linesOf("graded/journal.jsonl"));
  });

  test("every token in a graded folder replays, and breaks the same law", async () => {
    for (const { submission, labs } of readGradesFile(at("graded")).grades.filter(
      (each) => each.submission !== "cyd",
    )) {
      const program = await toyOf(submission);
      const tokens = new Set(JSON.stringify(labs).match(/(?<="token":")[^"]+/g));
      const replayed = await Promise.all([...tokens].map(async (token) => (await play(program, token)).outcome));
      expect(replayed.map(({ token, verdict }) => [token, verdict])).toEqual([...tokens].map((each) => [each, "fail"]));
      const laws = labs.flatMap(({ tests }) => tests.flatMap(({ failure }) => failure?.violation.law ?? []));
      expect(new Set(replayed.map(({ violation }) => violation!.law))).toEqual(new Set(laws));
    }
  });

  test("a graded folder keeps its options and its list of outputs", () => {
    const { memory, written } = readEarlierGrading(at("graded"), noListener);
    const { fromSettings = [], followsLateRule: _, writtenDue, zoneSource, ...stored } = jsonOf("graded/grading.json");
    const format = "raftlab/grading/2";
    const choices = {
      ...withoutRemovedOptions(stored.choices),
      ...(writtenDue !== undefined && { due: writtenDue }),
      roster: at("roster.csv"),
    };
    expect(JSON.parse(formatMemoryFile(memory!, at("graded")))).toMatchObject({ ...stored, format, choices });
    expect(Object.keys(memory!.sources)).toEqual([...(fromSettings as string[]), ...(zoneSource ? ["timeZone"] : [])]);
    expect(Object.fromEntries(written)).toEqual(jsonOf("graded/outputs.json").files);
  });

  test("merged shards keep their grades, their totals and their ledger", () => {
    const shards = ["shard-1", "shard-2"];
    // Cyd's archive is damaged, so one grade is missing.
    expect(mergeFolders(shards.map(at), { out: at("merged") }, noListener)).toBe(2);
    const stored = shards.flatMap((shard) => jsonOf<GradesFile>(`${shard}/grades.json`).grades);
    const merged = readGradesFile(at("merged"));
    expect(merged.grades).toMatchObject(stored.sort((a, b) => (a.submission < b.submission ? -1 : 1)));
    expect(totalsOf(merged)).toEqual(shardTotals);
    expect(readFileSync(at("merged/ledger.csv"), "utf8")).toBe(readSample("shard-1/ledger.csv"));
  });

  test("a course's settings open, and its test still runs", async () => {
    const course = folderWith(upgradeCourse(jsonOf("course.json")));
    const settings = loadCourseSource(
      folderWith({ [SETTINGS_FILE]: generateCompleteSettings(kitRoot(), course) }),
      SETTINGS_FILE,
    );
    expect(objectionToShape(settings)).toBeUndefined();
    expect(settings).toMatchObject({ scope: "auto" });
    const own = loadOwnTest("2a", "my-old", compileOwn(course, "labs/2a/scenarios/leader-away-twice.ts"));
    const { outcome } = await runOnce(new LoadedProgram(await toyOf("bob")), own, 3, "");
    expect(outcome.violation?.expected).toContain("leader");
  });

  test.each(["results.json", "pairs.json", "stalls.json"])("%s keeps every field", (name) => {
    expect(parseStored(resultsSchema, jsonOf(name)).data).toMatchObject(jsonOf(name));
  });

  test.each([
    ["pairs", { names: ["stale-deposal", "lost-compaction"] }],
    ["stalls", { names: ["stalls"], only: [5, 8] }],
  ])("a token with %s still names its test, and its trace opens", async (name, audit) => {
    const [{ lab, scenario, runs }] = jsonOf<Results>(`${name}.json`).scenarios;
    const { outcome, edited, trace } = await play(await toyOf("bob"), runs[0].token);
    expect(outcome.token).toBe(runs[0].token);
    expect(trace.events[0]).toMatchObject({ lab, scenario });
    expect(edited.all).toMatchObject([{ kind: "continuation", n: 4, draw: 7, ...audit }]);
    expect(Trace.parse(readSample(`trace-${name}.jsonl`)).events).toEqual(linesOf(`trace-${name}.jsonl`));
  });

  if (walk !== undefined)
    test("a walk's token still names its test and its version, and its trace opens", async () => {
      const [{ lab, scenario, runs }] = jsonOf<Results>("walk.json").scenarios;
      const { edited, trace } = await play(await toyOf("bob"), runs[0].token);
      expect(trace.events[0]).toMatchObject({ lab, scenario });
      expect(edited.all).toMatchObject([{ kind: "walk", version: walk }]);
      expect(Trace.parse(readSample("trace-walk.jsonl")).events).toMatchObject(linesOf("trace-walk.jsonl"));
    });

  if (WITH_COUNTEREXAMPLES.includes(version)) {
    test("a grade keeps its counterexample, which still breaks the same law", async () => {
      const stored = readGradesFile(at("rare-graded"));
      expect(stored).toMatchObject(jsonOf("rare-graded/grades.json"));
      const { counterexample, violation } = stored.grades[0].labs[0].tests[0].failure!;
      const program = await programOf({ "raft.ts": jsonOf<Record<string, string>>("rare.json")["dee/raft.ts"] });
      expect((await play(program, counterexample!.token)).outcome.violation?.law).toBe(violation.law);
    });

    test("an adjustment and a merge show students that counterexample, but not the secret seed behind it", () => {
      const { token, counterexample } = readGradesFile(at("rare-graded")).grades[0].labs[0].tests[0].failure!;
      mergeFolders([at("rare-graded")], { out: at("rare-merged") }, noListener);
      put(at("rare-graded"), { "adjustments.csv": "student,add,reason\ndee,1,effort\n" });
      adjustClass({ out: at("rare-graded"), format: ["gradescope", "junit"], env: {} }, noListener);
      for (const path of [
        "rare-merged/students",
        "rare-graded/students",
        "rare-graded/gradescope",
        "rare-graded/junit",
      ]) {
        const text = Object.values(filesIn(at(path))).join();
        expect(text).toContain(counterexample!.token);
        expect(text).not.toContain(token.split("/")[2]);
      }
    });
  }

  if (!["0.5", "0.6", "0.7"].includes(version)) {
    test("a grade keeps the failure that only a secret seed shows, and its token breaks the same law", async () => {
      const stored = readGradesFile(folderWith({ "grades.json": readSample("rare-graded/grades.json") }));
      expect(stored).toMatchObject(jsonOf("rare-graded/grades.json"));
      const { token, violation } = stored.grades[0].labs[0].tests[0].failure!;
      const program = await programOf({ "raft.ts": jsonOf<Record<string, string>>("rare.json")["dee/raft.ts"] });
      expect((await play(program, token)).outcome.violation?.law).toBe(violation.law);
    });

    test("an exported counterexample still breaks the same law", async () => {
      const folder = folderWith(jsonOf<Record<string, string>>("my-tests.json"));
      const own = loadOwnTest("2a", "my-exported", compileOwn(folder, "2a/exported.ts"));
      const { outcome } = await runOnce(new LoadedProgram(await toyOf("ada")), own, 1, "");
      expect(outcome.violation?.law).toBe(jsonOf("fixed.json").law);
    });
  }

  test("a saved failure keeps every field, and its program still fails in the same way", async () => {
    // Other suites save this failure too, so use a seed that none of them runs.
    const file = join(failuresFolder(), "2a-initial-election-5577.json.gz");
    cpSync(at("failure.json.gz"), file);
    const kept = loadSavedFailure("starter", "2a/initial-election/5577");
    rmSync(file);
    expect(kept).toEqual(JSON.parse(gunzipSync(readFileSync(at("failure.json.gz"))).toString()));
    expect((await play(kept!.program, FAILURE)).outcome.violation?.law).toBe(jsonOf("fixed.json").law);
  });

  test.each([
    ["fixed.json", "shows"],
    ["search.json", "found"],
    ["shrink.json", "smaller"],
  ])("the token in %s still breaks the same law", async (name, field) => {
    const { token, law } = jsonOf<Record<string, { token: string; law: string }>>(name)[field];
    const replay = async () => (await play(await toyOf("ada"), token)).outcome;
    // The earlier shrinker's edits are no longer played.
    if (token.endsWith("+s2"))
      expect(await replay()).toMatchObject({
        verdict: "unknown",
        reason: expect.stringContaining("version 0.12 can"),
      });
    else expect(await replay()).toMatchObject({ token, violation: { law } });
  });

  test("the latest results keep every field, and their points", () => {
    const [[impl, stored]] = Object.entries(jsonOf("latest.json").results);
    const latest = latestResults(impl, folderWith({ [LATEST_FILE]: readSample("latest.json") }));
    expect(latest).toMatchObject(stored);
    for (const { lab, scenario, points, earned } of jsonOf<Results>("results.json").scenarios)
      expect(storedScore(latest[`${lab}/${scenario}`], points).earned).toBe(earned);
  });

  test("the count of hints goes on", () => {
    expect(takeHint(FAILURE, "higher-term-adopted", 2, scratch)).toBe(1);
    expect(readFileSync(at(HINTS_FILE), "utf8")).toBe(readSample(HINTS_FILE).replace('"hints": 1', '"hints": 2'));
  });
});
