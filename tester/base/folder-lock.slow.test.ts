/** Several processes race for a stale lock, and exactly one must get it. */
import { spawn, type ChildProcess } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { BUILT } from "./outputs";
import { sampleOf } from "../dev/sample.fixture";

let file: string;
beforeEach(() => (file = join(mkdtempSync(join(tmpdir(), "lock-")), "lock")));
afterEach(() => rmSync(join(file, ".."), { recursive: true }));

/** The number of competing processes. */
const RACERS = 5;
/** The lock's holder is killed before every other race. `make test-long` runs all races. */
const RACES = sampleOf([0, 1, 2, 3, 4, 5, 6, 7], 3);
/** The time allowed for all processes to start. */
const START_MS = 400;

/**
 * A program that tries to take the lock at a given time, prints whether it succeeded, and holds it until it is killed.
 */
const RACER = `
  import { FolderLock } from ${JSON.stringify(join(__dirname, "folder-lock"))};
  const [file, atMs] = process.argv.slice(2);
  while (Date.now() < Number(atMs));
  let has = "no";
  try { FolderLock.take(file); has = "yes"; } catch (error) { if (error.name !== "UsageError") has = String(error); }
  process.stdout.write(has);
  setInterval(() => undefined, 1000);
`;

/** Starts one competing process. @returns its output */
function race(program: string, atMs: number, racers: ChildProcess[]): Promise<string> {
  const racer = spawn(process.execPath, [program, file, String(atMs)], { stdio: ["ignore", "pipe", "inherit"] });
  racers.push(racer);
  return new Promise((resolve) => racer.stdout.once("data", (text: Buffer) => resolve(String(text))));
}

async function endAll(racers: ChildProcess[]): Promise<void> {
  await Promise.all(
    racers.map((racer) => new Promise((resolve) => racer.once("close", resolve) && racer.kill("SIGKILL"))),
  );
}

/** Builds the program in a folder from which it can load its dependencies. */
function builtRacer(): string {
  const outfile = join(__dirname, "..", "..", BUILT, "lock-racer.js");
  buildSync({
    stdin: { contents: RACER, loader: "ts", resolveDir: __dirname },
    outfile,
    bundle: true,
    platform: "node",
    external: ["fs-native-extensions"],
  });
  return outfile;
}

test(`exactly one of ${RACERS} processes racing for a stale lock gets it, in ${RACES.length} races`, async () => {
  const program = builtRacer();
  for (const number of RACES) {
    const racers: ChildProcess[] = [];
    if (number % 2 === 0) writeFileSync(file, "999999999\n");
    else expect(await race(program, 0, racers)).toBe("yes");
    await endAll(racers.splice(0));
    const atMs = performance.timeOrigin + performance.now() + START_MS;
    const said = await Promise.all(Array.from({ length: RACERS }, () => race(program, atMs, racers)));
    await endAll(racers);
    expect(said.sort()).toEqual([...Array<string>(RACERS - 1).fill("no"), "yes"]);
  }
});
