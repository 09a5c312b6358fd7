import { KitError } from "../../base/fault";
import type { Program } from "../../engine/runtime/program";
import { violationIn } from "../../laws/made-trace.fixture";
import type { FreshRuns } from "../../run/fresh-runs";
import type { SuiteResult } from "../../run/result";
import { outcomeWith, resultWith, suiteWith } from "../../run/result.fixture";
import type { SuiteOptions } from "../../run/suite/options";
import type { LabPlan } from "../plan";
import type * as Unit from "./unit";
import type { WaitingChildren } from "./waiting-children";

const runSuite = jest.fn<Promise<SuiteResult>, [SuiteOptions]>();
const fresh = jest.fn<ReturnType<FreshRuns>, []>();
jest.doMock("../../run/suite-in-children", () => ({ runSuite }));
jest.doMock("../../run/fresh-runs", () => ({ createFreshRuns: () => fresh }));
jest.doMock("../../run/gate/compiled-hash", () => ({ hashCompiledProgram: () => "ab12" }));
const { runUnit } = jest.requireActual<typeof Unit>("./unit");

const TEST = { lab: "2a", name: "initial-election", title: "initial election", points: 20, seeds: [7] };
const PLAN: LabPlan = { lab: "2a", hasDeductions: true, tests: [TEST] };
const RUN = outcomeWith({ seed: 7, cpuMs: 10, logsLines: true });
let isMixed: boolean;
const dismiss = jest.fn();
const CHILDREN = {
  use: (_hash: string, _program: Program, work: (pool: object, repeater: object) => unknown) =>
    work({ isShared: true, isMixed: isMixed && runSuite.mock.calls.length === 0 }, { dismiss }),
} as unknown as WaitingChildren;
const confinement = {} as Unit.UnitConditions["confinement"];

function grade(plan = PLAN, changes: Partial<Unit.UnitConditions> = {}) {
  const conditions = { jobs: 2, timeoutMs: 600_000, confinement, signal: new AbortController().signal, ...changes };
  return runUnit({ impl: "starter", hash: "" }, {} as Program, plan, conditions, CHILDREN);
}

beforeEach(() => {
  isMixed = false;
  dismiss.mockClear();
  runSuite.mockReset().mockImplementation(async () => suiteWith([resultWith([RUN])]));
  fresh.mockReset().mockResolvedValue([{ ...RUN, cpuMs: 1 }]);
});

test("a plan runs confined, on its own seeds", async () => {
  expect(await grade(PLAN)).toMatchObject({
    result: { status: "graded", earned: 20 },
    cost: { cpuMs: 11, attempts: 1 },
    controlReason: undefined,
    logsLines: true,
  });
  const [[options]] = runSuite.mock.calls;
  expect(options).toMatchObject({ jobs: 2, notesAbstractStates: true });
  expect(options.confinement).toBe(confinement);
  expect(options.scheduleOf!(TEST)).toEqual({ seeds: [7] });
});

test.each([
  ["a service that is in doubt", { service: {} }, 20, { isInDoubt: true }, "fault"],
  ["a service that only quotes the warning", { service: {} }, 20, { what: "own copy of the global ids" }, "graded"],
  ["a service that is in doubt, in a test without points,", { service: {} }, 0, { isInDoubt: true }, "graded"],
  ["Raft alone that is in doubt", {}, 20, { isInDoubt: true }, "graded"],
] as const)("a failure in Go of %s", async (_, role, points, more, status) => {
  const violation = violationIn([{ kind: "throw", server: 1, error: { how: "endless", text: "for {", frames: [] } }])!;
  const failed = outcomeWith({
    seed: 7,
    verdict: "fail",
    violation: { ...violation, ...more },
  });
  runSuite.mockResolvedValue(suiteWith([resultWith([failed], { points })]));
  fresh.mockResolvedValue([failed]);
  const conditions = { jobs: 1, timeoutMs: 600_000, confinement, signal: new AbortController().signal };
  const program = { go: { functions: [] }, ...role } as unknown as Program;
  const done = await runUnit(
    { impl: "starter", hash: "" },
    program,
    { ...PLAN, tests: [{ ...TEST, points }] },
    conditions,
    CHILDREN,
  );
  expect(done?.result.status).toBe(status);
});

test("a fault is retried, and every attempt adds to the cost", async () => {
  runSuite.mockResolvedValueOnce(suiteWith([resultWith([RUN])], { fault: "No memory." }));
  expect(await grade()).toMatchObject({ result: { earned: 20 }, cost: { cpuMs: 21, attempts: 2 } });
});

test("three faults in repeated runs leave the lab part without a grade", async () => {
  fresh.mockRejectedValue(new KitError("No memory.\nDetails."));
  expect(await grade()).toMatchObject({
    result: { status: "fault", because: "No memory.", points: 20, earned: 0 },
    cost: { attempts: 3 },
  });
});

test("a run that differs when repeated loses its points, and asks for a control run", async () => {
  fresh.mockResolvedValue([{ ...RUN, traceHash: "other" }]);
  const run = await grade();
  expect(run).toMatchObject({ result: { earned: 0 }, controlReason: "other" });
  expect(run!.result).not.toHaveProperty("thoroughness");
});

test.each([
  ["keeps", RUN.traceHash, false],
  ["loses", "other", true],
])("a submission %s its repeater if the repeated run's hash is %j", async (_, traceHash, isDismissed) => {
  fresh.mockResolvedValue([{ ...RUN, traceHash }]);
  await grade();
  expect(dismiss.mock.calls.length > 0).toBe(isDismissed);
});

test.each([
  ["has mixed shared and fresh realms", () => (isMixed = true), 1],
  ["has a run that doesn't finish when repeated", () => fresh.mockResolvedValueOnce([{ ...RUN, traceHash: "" }]), 2],
])("a quick pass that %s is followed by one in fresh realms, with every hash", async (_, prepare, repetitions) => {
  prepare();
  expect(await grade()).toMatchObject({ result: { earned: 20 }, cost: { attempts: 1 } });
  const [[quick], [careful]] = runSuite.mock.calls;
  expect([quick.runner, careful.runner]).toMatchObject([{ isShared: true }, { isShared: false }]);
  expect([quick.endsAfter!(resultWith([RUN])), careful.endsAfter!(resultWith([RUN]))]).toEqual([isMixed, false]);
  expect([careful.needsHash, fresh.mock.calls.length]).toEqual([undefined, repetitions]);
});

test("canceling stops the suite, and gives no result", async () => {
  expect(await grade(PLAN, { signal: AbortSignal.abort() })).toBeUndefined();
  expect([runSuite.mock.calls[0][0].signal!.aborted, fresh.mock.calls]).toEqual([true, []]);
});

test("the time limit stops the suite, and unfinished tests are unknown", async () => {
  runSuite.mockImplementation(
    ({ signal }) => new Promise((resolve) => signal!.addEventListener("abort", () => resolve(suiteWith([])))),
  );
  expect(await grade(PLAN, { timeoutMs: 1 })).toMatchObject({ result: { tests: [{ verdict: "unknown" }] } });
});
