/**
 * The undocumented Node features that the kit needs. They are detected by probing, never by version number.
 *
 * `missingGuarantees` says what is lost without each feature that affects security. Without `process._tickCallback`
 * or V8's tuning options, runs only take longer.
 *
 * V8's incremental marking stays on. Turning it off would save about 5 % of a class's time, but an endless chain of
 * promises would then fill the heap before the CPU limit, and be reported as a memory fault.
 *
 * The young heap's size and V8's other thresholds change the time by 2 % or less. No option closes the side channel of
 * compiled regular expressions that SECURITY.md describes.
 */
import { spawnSync } from "node:child_process";
import { EXPOSE_STACK_WRITER, STACK_WRITER_PROBE } from "../../base/platform/stack-writer";
import { neededVariables } from "../../base/platform/system";
import { MachineError } from "../../base/fault";
import type { ChildCommand } from "./child-command";

/** Disables V8's background threads, because there is already one child for each core. */
const ONE_THREAD = ["--single-threaded"];

/**
 * Optimizes only the hottest WebAssembly functions, mostly the scheduler. With V8's default, short labs take longer.
 * Inlining would make every instance count its calls. Most of a module's functions never run, so they need no
 * validation.
 */
const FOR_WEBASSEMBLY = ["--wasm-tiering-budget=120000000", "--no-wasm-inlining", "--wasm-lazy-validation"];

/**
 * Makes a function run five to ten times longer before V8 optimizes it. Hot functions are still optimized quickly.
 * Early optimization wastes a sixth of a run's CPU time on short-lived servers, and a fifth of the CPU time of the
 * TypeScript compiler, which checks one submission and exits.
 */
const OPTIMIZING_LATE = ["--invocation-count-for-turbofan=15000", "--invocation-count-for-osr=8000"];

/**
 * For the children that execute runs. The first option makes each optimization faster. The second keeps the mid-tier
 * compiler from spending much time on a fresh realm.
 */
const OPTIMIZING_THE_HOST = ["--max-inlined-bytecode-size-cumulative=200", "--invocation-count-for-maglev=1000"];

/** The compilers run most of their functions only briefly. */
const OPTIMIZING_A_TOOL = ["--invocation-count-for-maglev=10000"];

/**
 * Allocates all objects in the young heap. A test's trace lives long, so V8 would otherwise put the events of every
 * short extra run into the old heap too, where they keep their messages alive.
 *
 * Large saves and snapshots still reach the old heap. The second option lets it grow to four times what is alive, which
 * more than halves the full collections. V8 still collects at half of the room that is left.
 */
const COLLECTING_LESS = ["--no-allocation-site-pretenuring", "--heap-growing-percent=300"];

/**
 * Compiles all functions before a run and keeps them compiled. Servers share compiled code, so with lazy compilation a
 * server near its stack limit could detect which functions another has called.
 */
const COMPILED_AHEAD = ["--no-lazy", "--no-flush-bytecode"];

/** The simulator never generates code from strings, so forbid it. Code that escapes a realm then can't do it either. */
const NO_CODE_FROM_TEXT = "--disallow-code-generation-from-strings";

/** These options take a number of MB. */
const HEAP_LIMIT = "--max-old-space-size";
const INITIAL_HEAP = "--initial-old-space-size";

const PROBED_OPTIONS = [
  ...ONE_THREAD,
  ...FOR_WEBASSEMBLY,
  ...OPTIMIZING_LATE,
  ...OPTIMIZING_THE_HOST,
  ...COLLECTING_LESS,
  ...COMPILED_AHEAD,
  EXPOSE_STACK_WRITER,
  `${INITIAL_HEAP}=16`,
];

export interface NodeAbilities {
  /** The names of the command-line options that this Node accepts. */
  options: ReadonlySet<string>;
  /** Whether a realm can format its own stack traces (base/platform/stack-writer.ts). */
  choosesStackWriters: boolean;
  /** Whether Node has `process._tickCallback` (base/platform/end-of-event.ts). */
  drainsMicrotasks: boolean;
}

/** Runs Node with these options and this script. */
export type NodeProbe = (options: readonly string[], script: string) => { stdout: string; stderr: string };

const PROBE_LIMIT_MS = 60_000;

