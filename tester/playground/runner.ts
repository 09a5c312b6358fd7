/**
 * The playground's runner worker, which executes one run at a time. It is the browser's counterpart of a child process
 * (child.ts). Each server runs in its own QuickJS instance.
 *
 * A browser can create a fresh JavaScript context only as an iframe, which a worker can't have. Running all servers in
 * the worker's own context would take less than half the CPU time. But they would share `Math`, `Date` and every
 * prototype with each other and with the tester, and nothing but a list of deleted globals would keep them from
 * the page's storage.
 */
import { getOrInsert } from "../base/get-or-insert";
import { QuickJSProgram } from "../engine/runtime/quickjs";
import { handleRequest } from "../extra-runs/handle-request";
import { describeError } from "./error-text";
import type { FromRunner, ToRunner } from "./messages";
import { excuseFullStack } from "./stack-limit";

let toLoad: Extract<ToRunner, { kind: "load" }>;
/**
 * The loaded builds, by whether they are instrumented. A report needs that build to show the failing code with its
 * values, and only a worker that inspects a run loads it.
 */
const builds = new Map<boolean, Promise<QuickJSProgram>>();

/** The builds of the program before, whose engines are free. */
const outdated: Promise<QuickJSProgram>[] = [];

function buildFor(inspects: boolean): Promise<QuickJSProgram> {
  const { program, inside, quickjs } = toLoad;
  const build = inspects ? { ...program, ...program.inspected } : program;
  const loadAnew = (): Promise<QuickJSProgram> => QuickJSProgram.load(build, inside, quickjs);
  return getOrInsert(
    builds,
    inspects,
    () => outdated.pop()?.then((old) => old.replaceWith(build), loadAnew) ?? loadAnew(),
  );
}

function load(message: typeof toLoad): void {
  toLoad = message;
  outdated.push(...builds.values());
  builds.clear();
  void buildFor(false);
}

async function executeRun({ request, isEndless }: Extract<ToRunner, { kind: "run" }>): Promise<FromRunner> {
  const inspects = request.inspects === true;
  try {
    const loaded = await buildFor(inspects);
    if (isEndless) loaded.expectEndlessLoop();
    const reply = await handleRequest(loaded, request);
    reply.outcome = excuseFullStack(reply.outcome, loaded);
    if (loaded.isSpent) builds.delete(inspects);
    else loaded.end();
    return { kind: "reply", reply, residentMb: 0 };
  } catch (error) {
    // The engine is unusable if the error came from within it.
    builds.delete(inspects);
    return { kind: "fault", text: describeError(error) };
  }
}

export function handleMessage(message: ToRunner): void {
  if (message.kind === "run") void executeRun(message).then((answer) => postMessage(answer));
  else load(message);
}
