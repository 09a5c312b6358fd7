import type { Program } from "../../engine/realm/program";
import { ChildRunner } from "../../run/child/child-runner";
import { Pool } from "../../run/child/pool";
import { REQUEST } from "../../run/child/stub.fixture";
import { compile } from "../../run/gate/compile";
import { Folders, toyRaft } from "../../run/toy.fixture";
import { WaitingPools } from "./waiting-pools";

/** Returns fake pools, which track only their program and whether they are closed, and the list of opened pools. */
function openingPools() {
  const opened: { of: string; isClosed: boolean; close(): void }[] = [];
  const pools = new WaitingPools((program) => {
    const pool = { of: program.hash, isClosed: false, close: () => void (pool.isClosed = true), dismissAbove() {} };
    opened.push(pool);
    return pool as unknown as Pool;
  });
  return { pools, stillOpen: () => opened.filter(({ isClosed }) => !isClosed).map(({ of }) => of), opened };
}

const folders = new Folders();
afterAll(() => folders.remove());
afterEach(() => jest.restoreAllMocks());

const program = (hash: string) => ({ hash }) as Program;
const nothing = (): Promise<void> => Promise.resolve();

test("a program's next lab part reuses the previous part's child processes", async () => {
  const { pools, opened } = openingPools();
  const ada = program("ada");
  for (let i = 0; i < 3; i++) await pools.use(ada, nothing);
  expect(opened).toHaveLength(1);
});

test("concurrent lab parts share no child processes, and one of the two pools is kept afterward", async () => {
  const { pools, opened, stillOpen } = openingPools();
  const ada = program("ada");
  await pools.use(ada, (first) =>
    pools.use(ada, (second) => {
      expect(second).not.toBe(first);
      return nothing();
    }),
  );
  expect(opened).toHaveLength(2);
  expect(stillOpen()).toEqual(["ada"]);
});

test("idle pools never exceed the peak number in use, and none remain at the end", async () => {
  const { pools, stillOpen } = openingPools();
  for (const name of ["ada", "grace", "alan"]) await pools.use(program(name), nothing);
  expect(stillOpen()).toEqual(["alan"]);
  await pools.use(program("edsger"), () => pools.use(program("barbara"), nothing));
  expect(stillOpen()).toEqual(["edsger", "barbara"]);
  pools.close();
  expect(stillOpen()).toEqual([]);
});

test("a finished submission's child processes exit before the next submission's start work", async () => {
  const { pools, stillOpen } = openingPools();
  await pools.use(program("ada"), nothing);
  expect(await pools.use(program("grace"), () => Promise.resolve(stillOpen()))).toEqual(["grace"]);
});

test("a pool closed because its runs were aborted isn't reused", async () => {
  const { pools, opened } = openingPools();
  const ada = program("ada");
  const failing = pools.use(ada, (pool) => {
    pool.close();
    return Promise.reject(new Error("given up"));
  });
  await expect(failing).rejects.toThrow("given up");
  await pools.use(ada, nothing);
  expect(opened).toHaveLength(2);
});

test.each([
  ["a small child waits for the next lab part", 1, 0],
  ["a large child ends with its lab part, so that the repetition has its memory", 220, 1],
])("%s", async (_, heldMb, ended) => {
  const holding = toyRaft(`Object.assign(this, { held: new Uint8Array(${heldMb} << 20).fill(1) });`);
  const compiled = await compile(folders.add(holding), "raft");
  if (!compiled.ok) throw new Error("it must compile");
  const stop = jest.spyOn(ChildRunner.prototype, "stop");
  const pools = new WaitingPools((program) => new Pool(program, 1));
  try {
    await pools.use(compiled.program, async (pool) => {
      await pool.run(REQUEST);
      expect(stop).not.toHaveBeenCalled();
    });
    expect(stop).toHaveBeenCalledTimes(ended);
    const next = await pools.use(compiled.program, (pool) => pool.run(REQUEST));
    expect(next.outcome.traceHash).not.toBe("");
  } finally {
    pools.close();
  }
});