const PROBE_SCRIPT = `let writers = false;
try { writers = ${STACK_WRITER_PROBE}; } catch {}
process.stdout.write(JSON.stringify([writers, typeof process._tickCallback === "function"]));`;

/** Everything that the probe tests, for use as a cache key. */
export const PROBE_KEY = [...PROBED_OPTIONS, PROBE_SCRIPT].join(" ");

const probeThisNode: NodeProbe = (options, script) => {
  const spawnOptions = {
    env: neededVariables(),
    encoding: "utf8",
    timeout: PROBE_LIMIT_MS,
    windowsHide: true,
  } as const;
  const { stdout, stderr, error } = spawnSync(
    process.execPath,
    [...options, "--no-warnings", "-e", script],
    spawnOptions,
  );
  if (error !== undefined) throw error;
  return { stdout, stderr };
};

function nameOf(option: string): string {
  return option.split("=", 1)[0];
}

/**
 * Tries all options at once, then retries without those that Node rejects by name.
 *
 * @throws MachineError if Node doesn't start at all
 */
export function probeAbilities(probe: NodeProbe, candidates: readonly string[] = PROBED_OPTIONS): NodeAbilities {
  const { stdout, stderr } = probe(candidates, PROBE_SCRIPT);
  if (stdout !== "") {
    const [choosesStackWriters, drainsMicrotasks] = JSON.parse(stdout) as [boolean, boolean];
    return { options: new Set(candidates.map(nameOf)), choosesStackWriters, drainsMicrotasks };
  }
  const named = candidates.filter((option) => stderr.split(/\s+/).includes(option));
  // Exposing Node's internals can crash the process without any message.
  const refused = named.length > 0 ? named : candidates.filter((option) => option === EXPOSE_STACK_WRITER);
  if (refused.length === 0) throw new MachineError(`${process.execPath} doesn't start as a child process here.`);
  const rest = candidates.filter((option) => !refused.includes(option));
  return probeAbilities(probe, rest);
}

let found: NodeAbilities | undefined;

export function abilities(): NodeAbilities {
  found ??= probeAbilities(probeThisNode);
  return found;
}

/**
 * The fraction of its heap that a child fills before V8 collects the old generation, where every realm is allocated. By
 * default, V8 collects every few runs, which takes a tenth of their CPU time.
 */
const UNCOLLECTED_SHARE = 0.25;

/** Returns the V8 and Node options for a child. Of the undocumented ones, it has those that this Node accepts. */
export function engineOptions(
  { heapMb, stackKb, isForRuns }: Pick<ChildCommand, "heapMb" | "stackKb" | "isForRuns">,
  { options, choosesStackWriters }: NodeAbilities,
): string[] {
  const initialHeap = `${INITIAL_HEAP}=${Math.floor(heapMb * UNCOLLECTED_SHARE)}`;
  const stackWriter = choosesStackWriters ? [EXPOSE_STACK_WRITER] : [];
  const forSpeed = [...ONE_THREAD, ...OPTIMIZING_THE_HOST, ...COLLECTING_LESS, ...FOR_WEBASSEMBLY];
  const forTask = isForRuns ? [...forSpeed, ...COMPILED_AHEAD, ...stackWriter] : OPTIMIZING_A_TOOL;
  return [
    `${HEAP_LIMIT}=${heapMb}`,
    ...[initialHeap, ...OPTIMIZING_LATE, ...forTask].filter((option) => options.has(nameOf(option))),
    ...(isForRuns ? [NO_CODE_FROM_TEXT] : []),
    ...(stackKb === undefined ? [] : [`--stack-size=${stackKb}`]),
  ];
}

/**
 * Returns a sentence for each security guarantee that this Node can't give. Options that only save time are ignored.
 */
export function missingGuarantees({ options, choosesStackWriters }: NodeAbilities): string[] {
  const needs: [isMet: boolean, what: string, guarantee: string][] = [
    [
      choosesStackWriters,
      "a way to control how stack traces are formatted",
      "a hostile submission can't forge its own results",
    ],
    [
      COMPILED_AHEAD.every((option) => options.has(option)),
      COMPILED_AHEAD.join(" or "),
      "servers can't tell which functions others have called",
    ],
  ];
  return needs
    .filter(([isMet]) => !isMet)
    .map(([, what, guarantee]) => `This Node lacks ${what}, so raftlab can't guarantee that ${guarantee}.`);
}
