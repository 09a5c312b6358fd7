/** Evaluates a student's compiled scenario, and maps its errors to source lines. */
import { createRequire, isBuiltin } from "node:module";
import { compileFunction } from "node:vm";
import { originalPositionFor, TraceMap } from "@jridgewell/trace-mapping";
import * as api from "../../api";
import { CodeMistake, mistakeAt } from "../../base/mistake";
import { currentCourse } from "../../course/course";
import { OWN_FOLDER } from "../../course/own-scenario";
import { isScenario, type OwnScript, type ScenarioDefinition } from "../../course/scenario";
import { didYouMean } from "../../engine/runtime/near-name";

/** The script's name in stack traces. */
const SCRIPT = "own-scenario";

export interface ScriptSurroundings {
  nowUs(): number;
  /** Replaces `console.log`. */
  print(...values: unknown[]): void;
}

/** The names of the hooks that compile-own.ts inserts into a script. */
export const DROPPED = "$raftlabDropped";
export const BUSY = "$raftlabBusy";

export const ENDLESS_LOOP_MESSAGE =
  "This loop never ends, and virtual time doesn't advance inside it. Use await cluster.sleep(ms).";
const JEST_FILE_ADVICE = "The file name of a jest test must end in .test.ts.";

function makeThrower(what: string, alternative: string): () => never {
  // This isn't an arrow function, so that `new Date()` throws the same error.
  return function () {
    throw new Error(`A run with ${what} can't be replayed. Use ${alternative}.`);
  };
}

/** Replacements for the nondeterministic globals. */
const FORBIDDEN_GLOBALS = {
  Math: Object.create(Math, { random: { value: makeThrower("Math.random", "cluster.rng") } }) as unknown,
  Date: Object.assign(makeThrower("Date", "cluster.nowMs"), { now: makeThrower("Date.now", "cluster.nowMs") }),
  process: { env: process.env, exit: makeThrower("process.exit", "return") },
  performance: { now: makeThrower("performance.now", "cluster.nowMs") },
  setTimeout: makeThrower("a real timer", "await cluster.sleep(ms)"),
  setInterval: makeThrower("a real timer", "await cluster.sleep(ms)"),
  setImmediate: makeThrower("a real timer", "await cluster.sleep(ms)"),
};

/**
 * Wraps the kit to reject unknown names. The file isn't type-checked, so a misspelled import would just be undefined.
 */
function checkedKit(): object {
  const kit = currentCourse().kit!();
  return new Proxy(kit, {
    get(_, name) {
      if (typeof name === "symbol" || name in kit) return Reflect.get(kit, name) as unknown;
      throw new Error(`raftlab/kit has no "${name}"${didYouMean(name, Object.keys(kit)) || "."}`);
    },
  });
}

type Assert = (value: unknown, message: unknown) => void;

/**
 * Node builds the default message from V8's call sites, which it can't get in a child (base/platform/stack-writer.ts).
 */
function withDefaultMessage(assert: Assert): Assert {
  return new Proxy(assert, {
    apply: (_, __, [value, message]: unknown[]) => assert(value, message ?? "The asserted condition is false"),
    get(_, name) {
      const member: unknown = Reflect.get(assert, name);
      return name === "ok" || name === "strict" ? withDefaultMessage(member as Assert) : member;
    },
  });
}

function builtin(name: string): unknown {
  const module: unknown = createRequire(process.execPath)(name);
  return /^(node:)?assert\b/.test(name) ? withDefaultMessage(module as Assert) : module;
}

function importModule(name: string): unknown {
  if (name === "raftlab/kit") return checkedKit();
  if (name === "raftlab") return { ...api, sleep: FORBIDDEN_GLOBALS.setTimeout };
  if (isBuiltin(name)) return builtin(name);
  const advice = /jest|raftlab\/testing/.test(name)
    ? JEST_FILE_ADVICE
    : `It may import "raftlab/kit" and your own files.`;
  throw new Error(`A scenario can't import "${name}". ${advice}`);
}

/**
 * Called with every discarded call result, and throws if it is a promise. A scenario with a missing `await` would
 * otherwise pass before checking anything.
 */
function rejectDroppedPromise(value: unknown): void {
  if (!(value instanceof Promise)) return;
  // Report only the missing `await`, even if the call later fails.
  value.catch(() => undefined);
  throw new Error("Put await before this call, or void if the scenario should continue without waiting.");
}

/**
 * Returns the hook that long loops call periodically. It throws if virtual time hasn't advanced since the last call.
 */
function createLoopGuard(surroundings: ScriptSurroundings): () => void {
  let lastUs: number | undefined;
  return () => {
    if (lastUs === surroundings.nowUs()) throw new Error(ENDLESS_LOOP_MESSAGE);
    lastUs = surroundings.nowUs();
  };
}

/**
 * Evaluates the script from scratch, so that no state survives from an earlier run, and returns its default export.
 *
 * @throws whatever the script throws
 */
export function evaluateScenario({ code }: OwnScript, surroundings: ScriptSurroundings): ScenarioDefinition {
  const module: { exports: { default?: unknown } } = { exports: {} };
  const { print } = surroundings;
  const console = { log: print, info: print, warn: print, error: print, debug: print };
  const globals = {
    ...FORBIDDEN_GLOBALS,
    module,
    console,
    require: importModule,
    [DROPPED]: rejectDroppedPromise,
    [BUSY]: createLoopGuard(surroundings),
  };
  Reflect.apply(compileFunction(code, Object.keys(globals), { filename: SCRIPT }), undefined, Object.values(globals));
  const definition = module.exports.default;
  if (isScenario(definition)) return definition;
  throw new Error(`The file must have "export default myScenario(…)". Put helpers into ${OWN_FOLDER}/shared/.`);
}

/** Returns the innermost stack frame that is in the student's own tests. */
function findOwnFrame(stack: string, { map }: OwnScript): { source: string; line: number } | undefined {
  const traced = new TraceMap(map);
  return [...stack.matchAll(new RegExp(`${SCRIPT}:(\\d+):(\\d+)`, "g"))]
    .map(([, line, column]) => originalPositionFor(traced, { line: Number(line), column: Number(column) - 1 }))
    .flatMap(({ source, line }) => (source?.startsWith(`${OWN_FOLDER}/`) ? [{ source, line: line! }] : []))
    .at(0);
}

/** Converts anything thrown by a scenario or its laws into a message with the file and line. */
export function toCodeMistake(thrown: unknown, script: OwnScript): CodeMistake {
  if (thrown instanceof CodeMistake && thrown.file.startsWith(`${OWN_FOLDER}/`)) return thrown;
  const { stack = "", message = String(thrown), cause } = Object(thrown) as Partial<Error>;
  const place = findOwnFrame(`${(Object(cause) as Partial<Error>).stack}\n${stack}`, script);
  const text = message.replace(/^(test|it|describe|expect) is not defined$/, `$&. ${JEST_FILE_ADVICE}`);
  return mistakeAt(place?.source ?? script.file, place?.line, text);
}
