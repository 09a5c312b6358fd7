import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gradeAll, type GraderContext } from "./grader";
import { type StagedSubmission } from "../candidate/staged-submission";
import { GradeJournal } from "./journal";
import { planLabs, type GradingPlan } from "../plan";
import { isGraded, untaken } from "../result";
import { unsupportedGrade } from "./unit";
import { FAILED_TEST, labWith, LOST_TEST, testWith } from "../grade.fixture";

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "grader-"))));
afterEach(() => rmSync(folder, { recursive: true }));

const scenario = (lab: string) => ({ lab, name: "one", title: "one", points: 20 });
const PLAN: GradingPlan = { labs: planLabs([scenario("2a"), scenario("2b")], {}), runsAll: false };
const staged = (name: string, hash = "h1"): StagedSubmission => ({ name, hash, impl: "", notes: [] });
const KIT = { version: "1", hash: "k1", nodeMajor: 20, labs: {}, explanations: "" };

/** Returns a fake grader that runs nothing and records its calls. */
function context(changes: Partial<GraderContext> = {}): GraderContext & { asked: string[] } {
  const asked: string[] = [];
  return {
    kit: KIT,
    journal: new GradeJournal(join(folder, "journal.jsonl")),
    atOnce: 2,
    counts: () => true,
    signal: new AbortController().signal,
    done: () => undefined,
    asked,
    execute: async ({ name }, { lab }) => {
      asked.push(`${name} ${lab}`);
      return { result: labWith([testWith()], { lab }), cost: { cpuMs: 1, wallMs: 1, attempts: 1 } };
    },
    ...changes,
  };
}

test("grades every lab of every submission once, and regrades nothing on a second run", async () => {
  const first = context();
  const grades = await gradeAll([staged("ada"), staged("bob")], PLAN, first);
  expect(first.asked.sort()).toEqual(["ada 2a", "ada 2b", "bob 2a", "bob 2b"]);
  const second = context();
  expect(await gradeAll([staged("ada"), staged("bob")], PLAN, second)).toEqual(grades);
  expect(second.asked).toEqual([]);
});

test("a submission, kit or plan that changed is graded again", async () => {
  await gradeAll([staged("ada")], PLAN, context());
  const changed = context();
  await gradeAll([staged("ada", "h2")], PLAN, changed);
  expect(changed.asked).toEqual(["ada 2a", "ada 2b"]);
  const newer = context({ kit: { ...KIT, hash: "k2" } });
  await gradeAll([staged("ada")], PLAN, newer);
  expect(newer.asked).toEqual(["ada 2a", "ada 2b"]);
  const salted = context();
  await gradeAll([staged("ada")], { ...PLAN, labs: planLabs([scenario("2a")], { key: Buffer.from("x") }) }, salted);
  expect(salted.asked).toEqual(["ada 2a"]);
});

test("a different Go version regrades only the Go submissions", async () => {
  const classWith = (go: string) => [staged("ada"), { ...staged("gopher"), go }];
  await gradeAll(classWith("go1.25.1"), PLAN, context());
  const newer = context();
  await gradeAll(classWith("go1.26.3"), PLAN, newer);
  expect(newer.asked).toEqual(["gopher 2a", "gopher 2b"]);
});

test("a lab whose prerequisite failed is skipped, with the reason", async () => {
  const failing = context({
    execute: async (_, { lab }) => ({
      result: labWith([LOST_TEST], { lab }),
      cost: { cpuMs: 1, wallMs: 1, attempts: 1 },
    }),
  });
  const [grade] = await gradeAll([staged("ada")], PLAN, failing);
  expect(grade!.labs[1]).toMatchObject({
    status: "not-run",
    because: "Lab 2A failed, and this lab part depends on it.",
  });
  expect(isGraded(grade!)).toBe(true);
});

test("aborted work gets no grade, and finished work is kept", async () => {
  const controller = new AbortController();
  const once = context({ signal: controller.signal });
  const { execute } = once;
  const stopping = {
    ...once,
    execute: (...args: Parameters<typeof execute>) => {
      controller.abort();
      return execute(...args);
    },
  };
  expect(await gradeAll([staged("ada")], PLAN, stopping)).toEqual([undefined]);
  const again = context();
  await gradeAll([staged("ada")], PLAN, again);
  expect(again.asked).toEqual(["ada 2b"]);
});

test("a grader fault doesn't count as a grade", async () => {
  const faulty = context({
    execute: async (_, { lab }) => ({
      result: labWith([], { lab, status: "fault", because: "its process ended twice" }),
      cost: { cpuMs: 0, wallMs: 0, attempts: 3 },
    }),
  });
  const [grade] = await gradeAll([staged("ada")], PLAN, faulty);
  expect(isGraded(grade!)).toBe(false);
});

test("a lab whose prerequisite has a grader fault also gets a fault, and no points", async () => {
  const faulty = context({
    execute: async (_, { lab }) => ({
      result: labWith([], { lab, status: "fault", points: 20, because: "the disk is full" }),
      cost: { cpuMs: 0, wallMs: 0, attempts: 3 },
    }),
  });
  const [grade] = await gradeAll([staged("ada")], PLAN, faulty);
  expect(grade!.labs[1]).toMatchObject({
    status: "fault",
    because: "Lab 2A has no grade, and this lab part depends on it.",
  });
  expect(untaken(grade!)).toEqual([]);
});

