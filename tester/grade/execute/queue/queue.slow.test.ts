/**
 * Runs graders and workers in this process, with a real redis-server on loopback. A fake executor keeps the tests fast.
 */
import type { ChildProcess } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "ioredis";
import { endProcess, freePort, HAS_REDIS, startRedis, until } from "../../../cli/instructor/grade/redis.fixture";
import { MachineError } from "../../../base/fault";
import { stageSubmission } from "../../candidate/stage";
import type { FinishedPart } from "../grader";
import type { StagedSubmission } from "../../candidate/staged-submission";
import type { LabPlan } from "../../plan";
import type { EarlierResult } from "../reuse";
import { makeUngraded } from "../unit";
import { parseQueueAddress, type QueueAddress } from "./redis";
import { QueueExecutor } from "./executor";
import { work } from "./worker";
import { testIf } from "../../../dev/skip.fixture";

const withRedis = testIf(HAS_REDIS, "no Redis");

const PASSWORD = "s3cret-of-redis";
const KIT = { version: "1", hash: "0".repeat(64), nodeMajor: 24, labs: {}, explanations: "" };
const LAB: LabPlan = { lab: "2a", hasDeductions: true, tests: [] };
const folder = mkdtempSync(join(tmpdir(), "queue-"));

let staged: StagedSubmission;
let port: number;
let server: ChildProcess;
let printed: string[];
let cleanups: (() => unknown)[];

const address = (password = PASSWORD): QueueAddress => parseQueueAddress(`redis://:${password}@127.0.0.1:${port}`);
const tell = (sentence: string): void => void printed.push(sentence);
const doneFor = (name: string): FinishedPart => ({
  result: makeUngraded(LAB, "rejected", `This is the result of ${name}.`),
  cost: { cpuMs: 0, wallMs: 0, attempts: 1 },
});

interface Grader {
  grade(name: string): Promise<FinishedPart | undefined>;
  gradeAfter(earlier: EarlierResult[]): Promise<FinishedPart | undefined>;
  stop(): void;
}

async function startGrader(go?: string, patienceMs?: number): Promise<Grader> {
  const stopped = new AbortController();
  const queue = await QueueExecutor.open(address(), { ...KIT, go }, stopped.signal, tell, patienceMs);
  cleanups.push(() => queue.close());
  return {
    grade: (name) => queue.execute({ ...staged, name }, LAB, name),
    gradeAfter: (earlier) => queue.execute(staged, LAB, "again", earlier),
    stop: () => stopped.abort(),
  };
}

type GradeByName = (
  name: string,
  signal: AbortSignal,
  earlier?: readonly EarlierResult[],
) => Promise<FinishedPart | undefined>;

function startWorker(
  grade: GradeByName = async (name) => doneFor(name),
  {
    atOnce = 1,
    patienceMs = undefined as number | undefined,
    go = undefined as string | undefined,
    check = (): Promise<void> => Promise.resolve(),
  } = {},
): { end: Promise<void>; stop(): void } {
  const stopped = new AbortController();
  const executorFor = (signal: AbortSignal) => ({
    execute: ({ name }: StagedSubmission, _lab: LabPlan, earlier?: readonly EarlierResult[]) =>
      grade(name, signal, earlier),
    check,
    close: () => undefined,
  });
  const end = work(address(), {
    kit: { ...KIT, go },
    atOnce,
    executorFor,
    signal: stopped.signal,
    report: tell,
    patienceMs,
  });
  cleanups.push(() => {
    stopped.abort();
    return end.catch(() => undefined);
  });
  return { end, stop: () => stopped.abort() };
}

/** Sends one command to the server. */
async function ask(...[command, ...args]: string[]): Promise<unknown> {
  const redis = new Redis(address().url);
  return redis.call(command, ...args).finally(() => redis.disconnect());
}

const keyOf = (state: string): string => `bull:raftlab-${"0".repeat(16)}-node24:${state}`;
const untilThere = (command: "llen" | "zcard", state: string, count: number): Promise<void> =>
  until(async () => (await ask(command, keyOf(state))) === count);

async function restartEmpty(): Promise<void> {
  await endProcess(server, "SIGKILL");
  server = await startRedis(port, undefined, PASSWORD);
}

