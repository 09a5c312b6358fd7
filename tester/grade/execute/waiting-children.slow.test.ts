import type { Program } from "../../engine/realm/program";
import { ChildRunner } from "../../run/child/child-runner";
import type { Pool } from "../../run/child/pool";
import { REQUEST } from "../../run/child/stub.fixture";
import { compile } from "../../run/gate/compile";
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
    expect(ada.isFit).toBe(false);
    expect(await childOf(pool)).not.toBe(ada);
  });
});

test("concurrent lab parts share no child process, and one of the two is kept afterward", async () => {
  const both = await children.use("ada", program, async (pool) => [
    await childOf(pool),
    await children.use("ada", program, childOf),
  ]);
  expect(both.map(({ isFit }) => isFit)).toEqual([true, false]);
});

test("as many submissions keep their children as were graded at once, and none at the end", async () => {
  const both = await children.use("ada", program, async (pool) => [
    await childOf(pool),
    await children.use("grace", program, childOf),
  ]);
  expect(both.map(({ isFit }) => isFit)).toEqual([true, true]);
  children.close();
  expect(both.map(({ isFit }) => isFit)).toEqual([false, false]);
});

test("a lab part whose runs were aborted doesn't affect the next one", async () => {
  const aborted = children.use("ada", program, (pool) => {
    pool.close();
    return pool.run(REQUEST);
  });
  await expect(aborted).rejects.toThrow();
  expect((await children.use("ada", program, childOf)).isFit).toBe(true);
});

test.each([
  ["a child as large as one of Lab 3 in Go is kept for the next lab part", 220, true],
  ["a larger child ends with its lab part, so that the repetition has its memory", 350, false],
])("%s", async (_, heldMb, isKept) => {
  const holding = await programThat(`Object.assign(this, { held: new Uint8Array(${heldMb} << 20).fill(1) });`);
  const large = await children.use("ada", holding, async (pool) => {
    // The run fails, so it would take its memory twice if it began in shared realms.
    pool.isShared = false;
    const child = await childOf(pool);
    expect(child.isFit).toBe(true);
    return child;
  });
  expect(large.isFit).toBe(isKept);
});
