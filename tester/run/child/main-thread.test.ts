/** Samples a busy thread: the main thread of a separate process, as in watcher.ts. */
import { spawnSync } from "node:child_process";
import { buildSync } from "esbuild";
import type { PausedPosition } from "./common-frames";

const LOOKS = 20;
/** If the sampling thread fails, nothing else ends the loop. */
const HANG_MS = 50_000;

const LOOKER = `
  import { parentPort, workerData } from "node:worker_threads";
  import { MainThread } from "./main-thread";
  const thread = new MainThread("spinning.js");
  void (async () => {
    const seen = [];
    for (let i = 0; i < ${LOOKS}; i++) seen.push(await thread.sample());
    thread.disconnect();
    parentPort.postMessage(JSON.stringify(seen));
    Atomics.store(workerData, 0, 1);
  })();
  setInterval(() => undefined, 1_000);
`;

/** Returns the stacks sampled from a function that loops until `isOver`. */
function looksAt(spin: string): PausedPosition[][] {
  const stdin = { contents: LOOKER, resolveDir: __dirname, loader: "ts" as const };
  const looker = buildSync({ stdin, bundle: true, platform: "node", write: false }).outputFiles[0].text;
  const main = `
    const over = new Int32Array(new SharedArrayBuffer(4));
    const { Worker } = require("node:worker_threads");
    const worker = new Worker(${JSON.stringify(looker)}, { eval: true, workerData: over });
    worker.on("message", (text) => {
      require("node:fs").writeSync(1, text);
      process.kill(process.pid, "SIGKILL");
    });
    const { Script } = require("node:vm");
    const spin = new Script(${JSON.stringify(spin)}, { filename: "spinning.js" }).runInThisContext();
    spin(() => Atomics.load(over, 0) > 0);
  `;
  return JSON.parse(
    spawnSync(process.execPath, ["--eval", main], { encoding: "utf8", timeout: HANG_MS }).stdout,
  ) as PausedPosition[][];
}

test.each([
  ["a loop", "(function spin(isOver) { while (!isOver()); })"],
  [
    "a chain of promises, which is mostly between two of them",
    "(async function spin(isOver) { while (!isOver()) await null; })",
  ],
])("every stack sample finds the running function in %s", (_, spin) => {
  expect(looksAt(spin).map((places) => places[0]?.name)).toEqual(Array<string>(LOOKS).fill("spin"));
});