test("a lab part that depends on an unsupported one is unsupported too, so nobody is told to retry", async () => {
  const unsupported = context({
    execute: async (_, lab) => ({
      result: unsupportedGrade(lab, "the kit can't link this code"),
      cost: { cpuMs: 0, wallMs: 0, attempts: 1 },
    }),
  });
  const [grade] = await gradeAll([staged("ada")], PLAN, unsupported);
  expect(untaken(grade!)).toEqual(["2A", "2B"]);
});

test("a grade stays valid if only the copy of its files is missing", async () => {
  const [before] = await gradeAll([staged("ada")], PLAN, context());
  const [after] = await gradeAll([{ ...staged("ada"), fault: "The disk is full." }], PLAN, context());
  expect(after).toEqual(before);
});

test("a read error on the machine is journaled as a fault and retried, regardless of earlier grades", async () => {
  const nothing = { ...staged("ada", "empty"), problem: "There is no raft.ts in it." };
  const rejecting = context({
    execute: async (_, { lab }) => ({
      result: labWith([], { lab, status: "rejected", points: 20, because: "There is no raft.ts in it." }),
      cost: { cpuMs: 0, wallMs: 0, attempts: 1 },
    }),
  });
  await gradeAll([nothing], PLAN, rejecting);
  const sick = context();
  const [grade] = await gradeAll([{ ...nothing, fault: "Its disk reports an error." }], PLAN, sick);
  expect(sick.asked).toEqual([]);
  expect(grade!.labs[0]).toMatchObject({ status: "fault", because: "Its disk reports an error." });
  expect(new GradeJournal(join(folder, "journal.jsonl")).all()[0].result.status).toBe("fault");
  const well = context({ counts: (_, lab) => isGraded({ labs: [lab] }) });
  await gradeAll([nothing], PLAN, well);
  expect(well.asked).toEqual(["ada 2a", "ada 2b"]);
});

test("a kit in which one lab part has changed grades only that part again", async () => {
  await gradeAll([staged("ada")], PLAN, context({ kit: { ...KIT, labs: { "2a": "a1", "2b": "b1" } } }));
  const changed = context({ kit: { ...KIT, hash: "k2", labs: { "2a": "a1", "2b": "b2" } } });
  await gradeAll([staged("ada")], PLAN, changed);
  expect(changed.asked).toEqual(["ada 2b"]);
});

test("a kit with changed hints reruns only the failing runs, once, and updates only their messages", async () => {
  const tests = ["one", "two"].map((name) => ({ ...scenario("2a"), name }));
  const plan: GradingPlan = { labs: planLabs(tests, {}), runsAll: false };
  const failed = (message: string) => {
    const violation = { ...FAILED_TEST.failure!.violation, n: 9 };
    return {
      ...FAILED_TEST,
      scenario: "two",
      failure: { ...FAILED_TEST.failure!, token: "2a/two/7", violation, message },
    };
  };
  const asked: string[] = [];
  const gradeWith = (words: string) => {
    const execute: GraderContext["execute"] = async (_, { tests }) => {
      asked.push(tests.map(({ name, seeds }) => `${name} ${seeds.length === 1 ? seeds[0] : "all"}`).join());
      const results = tests.map(({ name }) => (name === "two" ? failed(words) : testWith({ scenario: name })));
      return { result: labWith(results, { lab: "2a" }), cost: { cpuMs: 1, wallMs: 1, attempts: 1 } };
    };
    return gradeAll([staged("ada")], plan, context({ kit: { ...KIT, explanations: words }, execute }));
  };
  const before = await gradeWith("old words");
  const after = await gradeWith("new words");
  expect(await gradeWith("new words")).toEqual(after);
  expect(asked).toEqual(["one all,two all", "two 7"]);
  expect(JSON.stringify(after)).toBe(JSON.stringify(before).replace("old words", "new words"));
});

test("an executor gets earlier results with the same seeds, and with --force only those of this command", async () => {
  const offered = async (names: string[], hash: string, plan: GradingPlan, changes: Partial<GraderContext> = {}) => {
    const heard: boolean[][] = [];
    const execute: GraderContext["execute"] = async (_, { lab }, earlier) => {
      heard.push(earlier.map(({ isOwn }) => isOwn));
      const program = { compiled: "c1", sources: "s1" };
      return { result: labWith([testWith()], { lab }), cost: { cpuMs: 1, wallMs: 1, attempts: 1 }, program };
    };
    await gradeAll(
      names.map((name) => staged(name, name + hash)),
      plan,
      context({ execute, atOnce: 1, ...changes }),
    );
    return heard;
  };
  const saltedWith = (salt: string): GradingPlan => ({
    ...PLAN,
    labs: planLabs([scenario("2a")], { key: Buffer.from(salt) }),
  });
  expect(await offered(["ada", "bob"], "1", saltedWith("x"))).toEqual([[], [false]]);
  expect(await offered(["ada"], "2", saltedWith("x"))).toEqual([[false, true]]);
  expect(await offered(["ada"], "2", saltedWith("y"))).toEqual([[]]);
  expect(await offered(["ada", "bob"], "3", saltedWith("x"), { counts: () => false })).toEqual([[], [false]]);
});
