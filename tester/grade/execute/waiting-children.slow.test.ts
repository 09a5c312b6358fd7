import type { Program } from "../../engine/runtime/program";
import { ChildRunner } from "../../run/child/child-runner";
import type { Pool } from "../../run/child/pool";
import { REQUEST } from "../../run/child/stub.fixture";
import { createFreshRuns } from "../../run/fresh-runs";
import { compile } from "../../run/gate/compile";
import { limitsOf } from "../../run/limits";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { ToyFolders, toyRaft } from "../../run/toy.fixture";
import { WaitingChildren } from "./waiting-children";

const folders = new ToyFolders();
let children: WaitingChildren;
let program: Program;
let run: jest.SpyInstance;

async function programThat(constructs: string): Promise<Program> {
  const compiled = await compile(folders.add(toyRaft(constructs)), "raft");
  if (!compiled.ok) throw new Error("it must compile");
  return compiled.program;
}

beforeAll(async () => void (program = await programThat("")));
beforeEach(() => {
  children = new WaitingChildren(1, UNCONFINED);
  run = jest.spyOn(ChildRunner.prototype, "run");
});
afterEach(() => {
  children.close();
  jest.restoreAllMocks();
});
afterAll(() => folders.remove());

/** Executes a run, and returns the child that did it. */
async function childOf(pool: Pool): Promise<ChildRunner> {
  await pool.run(REQUEST);
  return run.mock.contexts.at(-1) as ChildRunner;
}

test("a submission's next lab part reuses its child process, which loads that part's program", async () => {
  const first = await children.use("ada", program, childOf);
  const service = await programThat(`throw new Error("the second program");`);
  const { outcome } = await children.use("ada", service, (pool) => pool.run(REQUEST));
  expect(run.mock.contexts).toEqual([first, first]);
  expect(outcome.violation?.what).toContain("the second program");
});

test("two submissions share no child process, and the first one's has ended when the second starts", async () => {
  const ada = await children.use("ada", program, childOf);
  await children.use("grace", program, async (pool) => {
    expect(ada.isReusable).toBe(false);
    expect(await childOf(pool)).not.toBe(ada);
  });
});

test("concurrent lab parts share no child process, and one of the two is kept afterward", async () => {
  const both = await children.use("ada", program, async (pool) => [
    await childOf(pool),
    await children.use("ada", program, childOf),
  ]);
  expect(both.map(({ isReusable }) => isReusable)).toEqual([true, false]);
});

test("as many submissions keep their children as were graded at once, and none at the end", async () => {
  const both = await children.use("ada", program, async (pool) => [
    await childOf(pool),
    await children.use("grace", program, childOf),
  ]);
  expect(both.map(({ isReusable }) => isReusable)).toEqual([true, true]);
  children.close();
  expect(both.map(({ isReusable }) => isReusable)).toEqual([false, false]);
});

test("a lab part whose runs were aborted doesn't affect the next one", async () => {
  const aborted = children.use("ada", program, (pool) => {
    pool.close();
    return pool.run(REQUEST);
  });
  await expect(aborted).rejects.toThrow();
  expect((await children.use("ada", program, childOf)).isReusable).toBe(true);
});

/** Calls the submission's `FreshRuns` twice, and returns the children that did the runs. */
function repeatersOf(submission: string): Promise<ChildRunner[]> {
  return children.use(submission, program, async (_, repeater) => {
    const fresh = createFreshRuns(program, UNCONFINED, new AbortController().signal, repeater);
    await fresh([REQUEST]);
    await fresh([REQUEST]);
    return run.mock.contexts.slice(-2) as ChildRunner[];
  });
}

test("one child repeats the runs of all of a submission's lab parts, and a new one confirms a difference", async () => {
  const runner = await children.use("ada", program, childOf);
  const [repeater, confirmer] = await repeatersOf("ada");
  const [again, nextConfirmer] = await repeatersOf("ada");
  expect(again).toBe(repeater);
  expect(new Set([runner, repeater, confirmer, nextConfirmer]).size).toBe(4);
  expect(await children.use("ada", program, childOf)).toBe(runner);
});

test("two submissions share no repeater", async () => {
  const [ada] = await repeatersOf("ada");
  const [grace] = await repeatersOf("grace");
  expect([ada.isReusable, grace.isReusable]).toEqual([false, true]);
});

test("with Gradescope's memory limit, a repeater ends with its lab part", async () => {
  children = new WaitingChildren(1, { ...UNCONFINED, limits: limitsOf(512) });
  const [repeater] = await repeatersOf("ada");
  expect(repeater.isReusable).toBe(false);
});