beforeAll(() => {
  writeFileSync(join(folder, "raft.ts"), "export class Raft {}\n");
  staged = stageSubmission("ada", folder, join(folder, "staged"));
});
beforeEach(async () => {
  printed = [];
  cleanups = [];
  port = await freePort();
  if (HAS_REDIS) server = await startRedis(port, undefined, PASSWORD);
});
afterEach(async () => {
  await Promise.all(cleanups.map((cleanup) => cleanup()));
  if (HAS_REDIS) await endProcess(server, "SIGKILL");
  expect(printed.filter((sentence) => sentence.includes(PASSWORD))).toEqual([]);
});
afterAll(() => rmSync(folder, { recursive: true }));

// This test comes first, because bullmq keeps a timer for six seconds after it.
withRedis("a worker exits if Redis stays away", async () => {
  const end = startWorker(undefined, { patienceMs: 50 }).end.catch((error: Error) => error.message);
  await (await startGrader()).grade("ada");
  await endProcess(server, "SIGKILL");
  expect(await end).toContain("has been unreachable");
});

withRedis("every result arrives even if Redis loses its data three times with jobs running and queued", async () => {
  const names = ["ada", "bob", "cyd", "dan"];
  const deadly = new Set(names.slice(0, 3));
  startWorker(async (name) => {
    if (deadly.delete(name)) await restartEmpty();
    return doneFor(name);
  });
  const grader = await startGrader();
  expect(await Promise.all(names.map(grader.grade))).toEqual(names.map(doneFor));
  expect(deadly.size).toBe(0);
  expect(printed).toContain(`Redis at redis://127.0.0.1:${port} is unreachable. Waiting for it to come back.`);
  expect(printed).toContain(`Redis at redis://127.0.0.1:${port} is back.`);
});

withRedis("a worker gets the submission's earlier results and reports which program it graded", async () => {
  const program = { compiled: "c1", sources: "s1" };
  const own: EarlierResult = { result: doneFor("ada").result, program, isOwn: true, hasCurrentMessages: true };
  let got: unknown;
  startWorker(async (name, _signal, earlier) => {
    got = earlier;
    return { ...doneFor(name), program };
  });
  const grader = await startGrader();
  expect(await grader.gradeAfter([{ ...own, result: doneFor("bob").result, isOwn: false }, own])).toMatchObject({
    program,
  });
  expect(got).toEqual([own]);
});

withRedis("a worker that receives a lost job again while still running it grades it only once", async () => {
  let gradings = 0;
  startWorker(
    async (name) => {
      if (++gradings === 1) await ask("flushall");
      await untilThere("llen", "active", 1);
      // Redis lists the job as active before the worker has read it from its own connection.
      await sleep(500);
      return doneFor(name);
    },
    { atOnce: 2 },
  );
  expect(await (await startGrader()).grade("ada")).toEqual(doneFor("ada"));
  expect(gradings).toBe(1);
});

withRedis("a result is found behind 120 newer ones of another grader, and isn't graded again", async () => {
  const stopped = await startGrader();
  void stopped.grade("ada");
  for (let i = 0; i < 120; i++) void stopped.grade(`other-${i}`);
  await untilThere("llen", "wait", 121);
  stopped.stop();
  const worker = startWorker();
  await untilThere("zcard", "completed", 121);
  worker.stop();
  await worker.end;
  expect(await (await startGrader()).grade("ada")).toEqual(doneFor("ada"));
  await untilThere("zcard", "completed", 120);
});

withRedis("a job that fails three times is a fault, and one that failed for an earlier grader is retried", async () => {
  const stopped = await startGrader();
  void stopped.grade("ada");
  await untilThere("llen", "wait", 1);
  stopped.stop();
  let failures = 0;
  startWorker(() => Promise.reject(new Error(`failure ${++failures}`)));
  await untilThere("zcard", "failed", 1);
  const done = await (await startGrader()).grade("ada");
  expect(done!.result).toMatchObject({ status: "fault", because: "failure 6" });
});

