import type { Program } from "../../engine/runtime/program";
import type { RunRequest } from "../../run/child/child-messages";
import { FAILED } from "../../run/result.fixture";
import type { ShrinkPlan } from "../../extra-runs/search/shrink/trials";
import { FAILED_TEST, labWith } from "../grade.fixture";
import type * as Adding from "./add-counterexample";
import type { UnitConditions } from "./unit";

const run = jest.fn();
const found = jest.fn();
const buildNarrativeTexts = jest.fn(() => ["S0 throws."]);
const withPool = jest.fn((_program: Program, _options: object, use: (run: unknown) => unknown) => use(run));
jest.doMock("../../run/child/with-pool", () => ({ withPool }));
jest.doMock("../../engine/trace/trace", () => ({ Trace: { parse: () => ({ events: [] }) } }));
jest.doMock("../../explain/explain", () => ({ explain: () => ({ failure: { origin: { n: 42 } } }) }));
jest.doMock("../../report/narrative/narrative", () => ({ buildNarrativeTexts }));
jest.doMock("../../extra-runs/search/shrink/counterexample", () => ({
  shrinkBudget: () => ({ isSpent: false }),
  shrinkRun: (name: RunRequest, plan: ShrinkPlan) => plan.run(name).then(found),
}));
const { addCounterexample } = jest.requireActual<typeof Adding>("./add-counterexample");

const LAB = labWith([FAILED_TEST]);
const CONDITIONS = { timeoutMs: 600_000, confinement: {}, signal: new AbortController().signal } as UnitConditions;
const add = () => addCounterexample(LAB, [FAILED_TEST.scenario], {} as Program, CONDITIONS);

function find({ isPublic = true, skippedSteps = 0, token = "a token", steps = [] as object[] }): void {
  found.mockReturnValue({ counterexample: { isPublic, list: { steps }, reply: { outcome: { token, skippedSteps } } } });
}

beforeEach(() => {
  run.mockResolvedValue({ outcome: { ...FAILED, traceHash: "ab12", cpuMs: 7 } });
  find({});
});

test("the search runs in the grade's sandbox, and its time counts", async () => {
  const { result, cpuMs } = await add();
  expect(result.tests[0].failure!.counterexample).toEqual({ token: "a token", story: ["S0 throws."] });
  expect(cpuMs).toBe(7);
  expect((withPool.mock.calls[0][1] as UnitConditions).confinement).toBe(CONDITIONS.confinement);
});

test("the story is given the event that the diagnosis blames", async () => {
  await add();
  expect(buildNarrativeTexts).toHaveBeenLastCalledWith([], 42);
});

test.each<[string, () => unknown]>([
  ["the list fails only on the hidden seed", () => find({ isPublic: false })],
  ["a step doesn't apply", () => find({ skippedSteps: 1 })],
  ["a step names a method that only the hidden run called", () => find({ steps: [{ kind: "timer", method: "m7" }] })],
  ["the token is too long for a shell", () => find({ token: "x".repeat(8_000) })],
  ["a run is killed", () => run.mockResolvedValue({ outcome: { ...FAILED, traceHash: "" } })],
  ["the machine fails", () => run.mockRejectedValue(new Error("no more processes"))],
])("the result is unchanged if %s", async (_, arrange) => {
  arrange();
  expect((await add()).result).toBe(LAB);
});
