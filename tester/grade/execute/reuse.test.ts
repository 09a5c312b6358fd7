import type { GoProgram } from "../../go/wasm/program";
import { FAILED_TEST, labWith, testWith } from "../grade.fixture";
import { planLabs } from "../plan";
import { programIdentityOf, findReusableResult, mergeRerunTests, type EarlierResult } from "./reuse";
import { faultGrade, type UnitRun } from "./unit";

const PROGRAM = { role: "raft", protocol: "raft", script: "one", hash: "sources" } as GoProgram;
const [LAB] = planLabs(
  ["good", "bad"].map((name) => ({ lab: "2a", name, title: name, points: 20 })),
  {},
);
/** The failed test has no points, so it caused no spare seeds. */
const RUN: UnitRun = {
  result: labWith([testWith({ scenario: "good" }), { ...FAILED_TEST, scenario: "bad", points: 0 }]),
  cost: { cpuMs: 1, wallMs: 1, attempts: 1 },
};
const EARLIER: EarlierResult = {
  result: RUN.result,
  program: programIdentityOf(RUN, PROGRAM),
  isOwn: true,
  hasCurrentMessages: true,
};
const LOGGING = { program: programIdentityOf({ ...RUN, logsLines: true }, PROGRAM) };
const IN_GO = { go: { version: "go1.26", loops: {}, skeleton: { title: "", parts: [] } } };
const IN_OLDER_GO = { ...PROGRAM, go: { ...IN_GO.go, version: "go1.25" } };
const ALL = undefined;

test.each<[string, Partial<GoProgram>, Partial<EarlierResult>, string[] | undefined]>([
  ["the same sources", {}, {}, []],
  ["other comments", { hash: "other" }, {}, ["bad"]],
  ["another student's result", {}, { isOwn: false }, ["bad"]],
  ["a kit with other words", {}, { hasCurrentMessages: false }, ["bad"]],
  ["printed stacks and the same sources", {}, LOGGING, []],
  ["printed stacks and other comments", { hash: "other" }, LOGGING, ALL],
  ["other code", { script: "two" }, {}, ALL],
  ["a hunt", { isHunt: true }, {}, ALL],
  ["another Go", IN_GO, { program: programIdentityOf(RUN, IN_OLDER_GO) }, ALL],
  ["a line of an older kit", {}, { program: undefined }, ALL],
])("selects the tests to rerun after %s", (_, program, earlier, names) => {
  const reuse = findReusableResult({ ...PROGRAM, ...program }, LAB, [{ ...EARLIER, ...earlier }]);
  expect(reuse?.rest.tests.map(({ name }) => name)).toEqual(names);
});

test.each<[string, Partial<UnitRun>]>([
  ["a time limit", { controlReason: "time" }],
  ["a run that differed, or too much memory", { controlReason: "other" }],
  ["an unknown test", { result: labWith([testWith({ verdict: "unknown", earned: 0 })]) }],
  ["a fault", { result: faultGrade(LAB, "The disk is full.") }],
])("a result with %s isn't reusable, and neither is a merged result that includes it", (_, changes) => {
  const run = { ...RUN, ...changes };
  const program = programIdentityOf(run, PROGRAM);
  expect(program).toBeUndefined();
  expect(mergeRerunTests(LAB, EARLIER, { result: run.result, program }).program).toBeUndefined();
});

test("a failed lab part is kept whole or not at all", () => {
  const failed = { ...EARLIER, result: labWith([testWith({ scenario: "good" }), { ...FAILED_TEST, scenario: "bad" }]) };
  const rests = ["sources", "other"].map((hash) => findReusableResult({ ...PROGRAM, hash }, LAB, [failed])?.rest.tests);
  expect(rests).toEqual([[], undefined]);
});
