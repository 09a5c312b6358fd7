/**
 * The entry point of a child process. It executes the parent's requests one at a time, and replies with each outcome.
 *
 * `node child.js plain|watched|announced`: the last two modes repeat a run that exceeded a limit, and report its
 * position on a separate pipe. `node child.js self-test` exits immediately, to show that a sandbox can start it.
 *
 * Each message is one line of JSON on a plain pipe, and the parent copies it field by field. Node's own channel has no
 * size limit, so a hijacked child could fill the parent's memory.
 */
import "../../load-course";
import { builtPath } from "../../base/outputs";
import { join } from "node:path";
import { getHeapStatistics } from "node:v8";
import { Worker } from "node:worker_threads";
import { enableStackWriters, restoreHostStackWriter } from "../../base/platform/stack-writer";
import { kitRoot } from "../../base/kit-root";
import { useScope } from "../../course/registry";
import { endIfOrphaned } from "../../engine/runtime/orphan";
import { loadProgram } from "../../submission/load";
import type { Bootable } from "../../engine/runtime/mailbox";
import { Announcer } from "./announcer";
import { readLines, writeLine } from "./blocking-pipe";
import { MESSAGE_FD, type Notice, type FromChild, type Mode, type ToChild } from "./child-messages";
import { handleOwnRequest } from "../own-scenarios/own-test";
import { handleRequest } from "../../extra-runs/handle-request";
import { PassedRuns } from "./passed-runs";
import { Watch } from "./watch";

endIfOrphaned();
enableStackWriters();
const mode = process.argv[2] as Mode | "self-test";
if (mode === "self-test") process.exit();
const watch = mode === "watched" ? new Watch() : mode === "announced" ? new Announcer() : undefined;
let loaded: Bootable | { unloadable: string } | undefined;
const passedRuns = new PassedRuns();
let scopeOfPassed: string | undefined;

function notify(notice: Notice): void {
  if (notice.kind === "progress") passedRuns.makeRoom();
  writeLine(MESSAGE_FD, JSON.stringify(notice));
}

async function handleRunRequest({ request, scope, own }: ToChild & { kind: "run" }): Promise<FromChild> {
  if (loaded === undefined) return { kind: "fault", text: "a run was requested before a program was loaded" };
  if ("unloadable" in loaded) return { kind: "unloadable", text: loaded.unloadable };
  useScope(scope);
  if (scope !== scopeOfPassed) passedRuns.clear();
  scopeOfPassed = scope;
  try {
    // A mistake in a student's own scenario is located by its stack, which a shared realm's stack writer would drop.
    const effectiveRequest = own === undefined ? request : { ...request, isShared: undefined };
    const run = handleRequest.bind(
      undefined,
      loaded,
      effectiveRequest,
      watch,
      notify,
      own === undefined ? passedRuns : undefined,
    );
    const reply = await (own === undefined ? run() : handleOwnRequest(own, request, run));
    return { kind: "reply", reply, residentMb: process.memoryUsage.rss() / 1_048_576 };
  } catch (error) {
    restoreHostStackWriter();
    return { kind: "fault", text: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  }
}

/** If V8 rejects a script that esbuild accepted (because of deep nesting, for example), the submission is at fault. */
function load(message: ToChild & { kind: "load" }): Bootable | { unloadable: string } {
  passedRuns.clear();
  try {
    return loadProgram(message.program);
  } catch (error) {
    return { unloadable: String(error) };
  }
}

async function serve(): Promise<void> {
  for (const line of readLines(MESSAGE_FD)) {
    const message = JSON.parse(line) as ToChild;
    if (message.kind === "load") loaded = load(message);
    else writeLine(MESSAGE_FD, JSON.stringify(await handleRunRequest(message)));
    // Let the run's leftover callbacks finish before the next run starts.
    await new Promise((resolve) => setImmediate(resolve));
  }
  process.exit();
}

// On Windows, Ctrl-C also reaches child processes. Ignore it, since the parent stops them and reports partial results.
process.on("SIGINT", () => undefined);

if (watch instanceof Watch) {
  const heapMb = getHeapStatistics().heap_size_limit / 1_048_576;
  new Worker(join(kitRoot(), builtPath("watcher.js")), { workerData: { memory: watch.memory, heapMb } }).unref();
}

void serve();
