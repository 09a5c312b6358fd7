import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { readText } from "../../base/read-text";
import type { Shown } from "../../base/text/shown";
import type { Program } from "../../engine/runtime/program";
import { planForProgram } from "../../grade/plan";
import { buildPlanFromOptions } from "../../grade/class/plan-options";
import { withSettings } from "../../grade/rules";
import { deriveSaltKey, newSalt } from "../../grade/salt";
import { countRows } from "../../report/terminal/rows";
import { outcomeWith, PASSED_RESULT, resultWith, suiteWith } from "../../run/result.fixture";
import { ToyFolders, toyRaft } from "../../run/toy.fixture";
import { raftlab } from "../command.fixture";
import { savedRunsFileOf } from "../student-suite/saved-runs";
import { rehearsePart } from "./rehearse";
import { loadRehearsal } from "./rehearse/saved-rehearsal";
import { planTrial, runTrial, type TrialSetup } from "./rehearse/trial";

jest.mock("./rehearse/trial", () => ({ ...jest.requireActual<object>("./rehearse/trial"), runTrial: jest.fn() }));

const folders = new ToyFolders();
afterAll(() => folders.remove());
afterEach(() => jest.restoreAllMocks());

test("a trial has the grader's plan", () => {
  const salt = newSalt();
  const [graded] = buildPlanFromOptions(withSettings({ labs: ["2a"], salt })).labs;
  expect(planTrial("2a", deriveSaltKey(salt))).toEqual({
    ...planForProgram(graded, "any program"),
    testsIn: undefined,
  });
});

test("a rehearsal resumes with the trial that didn't pass, and starts over on new seeds after an edit", async () => {
  jest.spyOn(process.stdout, "write").mockReturnValue(true);
  const impl = folders.add();
  const rehearse = (script: string) => rehearsePart("2a", { impl, program: { script } as Program } as TrialSetup);
  const passed = suiteWith([PASSED_RESULT]);
  const play = jest.mocked(runTrial).mockResolvedValue(passed);
  const plans = (): string[] => play.mock.calls.map(([plan]) => JSON.stringify(plan));
  play.mockResolvedValueOnce(passed).mockResolvedValueOnce({ ...passed, isInterrupted: true });

  expect([await rehearse("old"), await rehearse("old"), await rehearse("old")]).toEqual([2, 0, 0]);
  expect(plans()).toHaveLength(11);
  expect(plans()[2]).toBe(plans()[1]);
  await rehearse("new");
  expect(new Set(plans()).size).toBe(20);
});

test("a rehearsal passes despite a warning, and shows it once at the end, also after resuming", async () => {
  const write = jest.spyOn(process.stdout, "write").mockReturnValue(true);
  const setup = { impl: folders.add(), program: { script: "warns" } as Program } as TrialSetup;
  const warnings = [{ law: "calm", text: "it wobbled.", token: "2a/x/5+g3.1v9" }];
  const warned = suiteWith([resultWith([outcomeWith({ warnings })])]);
  const passed = suiteWith([PASSED_RESULT]);
  const play = jest.mocked(runTrial).mockResolvedValue(passed);
  play
    .mockResolvedValueOnce(warned)
    .mockResolvedValueOnce(warned)
    .mockResolvedValueOnce({ ...passed, isInterrupted: true });

  expect([await rehearsePart("2a", setup), await rehearsePart("2a", setup)]).toEqual([2, 0]);
  expect(write.mock.calls.join("").match(/it wobbled\. \(Seen in 2a\/x\/5\+g3\.1v9/g)).toHaveLength(1);
});

test.each(["", "null", '{"subject":"s","salt":"x","passed":11}'])("the damaged file %j counts no trial", (text) => {
  const file = join(folders.add(), "rehearsal.json");
  writeFileSync(file, text);
  expect(loadRehearsal(file, "s").passed).toBe(0);
});

test("the first failure ends the command with a counterexample, which is kept", async () => {
  const impl = folders.add(toyRaft('[2, 10].sort(); throw new Error("on every seed");'));
  const { stdout, code } = await raftlab(["rehearse", "2a", "--impl", impl, "--jobs", "1"]);
  expect(stdout).toMatch(/^Trial 1 of 10 FAILED: [^]*on every seed[^]*warning:\s+sort[^]*counterexample.*\nReplay: /m);
  expect(stdout).toMatch(/^Timeline: .*\.html$/m);
  expect(countRows([stdout.trimEnd() as Shown], 80)).toBeLessThan(24);
  expect(code).toBe(1);
  expect(readText(savedRunsFileOf(impl))).toContain("+y");
});
