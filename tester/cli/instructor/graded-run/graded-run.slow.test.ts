import { mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Command } from "commander";
import { graderKit } from "../../../grade/execute/grader-kit";
import { FAILED_TEST, FAULT_LAB, gradeWith, labWith, provenanceWith, testWith } from "../../../grade/grade.fixture";
import { stageFiles } from "../../../grade/candidate/stage";
import { hashOf } from "../../../grade/candidate/submission";
import type { Provenance } from "../../../grade/provenance";
import { asSubstitute } from "../../../submission/substitute-file";
import { takeStderrLines } from "../../say";
import { findGradedCopy } from "./copy";
import { describeDifferences } from "./differences";
import { useGradedRun } from "./graded-run";
import { describeDisagreement } from "./verdicts";

const FILES = [{ name: "raft.ts", text: "export class Raft {}\n" }];
const GRADE = gradeWith([labWith([testWith(), FAILED_TEST])], { submission: "ada" });
const PASSED = "2a/initial-election/1";
const FAILED = "2a/re-election/7";
const kit = graderKit();

let out: string;
let copy: string;
beforeEach(() => {
  out = mkdtempSync(join(tmpdir(), "graded-run-"));
  copy = join(out, "submissions", "ada");
  jest.spyOn(process.stderr, "write").mockReturnValue(true);
});
afterEach(() => {
  jest.restoreAllMocks();
  rmSync(out, { recursive: true });
});

function record(changes: Partial<Provenance> | "none" = {}, files = FILES, folder = out): void {
  stageFiles(files, join(folder, "submissions", "ada"));
  const provenance = changes === "none" ? undefined : provenanceWith(["ada"], { kit, ...changes });
  const grades = [{ ...GRADE, submissionHash: hashOf(files) }];
  writeFileSync(join(folder, "grades.json"), JSON.stringify({ format: "raftlab/grades/1", provenance, grades }));
}

async function replay(token = PASSED, folder = out): Promise<{ said: string; impl: string; token: string }> {
  const command = new Command("replay").argument("<token>").option("--grades <words...>");
  await useGradedRun(command.parse([token, "--grades", folder, "ada"], { from: "user" }));
  return { said: takeStderrLines().join("\n"), impl: command.opts().impl, token: command.processedArgs[0] };
}

test("another lab's code, the deadline and an editor's leftovers are no difference", async () => {
  record({ kit: { ...kit, hash: "0", labs: { ...kit.labs, "2b": "0" } }, settings: { grading: {} } });
  writeFileSync(join(copy, "raft.ts~"), "");
  expect(await replay()).toEqual({ said: "", impl: copy, token: PASSED });
});

test.each<[string, Partial<Provenance> | "none"]>([
  ["version of raftlab: 0.0.1", { kit: { ...kit, version: "0.0.1" } }],
  ["version of Node: 18", { kit: { ...kit, nodeMajor: 18 } }],
  ["code of Lab 2A has changed", { kit: { ...kit, labs: { "2a": "0" } } }],
  ["since the grading: bounds", { settings: { bounds: {} } }],
  ["didn't record its kit", "none"],
])('says "%s", and how to get the graded run', async (words, changes) => {
  record(changes);
  expect((await replay()).said).toMatch(new RegExp(`^.*${words}.*To get the graded run.*$`));
});

test("Go's version matters only for a submission in Go", () => {
  const then = { kit: { ...kit, go: "go1.24.0" } };
  expect(describeDifferences(then, { kit }, ["2a"])).toEqual([]);
  expect(describeDifferences(then, { kit: { ...kit, go: "go1.26.3" } }, ["2a"]).join()).toContain(
    "Go: go1.24.0, not go1.26.3",
  );
});

test("a changed copy is reported, and a missing one stops the command", async () => {
  record();
  writeFileSync(join(copy, "raft.ts"), "edited");
  expect((await replay()).said).toContain("have changed since they were graded, so this is not the graded run");
  rmSync(copy, { recursive: true });
  await expect(replay()).rejects.toThrow("The graded copy of ada is missing");
});

test("a copy is unchanged even if this kit would take other files from it", async () => {
  record({}, [{ name: "marker", text: "" }, ...FILES]);
  expect((await replay()).said).toBe("");
});