withRedis("a worker on a failing machine returns its job and exits without using up an attempt", async () => {
  const graded = (await startGrader()).grade("ada");
  const fault = new MachineError("This machine can't grade.");
  for (let i = 0; i < 3; i++) await expect(startWorker(() => Promise.reject(fault)).end).rejects.toBe(fault);
  expect(await ask("llen", keyOf("wait"))).toBe(1);
  startWorker();
  expect(await graded).toEqual(doneFor("ada"));
});

withRedis("a worker whose first control run fails takes no job", async () => {
  void (await startGrader()).grade("ada");
  await untilThere("llen", "wait", 1);
  const fault = new MachineError("This machine can't grade.");
  const grade = jest.fn();
  await expect(startWorker(grade, { check: () => Promise.reject(fault) }).end).rejects.toBe(fault);
  expect(grade).not.toHaveBeenCalled();
});

withRedis("a worker that is told to stop returns its job immediately", async () => {
  void (await startGrader()).grade("ada");
  const worker = startWorker(
    (_, signal) => new Promise((resolve) => signal.addEventListener("abort", () => resolve(undefined))),
  );
  await untilThere("llen", "active", 1);
  worker.stop();
  await worker.end;
  expect(await ask("llen", keyOf("wait"))).toBe(1);
});

withRedis("Redis running out of memory is reported once, and grading resumes when memory is available", async () => {
  const grader = await startGrader();
  await ask("config", "set", "maxmemory", "1");
  const graded = grader.grade("ada");
  await until(() => printed.some((sentence) => sentence.includes("reported an error: OOM")));
  await ask("config", "set", "maxmemory", "0");
  startWorker();
  expect(await graded).toEqual(doneFor("ada"));
  expect(printed.filter((sentence) => sentence.includes("OOM"))).toHaveLength(1);
});

withRedis("a wrong password, a missing password and an unreachable Redis each give a short error message", async () => {
  const open = (at: QueueAddress) => QueueExecutor.open(at, KIT, new AbortController().signal, tell);
  const plain = `redis://127.0.0.1:${port}`;
  await expect(open(address("wrong"))).rejects.toThrow(`Redis at ${plain} rejected the password.`);
  await expect(open(parseQueueAddress(plain))).rejects.toThrow(`Redis at ${plain} needs a password`);
  await (await open(parseQueueAddress(`redis://default@127.0.0.1:${port}`, PASSWORD))).close();
  await endProcess(server, "SIGKILL");
  await expect(open(address())).rejects.toThrow(`Can't connect to Redis at ${plain} (ECONNREFUSED).`);
});

withRedis("a class that uses Go waits for a worker with that Go version, which also grades other classes", async () => {
  startWorker(async () => doneFor("the older Go"), { go: "go1.25.1" });
  const inGo = (await startGrader("go1.26.3")).grade("gopher");
  expect(await (await startGrader()).grade("ada")).toEqual(doneFor("the older Go"));
  expect(printed).toContainEqual(
    expect.stringContaining("No worker with this kit, this major version of Node and go1.26.3 is connected."),
  );
  startWorker(async () => doneFor("the same Go"), { go: "go1.26.3" });
  expect(await inGo).toEqual(doneFor("the same Go"));
});

withRedis.each(["is in no list", "is listed as completed, but has no record"])(
  "a job that %s is queued again",
  async (how) => {
    const graded = (await startGrader(undefined, 10_000)).grade("ada");
    await untilThere("llen", "wait", 1);
    const id = (await ask("lindex", keyOf("wait"), "0")) as string;
    if (how === "is in no list") await ask("del", keyOf("wait"));
    else {
      await ask("zadd", keyOf("completed"), "1", id);
      await ask("del", keyOf("wait"), keyOf(id));
    }
    startWorker();
    expect(await graded).toEqual(doneFor("ada"));
  },
);

withRedis.each(["no worker comes", "Redis is gone"])("the grader gives up without a grade if %s", async (how) => {
  const grader = await startGrader(undefined, 50);
  if (how === "Redis is gone") await endProcess(server, "SIGKILL");
  const result = { status: "fault", because: expect.stringContaining("made no progress") };
  expect(await grader.grade("ada")).toMatchObject({ result });
  expect(await grader.grade("bob")).toMatchObject({ result });
});
