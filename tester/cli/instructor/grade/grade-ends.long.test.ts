/**
 * Kills ten gradings at random times while staged files vanish and the disk fills, then ten more that use a queue
 * and workers. Each must exit promptly and leave no process behind. Every grade must either be missing or match an
 * undisturbed grading. `SEED=7` picks different kill times, and `ENDS=200` runs more rounds.
 */
import { spawn } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { builtPath } from "../../../base/outputs";
import { GradeJournal } from "../../../grade/execute/journal";
import { isGraded, type LabGrade } from "../../../grade/result";
import { kitRoot } from "../../../base/kit-root";
import { Randomness, type Stream } from "../../../engine/sim/random";
import { raftlab, type Printed } from "../../command.fixture";
import { EndedGradings } from "./leftovers.fixture";
import { freePort, HAS_REDIS, startRedis } from "./redis.fixture";
import { SmallDisk } from "./small-disk.fixture";
import { onLinux } from "../../../base/platform/systems.fixture";
import { testIf } from "../../../dev/skip.fixture";

jest.setTimeout(3_600_000);

const SEED = Number(process.env.SEED || 1);
const ENDS = Number(process.env.ENDS || 10);
/**
 * The window for the kills, as a fraction of an undisturbed grading's duration. After it, only the resource bombs are
 * left to grade.
 */
const SPAN_SHARE = 0.2;
/** The maximum time from signal to exit. */
const END_MS = 6_000;
const SIGNALS = ["SIGTERM", "SIGKILL", "SIGINT"] as const;
/** The most free space to leave when filling the disk. Grading this class needs several times as much. */
const LEFT_BYTES_MAX = 65_536;
const VANISH_EVERY_MS = 300;

const gradings = new EndedGradings(true);
const path = join(gradings.folder, "disk");
let disk: SmallDisk | undefined;
/** Workers store their copies of the files in TMPDIR. */
const env = { TMPDIR: path };
const randomness = new Randomness(SEED);
let calm: Map<string, LabGrade>;
let spanMs: number;

beforeAll(async () => {
  disk = SmallDisk.mount(path, "16m");
  const beganAtMs = performance.now();
  expect((await raftlab(gradings.args("calm"))).code).toBe(0);
  spanMs = Math.round((performance.now() - beganAtMs) * SPAN_SHARE);
  calm = gradesIn(join(gradings.folder, "calm"));
});
afterAll(() => {
  disk?.unmount();
  gradings.remove();
});

/** Returns the grades so far, by submission and lab part. */
function gradesIn(out: string): Map<string, LabGrade> {
  const units = new GradeJournal(join(out, "journal.jsonl")).all().filter(({ result }) => isGraded({ labs: [result] }));
  return new Map(units.map(({ submission, result }) => [`${submission} ${result.lab}`, result]));
}

/** Removes one staged submission. */
function loseOne(out: string, draws: Stream): void {
  const staged = join(out, "submissions");
  try {
    rmSync(join(staged, draws.pick(readdirSync(staged))), { recursive: true, force: true });
  } catch {
    // The grading hasn't gotten that far yet.
  }
}

/** Kills each command at a different time, while staged files vanish and, in some rounds, the disk fills. */
async function disturb(out: string, commands: readonly string[][], number: number): Promise<void> {
  const [draws, losses] = [0, 1].map((which) => randomness.stream("fate", number, which, 0));
  const fillsAtMs = draws.int(0, 2 * spanMs);
  const leftBytes = draws.int(0, LEFT_BYTES_MAX);
  const fills = setTimeout(() => disk?.fill(leftBytes), fillsAtMs);
  const loses = setInterval(() => loseOne(out, losses), VANISH_EVERY_MS);
  const ends = commands.map((args) => gradings.end(draws.pick(SIGNALS), draws.int(0, spanMs), args, { env }));
  const tookMs = (await Promise.all(ends)).map((ended) => ended.tookMs);
  clearTimeout(fills);
  clearInterval(loses);
  disk?.empty();
  expect(Math.max(...tookMs)).toBeLessThan(END_MS);
}

/** Repeatedly starts and kills the commands. `last` is the final, undisturbed grading. */
async function prove(out: string, commands: readonly string[][], last: () => Promise<Printed>): Promise<void> {
  for (let number = 1; number <= ENDS; number++) {
    await disturb(out, commands, number);
    expect({ number, left: await gradings.leftovers() }).toEqual({ number, left: [] });
    for (const [key, grade] of gradesIn(out))
      expect({ number, key, grade }).toEqual({ number, key, grade: calm.get(key) });
  }
  expect(await last()).toMatchObject({ code: 0 });
  for (const file of ["grades.csv", "grades.json"])
    expect(readFileSync(join(out, file), "utf8")).toBe(readFileSync(join(gradings.folder, "calm", file), "utf8"));
}

onLinux(`local grading gives the same grades after ${ENDS} kills (seed ${SEED})`, async () => {
  const args = gradings.args("disk/alone");
  await prove(join(path, "alone"), [args], () => raftlab(args));
});

testIf(HAS_REDIS && process.platform === "linux", "no Redis, or not on Linux")(
  `queued grading gives the same grades after ${ENDS} kills (seed ${SEED})`,
  async () => {
    const port = await freePort();
    const url = `redis://127.0.0.1:${port}`;
    const data = mkdtempSync(join(tmpdir(), "redis-"));
    const redis = await startRedis(port, data);
    const args = [...gradings.args("disk/queued"), "--queue", url];
    const worker = gradings.workerArgs(url, 4);
    try {
      await prove(join(path, "queued"), [args, worker], async () => {
        const working = spawn(process.execPath, [builtPath("cli.js"), ...worker], { cwd: kitRoot(), stdio: "ignore" });
        const printed = await raftlab(args);
        working.kill("SIGTERM");
        return printed;
      });
      expect(await gradings.leftovers()).toEqual([]);
    } finally {
      redis.kill("SIGKILL");
      rmSync(data, { recursive: true, force: true });
    }
  },
);
