/** Tests grading over a queue with a real redis-server on loopback. Skipped if Redis isn't installed. */
import { builtPath } from "../../../base/outputs";
import { spawn, type ChildProcess } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../../base/kit-root";
import { raftlab } from "../../command.fixture";
import { endProcess, freePort, HAS_REDIS, startRedis, until } from "./redis.fixture";
import { badSubmission } from "../../../run/bad-submissions.fixture";
import { testIf } from "../../../dev/skip.fixture";

jest.setTimeout(240_000);

const withRedis = testIf(HAS_REDIS, "no Redis");

const CLASS = ["throw-in-timer", "type-error", "log-flood", "not-json", "todo-in-2b", "wrong-state"];
const FEW = ["--labs", "2a/lone-server,2a/two-servers,2b/basic-agreement", "--seeds", "2"];

let folder: string;
let port: number;
const children: ChildProcess[] = [];

function trackChild(child: ChildProcess): ChildProcess {
  children.push(child);
  return child;
}

const start = (args: readonly string[], stdio: "ignore" | "pipe" = "ignore"): ChildProcess =>
  trackChild(spawn(process.execPath, [builtPath("cli.js"), ...args], { cwd: kitRoot(), stdio }));
const redisHere = async (): Promise<ChildProcess> => trackChild(await startRedis(port, join(folder, "redis")));

const url = (): string => `redis://127.0.0.1:${port}`;
const startWorker = (): ChildProcess => start(["worker", "--queue", url(), "--jobs", "1"]);
const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const argsFor = (out: string, ...more: string[]): string[] => [
  "grade",
  join(folder, "class"),
  "--out",
  join(folder, out),
  ...FEW,
  ...more,
];
const filesOf = (out: string): string[] =>
  ["grades.csv", "grades.json"].map((file) => readFileSync(join(folder, out, file), "utf8"));

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "queue-"));
  port = await freePort();
  for (const name of CLASS) cpSync(badSubmission(name), join(folder, "class", name), { recursive: true });
  if (HAS_REDIS) await raftlab(argsFor("calm"));
});
afterEach(async () => {
  await Promise.all(children.splice(0).map((child) => endProcess(child, "SIGKILL")));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

withRedis("workers give the same grades as one machine, despite a killed worker and a Redis restart", async () => {
  let redis = await redisHere();
  const doomed = startWorker();
  const graded = raftlab(argsFor("queue", "--queue", url()));
  await pause(3_000);
  await endProcess(doomed, "SIGKILL");
  startWorker();
  await pause(2_000);
  await endProcess(redis, "SIGTERM");
  redis = await redisHere();
  startWorker();
  expect((await graded).code).toBe(0);
  expect(filesOf("queue")).toEqual(filesOf("calm"));
});

withRedis(
  "the output is identical after Redis loses its data three times, and its password is never shown",
  async () => {
    const password = "s3cret-of-redis";
    const forgetful = async (): Promise<ChildProcess> => trackChild(await startRedis(port, undefined, password));
    const journal = join(folder, "forgetful", "journal.jsonl");
    const partsDone = (): number => (existsSync(journal) ? readFileSync(journal, "utf8").split("\n").length - 1 : 0);
    let redis = await forgetful();
    const env = { RAFTLAB_QUEUE_PASSWORD: password };
    const worker = trackChild(
      spawn(process.execPath, [builtPath("cli.js"), "worker", "--queue", url(), "--jobs", "2"], {
        cwd: kitRoot(),
        env: { ...process.env, ...env },
      }),
    );
    let said = "";
    for (const stream of [worker.stdout!, worker.stderr!]) stream.on("data", (text) => (said += String(text)));
    const graded = raftlab(argsFor("forgetful", "--queue", `redis://:${password}@127.0.0.1:${port}`));
    for (let kills = 0; kills < 3; kills++) {
      const before = partsDone();
      await until(() => partsDone() > before);
      await endProcess(redis, "SIGKILL");
      redis = await forgetful();
    }
    const { code, stdout, stderr } = await graded;
    expect(code).toBe(0);
    expect(stderr.match(/is unreachable/g)).toHaveLength(3);
    expect(filesOf("forgetful")).toEqual(filesOf("calm"));
    const written = readdirSync(join(folder, "forgetful"), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => readFileSync(join(parentPath, name), "utf8"));
    expect([said, stdout, stderr, ...written].filter((text) => text.includes(password))).toEqual([]);
  },
);

withRedis("a killed grader picks up the results that workers finished in the meantime", async () => {
  await redisHere();
  const doomed = start(argsFor("again", "--queue", url()));
  startWorker();
  await pause(4_000);
  await endProcess(doomed, "SIGKILL");
  await pause(2_000);
  expect((await raftlab(argsFor("again", "--queue", url()))).code).toBe(0);
  expect(filesOf("again")).toEqual(filesOf("calm"));
});

withRedis("a grader reports that it has no workers", async () => {
  await redisHere();
  const said = { whenError: "No worker with this kit", signal: "SIGTERM" } as const;
  const { code, stderr } = await raftlab(argsFor("lonely", "--queue", url()), said);
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining("Start one: raftlab worker") });
});

withRedis("two concurrent graders of one class both finish with the same output", async () => {
  await redisHere();
  startWorker();
  const few = ["--queue", url(), "--labs", "2a/lone-server"];
  const both = await Promise.all(["one", "other"].map((out) => raftlab(argsFor(out, ...few))));
  expect(both.map(({ code }) => code)).toEqual([0, 0]);
  expect(filesOf("one")).toEqual(filesOf("other"));
});

withRedis("a grader can still be stopped after losing Redis", async () => {
  const redis = await redisHere();
  const grader = start(argsFor("alone", "--queue", url()), "pipe");
  let said = "";
  grader.stderr!.on("data", (text) => (said += String(text)));
  await until(() => said.includes("No worker"));
  await endProcess(redis, "SIGKILL");
  await until(() => said.includes("is unreachable"));
  const signaledAtMs = performance.now();
  await endProcess(grader, "SIGTERM");
  expect(grader.exitCode).toBe(2);
  expect(performance.now() - signaledAtMs).toBeLessThan(8_000);
});

test("an unreachable Redis is reported immediately", async () => {
  const { code, stderr } = await raftlab(argsFor("none", "--queue", url()));
  expect(code).toBe(1);
  expect(stderr).toContain(`raftlab: Can't connect to Redis at ${url()} (ECONNREFUSED).\n`);
});