test("the graded files are found from a backup, and after an unfinished grading", async () => {
  const backup = join(out, "earlier", "1");
  record();
  record({}, FILES, backup);
  rmSync(join(backup, "submissions"), { recursive: true });
  expect(await replay(PASSED, backup)).toMatchObject({ said: "", impl: copy });
  renameSync(join(out, "submissions"), join(out, "submissions.before"));
  stageFiles([{ name: "raft.ts", text: "resubmitted" }], copy);
  expect((await replay()).impl).toBe(join(out, "submissions.before", "ada"));
});

test("a damaged record and a substitute replica are reported", async () => {
  record({}, [{ name: "raft.ts", text: asSubstitute(FILES[0].text) }]);
  expect((await replay()).said).toContain("the course's replica");
  writeFileSync(join(out, "grades.json"), "{");
  expect((await replay()).said).toContain("no readable grade for ada");
});

test("a token runs in the student's dialect", async () => {
  record({ submissions: [{ name: "ada", hash: "", dialect: "other" }] });
  expect((await replay()).token).toBe(`other:${PASSED}`);
  expect((await replay(`plain:${PASSED}`)).said).toContain("graded in the dialect other");
});

test.each(["test", "explore"])("%s runs in the student's dialect", async (name) => {
  record({ submissions: [{ name: "ada", hash: "", dialect: "other" }] });
  const command = new Command(name).argument("<lab>").option("--grades <words...>");
  await useGradedRun(command.parse(["2a", "--grades", out, "ada"], { from: "user" }));
  expect(takeStderrLines().join("\n")).not.toContain("dialect");
  expect(command.opts().protocol).toBe("other");
});

test("a failed test's token is given first, whichever seed is asked for", async () => {
  record();
  expect((await replay("2a/re-election/1")).said).toContain(`The grade shows the run ${FAILED}.`);
  expect((await replay("2a/lone-server/1")).said).toContain("wasn't graded");
});

test("a result is reported only if it disagrees with the grade", () => {
  const { violation } = FAILED_TEST.failure!;
  expect(describeDisagreement(GRADE, [{ token: FAILED, verdict: "fail", violation }])).toBeUndefined();
  expect(describeDisagreement(GRADE, [{ token: PASSED, verdict: "pass" }])).toBeUndefined();
  expect(describeDisagreement(GRADE, [{ token: FAILED, verdict: "pass" }])).toContain("differs from the grade");
  expect(describeDisagreement(GRADE, [{ token: PASSED, verdict: "fail", violation }])).toContain(
    "differs from the grade",
  );
  expect(describeDisagreement(GRADE, [{ token: PASSED, verdict: "fail", violation, harm: "none" }])).toBeUndefined();
  expect(describeDisagreement(GRADE, [{ token: "2a/re-election/1", verdict: "pass" }])).toContain(
    "not the graded result",
  );
});

test("an open entry isn't run as if the student had submitted no code", () => {
  record({}, []);
  const labs = [{ ...FAULT_LAB, isOpen: true as const, because: "Remove one." }];
  expect(() => findGradedCopy(out, { ...GRADE, labs, submissionHash: hashOf([]) })).toThrow(
    "no graded files. Remove one.",
  );
});

test("--grades needs a token, since the last failure shown may be another submission's", async () => {
  const command = new Command("fixed").argument("[token]").setOptionValue("grades", ["grades", "ada"]);
  await expect(useGradedRun(command)).rejects.toThrow("With --grades, add the token of a run");
});

test.each([
  [{}, /is secret.*987654321/],
  [{ hasOwnSeeds: true as const }, /term\)\. The grade shows the run .*987654321/],
])("a token is marked as secret only if the whole class had its seed: %j", async (seeds, said) => {
  record();
  const failure = {
    ...FAILED_TEST.failure!,
    token: "2a/re-election/987654321",
    counterexample: { token: "2a/re-election/1", story: [] },
  };
  const grades = [{ ...GRADE, labs: [labWith([{ ...FAILED_TEST, failure }], seeds)], submissionHash: hashOf(FILES) }];
  writeFileSync(join(out, "grades.json"), JSON.stringify({ format: "raftlab/grades/1", grades }));
  expect((await replay("2a/re-election/2")).said).toMatch(said);
  expect((await replay("2a/re-election/1")).said).not.toContain("987654321");
});
