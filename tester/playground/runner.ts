/**
 * The playground's runner worker, which executes one run at a time. It is the browser's counterpart of a child process
 * (child.ts). Each server runs in its own QuickJS instance.
 *
 * A browser can create a fresh JavaScript context only as an iframe, which a worker can't have. Running all servers in
 * the worker's own context would take about half the CPU time. But they would then share `Math`, `Date` and every
 * prototype, and the kit replaces parts of those for each server.
 */
import { QuickJSProgram } from "../engine/runtime/quickjs";
import { handleRequest } from "../extra-runs/handle-request";
import type { RunRequest } from "../run/child/child-messages";
import type { FromRunner, ToRunner } from "./messages";

let plainProgram: Promise<QuickJSProgram>;
/**
 * Returns the instrumented build, which a report needs to show the failing code with its values. Only a worker that
 * inspects a run loads it.
 */
let withProbes: () => Promise<QuickJSProgram>;

function load({ program, inside, quickjs }: Extract<ToRunner, { kind: "load" }>): void {
  let probed: Promise<QuickJSProgram> | undefined;
  plainProgram = QuickJSProgram.load(program, inside, quickjs);
  withProbes = () => (probed ??= QuickJSProgram.load({ ...program, ...program.inspected }, inside, quickjs));
}

async function executeRun(request: RunRequest): Promise<FromRunner> {
  let loaded: QuickJSProgram | undefined;
  try {
    loaded = await (request.inspects ? withProbes() : plainProgram);
    return { kind: "reply", reply: await handleRequest(loaded, request), residentMb: 0 };
  } catch (error) {
    return { kind: "fault", text: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  } finally {
    loaded?.end();
  }
}

export function handleMessage(message: ToRunner): void {
  if (message.kind === "run") void executeRun(message.request).then((answer) => postMessage(answer));
  else load(message);
}
